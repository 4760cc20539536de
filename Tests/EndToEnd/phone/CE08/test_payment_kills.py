"""Payments during which the applications are killed."""

from support.fixtures import own_stack
from support.payments import ASK_EXPIRY, ASK_NUMBER, EXPIRY, PAID, AssistedPayment, card_keys, payment_line
from support.providers.stripe import VISA
from support.waiting import until, until_equal

stack = own_stack(voice=True)

STOPPED = "The secure entry has stopped. Please do not press any more keys."


def start_both(ivr, stripe):
    """Returns an automated caller and an assisted payment, both at the question for the card."""
    application = stripe.application()
    assisted = AssistedPayment(ivr, application)
    automated = ivr.call(payment_line(ivr, application)).expect(ASK_NUMBER)
    assisted.start().expect(ASK_NUMBER)
    return automated, assisted


def states(caller):
    return [payment["state"] for payment in caller.payments()]


def test_after_a_kill_during_the_entry_the_card_is_entered_again_and_charged_once(stack, ivr, stripe):
    automated, assisted = start_both(ivr, stripe)
    for caller in (automated, assisted.caller):
        caller.press(f"{VISA}#1")
    for caller in (automated, assisted.caller):
        caller.expect(ASK_EXPIRY)

    with stack.without("apps"):
        assisted.caller.press(EXPIRY)
        assisted.ann.phone.wait_hears(set())

    automated.expect(ASK_NUMBER).press(card_keys())
    assisted.caller.expect(STOPPED)
    assert assisted.wait_resumed()["paymentResult"] == "abandoned"
    assert assisted.ann.phone.received_digits() == ""
    assisted.start().expect(ASK_NUMBER).press(card_keys()).expect(PAID)
    assert automated.expect(PAID).queued("paid")["paymentResult"] == "paid"
    until_equal(lambda: (states(automated), states(assisted.caller)), (["paid"], ["abandoned", "paid"]))
    assert len(stripe.charges) == 2


def test_after_a_kill_during_the_charge_the_card_is_not_charged_again(stack, centre, ivr, stripe):
    automated, assisted = start_both(ivr, stripe)
    stripe.faults = ["lost", "lost"]
    for caller in (automated, assisted.caller):
        caller.press(card_keys())
    until(lambda: len(stripe.charges) == 2, "both charges")

    stack.kill("apps")
    stack.wait_until_ready()

    assert automated.queued("help")["paymentResult"] == assisted.wait_resumed()["paymentResult"] == "unknown"
    assisted.start()
    notice = until(lambda: assisted.ann.api.get("/phone").get("notice"), "the refusal of a second payment")
    assert notice["text"] == "The outcome of an earlier payment in this call is unknown."
    supervisor = centre.user("Sue", ["supervisor"]).api
    unknown = "The outcome of a card payment is unknown"
    until_equal(lambda: [alert["title"] for alert in supervisor.get("/alerts")["items"]].count(unknown), 2)
    for caller in (automated, assisted.caller):
        assert states(caller) == ["unknown"] and caller.heard().count(ASK_NUMBER) == 1
    assert len(stripe.intent_keys()) == 2
