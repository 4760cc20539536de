"""Timed requests to one node."""

import json
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial

from support.api import Api
from support.nodes import Nodes
from support.tokens import sign_token
from work.backlog import in_days

PAGE = 50
Probes = dict[str, Callable[[], float]]


def request_seconds(api: Api, path: str) -> float:
    start = time.perf_counter()
    response = api.request("GET", path)
    seconds = time.perf_counter() - start
    items = response.raise_for_status().json().get("items")
    if items is not None and len(items) != PAGE:
        raise RuntimeError(f"{path} returned {len(items)} items instead of {PAGE}")
    return seconds


def offer_seconds(agent: Api, session: Iterator[str]) -> float:
    """Times an agent from going on queue to the offer's event. The agent then completes the item, off queue."""
    start = time.perf_counter()
    agent.put("/agents/ann/presence", {"presence": "available", "onQueue": True})
    line = next(line for line in session if line.startswith("data:") and "offer.alerting" in line)
    seconds = time.perf_counter() - start
    offer = json.loads(line.removeprefix("data:"))["data"]
    agent.post(f"/offers/{offer['offerId']}/accept")
    agent.put("/agents/ann/presence", {"presence": "available", "onQueue": False})
    agent.post(f"/workitems/{offer['conversation']}/complete")
    return seconds


@contextmanager
def probes(nodes: Nodes) -> Iterator[Probes]:
    admin = nodes.apis["n1"]
    agent = Api(admin.url, sign_token(nodes.directory, "ann", ["agent"], ["*"]))
    with agent.http.stream("GET", "/api/v1/events?topics=agent:ann") as session:
        yield {
            "page by priority": partial(request_seconds, admin, "/workitems?sort=-priority"),
            "page of a bin": partial(request_seconds, admin, "/workitems?workbin=bin-3&sort=dueDate"),
            "page due soon": partial(request_seconds, admin, f"/workitems?dueBefore={in_days(15)}&sort=-priority"),
            "page of rare items": partial(request_seconds, admin, "/workitems?source=audit&sort=slaDeadline"),
            "page of an agent": partial(request_seconds, agent, "/workitems?sort=-priority"),
            "summary": partial(request_seconds, admin, "/workitems/summary?groupBy=worktype"),
            "offer": partial(offer_seconds, agent, session.raise_for_status().iter_lines()),
        }
