"""BO01, work automation: escalation, re-prioritisation, missed alerts and expiry."""

import time
from datetime import datetime

import pytest

from support.events import read_feed
from support.waiting import until, until_equal

pytestmark = pytest.mark.moves_clock


def seconds(start, end):
    return (datetime.fromisoformat(end) - datetime.fromisoformat(start)).total_seconds()


# Real time passes too. The longer SLA shows that it cannot hide a wrong threshold.
@pytest.mark.parametrize("sla", [100, 6000])
def test_BO01_check_4_an_unhandled_item_escalates_to_a_workbin_at_half_its_sla(stack, centre, work, sla):
    workbin = work.workbin("Escalations", owner={"kind": "supervisor"})
    escalation = {"atPercentOfSla": 50, "action": "moveToWorkbin", "workbin": workbin}
    position = centre.admin.get("/feed", after="now")["next"]
    started = time.monotonic()
    item = work.item(work.worktype(slaSeconds=sla, escalations=[escalation]))
    centre.wait_for_state(item, "waiting")

    stack.advance(seconds=sla // 2 - 5)
    stack.advance(seconds=5)
    # Real time has also passed, so the clock is up to this far beyond the threshold.
    overshoot = time.monotonic() - started

    work.wait_for(item, routingState="none", workbin=workbin, escalations=1)
    assert centre.admin.get(f"/queues/{work.queue}/waiting")["total"] == 0
    assert [found["id"] for found in work.listed(workbin=workbin)] == [item]
    [entry] = [entry for entry in work.history(item) if entry["type"] == "escalated"]
    delay = sla / 2 - seconds(entry["time"], work.read(item)["slaDeadline"])
    assert 0 <= delay <= overshoot + 10
    events = [event for event in read_feed(centre.admin, after=position)[0] if event["subject"].endswith(item)]
    assert [event["data"]["workbin"] for event in events if ".escalated." in event["type"]] == [workbin]


def test_BO01_check_5_priority_in_a_workbin_rises_toward_the_due_date(stack, work):
    rule = {"dueWithinSeconds": 3000, "everySeconds": 300, "addPriority": 2, "maximum": 20}
    defaults = {"workbin": work.workbin(), "dueSeconds": 3300, "priority": 1}
    item = work.item(work.worktype(defaults=defaults, distribution="pull", reprioritise={"rules": [rule]}))
    seen = [work.read(item)["priority"]]

    for _ in range(4):
        stack.advance(seconds=750)
        until(lambda: work.read(item)["priority"] != seen[-1], "a new priority")
        seen.append(work.read(item)["priority"])

    assert seen[0] == 1 and seen == sorted(set(seen))
    recorded = [entry["priority"] for entry in work.history(item) if "priority" in entry]
    assert recorded == sorted(recorded) and set(seen) <= set(recorded)
    work.wait_for(item, routingState="none", workbin=defaults["workbin"])


def test_BO01_check_9_a_missed_alert_requeues_the_item_and_marks_the_agent(stack, centre, work):
    ann = work.agent()
    item = work.item(work.worktype())
    work.wait_for(item, routingState="alerting")

    stack.advance(seconds=601)

    work.wait_for(item, routingState="queued", assignee=None)
    until_equal(lambda: centre.admin.get(f"/agents/{ann.id}")["routingStatus"], "notResponding")
    assert centre.accept(work.agent("Bob Ray")) == item


def test_an_expired_or_cancelled_item_gets_no_status_that_states_a_result(stack, centre, work):
    statuses = [{"name": "New", "category": "open"}, {"name": "Paid", "category": "closed"}]
    claim, plain = work.worktype(defaults={"expirationSeconds": 900}, statuses=statuses), work.worktype("Letter")
    expired, cancelled, completed, letter = (work.item(each) for each in (claim, claim, claim, plain))
    for item, action in [(cancelled, "cancel"), (completed, "complete"), (letter, "cancel")]:
        work.source.post(f"/workitems/{item}/{action}")

    stack.advance(seconds=901)

    for item, status in [(expired, "Expired"), (cancelled, "Cancelled"), (completed, "Paid"), (letter, "Closed")]:
        work.wait_for(item, status=status, statusCategory="closed")
    paid = work.source.get("/workitems", worktype=claim, status="Paid", includeTerminated="true")["items"]
    assert [item["id"] for item in paid] == [completed]


def test_BO01_check_12_an_expired_item_ends_and_is_not_offered(stack, centre, work):
    worktype = work.worktype(defaults={"expirationSeconds": 900})
    item = work.item(worktype, priority=100)
    centre.wait_for_state(item, "waiting")

    stack.advance(seconds=901)

    work.wait_for(item, routingState="disconnected", endReason="expired", statusCategory="closed")
    work.connected(worktype, work.agent())
    assert centre.offers_made(item) == []


def test_a_waiting_status_stops_the_sla_clock_until_the_item_resumes(stack, work):
    item = work.item(work.worktype(slaSeconds=600))
    paused = work.source.call("PATCH", f"/workitems/{item}", {"status": "Waiting"})
    assert (paused["routingState"], paused["paused"]) == ("held", True)

    stack.advance(seconds=1000)
    resumed = work.source.post(f"/workitems/{item}/resume")

    assert (resumed["routingState"], resumed["status"], resumed.get("breachedAt")) == ("queued", "Open", None)
    assert 999 <= seconds(paused["slaDeadline"], resumed["slaDeadline"]) < 1060
    stack.advance(seconds=601)
    work.wait_for(item, slaRisk="breached")
