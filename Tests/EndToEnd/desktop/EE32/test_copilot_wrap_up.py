"""Acceptance checks of the copilot's summaries and predicted wrap-up codes."""

import re

import pytest
from playwright.sync_api import expect

from support.assist import TOPICS
from support.author_page import AuthorPage
from support.browser import assert_accessible
from support.waiting import until_equal

REQUEST = "The courier lost my parcel."
OUTCOME = "I have sent a new parcel by express."


def predict(model, code):
    model.reply("Transcript:", {"summary": REQUEST, "reason": "Lost parcel", "resolution": "New parcel", "code": code})


def answered(assisted):
    chat = assisted.chat(REQUEST)
    chat.reply(OUTCOME)
    return chat


def test_EE32_check_4_an_editable_summary_appears_before_the_wrap_up_closes(assisted, people):
    assisted.copilot()
    chat = answered(assisted)
    desktop = assisted.desktop(people, chat)

    desktop.end()

    summary = f"Customer: {REQUEST}\nAgent: {OUTCOME}"
    expect(desktop.wrap_up_form).to_contain_text(summary)
    desktop.edit_summary()
    for field, value in [(desktop.summary, summary), (desktop.reason, REQUEST), (desktop.resolution, OUTCOME)]:
        expect(field).to_have_value(value)
        expect(field).to_be_editable()
    assert chat.segment()["state"] == "wrapUp"
    desktop.act("Copy into notes")
    expect(desktop.notes).to_have_value(summary)
    assert [(each["text"], each["isEdited"]) for each in chat.summaries()] == [(summary, False)]


@pytest.mark.main_path
def test_EE32_check_5_an_edited_summary_is_stored_and_marked(assisted, people):
    copilot = assisted.copilot()
    chat = answered(assisted)
    chat.end()
    desktop = assisted.desktop(people, chat)

    desktop.wrap_up_form.get_by_role("radio", name="Delivery").check()
    desktop.edit_summary()
    desktop.reason.fill("Lost parcel")
    desktop.summary.fill("Replaced a lost parcel.")
    desktop.summary.press("Control+Enter")

    expect(desktop.work).to_have_count(0)
    chat.wait_for_summary(text="Replaced a lost parcel.", reason="Lost parcel", resolution=OUTCOME, isEdited=True)
    assert assisted.statistics(copilot)["editedPercent"] == 100


def test_EE32_check_6_the_agent_may_choose_another_code_and_only_that_is_stored(assisted, model, people):
    predict(model, assisted.codes["Refund"])
    assisted.copilot(provider=model.provider())
    chat = answered(assisted)
    chat.end()
    desktop = assisted.desktop(people, chat)
    expect(desktop.codes).to_have_text([re.compile(r"Refund\s*Suggested"), "Advice", "Delivery"])
    expect(desktop.wrap_up_form.get_by_role("radio", name="Refund")).to_have_accessible_description("Suggested")
    expect(desktop.wrap_up_form.get_by_role("radio", checked=True)).to_have_count(0)
    assert "wrapUpCode" not in chat.segment()
    assert_accessible(desktop.page)

    desktop.wrap_up("Delivery")

    segment = chat.segment()
    assert segment["wrapUpCode"] == assisted.codes["Delivery"]
    assert assisted.codes["Refund"] not in str(segment)


def test_EE32_check_7_a_code_that_the_queue_does_not_allow_is_never_predicted(assisted, model):
    codes = assisted.codes
    assisted.copilot()
    assisted.play_history()
    assisted.expect_prediction("Refund")

    # The history and the model both favour the code that the queue no longer has.
    assisted.change_queue(wrapUpCodes=[codes["Advice"], codes["Delivery"]])
    text = TOPICS["Refund"][0]
    model.reply("Transcript:", {"summary": text, "code": codes["Refund"]})
    assisted.copilot(provider=model.provider())
    chat = assisted.chat(text)
    chat.end()

    proposal = chat.propose()
    assert proposal["summary"]["isFromModel"]
    assert codes["Refund"] not in proposal["codes"]


def test_EE32_check_8_the_wrap_up_works_while_the_model_is_down(assisted, model, people):
    assisted.copilot(provider=model.provider())
    model.fault = "down"
    chat = answered(assisted)
    chat.end()
    desktop = assisted.desktop(people, chat)

    desktop.edit_summary()
    expect(desktop.reason).to_have_value(REQUEST)
    expect(desktop.wrap_up_form).to_contain_text("Quoted sentences")
    desktop.wrap_up("Delivery", "Sent again.")

    assert model.prompts("Transcript:")
    segment = chat.segment()
    assert (segment["state"], segment["wrapUpCode"]) == ("completed", assisted.codes["Delivery"])


def test_EE32_check_10_eight_accepted_predictions_of_ten_are_80_percent(assisted, centre, model, people):
    copilot = assisted.copilot(provider=model.provider())
    predict(model, assisted.codes["Delivery"])
    for number in range(10):
        chat = assisted.chat(REQUEST)
        chat.end()
        first = chat.propose()["codes"][0]
        chat.wrap_up(first if number < 8 else next(code for code in assisted.codes.values() if code != first))

    def accuracy():
        statistics = assisted.statistics(copilot)
        return [statistics.get(name) for name in ["predictions", "accepted", "accuracyPercent"]]

    until_equal(accuracy, [10, 8, 80])
    supervisor = centre.user("Sue Park", ["supervisor"])
    dashboard = AuthorPage(people.signed_in(supervisor, f"/automation/copilots/{copilot}?tab=dashboard"))
    expect(dashboard.figure_value("Code accuracy")).to_have_text("80%")
    expect(dashboard.figure("Code accuracy")).to_contain_text("8 of 10")


@pytest.mark.parametrize("has_model", [False, True])
def test_a_summary_has_no_card_numbers_or_social_security_numbers(assisted, model, has_model):
    card, ssn = "4111 1111 1111 1111", "078-05-1120"
    text = f"Please charge my card {card} and note my SSN {ssn}."
    model.reply("Transcript:", dict.fromkeys(["summary", "reason", "resolution"], text))
    assisted.copilot(**{"provider": model.provider()} if has_model else {})
    chat = assisted.chat(text)
    chat.reply(f"I have charged the card {card} for your order.")
    chat.end()

    proposed = chat.propose()["summary"]
    edited = chat.agent.api.put(f"{chat.path}/summary", dict.fromkeys(["text", "reason", "resolution"], f"{text}!"))

    assert proposed["isFromModel"] == has_model
    for summary in [proposed, edited, *chat.summaries()]:
        assert "charge my card ••••••" in summary["text"]
        assert not re.search(r"\d", summary["text"] + summary["reason"] + summary["resolution"])
    assert card not in model.received and ssn not in model.received
