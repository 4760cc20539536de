import pytest


@pytest.fixture
def sue(centre):
    return centre.user("Sue Park", ["supervisor"])


@pytest.fixture
def enqueue(centre):
    """Creates a conversation, waits until it is in the waiting list, and returns its id."""

    def create(queue, name="Zoe", **fields):
        body = {"mediaType": "chat", "queue": queue, "attributes": {"visitorName": name}, **fields}
        conversation = centre.integration.post("/conversations", body)["id"]
        centre.wait_for_state(conversation, "waiting")
        return conversation

    return create


@pytest.fixture
def threshold(centre):
    """Creates thresholds, and deletes them afterwards so that the shared stack stops checking them."""
    created = set()

    def create(name, metric, **fields):
        created.add(centre.create("queue-thresholds", name, metric=metric, division=centre.division, **fields))

    yield create
    for id in created:
        centre.admin.delete(f"/queue-thresholds/{id}")
