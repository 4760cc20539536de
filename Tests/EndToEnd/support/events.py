"""Readers of the cluster's event feed and event stream, and a load that fills the feed quickly."""

import json
import time
from collections.abc import Iterable

from support.api import Api, Json
from support.nodes import Nodes
from support.waiting import TIMEOUT_SECONDS

TOPICS = "/api/v1/events?topics=queue:*,conversation:*"


def bulky_conversation(api: Api) -> Json:
    """Creates a queue without agents, and returns the body of a conversation whose events take over 1 KB."""
    skills = [f"{number:02}".ljust(64, "s") for number in range(16)]
    for skill in skills:
        api.put(f"/skills/{skill}", {"name": skill})
    api.put("/queues/bulk", {"name": "Bulk", "mediaTypes": ["chat"]})
    return {"mediaType": "chat", "queue": "bulk", "skills": [{"skill": skill} for skill in skills]}


def has_feed_file(nodes: Nodes) -> bool:
    return any(nodes.directory.glob("n*/archive/*/??-0001*.arc"))


def read_feed(api: Api, **query: str) -> tuple[list[Json], str]:
    """Reads the feed to its end. Returns the events and the position after them."""
    events: list[Json] = []
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while True:
        page = api.get("/feed", limit=1000, **query)
        if not page["items"] and "unavailableShards" not in page:
            return events, page["next"]
        assert time.monotonic() < deadline, f"Unavailable shards: {page.get('unavailableShards')}"
        events += page["items"]
        query = {"after": page["next"]}


def stream_id(api: Api) -> str:
    """Returns the id at which a new stream of all queues and conversations starts."""
    with api.http.stream("GET", TOPICS) as response:
        return next(line.removeprefix("id: ") for line in response.iter_lines() if line.startswith("id: "))


def resume_stream(api: Api, last_id: str, count: int, url: str = TOPICS) -> list[Json] | None:
    """Returns the next `count` events of that stream, or None if it sends a reset."""
    events: list[Json] = []
    deadline = time.monotonic() + TIMEOUT_SECONDS
    with api.http.stream("GET", url, headers={"Last-Event-ID": last_id}) as response:
        for line in response.iter_lines():
            if line == "event: reset":
                return None
            if line.startswith("data: "):
                events.append(json.loads(line.removeprefix("data: ")))
            if len(events) == count or time.monotonic() > deadline:
                break
    return events


def routing_events(events: Iterable[Json]) -> list[Json]:
    """Returns the events of queues and conversations, grouped by entity and otherwise in their order."""
    selected = [event for event in events if event["subject"].startswith(("queue/", "conversation/"))]
    return sorted(selected, key=lambda event: event["subject"])
