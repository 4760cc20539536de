"""Erasures of customers."""

import contextlib
from collections.abc import Iterator

from support.api import Api, Json
from support.centre import Centre
from support.feed import stalled
from support.stack import Stack
from support.waiting import until, until_equal


def wait_for_erasure(api: Api, erasure: Json, state: str = "done") -> None:
    until_equal(lambda: api.get(f"/cluster/operations/{erasure['id']}")["state"], state)


@contextlib.contextmanager
def lagging_erasure(stack: Stack, customer_path: str) -> Iterator[Json]:
    """The cluster erases the customer before the block, and the applications do after it."""
    with stalled(stack, "erasure"):
        erasure = stack.admin.delete(customer_path)
        wait_for_erasure(stack.admin, erasure, "awaitingApplications")
        yield erasure
    wait_for_erasure(stack.admin, erasure)


def end_conversation(centre: Centre, queue: str) -> str:
    """Abandons the queue's only conversation once it has a message. Returns the path of its customer."""
    [conversation] = centre.conversations(queue, 1)
    until(lambda: centre.transcript(conversation), "the message")
    centre.admin.post(f"/conversations/{conversation}/abandon")
    centre.wait_for_state(conversation, "ended")
    return f"/customers/{centre.conversation(conversation)['customerId']}"
