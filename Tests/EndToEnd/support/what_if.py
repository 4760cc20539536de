"""Records calls on a stack with a test clock, and replays them."""

import math
from datetime import datetime, time, timedelta

import pytest

from support.api import Api, Json
from support.centre import Centre
from support.stack import Stack
from support.waiting import until, until_equal
from support.zone import ZONE


def advance(stack: Stack, seconds: int) -> datetime:
    """Moves the clock, waits for the effects of due timers, and returns the new time."""
    return datetime.fromisoformat(stack.admin.post("/cluster/test-clock", {"advanceSeconds": seconds})["now"])


def start_morning(stack: Stack) -> dict[str, str]:
    """Moves the clock to the next 09:00 in the organization's zone. Returns the date and that zone."""
    now = advance(stack, 0)
    morning = datetime.combine((now.astimezone(ZONE) + timedelta(hours=15)).date(), time(9), ZONE)
    advance(stack, math.ceil(morning.timestamp() - now.timestamp()))
    return {"date": morning.date().isoformat(), "timeZone": ZONE.key}


def phone_agent(centre: Centre, name: str, skills: dict[str, int], *queues: str) -> str:
    """Creates an agent who needs no connection to stay on queue."""
    held = [{"skill": skill, "proficiency": level} for skill, level in skills.items()]
    agent = centre.create("agents", name, division=centre.division, skills=held, managedBy=centre.division)
    for queue in queues:
        centre.admin.put(f"/queues/{queue}/members/{agent}", {})
    return agent


def set_on_queue(centre: Centre, agent: str, is_on: bool = True) -> None:
    centre.admin.put(f"/agents/{agent}/presence", {"presence": "available", "onQueue": is_on})


def wait_until_reported(centre: Centre, day: dict[str, str], **totals: int) -> None:
    query = {"view": "queues", "period": "today", "timeZone": day["timeZone"], "columns": list(totals)}
    filters = {"filters": {"division": [centre.division]}}
    until_equal(lambda: centre.admin.post("/reports/query", query | filters)["totals"], totals)


def replay(api: Api, request: Json, seconds: int = 60, route: str = "/what-ifs") -> Json:
    """Runs a what-if to its end, and returns it merged with its results."""
    path = f"/what-ifs/{api.post(route, request)['id']}"
    until(lambda: api.get(path)["state"] in ("done", "failed"), "the what-if to end", seconds)
    return api.get(path) | api.get(f"{path}/results")


def assert_replayed_as_recorded(result: Json) -> None:
    for row in [result["total"], *result["queues"], *result["intervals"]]:
        for metric, value in row["recorded"].items():
            tolerance = 30 if metric.endswith("Seconds") else 1e-9
            assert row["unchanged"][metric]["mean"] == pytest.approx(value, abs=tolerance), (metric, row)
