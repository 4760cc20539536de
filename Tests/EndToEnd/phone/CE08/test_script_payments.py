"""Payments that an agent starts with a script's button."""

import pytest
from playwright.sync_api import expect

from support.api import pointers, refused
from support.browser import assert_accessible
from support.payments import ASK_NUMBER, PAID, UNCONFIRMED, ScriptedPayment, card_keys, payment_script
from support.phone_page import agent_with_browser_phone, browser_that_plays
from support.providers.stripe import DECLINED
from support.scripts import button, page
from support.telephony.tones import Tone
from support.waiting import until_equal

pytestmark = pytest.mark.voice

browser = browser_that_plays(Tone.AGENT)


def test_CE08_check_14_a_button_takes_the_scripts_amount_and_shows_the_result(calls, centre, ivr, people, stripe):
    queue, _ = payment_script(ivr, stripe.application())
    ann = agent_with_browser_phone(people, centre.agent("Ann Lee", queue))
    call, _ = ann.take_call(calls, ivr.number(queue=queue))
    script = ann.page.get_by_role("region", name="Script")
    script.get_by_label("Invoice").fill("2027-0042")

    script.get_by_label("Amount").fill("1,234")
    script.get_by_role("button", name="Pay").click()
    expect(script).to_contain_text("The amount is not valid in EUR")
    script.get_by_label("Amount").fill("€ 1.234,5")
    script.get_by_role("button", name="Pay").dblclick()
    dialog = ann.page.get_by_role("dialog", name="Take a payment of €1,234.50?")
    expect(dialog).to_contain_text("Invoice 2027-0042")
    assert_accessible(ann.page)
    dialog.get_by_role("button", name="Start").dblclick()
    expect(ann.conversation).to_contain_text("Entering the card number")
    ann.audio.wait_hears(set())
    ivr.answered(call).press(card_keys())

    expect(script).to_contain_text("Paid 1234.50 EUR with 4242")
    [charge] = stripe.charges
    assert (charge["amount"], charge["description"]) == (123450, "Invoice 2027-0042")
    expect(script).to_contain_text(charge["id"])
    ann.expect_talk(call)
    script.get_by_role("button", name="Previous page").click()
    expect(script).to_contain_text("Payment successful")
    script.get_by_role("button", name="Pay", exact=True).click()
    expect(script).to_contain_text(charge["id"])
    assert len(stripe.intent_keys()) == 1


def test_a_repeated_request_starts_one_payment_and_a_second_needs_confirmation(ivr, checkout):
    scripted = ScriptedPayment(ivr, checkout.application(currency="KWD"))
    step = scripted.quote("12.340")
    assert step["quote"] == {"amount": "12.340", "currency": "KWD", "reference": "Invoice 7"}
    refused(scripted.send(step | {"values": {"amount": "99"}}), 409)

    assert [scripted.send(step).status_code for _ in range(2)] == [200, 200]

    scripted.caller.expect(ASK_NUMBER).press(card_keys()).expect(PAID)
    until_equal(lambda: scripted.view()["page"], "done")
    assert scripted.send(step).json()["page"] == "done"
    assert [charge["amount"] for charge in checkout.charges] == [12340] and len(scripted.caller.payments()) == 1
    scripted.send({"page": "done", "move": "restart"})
    refused(scripted.send(step | {"calls": 1}), 409)


def test_a_cancelled_and_a_declined_payment_lead_to_the_failure_page_and_can_be_repeated(ivr, stripe):
    scripted = ScriptedPayment(ivr, stripe.application(currency="JPY", maximumDeclines=1))
    for amount in ["", "0", "-500", "500.50", "$500"]:
        refused(scripted.send({"page": "start", "button": "pay", "values": {"amount": amount}}), 409)

    scripted.start("¥1,500").expect(ASK_NUMBER)
    scripted.ann.command("cancelSecureFlow")
    until_equal(scripted.text, "Not paid: abandoned")
    scripted.send({"page": "failed", "move": "back"})
    scripted.start("1500").expect(ASK_NUMBER).press(card_keys(DECLINED))

    until_equal(scripted.text, "Not paid: declined")
    assert [each["amount"] for each in scripted.caller.payments()] == ["1500", "1500"] and not stripe.charges


def test_an_unknown_outcome_blocks_the_button_until_the_look_up_finds_it(ivr, checkout):
    scripted = ScriptedPayment(ivr, checkout.application())
    checkout.faults, checkout.is_indexed = ["lost"] * 3, False

    scripted.start("20").expect(ASK_NUMBER).press(card_keys()).expect(UNCONFIRMED)

    until_equal(lambda: scripted.button()["status"], "unknown")
    refused(scripted.send({"page": "start", "button": "pay", "calls": 1, "confirmed": True}), 409)
    checkout.is_indexed = True
    until_equal(lambda: scripted.view()["page"], "done")
    assert checkout.charges[0]["id"] in scripted.text() and len(checkout.charges) == 1


def test_an_author_chooses_the_flow_and_tries_the_button(centre, ivr, people, stripe):
    _, flow = payment_script(ivr, stripe.application())
    wrong = [button("a", payment="missing"), button("b", payment=flow, inputs={"sum": "1"})]
    document = {"name": "Wrong", "division": centre.division, "queues": [], "pages": [page("start", *wrong)]}
    found = pointers(centre.admin.request("PUT", f"/agent-scripts/{centre.id('wrong')}", document))
    assert set(found) == {"/pages/0/blocks/0/payment", "/pages/0/blocks/1/inputs/sum"}
    editor = people.signed_in(centre.user("Rita", ["rulesAuthor"]), f"/automation/scripts/{centre.id('Script')}")
    side = editor.get_by_role("complementary", name="Preview and problems")

    editor.get_by_role("button", name="Button Pay").click()
    expect(editor.get_by_label("Card payment flow")).to_have_value(flow)
    expect(editor.get_by_role("textbox", name="Input amount")).to_have_value("{{fields.amount}}")
    side.get_by_label("Amount").fill("49,90")
    side.get_by_role("button", name="Pay").click()
    editor.get_by_role("dialog").get_by_role("button", name="Start").click()

    expect(side).to_contain_text("Paid 49.90 EUR")
    assert not stripe.requests


def test_the_call_shows_a_settled_outcome(calls, centre, ivr, people, billing):
    queue, _ = payment_script(ivr, billing.application())
    ann, billing.faults = agent_with_browser_phone(people, centre.agent("Ann Lee", queue)), ["dropped"]
    call, _ = ann.take_call(calls, ivr.number(queue=queue))
    script = ann.page.get_by_role("region", name="Script")
    script.get_by_label("Amount").fill("20")
    script.get_by_role("button", name="Pay").click()
    ann.page.get_by_role("dialog").get_by_role("button", name="Start").click()
    expect(ann.conversation).to_contain_text("Entering the card number")
    ivr.answered(call).press(card_keys())
    expect(script.get_by_text("Payment not confirmed")).to_be_visible()
    sue = centre.user("Sue", ["supervisor"]).api
    [unknown] = sue.get("/unknown-payments")["items"]

    sue.post(f"/unknown-payments/{unknown['payment']['id']}/settlement", {"isPaid": False})

    expect(ann.conversation.get_by_text("20.00 EUR · card ending in 4242")).to_contain_text("Payment failed")
    expect(script).to_contain_text("Not paid: failed")
