"""CE18, chat routing: the conversation between customer and agent."""

import time

import pytest
from playwright.sync_api import expect

from support.api import Api, refused
from support.browser_chat import connect_chat, go_on_queue, write_first_message
from support.relay import Relay
from support.site import Site
from support.visitor import message
from support.waiting import until_equal
from support.widget_page import WidgetPage

MEGABYTE_OF_TEXT = ("word " * 4000 + "\n") * 50
MARKUP = "<script>window.wasRun = true</script><img src=x onerror='window.wasRun = true'><b>bold</b>"


@pytest.fixture
def chat(centre, people):
    queue = centre.queue()
    return connect_chat(people, centre.agent("Ann Lee", queue), centre.deployment(queue))


def widget_api(centre, widget, origin=None):
    """Returns a client with the token that the widget uses, for requests that the widget would not send."""
    with widget.page.expect_request("**/widget/status") as status:
        widget.page.reload()
    return Api(centre.url, status.value.headers["authorization"].removeprefix("Bearer "), origin or centre.origin)


def test_CE18_check_8_quick_messages_from_both_sides_appear_once_and_in_the_same_order(centre, chat):
    questions = [f"Question {number}" for number in range(12)]
    answers = [f"Answer {number}" for number in range(12)]

    for question, answer in zip(questions, answers, strict=True):
        chat.widget.send(question, wait=False)
        chat.desktop.send(answer, wait=False)

    until_equal(lambda: len(centre.transcript(chat.id)), 25)
    transcript = centre.transcript(chat.id)
    assert [text for sender, text in transcript if sender == "customer"] == ["Hello", *questions]
    assert [text for sender, text in transcript if sender == "agent"] == answers
    chat.expect_messages([text for _, text in transcript])


def test_CE18_check_9_after_a_dropped_connection_missed_messages_are_delivered(stack, centre, people):
    queue = centre.queue()
    with Relay(stack.port) as network:
        chat = connect_chat(people, centre.agent("Ann Lee", queue), centre.deployment(queue), via=network.url)

        network.cut()
        restore_at = time.monotonic() + 5
        expect(chat.widget.notice).to_contain_text("Reconnecting")
        chat.desktop.send("Are you still there?")
        chat.desktop.send("I found your order.")
        chat.widget.send("My train is in a tunnel", wait=False)
        # The length of the outage is part of the check.
        time.sleep(max(restore_at - time.monotonic(), 0))
        assert chat.widget.messages("agent") == []
        network.restore()

        missed = ["Hello", "Are you still there?", "I found your order.", "My train is in a tunnel"]
        chat.expect_messages(missed)
        expect(chat.widget.notice).to_be_hidden()
        chat.desktop.send("Welcome back")
        chat.expect_messages([*missed, "Welcome back"])
    assert centre.conversations(queue, 1) == [chat.id]
    assert centre.offers_made(chat.id) == [(chat.agent.id, "connected")]


def test_CE18_check_10_a_search_lists_only_the_matching_responses(centre, other_centre, people):
    centre.standard_response("Invoice copy", "Hello, I am {{agent.firstName}}. I will send you a copy.")
    centre.standard_response("Payment terms", "Each invoice is due after 14 days.")
    centre.standard_response("VAT number", "You can add it in your account.", keywords=["invoice", "tax"])
    centre.standard_response("Delivery times", "Parcels arrive within three days.")
    other_centre.standard_response("Invoice of another division", "Not for this agent.")
    queue = centre.queue()
    chat = connect_chat(people, centre.agent("Ann Lee", queue), centre.deployment(queue))
    expect(chat.desktop.search_responses("").filter(has_text="Delivery times")).to_have_count(1)

    listed = chat.desktop.search_responses("invoice")

    until_equal(lambda: sorted(listed.all_text_contents()), ["Invoice copy", "Payment terms", "VAT number"])
    chat.desktop.insert_response("Invoice copy")
    chat.desktop.composer.press("Enter")
    chat.expect_messages(["Hello", "Hello, I am Ann. I will send you a copy."])


@pytest.mark.parametrize("ended_by", ["agent", "customer"])
@pytest.mark.main_path
def test_CE18_check_11_after_the_end_no_message_is_accepted_and_the_code_is_recorded(centre, people, ended_by):
    solved = centre.wrap_up_code("Solved")
    queue = centre.queue(wrapUpCodes=[centre.wrap_up_code("Open"), solved], afterContactWork="mandatory")
    chat = connect_chat(people, centre.agent("Ann Lee", queue), centre.deployment(queue))
    customer = widget_api(centre, chat.widget)

    (chat.desktop if ended_by == "agent" else chat.widget.open()).end()

    expect(chat.desktop.wrap_up_form).to_be_visible()
    expect(chat.desktop.composer).to_be_hidden()
    expect(chat.widget.status).to_contain_text("This chat has ended")
    expect(chat.widget.composer).to_be_hidden()
    refused(customer.request("POST", "/widget/messages", message("One more thing")), 409, "chat-ended")
    refused(chat.agent.api.request("POST", f"/conversations/{chat.id}/messages", {"text": "Goodbye"}), 409)

    chat.desktop.wrap_up("Solved", "Sent a new parcel")

    until_equal(lambda: centre.conversation(chat.id)["segments"][0].get("wrapUpCode"), solved)
    [interaction] = centre.conversation(chat.id)["interactions"]
    assert interaction["state"] == "ended"
    assert [(item["wrapUpCode"], item["notes"]) for item in interaction["segments"]] == [(solved, "Sent a new parcel")]
    assert [text for sender, text in centre.transcript(chat.id) if sender != "system"] == ["Hello"]


def test_CE18_check_12_markup_in_messages_and_names_is_shown_as_text(centre, people):
    queue = centre.queue()
    desktop = go_on_queue(people, centre.agent("<b>Ann</b> Lee", queue))
    widget = write_first_message(people, centre.deployment(queue, askName=True), MARKUP, name="<b>Zoe</b>")

    desktop.accept_offer("<b>Zoe</b>")
    desktop.send(f"You wrote {MARKUP}")

    for side in (widget, desktop):
        side.expect_messages([MARKUP, f"You wrote {MARKUP}"])
        expect(side.page.locator("b, img[src=x], script:not([src])")).to_have_count(0)
        assert side.page.evaluate("window.wasRun") is None
    expect(widget.status).to_contain_text("<b>Ann</b>")


def test_CE18_check_12_a_message_of_one_megabyte_is_refused(centre, chat):
    chat.widget.send(MEGABYTE_OF_TEXT, wait=False)
    expect(chat.widget.error).to_contain_text("too long")
    chat.widget.composer.clear()
    chat.desktop.send(MEGABYTE_OF_TEXT, wait=False)
    expect(chat.desktop.conversation.get_by_role("alert")).to_contain_text("too long")

    # The server refuses it too, for clients that do not check.
    refused(widget_api(centre, chat.widget).request("POST", "/widget/messages", message(MEGABYTE_OF_TEXT)), 413)
    response = chat.agent.api.request("POST", f"/conversations/{chat.id}/messages", {"text": MEGABYTE_OF_TEXT})
    assert response.status_code in (413, 422), response.text

    chat.widget.open().send("Sorry, that was too much")
    chat.expect_messages(["Hello", "Sorry, that was too much"])


def test_CE18_check_12_a_foreign_origin_is_refused(stack, centre, people):
    queue = centre.queue()
    deployment = centre.deployment(queue)
    widget = write_first_message(people, deployment, "Hello")

    with Site() as foreign_site:
        page = people.anonymous()
        with page.expect_console_message(lambda line: line.text.startswith("Tandem chat:")) as logged:
            page.goto(foreign_site.add_page(stack.url, deployment))
        assert foreign_site.origin in logged.value.text
        expect(WidgetPage(page).launcher).to_have_count(0)

    stranger = Api(stack.url, origin=foreign_site.origin)
    refused(stranger.request("POST", f"/widget/deployments/{deployment}/sessions", {}), 403, "origin-not-allowed")
    with_token = widget_api(centre, widget, foreign_site.origin)
    refused(with_token.request("POST", "/widget/messages", message("From elsewhere")), 403, "origin-not-allowed")
    [conversation] = centre.conversations(queue, 1)
    assert centre.transcript(conversation) == [("customer", "Hello")]
