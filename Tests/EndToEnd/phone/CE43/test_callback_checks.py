"""CE43 over the phone: the callback offer, and callbacks that dial."""

import pytest

from support.telephony.tones import Tone
from support.waiting import until, until_equal

pytestmark = pytest.mark.voice

OFFER = "To keep your place and be called back, press 1."
WHICH_NUMBER = "To be called on the number that you are calling from, press 1. For another number, press 2."
PROMISE = "Thank you. We will call you back. Goodbye."


@pytest.fixture
def outside(calls):
    carrier = calls.trunk("Outside", tone=Tone.OUTSIDE)
    calls.route(carrier)
    return carrier


def offering_queue(calls, **settings):
    calls.prompt(OFFER, seconds=60)
    calls.prompt(WHICH_NUMBER, Tone.PHONE)
    calls.prompt(PROMISE, Tone.SUPERVISOR)
    return calls.queue(calls={"offersCallback": True, **settings})


def request_callback(calls, centre, **rules):
    """Returns an agent, and the id of a callback that is offered to her."""
    queue = calls.queue(callback={"enabled": True, "allowedNumbers": [calls.prefix], **rules})
    ann = calls.agent("Ann", queue)
    return ann, centre.integration.post("/callbacks", {"queue": queue, "number": calls.outside_number()})["id"]


def outcomes(centre, callback):
    return [attempt["outcome"] for attempt in centre.conversation(callback)["callback"]["attempts"]]


@pytest.mark.main_path
def test_CE43_check_7_a_caller_who_accepts_a_callback_is_called_before_later_callers(calls, centre, outside):
    skill, caller_id = centre.skill("Invoices"), calls.outside_number()
    queue = offering_queue(calls, callerId=caller_id)
    line = centre.create("service-lines", "Help", division=centre.division, queue=queue, skills=[{"skill": skill}])
    ann = calls.agent("Ann", queue, on_queue=False, skills=[{"skill": skill}])
    number = calls.number(serviceLine=line)
    call = calls.call(number)
    before = calls.wait_queued(call)
    later = calls.wait_queued(calls.call(number))["id"]

    call.wait_heard(Tone.PROMPT)
    call.press("11")
    call.wait_ended()
    assert Tone.SUPERVISOR in call.heard_tones()
    ann.go_on_queue()

    assert ann.accept_callback() == before["id"]
    ann.phone.answer()
    returned = outside.wait_call()
    returned.wait_hears({Tone.AGENT})
    ann.phone.wait_hears({Tone.OUTSIDE})
    assert (returned.called, returned.caller) == (call.caller, caller_id)
    after = centre.conversation(before["id"])
    assert (after["state"], outcomes(centre, before["id"])) == ("connected", ["connected"])
    assert [each["skill"] for each in after["skills"]] == [skill]
    assert after["attributes"] == before["attributes"] == {"dialledNumber": number, "callerNumber": call.caller}
    assert centre.conversation(later)["state"] == "waiting"


def test_a_caller_types_another_number_and_keeps_waiting_if_the_queue_refuses_it(calls):
    calls.prompt("Sorry, we cannot call that number back. Please hold the line.", Tone.COLLEAGUE)
    call, other = calls.call(calls.number(queue=offering_queue(calls))), calls.outside_number()
    call.wait_heard(Tone.PROMPT)

    call.press("1200442079460123#")
    until(lambda: Tone.COLLEAGUE in call.heard_tones(), "the refusal")
    assert calls.wait_queued(call)["mediaType"] == "voice"
    call.wait_hears({Tone.PROMPT})
    call.press(f"1200{other[1:]}#")

    call.wait_ended()
    assert calls.wait_queued(call)["callback"]["number"] == other


def test_an_unanswered_callback_is_tried_again(calls, centre, outside):
    outside.response = lambda _: 200 if outside.received else 480
    ann, callback = request_callback(calls, centre, gapSeconds=1)

    for attempts in (["noAnswer"], ["noAnswer", "connected"]):
        assert ann.accept_callback() == callback
        ann.phone.answer()
        until_equal(lambda: outcomes(centre, callback), attempts)

    ann.phone.wait_hears({Tone.OUTSIDE})
    assert [call.status for call in outside.received] == [480, 200]


def test_a_preview_callback_is_dialled_only_when_its_agent_asks(calls, centre, outside):
    ann, callback = request_callback(calls, centre, dialMode="preview")

    ann.accept_callback()
    # This would get 409 if the callback had dialled by itself.
    ann.api.post("/phone/calls", {"conversation": callback})
    ann.phone.answer()

    outside.wait_call().wait_hears({Tone.AGENT})
    until_equal(lambda: outcomes(centre, callback), ["connected"])
    assert len(outside.received) == 1
