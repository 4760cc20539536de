"""The timeouts and the rating of a web chat that returns from a snooze or is reopened."""

import pytest

from support.follow_ups import later, standing
from support.report_work import finish
from support.retention import count
from support.waiting import until_equal

pytestmark = pytest.mark.moves_clock

TIMEOUTS = {"disconnectSeconds": 300, "idleSeconds": 1200}
IDLE = "This chat was closed because of inactivity."


def reopen(centre, chat):
    chat.agent.api.post(f"{chat.path}/reopen")
    centre.wait_for_state(chat.id, "connected")


def closing_message(centre, chat):
    centre.wait_for_state(chat.id, "ended")
    return centre.transcript(chat.id)[-1][1]


def test_a_snoozed_chat_waits_for_its_agent_and_then_ends_when_idle(stack, centre):
    chat = centre.chat(**TIMEOUTS)
    chat.agent.api.post(f"{chat.path}/snooze", {"until": later(chat.agent, minutes=10)})
    centre.wait_for_state(chat.id, "snoozed")
    chat.agent.go_off_queue()
    stack.advance(minutes=10)
    until_equal(lambda: standing(centre, chat.id), ("waiting", None, "due"))
    # This chat's end shows that the timeouts have been checked since the clock moved.
    other = centre.visitor(centre.deployment(centre.queue("Unstaffed"), "Other", **TIMEOUTS)).say("Hello")
    stack.advance(minutes=25)
    centre.wait_for_state(other, "ended")
    chat.agent.go_on_queue()
    assert centre.accept(chat.agent) == chat.id

    stack.advance(minutes=21)

    assert closing_message(centre, chat) == IDLE


def test_a_reopened_chat_ends_when_its_visitor_comes_back_and_leaves_again(stack, centre):
    chat = centre.chat(**TIMEOUTS)
    finish(centre, chat.agent, chat.id)
    reopen(centre, chat)
    chat.visitor.connect()
    chat.visitor.disconnect()
    until_equal(lambda: chat.agent.api.get(f"{chat.path}/visitor")["present"], False)

    stack.advance(minutes=6)

    assert closing_message(centre, chat) == "The visitor left the chat."


def test_a_chat_that_is_reopened_after_its_session_has_expired_ends_when_idle(stack, centre):
    chat = centre.chat(**TIMEOUTS)
    finish(centre, chat.agent, chat.id)
    stack.advance(hours=73)
    until_equal(lambda: count(stack, f"web_conversations WHERE conversation = '{chat.id}'"), 0)
    centre.connect(chat.agent)
    reopen(centre, chat)

    stack.advance(minutes=21)

    assert closing_message(centre, chat) == IDLE


def test_a_rating_lasts_through_a_reopening_and_the_visitors_return_asks_for_another(centre):
    chat = centre.chat(mode="messaging", askRating=True)

    def rate(score):
        chat.visitor.api.put("/widget/rating", {"score": score})
        return [rating["score"] for rating in chat.agent.api.get(f"{chat.path}/visitor")["ratings"]]

    finish(centre, chat.agent, chat.id)
    assert rate(2) == [2]
    reopen(centre, chat)
    finish(centre, chat.agent, chat.id)

    until_equal(lambda: chat.visitor.status().get("rating"), "given")
    assert rate(4) == [4]

    chat.visitor.say("Another question")
    finish(centre, chat.agent, centre.accept(chat.agent))
    until_equal(lambda: count(centre.stack, f"web_ratings WHERE conversation = '{chat.id}' AND is_continued"), 0)
    assert chat.visitor.status()["rating"] == "wanted"
    assert rate(5) == [4, 5]
