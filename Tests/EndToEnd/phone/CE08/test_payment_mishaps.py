"""Payments with unusual amounts and cards, slow or impatient callers, and refusals of the gateway."""

import time

import pytest

from support.ivr import CORRECT
from support.payments import (
    ALREADY_PAID,
    ASK_AMOUNT,
    ASK_NUMBER,
    NOT_REPEATED,
    NOT_TAKEN,
    PAID,
    UNCONFIRMED,
    card_keys,
    pay,
    payment_line,
)
from support.providers.stripe import MASTERCARD, VISA
from support.waiting import until, until_equal

pytestmark = pytest.mark.voice


def test_currencies_with_special_units_are_charged_in_stripes(ivr, stripe):
    amounts = {"UGX": "5000", "HUF": "11480", "KWD": "12.340", "IDR": "1500000"}

    callers = [pay(ivr, stripe.application(code, currency=code), amount=amount) for code, amount in amounts.items()]

    for caller in callers:
        caller.queued("paid")
    assert {each["currency"]: each["amount"] for each in stripe.charges} == {
        "ugx": 500_000,
        "huf": 1_148_000,
        "kwd": 12_340,
        "idr": 150_000_000,
    }


@pytest.mark.parametrize("amount", ["{{19.9 * 3.0}}", "59.7000"])
def test_a_computed_amount_and_one_with_four_decimals_are_charged_exactly(ivr, stripe, amount):
    caller = ivr.call(payment_line(ivr, stripe.application(), amount=amount))

    caller.expect(ASK_NUMBER).press(card_keys()).queued("paid")

    assert [each["amount"] for each in stripe.charges] == [5_970]


def test_an_amount_below_stripes_minimum_names_that_cause(ivr, stripe):
    caller = pay(ivr, stripe.application(), amount="0.30")

    caller.expect(NOT_TAKEN).queued("help")
    assert "amount_too_small" in str(caller.run())


def test_the_refusal_of_a_repeated_request_does_not_count_as_not_charged(ivr, stripe):
    stripe.faults = ["error", "restricted"]

    caller = pay(ivr, stripe.application())

    assert caller.queued("help")["paymentResult"] == "unknown"
    caller.expect(UNCONFIRMED)


def test_a_charge_whose_caller_has_hung_up_raises_an_alert(centre, ivr, stripe):
    stripe.faults, sue = ["busy"], centre.user("Sue", ["supervisor"]).api
    caller = pay(ivr, stripe.application())
    until(stripe.intent_keys, "the request")

    caller.call.hang_up()
    until(lambda: centre.admin.get(f"{caller.path}/calls")["calls"][0].get("endedAt"), "the end of the call")
    stripe.release()

    until_equal(lambda: [each["state"] for each in caller.payments()], ["paid"])
    title = "A card was charged after its flow had stopped"
    until(lambda: title in [each["title"] for each in sue.get("/alerts")["items"]], "the alert")


def test_an_invoice_is_not_paid_twice_by_a_caller_who_tries_again(ivr, stripe):
    application, stripe.faults = stripe.application(hasUniqueReferences=True), ["busy"]
    first = pay(ivr, application)
    until(stripe.intent_keys, "the request")

    assert pay(ivr, application, MASTERCARD, name="Meanwhile").queued("help")["paymentResult"] == "failed"
    stripe.release()
    first.queued("paid")
    again, other = pay(ivr, application, name="Again"), pay(ivr, application, name="Rest", amount="5")

    again.expect(ALREADY_PAID, NOT_REPEATED).queued("help")
    other.queued("paid")
    assert "has already been made" in str(again.run())
    assert [each["amount"] for each in stripe.charges] == [4_990, 500]


def test_a_caller_can_pause_between_the_groups_of_a_card_number(ivr, stripe):
    caller = ivr.call(payment_line(ivr, stripe.application())).expect(ASK_NUMBER).press(VISA[:4])

    # The pause is the subject of the test.
    time.sleep(6)

    caller.press(card_keys()[4:]).expect(PAID)
    assert "That is not a valid card number." not in caller.heard()


def test_a_hash_after_each_field_and_cards_of_newer_ranges_are_accepted(ivr, stripe):
    application = stripe.application(cards=["mastercard", "unionpay"])
    cards = ["2223003122003222", "6205500000000000004"]

    for card in cards:
        keys = card_keys(card, code=None)
        caller = ivr.call(payment_line(ivr, application, name=card)).expect(ASK_NUMBER)
        caller.press(f"{keys[:-1]}#{CORRECT}012#{CORRECT}").queued("paid")

    assert [(each["card[number]"], each["card[cvc]"]) for each in stripe.cards.values()] == [
        (card, "012") for card in cards
    ]


def test_a_reference_with_reserved_characters_reaches_the_gateway_unchanged(ivr, stripe):
    reference = "Müller & Söhne +1 100% a=b"

    pay(ivr, stripe.application(), reference=reference).queued("paid")

    assert stripe.charges[0]["description"] == reference


def test_a_credit_balance_is_never_charged(ivr, stripe):
    caller = ivr.call(payment_line(ivr, stripe.application(), amount="{{10.0 - 59.9}}"))

    caller.queued("help")
    assert "amount is not valid" in str(caller.run()) and not stripe.requests


def test_a_key_before_the_end_of_the_read_back_confirms_nothing(ivr, stripe):
    ivr.speech.durations["10.00"] = 2
    caller = ivr.call(payment_line(ivr, stripe.application(), amount=None)).expect(ASK_AMOUNT)

    caller.press("10#1")

    until(lambda: {ASK_NUMBER, "If that is correct, press 1."} & set(caller.heard()), "the next question")
    assert ASK_NUMBER not in caller.heard()
    caller.press("2").expect(ASK_AMOUNT).press(f"20#{CORRECT}", card_keys()).expect(PAID)
    assert [charge["amount"] for charge in stripe.charges] == [2000]
