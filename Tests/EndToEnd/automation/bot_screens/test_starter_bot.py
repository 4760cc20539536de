"""A new bot states the organization's hours, and no facts that nobody has entered."""

from datetime import UTC, datetime

from playwright.sync_api import expect

from support.fixtures import own_stack
from support.hours import ALWAYS, holiday, set_hours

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
