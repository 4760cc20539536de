"""Erasures of customers."""

import contextlib
from collections.abc import Iterator

from support.api import Api, Json
from support.centre import Centre
from support.feed import sql, stalled
from support.inbox import Inbox, raw_mail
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


@contextlib.contextmanager
def missed_events(stack: Stack, other: Stack) -> Iterator[None]:
    """The erasure's consumer misses the events of the block, and has resynchronized after it."""
    own = "WHERE consumer = 'erasure'"
    sql(stack, f"UPDATE feed_positions SET position = 'damaged' {own}")
    yield
    # Another cluster's position gets 410, as an expired one does.
    foreign = other.admin.get("/feed", after="now")["next"]
    sql(stack, f"UPDATE feed_positions SET position = '{foreign}' {own}")
    until(lambda: sql(stack, f"SELECT position FROM feed_positions {own}") != [foreign], "the resynchronization")


def doubtful_data(stack: Stack) -> set[tuple[str, str, str | None]]:
    items = stack.admin.get("/doubtful-erasures")["items"]
    return {(item["conversation"], data["kind"], data.get("address")) for item in items for data in item["data"]}


class Sender:
    """A customer whose address only an ended conversation has."""

    def __init__(self, centre: Centre, name: str) -> None:
        self.inbox = Inbox(centre, f"for-{name}")
        self.address = centre.email(name)
        self.inbox.deliver(raw_mail(From=self.address))
        self.path = end_conversation(centre, self.inbox.queue)
        [self.conversation] = centre.conversations(self.inbox.queue, 1)
        centre.admin.call("PATCH", self.path, {"emails": []})
        until_equal(lambda: centre.admin.get("/customers", email=self.address)["items"], [])

    def send_spam(self, subject: str, port: int | None = None) -> None:
        self.inbox.deliver(raw_mail(From=self.address, Subject=subject, X_Spam="Yes"), port=port)
