"""A web messaging thread whose first interaction is over."""

import pytest

from support.browser_chat import connect_chat
from support.waiting import until_equal


@pytest.fixture
def messaging_queue(centre):
    """Returns a function that creates a queue which tries the last agent first and demands a wrap-up code."""

    def create(**fields):
        return centre.queue(
            routing={"stages": {"lastAgent": {"waitSeconds": 600}}},
            wrapUpCodes=[centre.wrap_up_code("Solved")],
            afterContactWork="mandatory",
            **fields,
        )

    return create


@pytest.fixture
def finished_thread(centre, people):
    """Returns a function by which a customer writes "Question", and the agent writes "Answer" and wraps up."""

    def finish(queue, agent):
        thread = connect_chat(people, agent, centre.deployment(queue, mode="messaging"), "Question")
        thread.desktop.send("Answer")
        thread.expect_messages(["Question", "Answer"])
        thread.desktop.end()
        thread.desktop.wrap_up("Solved")
        until_equal(lambda: centre.offers_made(thread.id), [(agent.id, "completed")])
        return thread

    return finish
