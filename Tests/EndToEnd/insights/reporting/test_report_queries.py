"""Queries over generated facts: roll-ups, time zones, drill-down and paging."""

import json
from collections import Counter
from datetime import UTC, datetime
from zoneinfo import ZoneInfo

import pytest

from support.centre import Centre
from support.feed import postgres_client
from support.report_api import all_rows, columns_of, days_before, figures, report, wait_for_roll_ups
from support.report_data import Team, load_history, load_repeats

# Clocks in Australia went back at about 16:00 UTC on 5 April 2025, during the generated centre's opening hours.
END = datetime(2025, 4, 7, tzinfo=UTC)
PERIOD = days_before(END, 3)
VIEWS = ["queues", "agents", "skills", "wrapUpCodes", "outcomes", "resolution"]


@pytest.fixture(scope="module")
def loaded(stack, site):
    with Centre(stack, site.origin) as centre:
        agents = [centre.id(name) for name in ("ann", "ben", "cy")]
        teams = [
            Team("sales", centre.division, agents[:2], ["voice", "chat"], ["english", "german"], ["sold", "lost"]),
            Team("mail", centre.division, agents[1:], ["email"]),
        ]
        load_history(stack, teams, 600, days=3, end=END)
        load_repeats(stack, teams)
        wait_for_roll_ups(stack)
        yield centre


@pytest.fixture(scope="module")
def api(stack, loaded):
    return stack.api("reporting", divisions=[loaded.division])


@pytest.fixture(scope="module")
def legs(stack, loaded):
    query = f"SELECT json_agg(leg) FROM report_legs AS leg WHERE division = '{loaded.division}'"
    return json.loads(postgres_client(stack, "psql", "-Atc", query))


def matches_facts(stack, view):
    query = {"view": view, **PERIOD, "interval": "hour", "columns": list(columns_of(stack.admin, view))}
    return stack.admin.post("/reports/roll-ups/check", query)["matches"]


@pytest.mark.parametrize("view", VIEWS)
def test_every_metric_is_the_same_from_roll_ups_and_from_facts(stack, api, view):
    assert report(api, view, **PERIOD)["hasData"]
    assert matches_facts(stack, view)
    assert all(column["description"] for column in columns_of(api, view).values())


def test_a_rebuild_repairs_damaged_roll_ups(stack, loaded):
    damage = f"UPDATE report_queue_quarters SET offered = 7 WHERE division = '{loaded.division}'"
    postgres_client(stack, "psql", "-c", damage)
    assert not matches_facts(stack, "queues")

    stack.admin.post("/reports/roll-ups/rebuild")
    assert matches_facts(stack, "queues")
    wait_for_roll_ups(stack)
    assert matches_facts(stack, "queues")


@pytest.mark.parametrize("zone", ["Australia/Sydney", "Asia/Kathmandu", "America/St_Johns", "CET"])
@pytest.mark.parametrize("interval", ["halfHour", "hour", "day"])
def test_intervals_follow_the_local_clock(api, legs, zone, interval):
    def start(text):
        time = datetime.fromisoformat(text).astimezone(ZoneInfo(zone)).replace(second=0, microsecond=0)
        time = time.replace(minute=time.minute // 30 * 30 if interval == "halfHour" else 0)
        return f"{(time.replace(hour=0) if interval == 'day' else time).astimezone(UTC):%Y-%m-%dT%H:%M}:00.000Z"

    handled = figures(api, "wrapUpCodes", "handled", **PERIOD, groupBy=[], interval=interval, timeZone=zone)

    assert handled == Counter(start(leg["handled"]) for leg in legs if leg["handled"])


def test_a_local_day_can_have_25_hours(api):
    page = report(api, "queues", **{"from": "2025-04-06", "to": "2025-04-07"}, timeZone="Australia/Sydney")

    assert (page["from"], page["to"]) == ("2025-04-05T13:00:00.000Z", "2025-04-06T14:00:00.000Z")


@pytest.mark.parametrize("view", VIEWS)
def test_each_figure_is_made_of_exactly_the_interactions_of_its_drill_down(api, view):
    totals = [id for id, column in columns_of(api, view).items() if column["canDrillDown"] and "formula" not in column]
    query = {**PERIOD, "interval": "day", "timeZone": "Australia/Sydney"}
    row = report(api, view, **query, columns=totals, sort=f"-{totals[0]}")["rows"][0]

    for metric in totals:
        listed = all_rows(api, view, **query, columns=["startedAt"], drillDown={"metric": metric, "key": row["key"]})
        parts = [item["numbers"]["contribution"] for item in listed]
        # A maximum over no interactions is absent.
        expected = max(parts, default=None) if metric.startswith("longest") else sum(parts)
        assert row["numbers"].get(metric) == pytest.approx(expected), metric


@pytest.mark.parametrize("sort", ["startedAt", "-startedAt", "-waitSeconds"])
def test_pages_neither_skip_nor_repeat(api, legs, sort):
    query = {**PERIOD, "filters": {"skill": ["german"]}, "sort": sort, "limit": 40}
    expected = sorted({leg["conversation"] for leg in legs if leg["skills"] == ["german"]})

    rows = all_rows(api, "interactions", **query)

    assert sorted(row["key"]["conversation"] for row in rows) == expected
    assert report(api, "interactions", **query)["rowCount"] == len(expected) > 40
    values = [(row["texts"] | row["numbers"])[sort.lstrip("-")] for row in rows]
    assert values == sorted(values, reverse=sort.startswith("-"))


def test_no_data_differs_from_zero(api):
    night = report(api, "queues", **{"from": "2025-04-04T01:00Z", "to": "2025-04-04T05:00Z"})
    mail = report(api, "queues", **PERIOD, filters={"queue": ["mail"]}, columns=["abandoned", "averageAbandonSeconds"])

    assert (night["hasData"], night["rows"], night["totals"]) == (False, [], {})
    assert (mail["hasData"], mail["totals"]) == (True, {"abandoned": 0})
    # Time in a status belongs to no queue.
    assert figures(api, "agents", "occupancy", **PERIOD, groupBy=["queue"], limit=1) == {"mail": None, "sales": None}
