"""Opening hours, the idle close and the demo shop. They need the test clock or the sample, and share one stack."""

import re
from datetime import UTC, datetime, timedelta

from playwright.sync_api import expect

from support.browser import assert_accessible
from support.fixtures import own_stack
from support.widget_page import WidgetPage

stack = own_stack(test_clock=True, sample=True)


def test_the_demo_shop_offers_both_modes(people):
    widget = WidgetPage(people.anonymous())
    page = widget.page
    page.goto("/demo")
    expect(widget.launcher).to_be_visible()
    expect(page.get_by_role("link", name="sign in as an agent")).to_have_attribute("href", "/sign-in")
    assert_accessible(page)

    page.get_by_role("button", name="Ask us about the Ridge 2 tent").click()
    expect(widget.panel).to_have_accessible_name("Chat with Fernway")
    page.get_by_role("link", name="Messaging").click()
    expect(widget.open().panel).to_have_accessible_name("Message Fernway")


def test_a_silent_chat_is_closed_and_a_new_one_can_start(start_chat, centre, stack):
    chat = start_chat(idleSeconds=900)
    widget = chat.widget
    widget.composer.fill("Still here")

    stack.advance(seconds=901)
    expect(widget.status).to_have_text("This chat has ended")
    expect(widget.texts("system")).to_have_count(1)
    expect(widget.composer).to_be_hidden()
    assert_accessible(widget.page)

    widget.new_chat_button.click()
    widget.expect_messages([])
    expect(widget.composer).to_have_value("Still here")
    widget.composer.press("Enter")
    expect(widget.status).to_have_text(re.compile("queue|Finding"))


def test_outside_opening_hours_chat_is_hidden_and_messaging_takes_messages(centre, people, stack):
    tomorrow = datetime.now(UTC) + timedelta(days=1)
    opening = {"start": f"{tomorrow:%Y-%m-%dT%H:%M}", "end": f"{tomorrow + timedelta(hours=8):%Y-%m-%dT%H:%M}"}
    queue = centre.queue()
    schedule = centre.create("schedules", "Hours", timeZone="UTC", openings=[opening])
    line = centre.create("service-lines", "Web", division=centre.division, queue=queue, schedule=schedule)
    closed = {"hoursServiceLine": line, "closedMessage": "Back tomorrow."}

    messaging = WidgetPage(people.visitor(centre.deployment(queue, "Inbox", mode="messaging", **closed))).start()
    expect(messaging.notice).to_contain_text("Back tomorrow.")
    messaging.send("For tomorrow")
    assert centre.transcript(centre.conversations(queue, 1)[0]) == [("customer", "For tomorrow")]

    deployment = centre.deployment(queue, **closed)
    chat = WidgetPage(people.visitor(deployment))
    expect(chat.root).to_be_attached()
    expect(chat.launcher).to_be_hidden()
    chat.page.evaluate("TandemChat.open()")
    expect(chat.notice).to_have_text("Back tomorrow.")
    expect(chat.composer).to_be_hidden()

    stack.advance(hours=25)
    centre.busy_agent(queue)
    chat.page.reload()
    expect(chat.open().composer).to_be_visible()
    expect(chat.notice).to_be_empty()


def test_the_samples_advice_queue_asks_while_the_visitor_waits_and_after_the_agent(stack, centre, people):
    page = people.anonymous()
    page.goto("/demo")
    widget = WidgetPage(page).start(name="Kim", topic="Gear advice")
    widget.send("Which tent?")
    widget.log.get_by_role("button", name="Several days").click()
    expect(widget.texts().last).to_have_text("Thank you. Your adviser will see that.")
    alex = stack.sample_user("alex")
    centre.connect(alex)
    alex.go_on_queue()
    path = f"/conversations/{centre.accept(alex)}"
    assert alex.api.get(path)["attributes"]["trip"] == "Several days"

    alex.api.post(f"{path}/end")

    widget.log.get_by_role("button", name="5", exact=True).click()
    expect(widget.texts().last).to_have_text("Thank you. Enjoy the trail!")
