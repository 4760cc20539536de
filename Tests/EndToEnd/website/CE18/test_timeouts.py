"""CE18, chat routing: customers who leave and agents who do not respond."""

import pytest
from playwright.sync_api import expect

from support.browser_chat import go_on_queue, write_first_message
from support.waiting import until, until_equal

pytestmark = pytest.mark.moves_clock

ALERT_SECONDS = 300


def routing_status(centre, agent):
    return centre.admin.get(f"/agents/{agent.id}")["routingStatus"]


@pytest.mark.parametrize("window", ["chat", "browser"])
def test_CE18_check_3_a_waiting_customer_who_closes_the_window_has_abandoned(stack, centre, people, window):
    queue = centre.queue()
    centre.busy_agent(queue)
    widget = write_first_message(people, centre.deployment(queue, disconnectSeconds=60), "Is anybody there?")
    expect(widget.status).to_contain_text("You are next in the queue")
    [conversation] = centre.conversations(queue, 1)
    until_equal(lambda: centre.admin.get(f"/queues/{queue}/waiting")["total"], 1)
    stack.advance(seconds=20)

    if window == "chat":
        widget.end()
    else:
        widget.page.close()
        # The 60 s start when the server notices the closed socket, which a client cannot observe.
        until(
            lambda: stack.advance(seconds=5) or centre.conversation(conversation)["state"] == "ended",
            "the chat to end",
        )

    centre.wait_for_state(conversation, "ended")
    assert centre.conversation(conversation)["endReason"] == "abandoned"
    until_equal(lambda: centre.admin.get(f"/queues/{queue}/waiting")["items"], [])

    def counts():
        [row] = centre.admin.get("/statistics", queue=queue)["items"]
        return {name: row[name] for name in ("offered", "abandoned", "answered", "waiting")}

    until_equal(counts, {"offered": 1, "abandoned": 1, "answered": 0, "waiting": 0})


def test_CE18_check_4_an_ignored_offer_goes_to_the_second_agent(stack, centre, people):
    queue = centre.queue(alertSeconds={"chat": ALERT_SECONDS})
    ann, bob = centre.agent("Ann Lee", queue), centre.agent("Bob Ray", queue)
    first = go_on_queue(people, ann)
    widget = write_first_message(people, centre.deployment(queue), "Hello")
    expect(first.offers).to_have_count(1)
    second = go_on_queue(people, bob)
    [conversation] = centre.conversations(queue, 1)
    assert centre.offers_made(conversation) == [(ann.id, "alerting")]

    stack.advance(seconds=ALERT_SECONDS + 1)

    expect(first.not_responding).to_be_visible()
    expect(first.offers).to_have_count(0)
    assert routing_status(centre, ann) == "notResponding"
    assert second.accept_offer() == conversation
    expect(widget.status).to_contain_text("Chatting with Bob")
    assert centre.offers_made(conversation) == [(ann.id, "unanswered"), (bob.id, "connected")]


def test_CE18_check_5_an_agent_who_is_not_responding_gets_nothing_until_back_on_queue(stack, centre, people):
    queue = centre.queue(alertSeconds={"chat": ALERT_SECONDS})
    deployment = centre.deployment(queue)
    ann = centre.agent("Ann Lee", queue)
    desktop = go_on_queue(people, ann)
    centre.visitor(deployment).say("Hello")
    expect(desktop.offers).to_have_count(1)
    stack.advance(seconds=ALERT_SECONDS + 1)
    expect(desktop.not_responding).to_be_visible()

    later_widget = write_first_message(people, deployment, "Hello too")
    ignored, later = centre.conversations(queue, 2)
    stack.advance(minutes=5)

    expect(later_widget.status).to_have_text("We will reply here as soon as we can")
    expect(desktop.offers).to_have_count(0)
    assert routing_status(centre, ann) == "notResponding"
    assert centre.offers_made(ignored) == [(ann.id, "unanswered")]
    assert centre.offers_made(later) == []

    desktop.return_to_queue()

    expect(desktop.offers).to_have_count(2)
    assert {offer["conversation"] for offer in centre.offers(ann)} == {ignored, later}
