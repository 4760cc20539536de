"""CE34, messaging: the checks that concern web messaging."""

import pytest
from playwright.sync_api import expect

from support.api import pointers, refused
from support.browser_chat import go_on_queue, write_first_message
from support.widget_page import WidgetPage

pytestmark = pytest.mark.moves_clock


def come_back_after(stack, widget, **time):
    """The customer closes the tab and opens the site in a new one when the time has passed."""
    context, url = widget.page.context, widget.page.url
    widget.page.close()
    stack.advance(**time)
    page = context.new_page()
    page.goto(url)
    return WidgetPage(page).open()


def next_shift(desktop):
    """The agent opens the desktop again."""
    desktop.page.goto("/desktop")
    desktop.go_on_queue()


@pytest.mark.main_path
def test_CE34_check_1_a_first_message_reaches_an_agent_and_the_reply_appears_on_the_page(centre, people):
    queue = centre.queue()
    widget = write_first_message(people, centre.deployment(queue, mode="messaging"), "Can I change my order?")
    [conversation] = centre.conversations(queue, 1)
    centre.wait_for_state(conversation, "waiting")
    assert centre.conversation(conversation)["mediaType"] == "message"

    desktop = go_on_queue(people, centre.agent("Ann Lee", queue))
    assert desktop.accept_offer() == conversation
    desktop.expect_messages(["Can I change my order?"], "customer")
    desktop.send("Yes, until it is packed.")

    widget.expect_messages(["Yes, until it is packed."], "agent")
    widget.expect_messages(["Can I change my order?", "Yes, until it is packed."])


def test_CE34_check_2_the_thread_is_shown_after_a_reload_and_within_72_hours(
    stack, centre, messaging_queue, finished_thread
):
    queue = messaging_queue()
    widget = finished_thread(queue, centre.agent("Ann Lee", queue)).widget

    widget.page.reload()
    widget.open().expect_messages(["Question", "Answer"])

    widget = come_back_after(stack, widget, hours=71, minutes=50)
    widget.expect_messages(["Question", "Answer"])
    expect(widget.composer).to_be_editable()


def test_CE34_check_3_a_later_message_goes_to_the_last_agent_if_available(
    stack, centre, people, messaging_queue, finished_thread
):
    queue = messaging_queue()
    ann, bob = centre.agent("Ann Lee", queue), centre.agent("Bob Ray", queue)
    thread = finished_thread(queue, ann)
    thread.desktop.go_off_queue()
    widget = come_back_after(stack, thread.widget, hours=10)
    # Bob is idle for longer, so the queue alone would choose him.
    bobs_desktop = go_on_queue(people, bob)
    next_shift(thread.desktop)

    widget.send("Second question")

    assert thread.desktop.accept_offer() == thread.id
    thread.desktop.expect_messages(["Question", "Answer", "Second question"])
    thread.desktop.end()
    thread.desktop.wrap_up("Solved")

    thread.desktop.set_presence("Away")
    widget = come_back_after(stack, widget, hours=10)
    next_shift(bobs_desktop)
    widget.send("Third question")

    assert bobs_desktop.accept_offer() == thread.id
    bobs_desktop.expect_messages(["Question", "Answer", "Second question", "Third question"])
    receipts = centre.admin.get(f"/conversations/{thread.id}/explanations")["items"]
    stages = [(receipt["agent"], receipt["stage"]) for receipt in receipts]
    assert stages == [(ann.id, "queue"), (ann.id, "lastAgent"), (bob.id, "queue")]
    assert centre.conversations(queue, 1) == [thread.id]


def test_CE34_check_4_after_the_window_routing_starts_again_but_the_customer_keeps_the_thread(
    stack, centre, messaging_queue, finished_thread
):
    queue = messaging_queue(threadingHours={"message": 4})
    thread = finished_thread(queue, centre.agent("Ann Lee", queue))
    widget = come_back_after(stack, thread.widget, hours=5)
    next_shift(thread.desktop)

    widget.send("New question")

    conversation = thread.desktop.accept_offer()
    assert centre.conversations(queue, 2) == [thread.id, conversation]
    assert centre.conversation(thread.id)["state"] == "ended"
    assert centre.transcript(conversation) == [("customer", "New question")]
    thread.desktop.send("New answer")
    widget.expect_messages(["Question", "Answer", "New question", "New answer"])
    widget.page.reload()
    widget.open().expect_messages(["Question", "Answer", "New question", "New answer"])


def test_CE34_check_5_after_72_hours_the_customer_has_a_new_session(stack, centre, messaging_queue, finished_thread):
    queue = messaging_queue()
    thread = finished_thread(queue, centre.agent("Ann Lee", queue))
    widget = come_back_after(stack, thread.widget, hours=72, minutes=1)
    next_shift(thread.desktop)

    widget.expect_messages([])
    widget.start().send("New question")

    conversation = thread.desktop.accept_offer()
    assert centre.conversations(queue, 2) == [thread.id, conversation]
    thread.desktop.send("New answer")
    widget.expect_messages(["New question", "New answer"])
    widget.page.reload()
    widget.open().expect_messages(["New question", "New answer"])


def test_CE34_check_6_a_window_of_80_hours_is_refused(centre):
    queue = centre.queue(threadingHours={"message": 72})
    longer = {"name": "Support", "division": centre.division, "threadingHours": {"message": 80}}
    administrator = centre.user("Ada King", ["admin"]).api

    response = administrator.request("PUT", f"/queues/{queue}", longer)

    assert pointers(response) == ["/threadingHours/message"]
    assert "72" in refused(response, 422)["errors"][0]["detail"]
    assert administrator.get(f"/queues/{queue}")["threadingHours"]["message"] == 72
