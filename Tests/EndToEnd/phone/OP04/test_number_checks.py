"""OP04, voice services: where the calls to a number go, and what callers send."""

import pytest

from support.flow_runs import publish_flow, step
from support.telephony.malformed import send_malformed
from support.telephony.tones import Tone
from support.waiting import until, until_equal

pytestmark = pytest.mark.voice


@pytest.mark.main_path
def test_OP04_check_1_a_number_runs_its_flow_rings_its_user_or_is_unknown(calls, centre):
    fallback, sales = calls.queue("Fallback"), calls.queue("Sales")
    calls.prompt("Welcome.")
    flow = publish_flow(centre, step("greet", "say", text="Welcome."), step("agent", "transfer", queue=sales))
    bob = calls.desk_phone(centre.agent("Bob"), Tone.PHONE)

    to_flow, to_user = calls.call(calls.number("IVR", queue=fallback, flow=flow)), calls.call(calls.number(user=bob.id))
    unassigned = [calls.call(number) for number in (calls.number("Spare"), calls.outside_number())]

    to_flow.wait_heard(Tone.PROMPT)
    assert calls.wait_queued(to_flow)["queue"] == sales
    assert bob.phone.wait_ringing() == to_user.caller
    assert to_user.wait_ringing().status is None
    bob.phone.answer()
    to_user.wait_hears({Tone.PHONE})
    bob.phone.wait_hears({Tone.CALLER})
    assert [call.wait_ended() for call in unassigned] == [404, 404]
    assert len(centre.integration.get("/conversations")["items"]) == 1


def test_OP04_check_7_a_reassigned_number_applies_to_new_calls_only(calls, centre):
    support, sales = calls.queue("Support"), calls.queue("Sales")
    ann, number = calls.agent("Ann", support), calls.number(queue=support)
    running, conversation = calls.connect(number, ann)

    calls.number(number=number, queue=sales)

    assert calls.wait_queued(calls.call(number))["queue"] == sales
    running.wait_hears({Tone.AGENT})
    kept = centre.conversation(conversation)
    assert (kept["state"], kept["queue"], kept["owner"]) == ("connected", support, ann.id)


def test_OP04_check_8_rfc_4733_digits_choose_in_a_menu(calls, centre):
    fallback, billing = calls.queue("Fallback"), calls.queue("Billing")
    calls.prompt("Press 1 for sales or 2 for billing.", seconds=60)
    calls.prompt("Your invoice number?", Tone.PHONE, seconds=60)
    options = [{"label": "Sales", "next": "other"}, {"label": "Billing", "next": "invoice"}]
    flow = publish_flow(
        centre,
        step("menu", "menu", text="Press 1 for sales or 2 for billing.", options=options, invalid="other"),
        step("invoice", "ask", text="Your invoice number?", answer="digits", saveAs="invoice", invalid="other"),
        step("keep", "set", attributes={"invoice": "{{invoice}}"}),
        step("billing", "transfer", queue=billing),
        step("other", "transfer", queue=fallback),
    )
    call = calls.call(calls.number(queue=fallback, flow=flow))

    call.wait_heard(Tone.PROMPT)
    call.press("2")
    call.wait_heard(Tone.PROMPT, Tone.PHONE)
    call.press("9007#")

    routed = calls.wait_queued(call)
    assert (routed["queue"], routed["attributes"]["invoice"]) == (billing, "9007")


def test_OP04_check_11_malformed_sip_is_refused_or_dropped(stack, calls, centre):
    queue = calls.queue()
    ann, number = calls.agent("Ann", queue), calls.number(queue=queue)
    running, conversation = calls.connect(number, ann)
    processes = [stack.process(name) for name in ("asterisk", "apps")]

    for transport in ("udp", "tcp"):
        statuses = send_malformed(stack.sip_port, number, calls.carrier.address, transport)
        assert set(statuses.values()) <= {None, 400}, (transport, statuses)

    assert all(process.is_running() for process in processes)
    running.wait_hears({Tone.AGENT})
    later = calls.wait_queued(calls.call(number))["id"]
    assert centre.conversations(queue, 2) == [conversation, later]


def test_users_call_each_other_without_routing_or_recording(calls, centre):
    queue = calls.queue(calls={"recordsOutbound": True})
    ann, bob = (
        calls.agent(name, queue, tone=tone, utilization={"countsDirectCalls": True})
        for name, tone in [("Ann", Tone.AGENT), ("Bob", Tone.COLLEAGUE)]
    )
    own, other = (calls.extension(user, recording="announce") for user in (ann, bob))

    ann.phone.dial(other)
    assert bob.phone.wait_ringing() == own
    bob.phone.answer()

    ann.phone.wait_hears({Tone.COLLEAGUE})
    bob.phone.wait_hears({Tone.AGENT})
    for call in (ann.call(), bob.call()):
        assert (call["state"], call["recording"], call.get("conversation")) == ("connected", "off", None)
    assert centre.integration.get("/conversations")["items"] == []
    # A customer waits until one of the two is free.
    waiting = calls.wait_queued(calls.call(calls.number(queue=queue)))
    assert waiting["segments"] == []
    bob.phone.hang_up()
    until(lambda: centre.offers_made(waiting["id"]), "an offer")
    assert ann.phone.heard_tones() == {Tone.COLLEAGUE}


def test_a_user_without_voicemail_who_rejects_a_direct_call_is_busy(calls, colleagues):
    bob = colleagues.user("Bob", calls={"voicemail": False})
    call = calls.call(bob.number)

    bob.phone.reject()

    assert call.wait_ended() == 486
    until_equal(lambda: bob.api.get("/phone")["calls"], [])
