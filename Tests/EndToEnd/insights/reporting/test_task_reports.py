"""The figures of the task reports, for six tasks of a workbin over two hours."""

from datetime import datetime, timedelta
from types import SimpleNamespace

import pytest

from support.api import pointers, refused
from support.centre import Centre
from support.exports import csv_rows, download, start
from support.report_api import all_rows, columns_of, figures, report, wait_for_roll_ups, wait_for_totals
from support.waiting import until
from support.work import Work

pytestmark = pytest.mark.moves_clock
# By name: source, business value and priority.
TASKS = {
    "quick": ("web", 100, 0),
    "slow": ("web", 50.5, 5),
    "late": ("mail", 10, 60),
    "expired": ("mail", 20, 60),
    "cancelled": ("mail", 4, -3),
    "open": ("web", 1, 100),
}


def minutes(count):
    """Allows for the real time that passes besides the test clock's steps."""
    return pytest.approx(count * 60 + 60, abs=61)


@pytest.fixture(scope="module")
def day(stack, site):
    with Centre(stack, site.origin) as centre:
        work, api = Work(centre), stack.api("supervisor", divisions=[centre.division])
        defaults = {"workbin": work.workbin(), "dueSeconds": 2400, "queue": centre.queue(afterContactWork="none")}
        alerts = [{"atPercentOfSla": percent, "action": "alert"} for percent in (60, 70)]
        claim = work.worktype(defaults=defaults, distribution="pull", slaSeconds=1800, escalations=alerts)
        trial = work.source.post("/workitems?dryRun=true", {"worktype": claim, "name": "Trial"})
        now = datetime.fromisoformat(trial["createdAt"])
        stack.advance(minutes=60 - now.minute)
        hour = now.replace(minute=0, second=0, microsecond=0) + timedelta(hours=1)
        ids = {
            name: work.item(claim, name, source=source, businessValue=value, priority=priority)
            for name, (source, value, priority) in TASKS.items()
        }
        paths = {name: f"/workitems/{id}" for name, id in ids.items()}
        work.source.call("PATCH", paths["expired"], {"expirationDate": (hour + timedelta(minutes=65)).isoformat()})
        stack.advance(minutes=5)
        ann = work.agent()
        ann.api.post(f"{paths['quick']}/take", {})
        work.wait_for(ids["quick"], routingState="connected")
        stack.advance(minutes=5)
        ann.api.post(f"{paths['quick']}/complete", {})
        work.source.post(f"{paths['cancelled']}/cancel", {})
        wait_for_totals(api, "agents", handled=1)
        stack.advance(minutes=25)
        wait_for_totals(api, "processVolume", escalated=4, breached=4)
        work.source.post(f"{paths['slow']}/complete", {})
        stack.advance(minutes=35)
        work.source.post(f"{paths['late']}/complete", {})
        experts = centre.queue("Experts")
        work.source.call("PATCH", paths["open"], {"queue": experts})
        work.source.post(f"{paths['open']}/pause", {})
        wait_for_totals(api, "backlog", completed=3, expired=1, pausedBacklog=1, overdueBacklog=1)
        wait_for_totals(api, "queues", leftQueue=1)
        # A job reads a new queue's name, after its facts are stored.
        until(lambda: any(row["texts"]["queue"] == "Experts" for row in all_rows(api, "queuePriorities")), "the name")
        stack.advance(minutes=55)
        yield SimpleNamespace(
            api=api, ann=ann, ids=ids, hour=hour, claim=claim, queue=defaults["queue"], experts=experts
        )


def test_process_volume(day):
    [row] = all_rows(day.api, "processVolume")

    assert row["texts"] == {"worktype": "Claim"}
    assert row["numbers"] == {
        "created": 6,
        "completed": 3,
        "onTimeRate": 2 / 3,
        "escalated": 4,
        "expired": 1,
        "cancelled": 1,
        "breached": 4,
    }


def test_capture_point_value_and_duration(day):
    assert figures(day.api, "captureValue", "createdValue") == {"web": 151.5, "mail": 34}
    assert figures(day.api, "captureValue", "averageValue") == {"web": 50.5, "mail": 11.33}
    assert figures(day.api, "captureValue", "completedValue") == {"web": 150.5, "mail": 10}
    assert figures(day.api, "captureValue", "lostValue") == {"web": 0, "mail": 24}
    assert figures(day.api, "captureDuration", "averageDurationSeconds") == {"web": minutes(22.5), "mail": minutes(70)}


def test_queue_priority_range_and_duration(day):
    rows = all_rows(day.api, "queuePriorities")

    assert [(row["texts"]["queue"], row["key"]["priorityRange"], row["numbers"]["created"]) for row in rows] == [
        ("Experts", "Over 99", 1),
        ("Support", "0 or less", 2),
        ("Support", "1 to 9", 1),
        ("Support", "50 to 99", 2),
    ]
    assert figures(day.api, "queueDurations", "longestDurationSeconds") == {day.queue: minutes(70), day.experts: None}
    assert figures(day.api, "queueDurations", "averageWaitSeconds")[day.queue] == minutes(5)


def test_resource_performance_and_an_agents_own_view(day):
    assert figures(day.api, "resources", "serviceLevel") == {day.ann.id: 1, "": 0}
    assert figures(day.ann.api, "resources", "averageHandleSeconds") == {day.ann.id: minutes(5)}
    assert figures(day.ann.api, "taskDetail", "businessValue") == {day.ids["quick"]: 100}
    refused(day.ann.api.request("POST", "/reports/query", {"view": "backlog"}), 403)


def test_the_backlog_is_a_level_that_keeps_its_history(day):
    def hours(first, end):
        return {name: (day.hour + timedelta(hours=n)).isoformat() for name, n in {"from": first, "to": end}.items()}

    page = report(day.api, "backlog", interval="halfHour", **hours(-1, 24))

    assert [row["numbers"]["backlog"] for row in page["rows"]] == [4, 3, 1, 1, 1]
    assert [row["numbers"]["backlogValue"] for row in page["rows"]] == [81.5, 31, 1, 1, 1]
    assert (page["totals"]["backlog"], page["totals"]["created"]) == (1, 6)
    assert figures(day.api, "backlog", "breachedBacklog", groupBy=["queue"], **hours(0, 1))[day.queue] == 3
    assert figures(day.api, "backlog", "backlog", groupBy=["queue"], **hours(2, 3)) == {day.experts: 1}
    emptied = {"filters": {"source": ["mail"]}, "groupBy": [], "columns": ["backlog"]}
    assert report(day.api, "backlog", interval="hour", **emptied)["totals"] == {"backlog": 0}
    assert not report(day.api, "backlog", **hours(24, 25))["hasData"]


def test_task_detail_and_drill_down(day):
    columns = list(columns_of(day.api, "taskDetail"))
    [row] = all_rows(day.api, "taskDetail", columns=columns, filters={"outcome": ["expired"]})
    lost = all_rows(day.api, "captureValue", drillDown={"metric": "lostValue", "key": {"source": "mail"}})

    assert (row["key"]["conversation"], row["numbers"]["escalations"]) == (day.ids["expired"], 2)
    assert {row["texts"]["outcome"]: row["numbers"]["contribution"] for row in lost} == {"expired": 20, "cancelled": 4}
    assert sorted(figures(day.api, "taskDetail", "priority", limit=4).values()) == [-3, 0, 5, 60, 60, 100]
    grouped = {"view": "taskDetail", "groupBy": ["queue"]}
    assert pointers(day.api.request("POST", "/reports/query", grouped)) == ["/groupBy"]


def test_items_of_a_workbin_count_in_the_standard_views(day):
    medium = {"filters": {"mediaType": ["workitem"]}}

    assert figures(day.api, "outcomes", "started", **medium) == {"completed": 3, "cancelled": 1, "expired": 1, "": 1}
    assert figures(day.api, "agents", "handleSeconds", **medium) == {day.ann.id: minutes(5)}
    totals = report(day.api, "queues", columns=["offered", "answered", "abandoned", "handled"], **medium)["totals"]
    assert totals == {"offered": 1, "answered": 0, "abandoned": 0, "handled": 1}
    assert "Taken from a workbin" in str(day.api.get(f"/reports/interactions/{day.ids['quick']}")["timeline"])


def test_roll_ups_and_exports_have_the_same_figures(stack, day):
    wait_for_roll_ups(stack)
    for view in (view["id"] for view in day.api.get("/reports/views")["items"] if view["list"] == "taskDetail"):
        query = {"view": view, "period": "last7Days", "filters": {"worktype": [day.claim]}}
        everything = query | {"columns": list(columns_of(day.api, view))}
        assert stack.admin.post("/reports/roll-ups/check", everything)["matches"]
        exports = [start(day.api, format, **query) for format in ("csv", "xlsx", "pdf")]
        text, book, pdf = (download(day.api, export) for export in exports)
        assert len(csv_rows(text)) - 1 == report(day.api, **query)["rowCount"] > 0
        assert book.startswith(b"PK") and pdf.startswith(b"%PDF")


def test_a_pause_does_not_count_against_the_service_level(stack, centre, work):
    claim = work.worktype(slaSeconds=300)
    resumed, paused = work.item(claim, paused=True), work.item(claim, paused=True)
    stack.advance(minutes=10)
    work.source.post(f"/workitems/{resumed}/resume", {})
    for item in (resumed, paused):
        work.source.post(f"/workitems/{item}/complete", {})

    wait_for_totals(stack.api("reporting", divisions=[centre.division]), "processVolume", completedWithinSla=2)


def test_requests_accepts_and_rejects_by_source(stack, centre, work):
    api, claim = stack.api("reporting", divisions=[centre.division]), work.worktype()
    work.item(claim, source="desk")
    wait_for_totals(api, "sources", offered=1)
    stack.advance(minutes=3)
    ann = work.agent()
    [offer] = until(lambda: centre.offers(ann), "an offer")
    ann.api.post(f"/offers/{offer['offerId']}/decline", {})
    ann.go_off_queue()
    ben = work.agent("Ben")
    item = centre.accept(ben)
    chat = {"queue": centre.queue("Unstaffed"), "mediaType": "chat", "attributes": {"channel": "portal"}}
    work.source.post("/conversations", chat)

    wait_for_totals(api, "sources", requests=2, accepted=1, rejected=1)
    assert figures(api, "sources", "requests") == {"desk": 1, "portal": 1}
    assert figures(api, "sources", "rejected") == figures(api, "sources", "accepted") == {"desk": 1, "portal": 0}
    assert figures(api, "sources", "averageSpeedOfAnswerSeconds")["desk"] == minutes(3)

    ben.api.post(f"/workitems/{item}/park", {})
    until(lambda: ben.api.get(f"/agents/{ben.id}")["inHand"][0]["state"] == "parked", "the parking")
    stack.advance(minutes=10)
    work.source.post(f"/workitems/{item}/complete", {})
    wait_for_totals(api, "sources", handled=1)
    assert figures(api, "sources", "parkedSeconds") == {"desk": minutes(10), "portal": 0}
