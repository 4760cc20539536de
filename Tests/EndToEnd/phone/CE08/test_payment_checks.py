"""Acceptance checks of CE08, card payments by phone, over real calls."""

import json
import re

import pytest

from support.authentication import ASK_PIN, IDENTIFIED, PIN, Authentication
from support.events import read_feed
from support.exports import download, start
from support.ivr import CORRECT
from support.marker import matches_anywhere
from support.payments import (
    AMOUNT,
    ASK_AMOUNT,
    ASK_CODE,
    ASK_EXPIRY,
    ASK_NUMBER,
    CODE,
    CONFIRM,
    EXPIRY,
    PAID,
    READ_BACK,
    REFERENCE,
    WAS_DECLINED,
    YEAR,
    AssistedPayment,
    card_keys,
    payment_line,
)
from support.providers.stripe import AMEX, DECLINED, DISCOVER, NO_FUNDS, VISA, WRONG_CHECK_DIGIT
from support.recordings import recordings, wait_until_stored
from support.telephony.tones import Tone, tone
from support.waiting import until, until_equal

pytestmark = pytest.mark.voice


@pytest.mark.main_path
def test_CE08_check_1_a_valid_card_is_charged_once_and_the_call_carries_the_result(ivr, crm, stripe):
    authentication = Authentication(ivr, crm)
    number = payment_line(ivr, stripe.application(needsVerification=True), authentication.step(verifies=True))
    caller = ivr.call(number, authentication.phone).expect(ASK_PIN).press(f"{PIN}#")

    caller.expect(f"The amount due is {AMOUNT} Euro.", ASK_NUMBER).press(card_keys())

    attributes = caller.expect(PAID, f"Your reference is {REFERENCE}.").queued("paid")
    [charge] = stripe.charges
    assert (charge["amount"], charge["currency"], charge["metadata"]["reference"]) == (4990, "eur", REFERENCE)
    card = stripe.cards[charge["payment_method"]]
    typed = [card[f"card[{name}]"] for name in ("number", "exp_month", "exp_year", "cvc")]
    assert typed == [VISA, "12", str(YEAR), CODE]
    assert {name: value for name, value in attributes.items() if name.startswith("payment")} == {
        "paymentResult": "paid",
        "paymentAmount": AMOUNT,
        "paymentCurrency": "EUR",
        "paymentTransaction": charge["id"],
        "paymentCard": VISA[-4:],
        "paymentDeclines": "0",
    }
    [payment] = caller.payments()
    assert (payment["state"], payment["transaction"], payment["reference"]) == ("paid", charge["id"], REFERENCE)


def test_CE08_check_2_the_agent_hears_nothing_stays_reserved_and_resumes(centre, ivr, stripe):
    assisted = AssistedPayment(ivr, stripe.application())
    ann, stripe.faults = assisted.ann, ["busy"]

    caller = assisted.start().expect(ASK_NUMBER)
    ann.phone.wait_hears(set())
    mark = ann.phone.mark()
    assert (ann.call()["state"], ann.call()["secureStage"]) == ("secure", "number")
    other = ivr.call(assisted.number)
    other.queued("Sales")
    caller.press(card_keys())

    ann.wait_for("secureStage", "charging")
    assert not ann.phone.heard_audio(mark) and ann.phone.received_digits() == ""
    assert centre.offers_made(other.id) == []
    stripe.release()
    attributes = assisted.wait_resumed()
    [charge] = stripe.charges
    assert (attributes["paymentResult"], attributes["paymentTransaction"]) == ("paid", charge["id"])
    assert (charge["amount"], charge["description"]) == (4990, REFERENCE)
    [record] = centre.admin.get(f"{caller.path}/calls")["calls"]
    assert [segment["kind"] for segment in record["segments"]][-3:] == ["talk", "secure", "talk"]


def test_CE08_check_3_a_card_type_that_is_not_allowed_never_reaches_the_gateway(ivr, stripe):
    caller = ivr.call(payment_line(ivr, stripe.application(cards=["visa", "amex"])))

    caller.expect(ASK_NUMBER).press(f"{DISCOVER}#")

    caller.expect("We do not accept that type of card.", ASK_NUMBER)
    assert READ_BACK not in caller.heard() and not stripe.requests


def test_CE08_check_4_no_code_is_asked_for_a_card_type_without_one(ivr, stripe):
    caller = ivr.call(payment_line(ivr, stripe.application(cardsWithoutCode=["amex"])))

    caller.expect(ASK_NUMBER).press(card_keys(AMEX, code=None))

    caller.expect(PAID).queued("paid")
    assert ASK_CODE not in ivr.speech.spoken()
    [card] = stripe.cards.values()
    assert card["card[number]"] == AMEX and "card[cvc]" not in card


def test_CE08_check_5_a_wrong_check_digit_is_asked_again_without_a_charge(ivr, stripe):
    caller = ivr.call(payment_line(ivr, stripe.application()))

    caller.expect(ASK_NUMBER).press(f"{WRONG_CHECK_DIGIT}#")

    caller.expect("That is not a valid card number.", ASK_NUMBER)
    assert READ_BACK not in caller.heard() and not stripe.requests


def test_CE08_check_6_a_refused_read_back_repeats_only_its_field(ivr, stripe):
    caller = ivr.call(payment_line(ivr, stripe.application()))
    mistyped = f"03{EXPIRY[2:]}"

    caller.expect(ASK_NUMBER).press(f"{VISA}#").expect(READ_BACK, *VISA, CONFIRM).press("1")
    caller.expect(ASK_EXPIRY).press(mistyped).expect(READ_BACK, *mistyped, CONFIRM).press("2")
    caller.expect(ASK_EXPIRY).press(EXPIRY, CORRECT)
    caller.expect(ASK_CODE).press(CODE, CORRECT)

    caller.expect(PAID)
    assert [text for text in caller.heard() if text.startswith("Please enter")] == [
        *[ASK_NUMBER, ASK_EXPIRY, ASK_EXPIRY, ASK_CODE]
    ]
    [card] = stripe.cards.values()
    assert (card["card[number]"], card["card[exp_month]"]) == (VISA, "12")


def test_CE08_check_7_an_amount_below_the_minimum_is_asked_again(ivr, stripe):
    caller = ivr.call(payment_line(ivr, stripe.application(minimumAmount="10.00"), amount=None))

    caller.expect(ASK_AMOUNT).press("5*00#")

    caller.expect("The minimum is 10.00 Euro.", ASK_AMOUNT).press("10#")
    caller.expect(READ_BACK, "10.00 Euro")
    assert not stripe.requests


def test_CE08_check_8_after_the_last_decline_the_call_is_in_the_queue_or_with_its_agent(ivr, stripe):
    application = stripe.application(maximumDeclines=2)
    assisted = AssistedPayment(ivr, application)
    callers = [ivr.call(payment_line(ivr, application, reference="Order 1002")), assisted.start()]

    for caller in callers:
        caller.expect(ASK_NUMBER).press(card_keys(DECLINED))
    for caller in callers:
        caller.expect(WAS_DECLINED, ASK_NUMBER).press(card_keys(NO_FUNDS))

    for attributes in (callers[0].expect(WAS_DECLINED).queued("declined"), assisted.wait_resumed()):
        context = [attributes[f"payment{name}"] for name in ("Result", "Declines", "Amount", "Card")]
        assert context == ["declined", "2", AMOUNT, NO_FUNDS[-4:]]
    assert [caller.heard().count(ASK_NUMBER) for caller in callers] == [2, 2]
    assert len(set(stripe.intent_keys())) == 4 and not stripe.charges


def test_CE08_check_9_a_timeout_after_the_charge_is_retried_with_the_same_key(ivr, stripe):
    caller = ivr.call(payment_line(ivr, stripe.application(timeoutSeconds=1)))
    stripe.faults = ["lost"]

    caller.expect(ASK_NUMBER).press(card_keys())

    attributes = caller.expect(PAID).queued("paid")
    [charge], (first, *retries) = stripe.charges, stripe.intent_keys()
    assert set(retries) == {first} and attributes["paymentTransaction"] == charge["id"]


def test_CE08_check_10_card_number_and_code_are_nowhere_after_a_payment(stack, centre, ivr, stripe):
    position = centre.admin.get("/feed", after="now")["next"]
    # With its leading zero, the code differs from every count, port and duration.
    code = "0737"
    patterns = [r"\D{0,3}".join(AMEX), rf"""{code}(?<=[\s"'=#]{code})(?![\w-])"""]
    application, stripe.faults = stripe.application(), ["busy"]
    settings = {"transcriptionProvider": ivr.provider}
    assisted = AssistedPayment(ivr, application, settings=settings, recording="announce")
    ivr.speech.meanings = {Tone.CALLER: "Hello", Tone.OUTSIDE: "Spoken during the card entry"}

    caller = assisted.start().expect(ASK_NUMBER)
    caller.call.say(tone(Tone.OUTSIDE, 30))
    caller.press(f"{AMEX}#").expect(READ_BACK, *AMEX).press(CORRECT, EXPIRY, CORRECT, code)
    caller.expect(READ_BACK, *code).press(CORRECT)
    assisted.ann.wait_for("secureStage", "charging")
    caller.call.say(tone(None, 0))
    stripe.release()
    assisted.wait_resumed()
    automated = ivr.call(payment_line(ivr, application, reference="Order 1002"))
    automated.expect(ASK_NUMBER).press(card_keys(AMEX, code))
    caller.call.hang_up()
    automated.queued("paid")
    automated.call.hang_up()

    assert [(card["card[number]"], card["card[cvc]"]) for card in stripe.cards.values()] == [(AMEX, code)] * 2
    for part in recordings(centre.admin, caller.id, 2):
        assert part.tones() == [{Tone.CALLER}, {Tone.AGENT}]
        assert not set(dict(ivr.speech.recognise(part.tracks[1]))) & {ASK_NUMBER, READ_BACK, *AMEX, *code}
    wait_until_stored(stack)
    spoken = until(lambda: centre.admin.get(f"{caller.path}/spoken-messages")["items"], "the transcript")
    assert {message["text"] for message in spoken} == {"Hello"}
    views = [automated.run(), ivr.speech.spoken()]
    for each in (caller, automated):
        report = f"/reports/interactions/{each.id}"
        until(lambda report=report: centre.admin.request("GET", report).is_success, "the call to be reported")
        customer = f"/customers/{each.conversation()['customerId']}/export"
        views += [centre.admin.get(path) for path in (report, customer, each.path, f"{each.path}/calls")]
        views.append(each.transcript())
    views.append(read_feed(centre.admin, after=position)[0])
    shown = json.dumps(views) + download(centre.admin, start(centre.admin)).decode()
    for pattern in patterns:
        assert not re.search(pattern, shown) and matches_anywhere(stack, pattern) == []
    assert stripe.charges[0]["id"] in shown and "the dump" in matches_anywhere(stack, stripe.charges[0]["id"])
    # Asterisk would log each key on a line of its own.
    assert not any("DTMF" in log.read_text() for log in stack.directory.glob("*.log"))


def test_CE08_check_11_no_card_prompt_follows_a_failed_verification(ivr, crm, stripe):
    authentication, application = Authentication(ivr, crm), stripe.application(needsVerification=True)
    careful = payment_line(ivr, application, authentication.step(verifies=True, codeRetries=0))
    careless = payment_line(ivr, application, authentication.step(optOut="pay"), name="Pays after an opt-out")

    unverified = ivr.call(careful, authentication.phone).expect(ASK_PIN).press("9#")
    opted_out = ivr.call(careless).expect("If you do not have it, press star.").press("*")

    assert unverified.queued("help")["authentication"] == IDENTIFIED
    opted_out.queued("help")
    assert ASK_NUMBER not in ivr.speech.spoken() and not stripe.requests
    assert unverified.payments() == opted_out.payments() == []


def test_CE08_check_11_a_failed_verification_returns_an_assisted_caller_to_the_agent(ivr, crm, stripe):
    check = Authentication(ivr, crm).step(by_number=False, verifies=True, retries=0, unidentified="end")
    assisted = AssistedPayment(ivr, stripe.application(needsVerification=True), check)

    assisted.start().expect("If you do not have it, press star.").press("9#")

    until(lambda: assisted.ann.call()["attributes"].get("authenticationFailure"), "the failure")
    assert assisted.wait_resumed()["authenticationFailure"] == "identifier"
    assert ASK_NUMBER not in ivr.speech.spoken() and not stripe.requests


def test_CE08_check_12_a_hang_up_during_the_entry_releases_the_agent_to_wrap_up(centre, ivr, stripe):
    solved = centre.wrap_up_code("Solved")
    wrap_up = {"wrapUpCodes": [solved], "afterContactWork": "mandatory"}
    assisted = AssistedPayment(ivr, stripe.application(), queue_fields=wrap_up)
    caller = assisted.start().expect(ASK_NUMBER).press(VISA[:3], "#").expect(ASK_NUMBER).press(VISA)

    caller.call.hang_up()

    assisted.ann.phone.wait_ended()
    until_equal(lambda: centre.offers_made(caller.id), [(assisted.ann.id, "wrapUp")])
    assisted.ann.api.post(f"/segments/{caller.conversation()['segments'][0]['id']}/wrap-up", {"code": solved})
    until_equal(lambda: [payment["state"] for payment in caller.payments()], ["abandoned"])
    assert not stripe.requests
