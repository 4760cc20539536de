"""The task list and the backlog summary, compared with a filter and sort of the items as they are read one by one."""

import random
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

import pytest

from support.api import Api, Json, refused
from support.nodes import Nodes
from support.tokens import sign_token
from support.waiting import until

RISKS = ["onTrack", "atRisk", "breached", "overdue"]


@dataclass
class Backlog:
    admin: Api
    north: Api
    ann: Api
    # In order of id.
    items: list[Json]

    @property
    def open(self) -> list[Json]:
        return [item for item in self.items if "endedAt" not in item]


def in_hours(hours: float) -> str:
    return f"{datetime.now(UTC) + timedelta(hours=hours):%Y-%m-%dT%H:%M:%S}.000Z"


def shard_of(item: str) -> int:
    """Returns the item's shard among four, as `EntityID.shard(of:)` does."""
    value = 0xCBF29CE484222325
    for byte in f"conversation/{item}".encode():
        value = (value ^ byte) * 0x100000001B3 % 2**64
    for factor in (0xFF51AFD7ED558CCD, 0xC4CEB9FE1A85EC53):
        value = (value ^ value >> 33) * factor % 2**64
    return value >> 62


def create(admin: Api, numbers: range) -> list[str]:
    dice = random.Random(numbers.start)
    created = []
    for number in numbers:
        side = dice.choice(["north", "south"])
        body = {"name": "Task", "externalTag": f"tag-{number}", "queue": side, "priority": dice.randrange(-3, 4)}
        if number % 8:
            body |= {"worktype": side, "source": dice.choice(["crm", "mail"])}
            body |= dice.choice([{}, {}, {"status": "Waiting"}]) | dice.choice([{}, {"workbin": side}])
            body |= dice.choice([{}, {"dueDate": in_hours(dice.choice([1, 30, 50]))}])
            body |= dice.choice([{}, {"slaSeconds": 3600}, {"slaSeconds": 8500}])
        created.append(admin.post("/workitems", body)["id"])
    return created


@pytest.fixture(scope="module")
def backlog() -> Iterator[Backlog]:
    """Items of two ages, with and without a worktype. Eight are on disk, Ann has one, and one rings at Bob."""
    with Nodes(1, shards=4, test_clock=True, evictAfterSeconds=0) as nodes:
        admin = nodes.apis["n1"]
        for side, agent, owner in (("north", "ann", "supervisor"), ("south", "bob", "general")):
            named = {"name": side, "division": side}
            admin.put(f"/queues/{side}", named | {"alertSeconds": {"workitem": 600}})
            admin.put(f"/workbins/{side}", named | {"owner": {"kind": owner}})
            admin.put(f"/worktypes/{side}", named | {"defaults": {"queue": side}})
            admin.put(f"/agents/{agent}", named)
            admin.put(f"/queues/{side}/members/{agent}", {})
        ids = create(admin, range(50))
        admin.post("/cluster/test-clock", {"advanceSeconds": 7200})
        ids += create(admin, range(50, 80))
        # One shard then has more of a page than it is first asked for.
        crowded = Counter(map(shard_of, ids)).most_common(1)[0][0]
        for item in (item for item in ids if shard_of(item) == crowded):
            admin.call("PATCH", f"/workitems/{item}", {"priority": 9})
        for item in ids[::10]:
            admin.post(f"/workitems/{item}/cancel")
        nodes.wait_until_evicted(8)
        ann, bob = (Api(admin.url, sign_token(nodes.directory, name, ["agent"], ["*"])) for name in ("ann", "bob"))
        with (
            ann.http.stream("GET", "/api/v1/events?topics=agent:ann"),
            bob.http.stream("GET", "/api/v1/events?topics=agent:bob"),
        ):
            ann.put("/agents/ann/presence", {"presence": "available", "onQueue": True})
            bob.put("/agents/bob/presence", {"presence": "available", "onQueue": True})
            taken = until(lambda: ann.get("/agents/ann/offers")["items"], "an offer to Ann")[0]
            ann.post(f"/offers/{taken['offerId']}/accept")
            until(lambda: listed(admin, assignee="ann") and listed(admin, routingState="alerting"), "both offers")
            north = Api(admin.url, sign_token(nodes.directory, "sue", ["supervisor"], ["north"]))
            yield Backlog(admin, north, ann, [admin.get(f"/workitems/{item}") for item in sorted(ids)])


def listed(api: Api, **query: str) -> list[Json]:
    page = api.get("/workitems", limit=19, **query)
    items = list(page["items"])
    while "nextCursor" in page:
        page = api.get("/workitems", limit=19, cursor=page["nextCursor"], **query)
        items += page["items"]
    assert page.get("total", len(items)) == len(items), query
    return items


def ids_of(items: list[Json]) -> list[str]:
    return [item["id"] for item in items]


def test_each_filter_selects_its_items_in_order_of_id(backlog: Backlog) -> None:
    lists = "division=south workbin=north worktype=north,south queue=south assignee=ann source=crm status=Waiting"
    lists += " statusCategory=open slaRisk=atRisk,overdue slaRisk=breached externalTag=tag-8 routingState=queued"
    lists += " routingState=alerting routingState=alerting,connected routingState=none,held"
    for name, values in (pair.split("=") for pair in lists.split()):
        expected = [item for item in backlog.open if item.get(name) in values.split(",")]
        assert ids_of(listed(backlog.admin, **{name: values})) == ids_of(expected) != [], name

    soon, later = in_hours(1), in_hours(40)
    others: list[tuple[dict[str, str], Callable[[Json], bool]]] = [
        ({"unassigned": "true"}, lambda item: "assignee" not in item),
        ({"dueBefore": later}, lambda item: item.get("dueDate", later) < later),
        ({"createdFrom": soon, "queue": "north"}, lambda item: item["createdAt"] >= soon and item["queue"] == "north"),
        ({"createdBefore": soon}, lambda item: item["createdAt"] < soon),
    ]
    for query, passes in others:
        assert ids_of(listed(backlog.admin, **query)) == ids_of(list(filter(passes, backlog.open))) != [], query


def test_terminated_items_are_listed_from_disk_on_request(backlog: Backlog) -> None:
    assert ids_of(listed(backlog.admin, includeTerminated="true")) == ids_of(backlog.items)
    assert len(listed(backlog.admin, routingState="disconnected")) == 8
    assert len(listed(backlog.admin, statusCategory="closed")) == 6
    assert listed(backlog.admin, externalTag="tag-10") == []
    assert len(listed(backlog.admin, externalTag="tag-10", includeTerminated="true", sort="dueDate")) == 1


@pytest.mark.parametrize("field", ["priority", "dueDate", "slaDeadline", "createdAt"])
def test_sorted_pages_have_each_item_once_and_missing_dates_last(backlog: Backlog, field: str) -> None:
    for sign in ("", "-"):
        items = listed(backlog.admin, sort=sign + field, includeTerminated="true")
        values = sorted((item[field] for item in backlog.items if field in item), reverse=sign == "-")
        assert [item.get(field) for item in items[: len(values)]] == values
        assert sorted(ids_of(items)) == ids_of(backlog.items)


def test_list_and_summary_are_bounded_by_divisions_queues_and_bins(backlog: Backlog) -> None:
    north = [item for item in backlog.open if item["division"] == "north"]
    for_ann = [item for item in backlog.open if (item["queue"] == "south") == ("workbin" in item)]
    for api, expected in ((backlog.north, north), (backlog.ann, for_ann)):
        assert ids_of(listed(api)) == ids_of(expected)
        assert api.get("/workitems/summary")["total"]["count"] == len(expected)
    hidden = backlog.north.get("/workitems/summary", division="south", groupBy="queue")
    assert (hidden["total"]["count"], hidden["groups"]) == (0, {"queue": []})


def test_the_summary_equals_a_count_of_the_items(backlog: Backlog) -> None:
    def number(item: Json) -> int:
        return int(item["externalTag"].removeprefix("tag-"))

    def counts(items: list[Json]) -> Json:
        oldest, old = min(items, key=number), sum(number(item) < 50 for item in items)
        return {
            "count": len(items),
            "unassigned": sum("assignee" not in item for item in items),
            "takeable": sum(item["routingState"] == "none" for item in items),
            "slaRisk": {risk: sum(item.get("slaRisk", "onTrack") == risk for item in items) for risk in RISKS},
            "ages": [len(items) - old, old, 0, 0, 0, 0, 0],
            "oldest": {"id": oldest["id"], "createdAt": oldest["createdAt"]},
        }

    names = ["worktype", "queue", "workbin", "status", "assignee"]
    summary = backlog.admin.get("/workitems/summary", groupBy=",".join(names))
    by_risk = {risk: [item for item in backlog.open if item.get("slaRisk", "onTrack") == risk] for risk in RISKS}
    assert summary["total"].pop("agesByRisk") == {risk: counts(items)["ages"] for risk, items in by_risk.items()}
    assert summary["total"] == counts(backlog.open)
    for name in names:
        values = sorted({item[name] for item in backlog.open if name in item})
        rows = [{"id": value} | counts([item for item in backlog.open if item.get(name) == value]) for value in values]
        assert summary["groups"][name] == sorted(rows, key=lambda row: -row["count"])


def test_a_bad_parameter_is_named(backlog: Backlog) -> None:
    for query in ("?sort=name", "?slaRisk=late", "?routingState=queued,", "?dueBefore=soon", "/summary?groupBy=skill"):
        problem = refused(backlog.admin.request("GET", f"/workitems{query}"), 400)
        assert query.split("?")[1].split("=")[0] in problem["detail"]
    cursor = backlog.admin.get("/workitems", sort="dueDate", limit=1)["nextCursor"]
    for sort in ("id", "-dueDate"):
        assert (
            "same sort"
            in refused(backlog.admin.request("GET", f"/workitems?sort={sort}&cursor={cursor}"), 422)["detail"]
        )
