"""On a call, a yes counts only after the whole question, and only a PIN on a private line proves the number."""

import pytest

from support.authentication import ASK_PIN, PIN, Authentication
from support.flow_runs import step
from support.ivr import PATIENT
from support.knowledge import QUESTION, intent, slot
from support.waiting import until

pytestmark = pytest.mark.voice
READ_BACK_SECONDS = 4


def wait_for_end(ivr, caller, part):
    """Waits until the long sentence with this text has been played, and the line has been silent after it."""

    def is_over():
        played = ivr.speech.recognise(caller.call.audio())
        return any(part in text and seconds > READ_BACK_SECONDS - 0.2 for text, seconds in played[:-1])

    until(is_over, "the whole read-back")
    samples = len(caller.call.audio())
    until(lambda: len(caller.call.audio()) > samples + 8_000, "a second of silence")


@pytest.mark.parametrize("is_typed_ahead", [True, False])
def test_a_key_before_the_end_of_a_flows_question_is_no_consent(ivr, is_typed_ahead):
    ivr.speech.durations["cancel"] = READ_BACK_SECONDS
    number = ivr.line(
        step("order", "ask", text="Your order?", answer="digits", saveAs="order", invalid="kept", **PATIENT),
        step("read", "say", text="We cancel your order."),
        step("sure", "ask", text="Sure?", answer="yesNo", saveAs="sure", invalid="kept", **PATIENT),
        step("decide", "branch", cases=[{"when": "sure == true", "next": "cancelled"}]),
        *map(ivr.transfer, ["kept", "cancelled"]),
    )
    caller = ivr.call(number).expect("Your order?")

    if is_typed_ahead:
        caller.press("7#1")
    else:
        caller.press("7#").expect("We cancel your order.").press("1")
    wait_for_end(ivr, caller, "cancel")
    caller.press("2").queued("kept")

    assert caller.transcript("customer") == ["7", "2"]


def test_a_yes_that_interrupts_a_bots_read_back_is_no_consent(ivr, knowledge):
    ivr.speech.durations["Paris"] = READ_BACK_SECONDS
    caller = ivr.call(ivr.number(flow=knowledge.flow(knowledge.bot(confirms=True), **PATIENT))).expect(QUESTION)
    caller.say("Book a flight to Paris on 4 May 2031.").expect("Destination: Paris.")

    caller.say("Yes.")
    wait_for_end(ivr, caller, "Paris")

    assert caller.transcript("customer") == ["Book a flight to Paris on 4 May 2031."]
    caller.say("Yes.").expect("Booked: Paris on Sunday, 4 May 2031.")


def test_a_key_during_the_greeting_is_no_consent_to_recording(ivr):
    ivr.speech.durations["Welcome"] = READ_BACK_SECONDS
    caller = ivr.call(ivr.number(greeting="Welcome.", recording="ask")).expect("Welcome.")

    caller.press("1").expect("May we record this call?")

    ivr.centre.wait_for_state(caller.id, "waiting")
    assert caller.conversation()["attributes"]["recordingConsent"] == "refused"


def test_a_key_during_the_question_about_recording_is_no_consent(ivr):
    ivr.speech.durations["May we record"] = READ_BACK_SECONDS
    caller = ivr.call(ivr.number(recording="ask")).expect("May we record this call?")

    caller.press("1")

    ivr.centre.wait_for_state(caller.id, "waiting")
    assert caller.conversation()["attributes"].get("recordingConsent") == "refused"


@pytest.mark.parametrize("asker", ["authenticate", "ask", "bot"])
def test_an_unencrypted_call_is_asked_for_no_secret(calls, ivr, crm, knowledge, asker):
    calls.carrier = calls.trunk("Open")
    authentication = Authentication(ivr, crm)
    if asker == "bot":
        asking = intent("balance", "My balance", slots=[slot("pin", ASK_PIN, sensitive=True)])
        first = step("bot", "bot", bot=knowledge.bot(intents=[asking]), agent="service", failure="help", **PATIENT)
    elif asker == "ask":
        first = step("pin", "ask", text=ASK_PIN, answer="digits", sensitive=True, saveAs="pin", invalid="help")
    else:
        first = authentication.step(verifies=True)
    caller = ivr.call(ivr.line(first, *map(ivr.transfer, ["service", "help"])), authentication.phone)
    if asker == "bot":
        caller.expect(QUESTION).say("My balance")

    until(lambda: ASK_PIN in ivr.speech.spoken() or caller.conversation()["state"] == "waiting", "the question or not")

    assert ASK_PIN not in ivr.speech.spoken()
    attributes = caller.queued("help")
    assert attributes.get("authenticationFailure") == ("unencrypted" if asker == "authenticate" else None)
    assert 'The call on the trunk "Open" is not encrypted.' in str(caller.run())


def test_a_lookup_by_the_callers_number_is_said_only_after_the_pin(ivr, crm):
    authentication = Authentication(ivr, crm)
    find = step("find", "dataAction", action=crm.find_action(), inputs={"phone": "{{customer.phone}}"}, saveAs="crm")
    text = "Level {{crm.level|unknown}}, {{conversation.attributes.customerName|caller}}."
    before, after = step("before", "say", text=text), step("after", "say", text=text)
    identify = authentication.step() | {"id": "identify"}
    steps = [find | {"failure": "help"}, identify, before, authentication.step(verifies=True), after]

    caller = ivr.call(ivr.line(*steps, *map(ivr.transfer, ["service", "help"])), authentication.phone)

    caller.expect(ASK_PIN).press(f"{PIN}#").queued("service")
    assert caller.transcript("system") == ["Level unknown, caller.", ASK_PIN, "Level Standard, Ada Lovelace."]


def test_only_the_pin_of_the_callers_number_verifies_the_customer(ivr, crm):
    authentication = Authentication(ivr, crm)
    ivr.centre.customer("Ada", phones=[authentication.phone])
    until(lambda: ivr.centre.admin.get("/customers", phone=authentication.phone)["items"], "the number to be known")
    text = "Hello {{customer.name|caller}}, {{customer.verified}}."
    before, after = step("before", "say", text=text), step("after", "say", text=text)
    number = ivr.line(before, authentication.step(verifies=True), after, *map(ivr.transfer, ["service", "help"]))

    caller = ivr.call(number, authentication.phone).expect("Hello caller, false.", ASK_PIN)
    assert caller.conversation()["customerBasis"] == "callerNumber"
    caller.press(f"{PIN}#").expect("Hello Ada, true.").queued("service")

    assert caller.conversation()["customerBasis"] == "flow"
