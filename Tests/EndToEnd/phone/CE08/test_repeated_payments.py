"""A caller who makes the same payment twice."""

import pytest

from support.payments import (
    ALREADY_PAID,
    ASK_NUMBER,
    ASK_REPEAT,
    NOT_REPEATED,
    NOT_TAKEN,
    PAID,
    card_keys,
    pay,
    payment_line,
)
from support.providers.stripe import MASTERCARD
from support.waiting import until, until_equal

pytestmark = pytest.mark.voice


def expect_question(caller, notice=ALREADY_PAID):
    until(lambda: {notice, "Your payment was successful."} & set(caller.heard()), "the question or the charge")
    assert notice in caller.heard()
    return caller.expect(notice, ASK_REPEAT)


def test_a_caller_who_hung_up_during_the_charge_is_told_and_pays_again_only_if_she_confirms(ivr, stripe):
    number, stripe.faults = payment_line(ivr, stripe.application(timeoutSeconds=30)), ["busy"]
    first = ivr.call(number).expect(ASK_NUMBER).press(card_keys())
    until(stripe.intent_keys, "the request")
    first.call.hang_up()
    stripe.release()
    until_equal(lambda: [each["state"] for each in first.payments()], ["paid"])

    careful = expect_question(ivr.call(number).expect(ASK_NUMBER).press(card_keys())).press("2")

    assert careful.expect(NOT_REPEATED).queued("help")["paymentResult"] == "failed"
    assert "has already been made" in str(careful.run()) and len(stripe.charges) == 1

    expect_question(ivr.call(number).expect(ASK_NUMBER).press(card_keys())).press("1").expect(PAID)
    assert [each["amount"] for each in stripe.charges] == [4_990, 4_990]


def test_the_same_payment_is_not_charged_in_two_calls_at_once(ivr, stripe):
    number, stripe.faults = payment_line(ivr, stripe.application(timeoutSeconds=30)), ["busy"]
    first, second = (ivr.call(number).expect(ASK_NUMBER) for _ in range(2))
    first.press(card_keys())
    until(stripe.intent_keys, "the request")

    second.press(card_keys())

    assert until(lambda: second.conversation()["attributes"].get("paymentResult"), "the result") == "failed"
    assert "is being charged in another call" in str(second.expect(NOT_TAKEN).run())
    stripe.release()
    first.queued("paid")
    assert len(stripe.charges) == 1


def test_without_a_reference_only_the_same_card_counts_as_a_repetition(ivr, stripe):
    number = payment_line(ivr, stripe.application(), reference=None)
    ivr.call(number).expect(ASK_NUMBER).press(card_keys()).queued("paid")

    other, same = (ivr.call(number).expect(ASK_NUMBER) for _ in range(2))
    other.press(card_keys(MASTERCARD)).queued("paid")

    notice = "A card with the same last four digits has already paid this amount in the last 24 hours."
    expect_question(same.press(card_keys()), notice).call.hang_up()
    until_equal(lambda: [each["state"] for each in same.payments()], ["abandoned"])
    assert len(stripe.charges) == 2


def test_an_invoice_that_one_card_has_paid_is_paid_by_another_only_after_a_confirmation(ivr, stripe):
    application = stripe.application(hasUniqueReferences=True)
    pay(ivr, application).queued("paid")

    second = expect_question(pay(ivr, application, MASTERCARD, name="Second"))

    assert len(stripe.charges) == 1
    second.press("1").queued("paid")
    assert len(stripe.charges) == 2
