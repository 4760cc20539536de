"""Queries of the reporting store."""

from datetime import datetime, timedelta

from support.api import Api, Json
from support.settling import hurry
from support.stack import Stack
from support.waiting import TIMEOUT_SECONDS, until_equal


def report(api: Api, view: str, **query: Json) -> Json:
    """Runs a query. The default period also holds a test that runs over midnight."""
    period = {} if "from" in query else {"period": "last7Days"}
    return api.post("/reports/query", {"view": view, **period, **query})


def all_rows(api: Api, view: str, **query: Json) -> list[Json]:
    page = report(api, view, **query)
    rows = list(page["rows"])
    while cursor := page.get("nextCursor"):
        page = report(api, view, **query, cursor=cursor)
        rows += page["rows"]
    return rows


def figures(api: Api, view: str, metric: str, **query: Json) -> dict[str, float | None]:
    """Returns one metric by the key of each row."""
    rows = all_rows(api, view, columns=[metric], **query)
    return {" ".join(row["key"].values()): row["numbers"].get(metric) for row in rows}


def columns_of(api: Api, view: str) -> dict[str, Json]:
    description = next(item for item in api.get("/reports/views")["items"] if item["id"] == view)
    return {column["id"]: column for column in description["columns"]}


def wait_for_totals(api: Api, view: str, **totals: float) -> None:
    until_equal(lambda: report(api, view, columns=list(totals))["totals"], totals)


def wait_for_names(api: Api, view: str, dimension: str, *names: str) -> None:
    """A new queue or agent appears under its id until a job has read its name."""
    until_equal(lambda: {row["texts"].get(dimension) for row in all_rows(api, view)} >= set(names), True)


def wait_for_roll_ups(stack: Stack, seconds: float = TIMEOUT_SECONDS) -> None:
    hurry(stack)
    until_equal(lambda: stack.admin.get("/reports/roll-ups")["pendingQuarterHours"], 0, seconds)


def days_before(end: datetime, days: int) -> dict[str, str]:
    return {"from": (end - timedelta(days=days)).isoformat(), "to": end.isoformat()}
