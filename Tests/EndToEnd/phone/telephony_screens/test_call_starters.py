"""The ready flows for calls, and their steps in the simulator."""

import pytest
from playwright.sync_api import expect

from support.authentication import Authentication
from support.browser import assert_accessible
from support.flow_editor_page import FlowEditorPage


def create(centre, people, starter):
    queue = centre.queue("Sales", callback={"enabled": True})
    editor = FlowEditorPage(people.signed_in(centre.user("Ada", ["rulesAuthor"]), "/automation/flows"))
    editor.button("New flow").first.click()
    editor.field("Name").fill(centre.id("Hotline"))
    editor.field("Queue").select_option(queue)
    editor.dialog.locator("label", has=editor.page.get_by_text(starter, exact=True)).click()
    editor.confirm("Create")
    return editor


@pytest.fixture
def actions(ivr, crm):
    return Authentication(ivr, crm).step(verifies=True)


def choose_actions(editor, actions):
    editor.step("authenticate").click()
    editor.field("Find by identifier").select_option(actions["identifierAction"])
    editor.field("Verify").select_option(actions["verifyAction"])


def test_the_phone_menu_publishes_as_it_is(centre, people):
    editor = create(centre, people, "Phone menu")
    editor.publish(1)
    editor.tab("Simulate")
    editor.reply("2")
    expect(editor.chat).to_contain_text("A caller would record a message for Sales.")
    expect(editor.chat).to_contain_text("The conversation ended.")


def test_a_simulated_authentication_becomes_a_test_of_the_flow(centre, people, actions):
    editor = create(centre, people, "Identify and verify callers")
    choose_actions(editor, actions)
    editor.tab("Simulate")
    expect(editor.chat).to_contain_text("Outcome Authentication: start")
    editor.button("Scenario").click()
    editor.field("Result of authenticate").select_option(label="Success")
    editor.dialog.get_by_label("id", exact=True).fill("ada")
    editor.field("valid").fill("true")
    assert_accessible(editor.page)
    editor.confirm("Restart")
    editor.reply("1")
    expect(editor.chat).to_contain_text("Please enter your PIN")
    editor.reply("2")
    expect(editor.chat).to_contain_text("Outcome Authentication: success")
    editor.button("Save as test").click()
    editor.dialog.get_by_label("Name").fill("Verified")
    editor.confirm("Add test")
    editor.publish(1)


@pytest.mark.parametrize("starter", ["Card payment", "Card payment with an agent"])
def test_the_payment_flows_publish_with_their_references(centre, people, actions, stripe, starter):
    application = stripe.application()
    editor = create(centre, people, starter)
    choose_actions(editor, actions)
    editor.step("pay").click()
    editor.field("Payment application").select_option(label="Shop")
    editor.publish(1)
    flow = centre.admin.get(f"/flows/{centre.id('Hotline')}/draft")
    assert next(step["application"] for step in flow["steps"] if step["id"] == "pay") == application
    assert flow.get("inputs", []) == (["amount", "reference"] if "agent" in starter else [])


def test_the_voicebot_publishes_with_its_bot(centre, people, knowledge):
    bot = knowledge.bot()
    editor = create(centre, people, "Voicebot")
    editor.step("bot").click()
    editor.field("Bot").select_option(bot)
    editor.publish(1)


def test_the_campaign_call_publishes_with_a_number_and_opts_out_on_nine(centre, people):
    editor = create(centre, people, "Campaign call")
    editor.step("connect").click()
    editor.field("Phone number").fill("+442079460123")
    editor.publish(1)
    editor.tab("Simulate")
    editor.reply("9")
    expect(editor.chat).to_contain_text("would get no more campaign calls")
    expect(editor.chat).to_contain_text("You will get no more of these calls.")
