"""Payments through gateways that do not have Stripe's API."""

import json
import re

import pytest
from playwright.sync_api import expect

from support import admin_page
from support.api import pointers, refused
from support.browser import assert_accessible
from support.json_server import Reply
from support.marker import matches_anywhere
from support.payments import (
    AMOUNT,
    ASK_NUMBER,
    CODE,
    NOT_TAKEN,
    PAID,
    REFERENCE,
    UNCONFIRMED,
    WAS_DECLINED,
    YEAR,
    card_keys,
    pay,
)
from support.providers.stripe import DECLINED, MASTERCARD, VISA
from support.waiting import until, until_equal

pytestmark = pytest.mark.voice

# A published test number that no other payment uses.
ECHOED = "4012888888881881"


def open_alerts(user):
    alerts = user.api.get("/alerts")["items"]
    return [each["title"] for each in alerts if "card" in each["title"] and not each.get("resolvedAt")]


def test_CE08_check_13_a_gateway_without_stripes_api_is_set_up_on_the_screen_and_charged(centre, people, ivr, checkout):
    page = people.signed_in(centre.user("Ada", ["admin"]), "/admin/payment-applications/~new")
    page.get_by_role("button", name="Checkout.com").click()
    for label, value in {"Name": "Shop", "Currency": "EUR", "Gateway URL": checkout.url}.items():
        page.get_by_role("textbox", name=re.compile(f"^{label}")).first.fill(value)
    page.get_by_label(re.compile("^Secret key")).fill(checkout.key)
    page.get_by_label("Only for verified callers").uncheck()
    admin_page.submit(page)
    body = page.get_by_role("textbox", name=re.compile("^Body")).first
    expect(body).to_have_accessible_description(re.compile("still has a placeholder"))
    assert_accessible(page)
    body.fill(body.input_value().replace("YOUR_PROCESSING_CHANNEL", "pc_example"))
    admin_page.enter_id(page, centre.id("shop"))
    admin_page.save(page)

    caller = pay(ivr, centre.id("shop"), DECLINED).expect(WAS_DECLINED, ASK_NUMBER).press(card_keys())

    attributes = caller.expect(PAID).queued("paid")
    [charge] = checkout.charges
    assert [charge[name] for name in ("amount", "currency", "description")] == [4990, "EUR", REFERENCE]
    assert charge["source"] == {"type": "card", "number": VISA, "expiry_month": 12, "expiry_year": YEAR, "cvv": CODE}
    assert (attributes["paymentTransaction"], attributes["paymentDeclines"]) == (charge["id"], "1")


def test_each_currency_is_charged_in_its_own_unit_and_a_lost_response_only_once(ivr, adyen):
    adyen.faults = ["lost"]
    amounts = {"JPY": "¥1,500", "KWD": "12.345", "EUR": "1.070,1"}

    callers = [pay(ivr, adyen.application(code, currency=code), amount=amount) for code, amount in amounts.items()]

    assert [caller.queued("paid")["paymentAmount"] for caller in callers] == ["1500", "12.345", "1070.10"]
    charged = {each["amount"]["currency"]: each["amount"]["value"] for each in adyen.charges}
    assert charged == {"JPY": 1500, "KWD": 12345, "EUR": 107010}
    assert (len(adyen.attempts()), len(adyen.charges)) == (4, 3)


def test_adyen_gets_the_currencies_that_it_counts_differently_in_its_own_unit(ivr, adyen):
    codes = ["IDR", "CVE", "CLP", "ISK"]

    callers = [pay(ivr, adyen.application(code, currency=code), amount="5000") for code in codes]

    assert [float(caller.queued("paid")["paymentAmount"]) for caller in callers] == [5000] * 4
    charged = {each["amount"]["currency"]: each["amount"]["value"] for each in adyen.charges}
    assert charged == {"IDR": 5_000, "CVE": 5_000, "CLP": 500_000, "ISK": 500_000}


def test_checkout_gets_pesos_in_hundredths_and_no_more_of_a_reference_than_it_takes(ivr, checkout):
    reference = "Order " + "x" * 150

    caller = pay(ivr, checkout.application(currency="CLP"), amount="5000", reference=reference)

    assert until(lambda: caller.conversation()["attributes"].get("paymentResult"), "the result") == "paid"
    assert [(each["amount"], each["description"]) for each in checkout.charges] == [(500_000, reference[:100])]
    assert [(each["amount"], each["reference"]) for each in caller.payments()] == [("5000", reference)]


def test_checkouts_preset_needs_the_merchants_own_host(centre, checkout):
    [preset] = (each for each in centre.admin.get("/payment-gateway-presets")["items"] if each["id"] == "checkout")
    assert preset["url"] == "https://YOUR_PREFIX.api.sandbox.checkout.com"
    document = checkout.document(checkout.preset("checkout"), name="Shop", url=preset["url"])

    response = centre.admin.request("PUT", f"/payment-applications/{centre.id('shop')}", document)

    assert list(pointers(response)) == ["/url"] and "still has a placeholder" in response.text


def test_a_card_that_the_gateway_echoes_is_stored_nowhere(stack, centre, ivr, billing):
    expressions = ["body.receipt", "'R' + body.cardNumber + '7'", "body.cardCode", "int(body.cardNumber + 'x')"]
    applications = [billing.application(f"Echo {n}", {"transaction": each}) for n, each in enumerate(expressions)]
    broken = billing.application("Broken", {"form": [], "body": '{"a": {{int(input.cardNumber + input.amount)}} }'})

    callers = [pay(ivr, application, ECHOED) for application in applications]
    transactions = [caller.queued("paid").get("paymentTransaction") for caller in callers]
    billing.faults = [Reply({"error": {"message": f"Bad card {ECHOED}"}}, status) for status in (400, 500)]
    callers += [pay(ivr, applications[0], ECHOED, name="Refused", reference="Order 2").expect(NOT_TAKEN)]
    callers += [pay(ivr, applications[0], ECHOED, name="Error", reference="Order 3").expect(UNCONFIRMED)]
    callers += [pay(ivr, broken, ECHOED).expect(NOT_TAKEN)]

    assert re.fullmatch(r"R-\d", transactions[0]) and not any(transactions[1:])
    assert billing.charges[0]["amount"] == AMOUNT
    shown = [[caller.run(), caller.payments(), caller.conversation()] for caller in callers]
    assert ECHOED not in json.dumps([shown, centre.admin.get("/alerts"), ivr.speech.spoken()])
    assert matches_anywhere(stack, ECHOED) == []


@pytest.mark.parametrize("fault", ["lost", Reply(b"<html>Please sign in</html>"), Reply(b"response=2", 503)])
def test_a_gateway_without_idempotency_gets_one_request(ivr, billing, fault):
    billing.faults = [fault]

    caller = pay(ivr, billing.application())

    assert caller.expect(UNCONFIRMED).queued("help")["paymentResult"] == "unknown"
    assert len(billing.attempts()) == 1


def test_a_look_up_settles_an_unknown_outcome_in_the_call_or_after_it(centre, ivr, checkout):
    application, sue = checkout.application(), centre.user("Sue", ["supervisor"])
    checkout.faults = ["lost"] * 3
    assert pay(ivr, application).queued("paid")["paymentTransaction"] == checkout.charges[0]["id"]
    checkout.faults, checkout.is_indexed = ["lost"] * 3, False

    late = pay(ivr, application, name="Late", reference="Order 1002").expect(UNCONFIRMED)
    assert open_alerts(sue) == ["The outcome of a card payment is unknown"]
    checkout.is_indexed = True

    until_equal(lambda: [each["state"] for each in late.payments()], ["paid"])
    assert late.payments()[0]["transaction"] == checkout.charges[1]["id"] and len(checkout.charges) == 2
    assert open_alerts(sue) == ["An unconfirmed card payment was charged"]


def test_an_unknown_payment_is_not_repeated_in_another_call_until_it_is_settled(
    centre, other_centre, people, ivr, billing
):
    application, billing.faults = billing.application(hasUniqueReferences=True), ["dropped"]
    [payment] = pay(ivr, application).expect(UNCONFIRMED).payments()
    sue, stranger = (each.user("Sue", ["supervisor"]) for each in (centre, other_centre))
    settlement = f"/unknown-payments/{payment['id']}/settlement"

    again = pay(ivr, application, MASTERCARD, name="Again")
    other = pay(ivr, application, name="Other", reference="Order 1002")

    again.expect(NOT_TAKEN).queued("help")
    other.queued("paid")
    assert "unknown outcome in an earlier call" in str(again.run()) and len(billing.attempts()) == 2
    assert stranger.api.get("/unknown-payments")["items"] == []
    refused(stranger.api.request("POST", settlement, {"isPaid": False}), 404)
    page = people.signed_in(sue, "/reports/payments")
    table = page.get_by_role("table", name="Payments to settle")
    expect(table).to_contain_text(billing.attempts()[0].form["key"])
    assert_accessible(page)
    table.get_by_role("button", name="Not charged").click()
    page.get_by_role("dialog").get_by_role("button", name="Not charged").click()
    expect(table).to_have_count(0)
    refused(sue.api.request("POST", settlement, {"isPaid": True}), 404)
    assert open_alerts(sue) == []
    [entry] = centre.admin.get("/configuration-changes", kind="payment-settlements", user=sue.id)["items"]
    assert payment["id"] in json.dumps(entry)
    pay(ivr, application, name="Settled").queued("paid")


def test_mistakes_in_a_gateway_are_named(centre, billing):
    def problems(charge=None, **rest):
        document = billing.document(billing.interface(**charge or {}) | rest, name="Wrong")
        return list(pointers(centre.admin.request("PUT", f"/payment-applications/{centre.id('wrong')}", document)))

    look_up = {"method": "GET", "approved": "status == 200", "declined": "status == 402"}
    assert problems({"path": "/pay?card={{input.cardNumber}}"}) == ["/rest/charge/path"]
    assert problems({"approved": "true"}) == ["/rest/charge/approved"]
    assert problems({"declined": "input.cardNumber == '1'"}) == ["/rest/charge/declined"]
    assert problems({"form": [{"name": "card", "value": "{{input.cardNumber}}"}]}) == ["/rest/charge/body"]
    assert problems(lookUp=look_up | {"path": "/latest"}) == ["/rest/lookUp/path"]
    assert problems(authentication="header") == ["/rest/headerName"]


@pytest.mark.parametrize("choice", ["Stripe", "Other gateway or CRM"])
def test_the_form_stores_only_the_requests_that_are_switched_on(centre, people, billing, choice):
    page = people.signed_in(centre.user("Ada", ["admin"]), "/admin/payment-applications/~new")
    for name in ("Checkout.com", choice):
        page.get_by_role("button", name=name, exact=True).click()
    for label, value in {"Name": "Shop", "Currency": "EUR", "Gateway URL": billing.url}.items():
        page.get_by_role("textbox", name=re.compile(f"^{label}")).first.fill(value)
    page.get_by_label(re.compile("^Secret key")).fill(billing.key)
    admin_page.enter_id(page, centre.id("shop"))

    admin_page.save(page)

    rest = centre.admin.get(f"/payment-applications/{centre.id('shop')}").get("rest")
    assert rest is None if choice == "Stripe" else "charge" in rest and "lookUp" not in rest
