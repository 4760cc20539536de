"""A visitor is told when nobody is on queue, and what they write then waits for an agent."""

import pytest
from playwright.sync_api import expect

from support.browser import assert_accessible
from support.waiting import until, until_equal
from support.widget_page import NOBODY, WidgetPage

pytestmark = pytest.mark.moves_clock
LEFT = ("system", "The visitor has left a message while nobody was available.")


def leave(stack, centre, page, conversation):
    """Leaves the site, and moves the clock until the server has acted on that."""
    page.goto("about:blank")
    until(lambda: stack.advance(seconds=20) or len(centre.transcript(conversation)) > 1, "the disconnect timeout")


def test_a_message_for_nobody_outlasts_the_visit_and_gets_its_reply(stack, centre, people):
    queue = centre.queue()
    widget = WidgetPage(people.visitor(centre.deployment(queue, disconnectSeconds=60))).open()
    site = widget.page.url
    expect(widget.status).to_have_text("We are away right now")
    expect(widget.notice).to_have_text(NOBODY)

    widget.send("Hello, is anyone there?")
    expect(widget.status).to_have_text("We will reply here as soon as we can")
    expect(widget.notice).to_have_text(NOBODY)
    assert_accessible(widget.page)
    [chat] = centre.conversations(queue, 1)
    leave(stack, centre, widget.page, chat)
    stack.advance(hours=30)

    ann = centre.agent("Ann Lee", queue)
    centre.connect(ann)
    ann.go_on_queue()
    assert centre.accept(ann) == chat
    stack.advance(minutes=3)
    ann.api.post(f"/conversations/{chat}/messages", {"text": "Good morning!"})
    widget.page.goto(site)
    expect(widget.open().log).to_contain_text("Good morning!")
    assert centre.transcript(chat) == [("customer", "Hello, is anyone there?"), LEFT, ("agent", "Good morning!")]
    expect(widget.notice).to_be_empty()


def test_a_waiting_visitor_learns_that_the_last_agent_has_left(stack, centre, people):
    queue = centre.queue()
    agent = centre.busy_agent(queue)
    widget = WidgetPage(people.visitor(centre.deployment(queue, disconnectSeconds=60))).open()
    expect(widget.status).to_have_text("We are here to help")
    widget.send("Hello")
    expect(widget.status).to_contain_text("You are next in the queue")

    agent.go_off_queue()

    expect(widget.notice).to_have_text(NOBODY)
    [chat] = centre.conversations(queue, 1)
    leave(stack, centre, widget.page, chat)
    assert (centre.conversation(chat)["state"], centre.transcript(chat)[-1]) == ("waiting", LEFT)
    stack.advance(hours=7 * 24 + 1)
    until_equal(lambda: stack.advance(minutes=1) or centre.conversation(chat)["state"], "ended")


def test_only_the_subject_without_agents_is_marked(centre, people):
    sales, returns = centre.queue("Sales"), centre.queue("Returns")
    line = centre.create("service-lines", "Returns", division=centre.division, queue=returns)
    centre.busy_agent(sales)
    topics = [
        {"id": "sales", "label": "Sales", "queue": sales},
        {"id": "returns", "label": "Returns", "serviceLine": line},
    ]
    widget = WidgetPage(people.visitor(centre.deployment(topics=topics))).open()
    expect(widget.status).to_have_text("We are here to help")

    widget.start(topic="Returns")

    expect(widget.notice).to_have_text(NOBODY)


def test_agents_without_the_required_skill_are_nobody_unless_the_queue_drops_it(centre):
    tax = centre.skill("Tax")
    skills = [{"skill": tax}]
    rings = [{"waitSeconds": 600, "dropSkills": [tax]}, {"waitSeconds": 600}]
    strict, relaxed = centre.queue("Strict"), centre.queue("Relaxed", routing={"then": "bullseye", "rings": rings})
    centre.admin.put(f"/queues/{relaxed}/members/{centre.busy_agent(strict).id}", {})
    line = centre.create("service-lines", "Tax", division=centre.division, queue=strict, skills=skills)
    topics = {
        "strict": {"queue": strict, "skills": skills},
        "line": {"serviceLine": line},
        "relaxed": {"queue": relaxed, "skills": skills},
        "plain": {"queue": strict},
    }
    deployment = centre.deployment(topics=[{"id": id, "label": id} | fields for id, fields in topics.items()])
    visitors = {id: centre.visitor(deployment, topic=id) for id in topics}
    for visitor in visitors.values():
        centre.wait_for_state(visitor.say("Hello"), "waiting")

    settings = visitors["plain"].api.get(f"/widget/deployments/{deployment}")
    assert [topic["id"] for topic in settings["topics"] if topic.get("unstaffed")] == ["strict", "line"]
    assert [id for id, visitor in visitors.items() if visitor.status().get("unstaffed")] == ["strict", "line"]
