"""A message to a bot is masked even if an outage of PostgreSQL has held it back until the bot is gone."""

import pytest

from support.flow_runs import CONCEALED
from support.knowledge import BALANCE, HOURS
from support.waiting import until

pytestmark = pytest.mark.moves_clock


@pytest.mark.parametrize(("seconds", "ending"), [(70, "transferred"), (1000, "expired")])
def test_only_the_sensitive_part_of_the_late_message_is_masked(stack, knowledge, apps, postgres, seconds, ending):
    chat = knowledge.chat(knowledge.flow(knowledge.bot(intents=[BALANCE, HOURS]), timeoutSeconds=60, timeout="agent"))
    with postgres.stopped():
        until(lambda: chat.visitor.status().get("degraded"), "the outage to be noticed")
        stack.advance(seconds=seconds)
    apps.wait_until_ready()
    stack.advance(seconds=61)
    chat.ended(ending)

    chat.send("The balance of AC-739145 please")
    stack.advance(seconds=6)
    chat.send("My order is AC-101150")

    written = [text for sender, text in knowledge.centre.transcript(chat.conversation) if sender == "customer"]
    assert written == ["Hi", f"The balance of {CONCEALED} please", "My order is AC-101150"]
