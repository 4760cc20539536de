"""The acceptance check of live alerts, in a chat and in a call."""

import pytest
from playwright.sync_api import expect

from support.admin_page import save
from support.browser import assert_accessible
from support.live_alerts import LiveAlerts
from support.phone_page import browser_that_plays
from support.transcribed_call import TranscribedCall
from support.waiting import until_equal

pytestmark = pytest.mark.voice
browser = browser_that_plays(None)


def test_WE01_check_21_a_phrase_or_falling_sentiment_alerts_a_supervisor(centre, people):
    live, queue = LiveAlerts(centre), centre.queue("Sales")
    live.rule("Upset", fallingSentiment=True, negativeMessages=2)
    page = people.signed_in(live.supervisor, "/live")
    page.get_by_role("link", name="Live alerts").click()
    page.get_by_role("link", name="New live alert rule").first.click()
    page.get_by_label("Name", exact=True).fill("Legal threat")
    phrases = page.get_by_role("group", name="Phrases")
    phrases.get_by_role("button", name="Add").click()
    phrases.get_by_role("textbox").fill("my lawyer")
    assert_accessible(page)
    save(page)
    ann = centre.agent("Ann Lee", queue)
    centre.connect(ann)
    ann.go_on_queue()
    visitor = centre.visitor(centre.deployment(queue))
    visitor.say("My order is late")
    centre.accept(ann)

    visitor.say("Hello? Refund DE89 3704 0044 0532 0130 00 or My Lawyer will call. Bye")

    expect(page.get_by_text("Legal threat: a conversation in Sales")).to_be_visible()
    page.get_by_role("link", name="Alerts").first.click()
    alerts = page.get_by_role("list", name="Alerts").get_by_role("listitem")
    expect(alerts.locator("blockquote")).to_have_text("Refund •••••• or My Lawyer will call.")
    expect(alerts).to_contain_text("The customer used a phrase of this rule. Agent: Ann Lee.")

    for text in ["I said my lawyer", "This is terrible", "You are useless"]:
        visitor.say(text)

    expect(alerts.locator("blockquote")).to_have_text(["You are useless", "Refund •••••• or My Lawyer will call."])
    assert_accessible(page)
    alerts.get_by_role("link", name="Upset: a conversation in Sales").click()
    panel = page.get_by_role("region", name="Interaction")
    panel.get_by_role("button", name="Monitor").click()
    expect(panel).to_contain_text("You are useless")


def test_WE01_check_21_a_phrase_in_a_transcribed_call_alerts_a_supervisor(calls, centre, model, people):
    live = LiveAlerts(centre)
    live.rule("Legal threat", phrases=["my lawyer"])
    talk = TranscribedCall(calls, model, people)

    talk.say("Good morning.")
    talk.say("You will hear from my lawyer.")

    alert = live.wait_for("Legal threat")
    assert (alert["quote"], alert["link"]) == (
        "You will hear from my lawyer.",
        f"/live/connected?conversation={talk.id}",
    )
    live.supervisor.api.post(f"/conversations/{talk.id}/redactions", {"record": "spoken/2"})
    until_equal(live.quotes, [None])
