"""What the agent sees of the caller's authentication and payment."""

import pytest
from playwright.sync_api import expect

from support.authentication import ACCOUNT, ASK_PIN, NAME, PIN, VERIFIED, Authentication
from support.browser import assert_accessible
from support.flow_runs import publish_flow, step
from support.ivr import CORRECT
from support.phone_page import agent_with_browser_phone
from support.providers.stripe import VISA

pytestmark = pytest.mark.voice


def test_the_offer_and_the_call_show_who_is_verified(centre, crm, ivr, people):
    authentication = Authentication(ivr, crm)
    number = authentication.line(verifies=True)
    ann = agent_with_browser_phone(people, centre.agent("Ann Lee", centre.id("service")))

    ivr.call(number, authentication.phone).expect(ASK_PIN).press(PIN, "#")

    expect(ann.offer(NAME)).to_contain_text(VERIFIED)
    ann.accept_offer()
    status = ann.conversation.get_by_role("region", name="Authentication")
    expect(status).to_have_text(f"{VERIFIED}{NAME} · ID {authentication.ada['id']}")
    expect(ann.texts("system").last).to_have_text(ASK_PIN)
    assert PIN not in ann.messages("customer") and ACCOUNT not in ann.messages("customer")


def test_a_payment_is_cancelled_and_then_taken_while_the_agent_hears_nothing(calls, centre, ivr, people, stripe):
    payment = step("pay", "payment", application=stripe.application(), amount="{{amount}}", failure="done")
    flow = publish_flow(centre, payment, step("done", "end"), name="Card payment", inputs=["amount"])
    queue = calls.queue("Payments", calls={"secureFlows": [flow]})
    ann = agent_with_browser_phone(people, centre.agent("Ann Lee", queue))
    call, _ = ann.take_call(calls, ivr.number(queue=queue))

    def start():
        ann.control("Take a payment")
        ann.page.get_by_role("textbox", name="Amount").fill("49.90")
        ann.page.keyboard.press("Enter")
        expect(ann.conversation).to_contain_text("Entering the card number")

    start()
    assert_accessible(ann.page)
    ann.act("Cancel payment")
    ann.expect_talk(call)
    start()
    ann.audio.wait_hears(set())
    ivr.answered(call).press(f"{VISA}#", CORRECT, "1249", CORRECT, "123", CORRECT)

    result = ann.conversation.get_by_text("49.90 EUR · card ending in 4242")
    expect(result).to_contain_text("Payment successful")
    assert [charge["amount"] for charge in stripe.charges] == [4990]
    ann.expect_talk(call)
    call.hang_up()
    expect(ann.call).to_have_count(0)
    expect(result).to_be_visible()
