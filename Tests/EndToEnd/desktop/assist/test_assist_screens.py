"""The desktop's assistance by keyboard, on a phone, in a CRM's frame and during failures; and the supervisor's view."""

import re

from playwright.sync_api import expect

from support.assist import BAGGAGE, PASSWORD, RETURNS, Assisted
from support.browser import LAPTOP, PHONE, assert_accessible
from support.crm_host import CrmHost
from support.knowledge import REFUND_SENTENCE
from support.scripts import create_script, page, text
from support.waiting import until


def fail(route):
    route.fulfill(status=500, json={"detail": "Broken."})


def test_an_agent_inserts_and_searches_by_keyboard(assisted, centre, people):
    greeting = centre.standard_response("Greeting", "Hi {{customer.firstName}}, is it about {{attributes.order}}?")
    assisted.copilot(suggestionRules=[{"when": "start", "response": greeting}], maximumSuggestions=1)
    chat = assisted.chat("Hello")
    desktop = assisted.desktop(people, chat)
    keyboard = desktop.page.keyboard
    expect(desktop.titles).to_have_text(["Greeting"])
    keyboard.press("Alt+j")
    keyboard.type("FW-17")
    keyboard.press("End")
    expect(desktop.composer).to_have_value("Hi Zoe, is it about FW-17?")

    desktop.page.get_by_role("tab", name="Customer").click()
    keyboard.press("Alt+k")
    keyboard.type("submarines\n")
    expect(desktop.suggestions).to_contain_text("No article matches “submarines”.")
    desktop.search.fill("")
    keyboard.type("refunds\n")
    expect(desktop.suggestions).to_contain_text("1 article matches “refunds”.")
    for key in ["Tab", "Enter"]:
        keyboard.press(key)
    expect(desktop.suggestions).to_contain_text("Gift cards")

    # A newer suggestion leaves the one that the agent is reading, and the focus in it.
    chat.visitor.say(BAGGAGE)
    expect(desktop.titles).to_have_text(["Baggage allowance", "Returning an item"])
    for key in ["Tab", "Enter"]:
        keyboard.press(key)
    expect(desktop.composer).to_have_value(f"Hi Zoe, is it about FW-17? {REFUND_SENTENCE}")


def test_a_phone_shows_the_top_suggestion_and_the_others_in_a_dialog(assisted, centre, people):
    script = create_script(centre, page("start", text("Check the order.")), name="Orders")
    assisted.copilot(suggestionRules=[{"when": "start", "script": script}])
    chat = assisted.chat("Hello")
    desktop = assisted.desktop(people, chat, viewport=PHONE, color_scheme="dark", has_touch=True, is_mobile=True)
    expect(desktop.top_suggestion).to_contain_text("Orders")
    chat.visitor.say(RETURNS)
    expect(desktop.top_suggestion).to_contain_text(REFUND_SENTENCE)
    assert_accessible(desktop.page)
    desktop.top_suggestion.get_by_role("button", name="Insert").click()
    expect(desktop.composer).to_have_value(REFUND_SENTENCE)
    expect(desktop.top_suggestion).to_be_hidden()

    desktop.composer.fill("")
    chat.visitor.say(BAGGAGE)
    desktop.top_suggestion.get_by_role("button", name="2 more").click()
    assert_accessible(desktop.page)
    desktop.press("Returning an item", "Insert")
    expect(desktop.composer).to_have_value(REFUND_SENTENCE)
    expect(desktop.composer).to_be_focused()

    desktop.act("Suggestions")
    desktop.press("Orders", "Open script")
    expect(desktop.script).to_contain_text("Check the order.")

    desktop.page.keyboard.press("Escape")
    chat.end()
    desktop.edit_summary()
    expect(desktop.summary).to_be_visible()
    expect(desktop.wrap_up_form.get_by_role("button", name="Finish wrap-up")).to_be_in_viewport(ratio=1)
    assert_accessible(desktop.page)


def test_the_embedded_desktop_has_suggestions_and_saves_the_summary(assisted, centre, people, crm):
    assisted.copilot()
    host = CrmHost(centre, crm, people.anonymous()).open().sign_in(assisted.agent).go_on_queue()
    chat = assisted.ring(RETURNS)
    host.run("accept", offer=host.event("offer", conversation=chat.id)["offer"])
    host.desktop.get_by_role("button", name="Insert", exact=True).click()
    expect(host.desktop.get_by_role("textbox", name="Reply")).to_have_value(REFUND_SENTENCE)

    host.run("end", conversation=chat.id)
    host.desktop.get_by_role("button", name="Edit summary").click()
    host.desktop.get_by_role("textbox", name="Summary").fill("Explained refunds.")
    host.run("wrapUp", conversation=chat.id, code=assisted.codes["Refund"])
    chat.wait_for_summary(text="Explained refunds.")


def test_failing_routes_do_not_disturb_the_conversation(assisted, people):
    assisted.copilot()
    chat = assisted.chat(RETURNS)
    desktop = assisted.desktop(people, chat)
    expect(desktop.titles).to_have_text(["Returning an item"])
    routes = re.compile(r"/(suggestions|summaries|wrap-up-proposal)")
    desktop.page.route(routes, fail)

    chat.visitor.say(PASSWORD)
    expect(desktop.suggestions).to_contain_text("The suggestions could not be updated.")
    desktop.press("Returning an item", "Helpful")
    expect(desktop.page.get_by_text("Broken.")).to_be_visible()
    expect(desktop.suggestions.get_by_role("button", pressed=True)).to_have_count(0)
    desktop.press("Returning an item", "Insert")
    desktop.composer.press("Enter")
    desktop.expect_messages([RETURNS, PASSWORD, REFUND_SENTENCE])

    desktop.page.reload()
    desktop.end()
    expect(desktop.wrap_up_form).to_contain_text("No summary or suggested outcome is available.")
    desktop.wrap_up("Refund")


def test_the_wrap_up_does_not_wait_for_a_slow_model(assisted, model, people):
    model.fault = "slow"
    assisted.copilot(provider=model.provider())
    chat = assisted.chat(RETURNS)
    desktop = assisted.desktop(people, chat)
    desktop.end()
    expect(desktop.wrap_up_form).to_contain_text("Writing a summary…")
    until(model.prompts, "the request to the model")

    desktop.wrap_up("Refund")

    assert (chat.segment()["state"], chat.summaries()) == ("completed", [])
    model.fault = None
    chat.wait_for_summary(reason=RETURNS)


def test_an_edit_outlasts_the_timeout_a_failed_save_and_a_reload(centre, people):
    assisted = Assisted(centre)
    timed = {"kind": "mandatoryTimed", "seconds": 1}
    assisted.change_queue(afterContactWork=timed, defaultWrapUpCode=assisted.codes["Advice"])
    assisted.copilot()
    chat = assisted.chat(RETURNS)
    desktop = assisted.desktop(people, chat)
    desktop.page.route("**/summary?*", fail)
    desktop.end()
    desktop.edit_summary()
    desktop.summary.fill("Explained refunds.")
    expect(desktop.wrap_up_form).to_contain_text("The summary is not saved.")
    expect(desktop.wrap_up_form).to_contain_text("The time ran out")

    desktop.page.reload()
    expect(desktop.summary).to_have_value("Explained refunds.")
    desktop.act("Close")
    expect(desktop.work).to_have_count(0)
    desktop.page.unroute("**/summary?*")
    desktop.page.reload()

    chat.wait_for_summary(text="Explained refunds.", isEdited=True)


def test_a_queue_without_codes_has_a_summary_too(centre, people):
    assisted = Assisted(centre, wrapUpCodes=[], afterContactWork={"kind": "optional"})
    assisted.copilot()
    chat = assisted.chat(RETURNS)
    desktop = assisted.desktop(people, chat)
    desktop.end()
    desktop.edit_summary()
    desktop.resolution.fill("Explained.")
    desktop.act("Close")
    chat.wait_for_summary(resolution="Explained.")


def test_a_supervisor_sees_what_the_bot_did(assisted, centre, people):
    knowledge = assisted.knowledge
    chat = knowledge.chat(knowledge.flow(knowledge.bot()))
    for message in ["I want to book a flight to Paris", "agent please"]:
        chat.say(message)
    supervisor = people.signed_in(centre.user("Sue", ["supervisor"]), f"/live?conversation={chat.conversation}")
    expect(supervisor.get_by_role("article", name="Bot summary")).to_contain_text("Paris")


def test_a_greeting_and_the_open_script_are_not_suggested_once_they_are_obsolete(assisted, centre, people):
    greeting = centre.standard_response("Greeting", "Hello!")
    script = create_script(centre, page("start", text("Check the order.")), name="Orders")
    assisted.copilot(suggestionRules=[{"when": "start", "response": greeting}, {"when": "start", "script": script}])
    chat = assisted.chat("Hello")
    desktop = assisted.desktop(people, chat, viewport=LAPTOP)
    desktop.press("Orders", "Open script")
    expect(desktop.script).to_contain_text("Check the order.")
    expect(desktop.top_suggestion).to_contain_text("Greeting")

    desktop.send("Good morning")

    expect(desktop.top_suggestion).to_be_hidden()
    desktop.page.reload()
    chat.visitor.say(RETURNS)
    expect(desktop.top_suggestion).to_contain_text(REFUND_SENTENCE)
    desktop.send("Within five days.")
    expect(desktop.top_suggestion).to_be_hidden()
    desktop.page.get_by_role("tab", name="Suggestions").click()
    expect(desktop.titles).to_have_text(["Returning an item", "Orders"])


def test_the_wrap_up_starts_with_the_outcome_and_has_one_text_box(assisted, people):
    assisted.copilot()
    desktop = assisted.desktop(people, assisted.chat(RETURNS), viewport=LAPTOP)

    desktop.end()

    expect(desktop.wrap_up_form).to_contain_text(f"Customer: {RETURNS}")
    expect(desktop.wrap_up_form.get_by_role("textbox")).to_have_count(1)
    desktop.page.keyboard.press("Tab")
    expect(desktop.wrap_up_form.get_by_role("radio").first).to_be_focused()
    assert_accessible(desktop.page)
