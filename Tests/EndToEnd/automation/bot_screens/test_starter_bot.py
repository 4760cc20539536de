"""A new bot states the organization's hours, and no facts that nobody has entered."""

from datetime import UTC, datetime

from playwright.sync_api import expect

from support.fixtures import own_stack
from support.hours import ALWAYS, holiday, set_hours
from support.retention import run_job

stack = own_stack()


def test_a_new_bot_answers_from_the_organizations_hours(centre, open_as):
    editor = open_as("rulesAuthor", "bots/~new")
    zone = centre.admin.get("/organization").get("timeZone", "UTC")

    def ask(question, answer):
        editor.say(question, "anything else")
        expect(editor.chat).to_contain_text(answer)

    set_hours(centre, ALWAYS, zone=zone)
    ask("When are you open?", "We are open around the clock.")

    daily = ALWAYS | {"start": "2024-01-01T08:30", "end": "2024-01-01T18:00"}
    set_hours(centre, daily, zone=zone)
    ask("What are your opening hours?", "day: 08:30 to 18:00.")
    expect(editor.chat).not_to_contain_text("closed")

    closed = holiday(datetime.now(UTC).date().replace(day=1), days=45)
    set_hours(centre, daily, closed, zone=zone)
    ask("Are you open on Sunday?", "day: closed.")

    editor.say("Where is my order?", "What is your order number?")
    expect(editor.chat).not_to_contain_text("ORD-")


def test_an_upgrade_replaces_the_example_hours_unless_an_author_has_chosen_them(stack, centre):
    example = "We are open Monday to Friday, from 9:00 to 17:00."

    def bot(name, reply, **fields):
        intent = {"id": "opening-hours", "examples": ["When are you open?"], "reply": reply}
        return centre.create("bots", name, division=centre.division, language="en", intents=[intent], **fields)

    edited = f"{example} Call us."
    expected = {
        bot("Starter", example): "{{openingHours}}",
        bot("Edited", edited): edited,
        bot("Translated", example, translations={"de": {example: "Werktags von 9 bis 17 Uhr."}}): example,
    }

    run_job(stack, "bots.starter")

    assert {id: centre.admin.get(f"/bots/{id}")["intents"][0]["reply"] for id in expected} == expected
