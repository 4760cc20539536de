"""Triggers of one test's division, and their runs."""

from support.api import Json
from support.centre import Centre
from support.flow_runs import step
from support.receiver import Receiver
from support.waiting import until_equal


def create_trigger(centre: Centre, *events: str, name: str = "Sync", **fields: Json) -> str:
    return centre.create("triggers", name, **{"division": centre.division, "events": events} | fields)


def call_trigger(centre: Centre, receiver: Receiver, *events: str, **fields: Json) -> str:
    return create_trigger(centre, *events, url=receiver.url, secret=receiver.secret, **fields)


def item_flow(centre: Centre, *steps: Json, name: str = "Triage", **fields: Json) -> str:
    """Publishes a flow for work items whose last step is the end `done`."""
    flow, document = centre.id(name), {"name": name, "kind": "workItem", "division": centre.division}
    centre.admin.put(f"/flows/{flow}", document | {"steps": [*steps, step("done", "end")]} | fields)
    centre.admin.post(f"/flows/{flow}/publish", {})
    return flow


def runs(centre: Centre, **query: str) -> list[Json]:
    """Returns runs oldest first."""
    return list(reversed(centre.admin.get("/trigger-runs", limit=500, **query)["items"]))


def wait_for_runs(centre: Centre, *states: str, **query: str) -> list[Json]:
    until_equal(lambda: tuple(run["state"] for run in runs(centre, **query)), states)
    return runs(centre, **query)
