"""WE03: points for the results of another system. They need gamification's switch, and the clock."""

from datetime import datetime, time, timedelta

import pytest
from playwright.sync_api import expect

from support.activity_pages import card, confirm, press
from support.api import pointers, refused
from support.browser import assert_accessible
from support.fixtures import own_stack
from support.import_screen import ImportScreen
from support.waiting import until_equal
from support.zone import ZONE

stack = own_stack(test_clock=True)

BANDS = [{"atLeast": 1000, "points": 100}, {"atLeast": 500, "points": 50}, {"points": 5}]


@pytest.fixture(scope="module")
def today(stack):
    """Gamification has been on for a week, and it is noon."""
    stack.admin.put("/gamification", {"active": True})
    now = datetime.fromisoformat(stack.admin.post("/cluster/test-clock", {"advanceSeconds": 0})["now"])
    day = now.astimezone(ZONE).date() + timedelta(7)
    stack.advance(int((datetime.combine(day, time(12), ZONE) - now).total_seconds()))
    return day


class Sales:
    def __init__(self, centre, **metric):
        self.centre = centre
        self.ann, self.ben = (centre.agent(name, centre.queue(name)) for name in ("Ann Lee", "Ben Roy"))
        self.id = centre.create("external-metrics", "Sales", division=centre.division, **metric)
        self.path = f"/external-metrics/{self.id}"
        self.crm = centre.user("CRM", ["integration"]).api

    def profile(self, bands=BANDS, **fields):
        members = {"include": {"agents": [self.ann.id, self.ben.id]}}
        objectives = [{"metric": "external", "externalMetric": self.id, "bands": bands}]
        fields = {"division": self.centre.division, "members": members, "objectives": objectives} | fields
        return self.centre.create("gamification-profiles", "Sellers", **fields)

    def send(self, *values, remove=()):
        return self.crm.post(f"{self.path}/values", {"values": values, "remove": remove})

    def upload(self, text, **query):
        return self.crm.call("POST", f"{self.path}/imports", content=text.encode(), params=query)

    def expect(self, agent, results):
        """`results` has the value and the points of each day."""
        self.centre.stack.advance(seconds=11)

        def read():
            entries = agent.api.get(f"/scorecards/{agent.id}")["entries"]
            return {entry["date"]: (entry["value"], entry["points"]) for entry in entries}

        until_equal(read, {str(day): result for day, result in results.items()})


def sale(id, agent, day, value):
    return {"id": id, "agent": agent.id, "date": str(day), "value": value}


def test_WE03_check_15_sales_from_another_system_earn_points(today, centre, performance, people):
    sales = Sales(centre)
    profile = sales.profile(objectives=[{"metric": "handled", "bands": BANDS}])
    admin = people.signed_in(centre.user("Ada", ["admin"], divisions=["*"]), f"/activity/profiles/{profile}")
    admin.get_by_label("Metric", exact=True).select_option(value=f"external:{sales.id}")
    press(admin, "Save")
    until_equal(lambda: centre.admin.get(f"/gamification-profiles/{profile}")["objectives"][0]["metric"], "external")

    sales.send(sale("o-1", sales.ann, today, 700.25), sale("o-2", sales.ann, today, 400))
    page = people.signed_in(performance.supervisor, f"/activity/metrics/{sales.id}")
    screen = ImportScreen(page).open("Import values").choose(f"Owner,Date,Amount\nBen Roy,{today},600\n")
    expect(screen.run().dialog).to_contain_text("1 new, 0 corrected")
    screen.done()
    expect(page.get_by_role("table", name="Values")).to_contain_text("Ben Roy600")
    assert_accessible(page)

    sales.expect(sales.ben, {today: (600, 50)})
    own = people.signed_in(sales.ann, "/activity/scorecard")
    expect(own.get_by_role("figure", name="All time")).to_contain_text("100")
    expect(card(own, "Sales")).to_contain_text("Latest result: 1,100.25")
    own.get_by_label("Rank by").select_option(label="Sales")
    expect(card(own, "Leaderboard").get_by_role("listitem")).to_contain_text(["Ann LeeYou100", "Ben Roy50"])
    assert_accessible(own)

    press(page, "Remove o-2")
    confirm(page, "Remove")
    sales.expect(sales.ann, {today: (700.25, 50)})


def test_a_repetition_changes_nothing_and_a_correction_reopens_only_its_day(today, centre):
    sales = Sales(centre)
    ann, ben, old, older = sales.ann, sales.ben, today - timedelta(4), today - timedelta(5)
    first = sale("o-1", ann, old, 1200), sale("o-2", ann, older, 600)
    assert "No gamification profile" in sales.send(*first)["notes"][0]
    sales.profile()
    sales.expect(ann, {old: (1200, 100), older: (600, 50)})
    assert [sales.send(*first)[count] for count in ("created", "updated", "unchanged")] == [0, 0, 2]
    sales.profile(bands=[{"points": 7}])

    assert sales.send(sale("o-1", ben, old, 1200))["updated"] == 1

    sales.expect(ben, {old: (1200, 7)})
    sales.expect(ann, {older: (600, 50)})
    assert sales.send(remove=["o-1", "unknown"])["removed"] == 1
    sales.expect(ben, {})
    assert len(centre.admin.get("/configuration-changes", kind="external-values", id=sales.id)["items"]) == 2


def test_a_time_counts_for_the_day_of_the_profile_and_a_date_for_itself(today, centre):
    sales, day = Sales(centre), today - timedelta(3)
    sales.profile(timeZone="Asia/Tokyo")

    sales.send(
        {"agent": sales.ann.id, "time": f"{day}T14:59:59Z", "value": 1},
        {"agent": sales.ann.id, "time": f"{day}T15:00:00Z", "value": 20},
        {"agent": sales.ann.id, "date": str(day), "value": 300},
    )
    sales.upload(f"agent,date,value\nBen Roy,{day} 11:00,5\n", timeZone="America/New_York")

    sales.expect(sales.ann, {day: (301, 5), day + timedelta(1): (20, 5)})
    sales.expect(sales.ben, {day + timedelta(1): (5, 5)})


def test_bad_values_are_named_and_the_others_are_stored(today, centre, other_centre):
    sales, stranger = Sales(centre), other_centre.agent("Zoe", other_centre.queue())
    ann = sales.ann
    sales.profile()

    receipt = sales.send(
        sale("a", stranger, today, 1),
        sale("b", ann, today + timedelta(3), 1),
        sale("c", ann, today - timedelta(70), 1),
        {"agent": ann.id, "value": 1},
        sale("d", ann, today - timedelta(20), 1),
    )

    assert [each["pointer"] for each in receipt["refused"]] == [f"/values/{index}" for index in range(4)]
    assert receipt["created"] == 1 and "earlier values earn none" in receipt["notes"][0]
    twice = {"values": 2 * [{"agent": ann.id, "date": str(today), "value": 1}]}
    assert pointers(sales.crm.request("POST", f"{sales.path}/values", twice)) == ["/values/1"]
    refused(ann.api.request("POST", f"{sales.path}/values", {}), 403)
    refused(centre.admin.request("DELETE", sales.path), 409)


def test_a_file_of_rates_is_averaged_and_can_be_imported_again(today, centre):
    sales = Sales(centre, unit="percent", aggregation="average")
    sales.profile(bands=[{"atLeast": 80, "points": 10}])
    file = f"Agent;Date;Score\nAnn Lee;{today};90%\nann lee;{today};75\nNobody;{today};50\n"
    assert sales.upload(file, dryRun="true")["created"] == 1

    first, second = sales.upload(file), sales.upload(file)

    assert (first["created"], second["created"], second["unchanged"]) == (1, 0, 1)
    assert [row["line"] for row in first["report"]["refusedRows"]] == [4]
    sales.expect(sales.ann, {today: (82.5, 10)})


def test_a_reset_is_not_undone_by_a_correction_and_a_deleted_user_leaves_no_values(today, centre, performance):
    sales, day = Sales(centre), today - timedelta(3)
    profile = sales.profile()
    sales.send(sale("o-1", sales.ann, day, 600), sale("o-2", sales.ben, day, 600))
    sales.expect(sales.ann, {day: (600, 50)})
    performance.supervisor.api.post(f"/gamification-profiles/{profile}/reset")

    sales.send(sale("o-1", sales.ann, day, 2000))
    centre.admin.delete(f"/users/{sales.ben.id}")

    until_equal(lambda: [item["id"] for item in sales.crm.get(f"{sales.path}/values")["items"]], ["o-1"])
    sales.expect(sales.ann, {})


def test_single_values_beside_a_days_total_are_reported(today, centre):
    sales = Sales(centre)
    sales.profile()
    assert sales.upload(f"Agent,Date,Amount\nAnn Lee,{today},600\n")["notes"] == []
    assert (
        sales.send(sale("o-1", sales.ben, today, 600), sale("o-2", sales.ann, today - timedelta(1), 5))["notes"] == []
    )

    receipt = sales.upload(f"Agent,Date,Amount,Order id\nAnn Lee,{today},600,o-3\n")

    assert "both count" in receipt["notes"][0] and "overlap" in [one["kind"] for one in receipt["report"]["warnings"]]


def test_a_file_may_name_an_agent_with_the_surname_first(today, centre):
    sales = Sales(centre)
    sales.profile()

    receipt = sales.upload(f'Agent,Date,Amount\n"Lee, Ann",{today},600\n')

    assert (receipt["created"], receipt["report"]["refusedRows"]) == (1, [])
    sales.expect(sales.ann, {today: (600, 50)})
