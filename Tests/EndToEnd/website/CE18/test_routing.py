"""CE18, chat routing: who is offered a chat, and when."""

import pytest
from playwright.sync_api import expect

from support.browser_chat import go_on_queue, write_first_message
from support.widget_page import WidgetPage


def assert_waits_without_an_offer(centre, conversation):
    centre.wait_for_state(conversation, "waiting")
    assert centre.conversation(conversation)["segments"] == []


def test_CE18_check_1_the_agents_level_must_lie_between_minimum_and_maximum(centre, people):
    queue, sales = centre.queue(), centre.skill("Sales")
    levels = {"Expert": (4, 5), "Beginner": (1, 2), "Regular": (2, 4)}
    topics = [
        {
            "id": label.lower(),
            "label": label,
            "queue": queue,
            "skills": [{"skill": sales, "minimumProficiency": minimum, "maximumProficiency": maximum}],
        }
        for label, (minimum, maximum) in levels.items()
    ]
    deployment = centre.deployment(topics=topics)
    desktop = go_on_queue(people, centre.agent("Ann Lee", queue, skills=[{"skill": sales, "proficiency": 3}]))

    # The two chats that the agent must not get are older, so they would be offered first.
    for topic in ("expert", "beginner"):
        centre.visitor(deployment, topic=topic).say("Which tent do you recommend?")
    write_first_message(people, deployment, "Which tent do you recommend?", topic="Regular")
    expert, beginner, regular = centre.conversations(queue, 3)

    assert desktop.accept_offer("Regular") == regular
    expect(desktop.offers).to_have_count(0)
    assert_waits_without_an_offer(centre, expert)
    assert_waits_without_an_offer(centre, beginner)


@pytest.mark.main_path
def test_CE18_check_2_the_customer_is_welcomed_and_waits_until_an_agent_comes(centre, people):
    queue = centre.queue()
    ann = centre.agent("Ann Lee", queue)
    widget = WidgetPage(people.visitor(centre.deployment(queue, welcomeMessage="Welcome to the shop!"))).start()
    expect(widget.welcome).to_contain_text("Welcome to the shop!")
    widget.send("Where is my parcel?")
    expect(widget.status).to_have_text("We will reply here as soon as we can")
    [conversation] = centre.conversations(queue, 1)
    assert_waits_without_an_offer(centre, conversation)

    desktop = go_on_queue(people, ann)

    assert desktop.accept_offer("Help") == conversation
    desktop.expect_messages(["Where is my parcel?"])
    expect(widget.status).to_contain_text("Chatting with Ann")


def test_CE18_check_6_with_a_utilization_of_two_the_third_chat_waits(centre, people):
    queue = centre.queue()
    deployment = centre.deployment(queue, askName=True)
    desktop = go_on_queue(people, centre.agent("Ann Lee", queue, utilization={"media": {"chat": {"maximum": 2}}}))

    for name in ("Uma", "Vic"):
        centre.visitor(deployment, name=name).say("Hello")
    widget = write_first_message(people, deployment, "Hello", name="Wes")
    first, second, third = centre.conversations(queue, 3)

    assert [desktop.accept_offer("Uma"), desktop.accept_offer("Vic")] == [first, second]
    expect(desktop.work).to_have_count(2)
    expect(desktop.offers).to_have_count(0)
    expect(widget.status).to_contain_text("You are next in the queue")
    assert_waits_without_an_offer(centre, third)

    desktop.end()
    assert desktop.accept_offer("Wes") == third


def test_CE18_check_7_a_chat_with_higher_priority_is_offered_before_an_older_email(centre, people):
    queue = centre.queue(basePriority={"chat": 10, "email": 0})
    # One interaction at a time, so that the agent cannot be offered both.
    one_at_a_time = {medium: {"maximum": 1, "mayBeInterruptedBy": []} for medium in ("chat", "email")}
    ann = centre.agent("Ann Lee", queue, utilization={"media": one_at_a_time})
    email = centre.integration.post("/conversations", {"mediaType": "email", "queue": queue})["id"]
    centre.visitor(centre.deployment(queue)).say("Hello")
    _, chat = centre.conversations(queue, 2)
    assert_waits_without_an_offer(centre, chat)

    desktop = go_on_queue(people, ann)

    assert desktop.accept_offer() == chat
    assert_waits_without_an_offer(centre, email)
    desktop.end()
    expect(desktop.offer()).to_have_attribute("data-conversation", email)
