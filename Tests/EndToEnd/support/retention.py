"""Retention periods and their sweep."""

from support.api import Json
from support.feed import sql
from support.settling import hurry
from support.stack import Stack
from support.waiting import until_equal


def kinds(stack: Stack) -> dict[str, Json]:
    return {kind["id"]: kind for kind in stack.admin.get("/retention")["items"]}


def preview(stack: Stack, kind: str, days: int) -> tuple[int | None, int | None]:
    """Returns the numbers of records that would go, and that holds would keep."""
    counts = stack.admin.get(f"/retention/{kind}/preview", days=days)
    return counts.get("records"), counts.get("heldRecords")


def count(stack: Stack, rows: str) -> int:
    return int(sql(stack, f"SELECT count(*) FROM {rows}")[0])


def advance_days(stack: Stack, days: int) -> None:
    for passed in range(0, days, 365):
        stack.advance(hours=24 * min(365, days - passed))


def run_job(stack: Stack, kind: str = "retention.sweep", key: str = "") -> None:
    """Makes a recurring job due, and waits for a successful run that began after that."""
    sql(
        stack,
        f"""INSERT INTO jobs (kind, key, run_at) VALUES ('{kind}', '{key}', 'epoch')
        ON CONFLICT (kind, key) WHERE state = 'pending' DO UPDATE SET run_at = 'epoch', revision = jobs.revision + 1""",
    )
    hurry(stack)
    state = (
        f"SELECT last_error FROM jobs WHERE kind = '{kind}' AND key = '{key}' AND (run_at = 'epoch' OR attempts > 0)"
    )
    until_equal(lambda: sql(stack, state), [])


def held_conversations(stack: Stack) -> set[str]:
    return {item["id"] for item in stack.admin.get("/legal-holds/conversations")["items"]}


def hold(stack: Stack, customer: str) -> str:
    """Places a legal hold, and returns the path that releases it."""
    path = f"/customers/{customer}/legal-hold"
    stack.admin.put(path, {"reason": "Case 17"})
    return path
