"""Generated events with a known outcome, and journeys over them."""

import functools
import itertools
import uuid
from collections.abc import Sequence
from datetime import UTC, datetime, timedelta

from playwright.sync_api import Locator, Page

from support.api import Api, Json
from support.centre import Centre
from support.stack import Stack
from support.waiting import until_equal

FLOW, BOT, QUEUE = "flowStartEvent", "botSessionStart", "acdStartEvent"
DAY = 24 * 60
# Noon yesterday. Generated events are placed around it.
START = datetime.now(UTC).replace(hour=12, minute=0, second=0, microsecond=0) - timedelta(days=1)


@functools.cache
def population(stack: Stack, size: int = 100) -> list[str]:
    """Returns customers that all divisions see. Tests can share them, because events belong to a division."""
    admin = stack.admin
    return [admin.post("/customers", {})["id"] for _ in range(size)]


def event(
    kind: str, customer: str | None, minutes: float = 0, conversation: str | None = None, **properties: str
) -> Json:
    time = (START + timedelta(minutes=minutes)).isoformat()
    return {
        "id": uuid.uuid4().hex,
        "type": kind,
        "time": time,
        "customer": customer,
        "conversation": conversation,
        "properties": properties,
    }


def send(api: Api, events: Sequence[Json]) -> None:
    for first in range(0, len(events), 500):
        api.post("/analysis-events/batch", {"events": events[first : first + 500]})


def node(kind: str, **filters: str) -> Json:
    return {"eventType": kind, "filters": [{"property": name, "values": [value]} for name, value in filters.items()]}


def chain(*steps: Json, **limits: Json) -> Json:
    """Returns nodes n0, n1, ... in a row. A step is an event type or a node, and `limits` apply to each connector."""
    nodes = [{"id": f"n{index}", **(node(step) if isinstance(step, str) else step)} for index, step in enumerate(steps)]
    return {
        "nodes": nodes,
        "connectors": [{"from": one["id"], "to": other["id"], **limits} for one, other in itertools.pairwise(nodes)],
    }


def calculate(api: Api, path: str) -> Json:
    api.post(f"{path}/calculation")
    until_equal(lambda: api.get(f"{path}/calculation")["state"], "idle")
    return api.get(f"{path}/calculation")["result"]


def counts(result: Json) -> list[int]:
    return [figures["customers"] for figures in result["nodes"]]


def tile(page: Page, name: str) -> Locator:
    return page.get_by_role("region", name="Journey steps").get_by_role("button", name=name)


class Journey:
    """A saved journey of the centre's division. `path` is its address in the API and in the web app."""

    def __init__(self, centre: Centre, graph: Json, **fields: Json) -> None:
        self.centre = centre
        self.path = f"/journeys/{centre.id('journey')}"
        self.document = {"name": "Self-service", "division": centre.division, **graph, **fields}
        centre.admin.put(self.path, self.document)

    def calculate(self) -> Json:
        return calculate(self.centre.admin, self.path)

    def counts(self) -> list[int]:
        return counts(self.calculate())

    def alerts(self) -> list[Json]:
        items = self.centre.admin.get("/alerts", state="all", limit=500)["items"]
        return [alert for alert in items if alert.get("link") == self.path]
