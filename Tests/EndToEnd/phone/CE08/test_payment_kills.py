"""Payments during which the applications are killed or restored."""

from datetime import UTC, datetime, timedelta

from support.backups import back_up, roll_back, run_backup
from support.feed import sql
from support.fixtures import own_stack
from support.ivr import CORRECT
from support.payments import (
    ASK_EXPIRY,
    ASK_NUMBER,
    EXPIRY,
    NOT_REPEATED,
    NOT_TAKEN,
    PAID,
    REFERENCE,
    UNCONFIRMED,
    WAS_DECLINED,
    AssistedPayment,
    ScriptedPayment,
    card_keys,
    pay,
    payment_line,
)
from support.providers.stripe import DECLINED, MASTERCARD, VISA
from support.waiting import until, until_equal

stack = own_stack(voice=True)

STOPPED = "The secure entry has stopped. Please do not press any more keys."
UNLISTED = "A gateway does not list the payments of a lost period"


def is_unlisted(stack, application):
    """The gateways of earlier tests have stopped, and raise the same alert."""
    alerts = stack.admin.get("/alerts", limit=500)["items"]
    return any(each["title"] == UNLISTED and application in each["key"] and "resolvedAt" not in each for each in alerts)


def start_both(ivr, stripe):
    """Returns an automated caller and an assisted payment, both at the question for the card."""
    application = stripe.application()
    assisted = AssistedPayment(ivr, application)
    automated = ivr.call(payment_line(ivr, application, reference="Order 1002")).expect(ASK_NUMBER)
    assisted.start().expect(ASK_NUMBER)
    return automated, assisted


def states(caller):
    return [payment["state"] for payment in caller.payments()]


def open_alerts(stack):
    return sql(stack, "SELECT title FROM alerts WHERE resolved_at IS NULL")


def test_after_a_kill_during_the_entry_the_card_is_entered_again_and_charged_once(stack, ivr, stripe):
    automated, assisted = start_both(ivr, stripe)
    for caller in (automated, assisted.caller):
        caller.press(f"{VISA}#{CORRECT}")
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


def test_after_a_kill_during_a_scripts_charge_the_look_up_brings_the_result_to_the_script(stack, ivr, stripe):
    scripted, stripe.faults = ScriptedPayment(ivr, stripe.application()), ["lost"]
    scripted.start("20").expect(ASK_NUMBER).press(card_keys())
    until(lambda: stripe.charges, "the charge")

    stack.kill("apps")
    stack.wait_until_ready()

    until_equal(lambda: scripted.button()["status"], "unknown")
    stripe.is_indexed = True
    until_equal(scripted.text, f"Paid 20.00 EUR with 4242: {stripe.charges[0]['id']}")
    assert len(stripe.intent_keys()) == 1


def test_a_restore_forgets_no_payment_that_may_have_been_charged(stack, centre, ivr, billing, tmp_path):
    application, billing.faults = billing.application(), ["lost", "lost"]
    lines = [payment_line(ivr, application, name=amount, amount=amount) for amount in ("10", "20")]
    entering = ivr.call(lines[0]).expect(ASK_NUMBER)
    back_up(stack, tmp_path)
    entering.press(card_keys()).expect(UNCONFIRMED).queued("help")
    later = ivr.call(lines[1]).expect(ASK_NUMBER).press(card_keys()).expect(UNCONFIRMED)
    later.queued("help")

    roll_back(stack, tmp_path)

    until_equal(lambda: (states(entering), states(later)), (["unknown"], ["unknown"]))
    for amount in ("10", "20"):
        pay(ivr, application, name=f"Again {amount}", amount=amount).expect(NOT_TAKEN)
    assert len(billing.attempts()) == 2


def test_a_restore_rebuilds_the_payments_that_agents_started(stack, centre, ivr, stripe, tmp_path):
    application = stripe.application()
    assisted, again = AssistedPayment(ivr, application), payment_line(ivr, application)
    back_up(stack, tmp_path)
    caller = assisted.start("Order 7").expect(ASK_NUMBER).press(card_keys(DECLINED)).expect(WAS_DECLINED, ASK_NUMBER)
    caller.press(card_keys(MASTERCARD)).expect(PAID)
    assisted.wait_resumed()
    stripe.faults = ["error"]
    assisted.start().expect(ASK_NUMBER).press(card_keys()).expect(UNCONFIRMED)
    assisted.wait_resumed()
    fields = ["id", "application", "agent", "state", "amount", "currency", "declines"]
    before = [{name: each[name] for name in fields} for each in caller.payments()]
    stripe.may_list = False

    roll_back(stack, tmp_path)

    until_equal(lambda: [{name: each[name] for name in fields} for each in caller.payments()], before)
    assert states(caller) == ["paid", "unknown"] and "reference" not in caller.payments()[0]
    assert "Card payments have an unknown outcome" in run_backup(stack, tmp_path, "report")
    ivr.call(again).expect(ASK_NUMBER).press(card_keys()).expect(NOT_TAKEN)
    ivr.call(again).expect(ASK_NUMBER).press(card_keys(MASTERCARD)).expect(PAID)
    assert len(stripe.charges) == 3
    until(lambda: is_unlisted(stack, application), "the alert")

    stripe.may_list = True

    details = [("Order 7", "4444", stripe.charges[0]["id"]), (REFERENCE, "4242", stripe.charges[1]["id"])]
    names = ["reference", "card", "transaction"]
    until_equal(lambda: [tuple(map(each.get, names)) for each in caller.payments()], details, seconds=180)
    assert states(caller) == ["paid", "paid"]
    until(lambda: not is_unlisted(stack, application), "the alert to be resolved")
    assert "An unconfirmed card payment was charged" in open_alerts(stack)


def test_a_restore_rebuilds_a_flows_payment_and_only_the_amount_of_an_erased_one(stack, centre, ivr, stripe, tmp_path):
    application = stripe.application(hasUniqueReferences=True)
    lines = [payment_line(ivr, application, name=amount, amount=amount) for amount in ("10", "20")]
    # The first call creates the trunk, which the backup must have.
    ivr.call(lines[0]).expect(ASK_NUMBER).call.hang_up()
    back_up(stack, tmp_path)
    kept, erased = (ivr.call(line).expect(ASK_NUMBER) for line in lines)
    for caller in (kept, erased):
        caller.press(card_keys()).queued("paid")
    erased.call.hang_up()
    centre.wait_for_state(erased.id, "ended")
    stack.admin.delete(f"/customers/{erased.conversation()['customerId']}")
    until(lambda: erased.conversation().get("erasedAt"), "the erasure in the cluster")

    roll_back(stack, tmp_path)

    names, details = ["state", "reference", "card", "transaction"], ("paid", REFERENCE, "4242", stripe.charges[0]["id"])
    until_equal(lambda: [tuple(map(one.get, names)) for one in kept.payments()], [details])
    bare = "num_nonnulls(conversation, digests, reference, card, transaction) = 0"
    assert sql(stack, f"SELECT amount FROM payments WHERE application = '{application}' AND {bare}") == ["20.00"]
    ivr.call(lines[0]).expect(ASK_NUMBER).press(card_keys()).expect(NOT_REPEATED)


def test_payments_without_a_trace_are_taken_from_stripe_and_not_repeated(stack, centre, ivr, stripe, billing, tmp_path):
    application, other = stripe.application(hasUniqueReferences=True), billing.application("Billing")
    again = payment_line(ivr, application, name="Again", reference="Order 0")
    pay(ivr, application).expect(PAID)
    # Charges whose records and traces are lost: more than a page, and two that are not this application's.
    [real] = stripe.charges
    own = [real["metadata"] | {"payment": f"lost{number}-0", "reference": f"Order {number}"} for number in range(120)]
    for number, metadata in enumerate([*own, {}, own[0] | {"payment": "foreign-0", "application": "another"}]):
        stripe.intents.append(real | {"id": f"pi_lost{number}", "metadata": metadata})

    # The cluster is younger than this loss, as a restored one is.
    since = f"{datetime.now(UTC) - timedelta(days=1):%Y-%m-%dT%H:%M:%SZ}"
    run_backup(stack, tmp_path, "repair", "--since", since, "--yes")

    ivr.call(again).expect(ASK_NUMBER).press(card_keys()).expect(NOT_REPEATED)
    paid = f"FROM payments WHERE application = '{application}' AND state = 'paid' AND division = '{centre.division}'"
    assert sql(stack, f"SELECT count(*), sum(amount::numeric), count(reference) {paid}") == ["121|6037.90|1"]
    assert len(stripe.charges) == 1 and "Card payments were recovered from their gateway" in open_alerts(stack)
    assert f"Card payments of “{other}” in the lost period" in run_backup(stack, tmp_path, "report")
