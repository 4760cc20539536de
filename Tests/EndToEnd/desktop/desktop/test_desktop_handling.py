"""Notes, hold, park, transfer, consult, the customer and wrap-up."""

import re

from playwright.sync_api import expect

from support.waiting import until_equal


def test_hold_and_park_by_button_shortcut_and_palette(desk, centre):
    _, conversation = desk.chat()
    desk.ui.act("Hold")
    expect(desk.ui.state).to_have_text("On hold")
    centre.wait_for_state(conversation, "held")
    desk.page.keyboard.press("Alt+h")
    expect(desk.ui.state).to_have_text("Active")

    desk.page.keyboard.press("Control+k")
    desk.page.keyboard.type("park\n")
    expect(desk.ui.state).to_have_text("Parked")
    expect(desk.ui.composer).to_have_count(0)
    centre.wait_for_state(conversation, "parked")
    desk.ui.act("Unpark")
    desk.ui.send("I am back.")


def test_a_transfer_carries_the_notes_that_the_customer_never_sees(desk, centre):
    bob = desk.colleague()
    centre.agent("Cy Away", desk.queue)
    visitor, conversation = desk.chat()
    desk.ui.write("Internal note", "Asked twice already.")

    desk.ui.act("Transfer")
    options = desk.page.get_by_role("dialog").get_by_role("option")
    expect(options).to_have_text(
        [re.compile(text) for text in ["Bob Stone.*Idle", "Billing", "Support", "Cy.*Offline"]]
    )
    options.last.click()
    expect(desk.page.get_by_role("dialog")).to_contain_text("Cy Away cannot take this now")
    desk.page.keyboard.press("Escape")
    desk.ui.hand_over("Transfer", "Billing", note="Wants a refund.")
    expect(desk.ui.composer).to_have_count(0)

    expect(bob.offer()).to_contain_text("Ann Lee: Wants a refund.")
    bob.accept_offer()
    bob.expect_messages(["Asked twice already.", "Wants a refund."], "note")
    expect(desk.ui.conversation).to_contain_text("This conversation is with Bob Stone.")
    assert visitor.texts() == ["Hello"]
    assert centre.transcript(conversation) == [("customer", "Hello")]

    desk.chat("For Bob")
    desk.ui.hand_over("Transfer", "Bob Stone")
    bob.accept_offer("For Bob")
    bob.details.get_by_role("button", name="Why me?").click()
    expect(bob.page.get_by_role("dialog")).to_contain_text("transferred or assigned to you by name")


def test_a_consult_is_cancelled_then_talked_swapped_and_completed(desk, centre):
    bob = desk.colleague()
    visitor, _ = desk.chat()
    desk.ui.hand_over("Consult", "Bob")
    expect(bob.offer()).to_contain_text("Consult from Ann Lee")
    desk.ui.act("Cancel consult")
    expect(bob.offers).to_have_count(0)
    expect(desk.ui.state).to_have_text("Active")

    desk.ui.hand_over("Consult", "Bob", note="May I refund this?")
    expect(desk.ui.conversation.get_by_role("textbox", name="Consult")).to_be_focused()
    bob.accept_offer("May I refund this?")
    expect(bob.state).to_have_text("Consulted")
    bob.expect_messages(["Hello"])
    expect(bob.composer).to_have_count(0)
    bob.write("Consult", "Yes, I will take it.")
    desk.ui.expect_messages(["May I refund this?", "Yes, I will take it."], "consult")

    desk.ui.act("Swap to customer")
    expect(bob.conversation).to_contain_text("Ann Lee is with the customer")
    desk.ui.send("Bob will help you.")
    desk.ui.act("Complete transfer")
    expect(bob.state).to_have_text("Active")
    bob.write("Reply", "Bob here.")
    expect(desk.ui.composer).to_have_count(0)
    until_equal(visitor.texts, ["Hello", "Bob will help you.", "Bob here."])


def test_a_consulted_agent_can_leave_and_the_next_sentence_stays_internal(desk):
    bob = desk.colleague()
    visitor, _ = desk.chat()
    desk.ui.hand_over("Consult", "Billing")
    bob.accept_offer()
    expect(desk.ui.conversation).to_contain_text("Consulting Bob Stone")
    bob.act("Leave")
    expect(bob.work).to_have_count(0)
    expect(desk.ui.state).to_have_text("Active")

    desk.page.keyboard.type("She is upset\n")

    desk.ui.expect_messages(["She is upset"], "note")
    assert visitor.texts() == ["Hello"]


def test_a_typed_email_is_unverified_and_an_anonymous_chat_can_be_linked(desk, centre):
    email = desk.gold_customer()
    _, first = desk.chat("Known", email=email)
    for text in [f"{email} Unverified", "Confirm who they are", "Gold", "Leeds", "Returns are free", "FW-1042"]:
        expect(desk.ui.details).to_contain_text(text)

    _, second = desk.chat("Anonymous", name="Guest")
    desk.ui.details.get_by_role("button", name="Link to a customer").click()
    dialog = desk.page.get_by_role("dialog")
    desk.page.keyboard.type(f"x{email}\n")
    expect(dialog).to_contain_text("No customer matches")
    dialog.get_by_role("textbox").fill(email)
    desk.page.keyboard.press("Enter")
    dialog.get_by_role("button", name="Link", exact=True).click()
    expect(desk.ui.details.get_by_role("heading", level=2)).to_have_text("Zoe Park")
    expect(desk.ui.details.get_by_role("list", name="Journey")).to_contain_text(re.compile(r"Still open\s+Support"))
    assert centre.conversation(second)["customerId"] == centre.conversation(first)["customerId"]


def test_timed_wrap_up_counts_down_needs_a_code_and_keeps_its_notes_across_a_reload(open_desk, centre):
    codes = [centre.wrap_up_code("Solved"), centre.wrap_up_code("No outcome")]
    desk = open_desk(
        wrapUpCodes=codes, defaultWrapUpCode=codes[1], afterContactWork={"kind": "mandatoryTimed", "seconds": 600}
    )
    visitor, conversation = desk.chat()
    visitor.api.post("/widget/end")
    form = desk.ui.wrap_up_form
    expect(form.get_by_role("timer")).to_have_text(re.compile(r"^9:\d\d$"))
    expect(form).to_contain_text("When the time runs out, “No outcome” is set.")
    form.get_by_role("textbox", name="Notes").fill("Sent a new pole.")
    desk.ui.act("Finish wrap-up")
    expect(form).to_contain_text("Choose an outcome.")

    desk.page.reload()
    form.get_by_role("radio", name="Solved").check()
    desk.page.keyboard.press("Control+Enter")
    expect(desk.ui.work).to_have_count(0)
    [segment] = centre.conversation(conversation)["segments"]
    assert (segment["wrapUpCode"], segment["notes"]) == (codes[0], "Sent a new pole.")


def test_the_default_code_can_be_corrected_after_the_time_has_run_out(open_desk, centre):
    codes = [centre.wrap_up_code("Solved"), centre.wrap_up_code("No outcome")]
    desk = open_desk(
        wrapUpCodes=codes, defaultWrapUpCode=codes[1], afterContactWork={"kind": "mandatoryTimed", "seconds": 1}
    )
    _, conversation = desk.chat()
    desk.ui.end()
    expect(desk.ui.wrap_up_form).to_contain_text("The time ran out")
    expect(desk.ui.wrap_up_form.get_by_role("radio", name="No outcome")).to_be_checked()
    desk.ui.wrap_up("Solved")
    assert centre.conversation(conversation)["segments"][0]["wrapUpCode"] == codes[0]


def test_a_customer_who_writes_again_during_wrap_up_is_answered_while_the_code_is_still_owed(open_desk, centre):
    code = centre.wrap_up_code("Solved")
    desk = open_desk(wrapUpCodes=[code], afterContactWork={"kind": "mandatory"})
    desk.deployment = centre.deployment(desk.queue, mode="messaging", askName=True)
    visitor, conversation = desk.chat()
    desk.ui.send("Done.")
    desk.ui.end()
    expect(desk.ui.state).to_have_text("Wrap-up")
    visitor.say("One more thing")
    assert desk.ui.accept_offer("One more thing") == conversation
    desk.ui.wrap_up("Solved")
    desk.ui.send("Go ahead.")
    desk.ui.expect_messages(["Hello", "Done.", "One more thing", "Go ahead."])
    assert [segment.get("wrapUpCode") for segment in centre.conversation(conversation)["segments"]] == [code, None]
