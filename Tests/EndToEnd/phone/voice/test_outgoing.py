"""Calls that leave the centre: from an agent for a queue, and from a flow's step `forward`."""

import pytest

from support.flow_runs import publish_flow, step
from support.telephony.carrier import RING
from support.telephony.tones import Tone
from support.waiting import until, until_equal

pytestmark = pytest.mark.voice


@pytest.fixture
def outside(calls):
    carrier = calls.trunk("Outside", tone=Tone.OUTSIDE)
    calls.route(carrier)
    return carrier


def forwarding_number(calls, target):
    flow = publish_flow(
        calls.centre,
        step("forward", "forward", number=target, failure="agent"),
        step("agent", "transfer", queue=calls.queue("After failure")),
    )
    return calls.number(queue=calls.queue(), flow=flow)


def test_an_agent_dials_for_a_queue_with_its_caller_id_and_recording_notice(calls, centre, outside):
    caller_id, customer = calls.outside_number(), calls.outside_number()
    queue = calls.queue(calls={"callerId": caller_id, "recordsOutbound": True})
    calls.prompt("This call may be recorded.")
    ann = calls.agent("Ann", queue)

    conversation = ann.api.post("/phone/calls", {"to": customer, "queue": queue})["conversation"]

    assert ann.phone.wait_ringing() == customer
    assert outside.received == []
    ann.phone.answer()
    call = outside.wait_call()
    assert (call.caller, call.called) == (caller_id, customer)
    call.wait_heard(Tone.PROMPT, Tone.AGENT)
    ann.phone.wait_hears({Tone.OUTSIDE})
    call.hang_up()
    ann.phone.wait_ended()
    ended = centre.conversation(conversation)
    assert (ended["direction"], ended["queue"], ended["endReason"]) == ("outbound", queue, "completed")
    assert [recording["kind"] for recording in calls.recordings(conversation)] == ["call"]


def test_an_agent_learns_that_the_customers_number_does_not_exist(calls, centre, outside):
    outside.response = 404
    queue = calls.queue()
    ann = calls.agent("Ann", queue)

    conversation = ann.api.post("/phone/calls", {"to": calls.outside_number(), "queue": queue})["conversation"]
    ann.phone.wait_ringing()
    ann.phone.answer()

    centre.wait_for_state(conversation, "ended")
    notice = until(lambda: ann.api.get("/phone").get("notice"), "a notice")["text"]
    assert notice.startswith("The number does not exist. The carrier refused the call: 404")
    ann.phone.wait_ended()


def test_a_flow_forwards_a_caller_to_an_outside_number(calls, centre, outside):
    target = calls.outside_number()
    number = forwarding_number(calls, target)

    call = calls.call(number)

    guest = outside.wait_call()
    assert (guest.caller, guest.called) == (number, target)
    centre.wait_for_state(calls.conversation_of(call), "ended")
    call.wait_hears({Tone.OUTSIDE})
    guest.wait_hears({Tone.CALLER})
    call.hang_up()
    guest.wait_ended()


def test_a_forward_to_a_busy_or_forbidden_number_takes_the_failure_path(calls, centre, outside):
    outside.response = 486
    allowed = calls.outside_number()

    for target in (allowed, "+442079460123"):
        call = calls.call(forwarding_number(calls, target))
        assert calls.wait_queued(call)["queue"] == centre.id("After failure")

    assert [call.called for call in outside.received] == [allowed]


def test_a_caller_who_hangs_up_cancels_the_forward(calls, centre, outside):
    outside.response = RING
    call = calls.call(forwarding_number(calls, calls.outside_number()))
    guest = outside.wait_call().wait_ringing()

    call.hang_up()

    assert guest.wait_ended() == 487
    until_equal(lambda: centre.conversation(calls.conversation_of(call)).get("endReason"), "abandoned")
