"""The alert inbox and its sources."""

from datetime import datetime

import pytest

from support.feed import postgres_client
from support.waiting import until, until_equal

pytestmark = pytest.mark.moves_clock


def alerts(api, about, state="open"):
    return [alert for alert in api.get("/alerts", state=state, limit=500)["items"] if about in alert["key"]]


def test_a_lasting_breach_is_raised_once_escalates_and_resolves(stack, centre, other_centre, sue, enqueue, threshold):
    queue = centre.queue("Sales")
    outsiders = [other_centre.user("Otto", ["supervisor"]), centre.agent("Ann", queue)]
    waiting = [enqueue(queue)]
    began = datetime.fromisoformat(sue.api.get("/session")["now"])
    threshold("Backlog", "waiting", warning=0, critical=1, delaySeconds=20)

    def titles_later():
        stack.advance(seconds=10)
        return [alert["title"] for alert in alerts(sue.api, queue)]

    until_equal(titles_later, ["Sales: number waiting above 0"])
    [warning] = alerts(sue.api, queue)
    assert (datetime.fromisoformat(warning["raisedAt"]) - began).total_seconds() >= 20
    for user in outsiders:
        assert alerts(user.api, queue, "all") == []
        assert user.api.post("/alerts/acknowledge", {"alerts": [warning["id"]]}) == {"acknowledged": 0}
    assert sue.api.post("/alerts/acknowledge", {"alerts": [warning["id"], "x"]}) == {"acknowledged": 1}
    assert alerts(centre.admin, queue) == []

    waiting.append(enqueue(queue))
    until_equal(titles_later, ["Sales: number waiting above 1"])
    threshold("Backlog", "waiting", critical=1, delaySeconds=20)
    centre.integration.post(f"/conversations/{waiting[0]}/abandon")
    until_equal(titles_later, [])
    history = [
        (alert["severity"], alert.get("acknowledgedBy"), "resolvedAt" in alert)
        for alert in alerts(sue.api, queue, "all")
    ]
    assert history == [("critical", None, True), ("warning", "Sue Park", True)]


def test_a_dead_job_alerts_administrators_and_old_alerts_are_deleted(stack, centre, sue):
    kind, now = centre.id("send"), sue.api.get("/session")["now"]

    def change(statement):
        postgres_client(stack, "psql", f"--command={statement}")

    def later(state):
        stack.advance(seconds=30)
        return alerts(centre.admin, kind, state)

    change(f"INSERT INTO jobs (kind, key, state, run_at, last_error) VALUES ('{kind}', '', 'dead', '{now}', 'Zoe')")
    [alert] = until(lambda: later("open"), "the alert")
    assert alert["title"] == f"Background work failed: {kind}" and "Zoe" not in str(alert)
    assert alerts(sue.api, kind) == []

    change(f"DELETE FROM jobs WHERE kind = '{kind}'")
    until_equal(lambda: ["resolvedAt" in alert for alert in later("all")], [True])
    change(f"UPDATE alerts SET raised_at = raised_at - interval '30 days' WHERE id = {alert['id']}")
    until_equal(lambda: later("all"), [])
