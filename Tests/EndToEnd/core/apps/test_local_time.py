"""The organization's time zone, and response times within opening hours."""

import csv
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest
from playwright.sync_api import expect

from support.api import pointers, refused
from support.channels import ChannelAgent
from support.fixtures import own_stack
from support.providers.mail import Mail
from support.report_api import report, wait_for_roll_ups, wait_for_totals
from support.waiting import until_equal

stack = own_stack(test_clock=True)
WEST = "America/Los_Angeles"
OFFICE = {"start": "2024-01-01T09:00", "end": "2024-01-01T17:00", "recurrence": "FREQ=WEEKLY;BYDAY=MO,TU,WE,TH,FR"}
COLUMNS = ["averageResponseSeconds", "averageOpenResponseSeconds", "longestOpenResponseSeconds"]


@pytest.fixture(autouse=True)
def organization(stack):
    stack.admin.put("/organization", {"timeZone": WEST})


def now(stack):
    return datetime.fromisoformat(stack.admin.get("/session")["now"])


def advance_to(stack, time):
    stack.advance(seconds=round((time - now(stack)).total_seconds()))


def next_friday_evening(stack, zone="UTC"):
    today = now(stack).astimezone(ZoneInfo(zone))
    return (today + timedelta(days=11 - today.weekday())).replace(hour=18, minute=0, second=0)


def holiday(day):
    return {"name": "Holiday", "start": f"{day}T00:00", "end": f"{day}T23:59", "action": {"kind": "end"}}


def office_line(centre, zone, **fields):
    schedule = centre.create("schedules", "Office", timeZone=zone, openings=[OFFICE])
    fields |= {"queue": centre.queue(), "schedule": schedule, "division": centre.division}
    return centre.create("service-lines", "Help", **fields)


def test_a_client_that_does_not_know_the_zone_keeps_it(stack):
    assert stack.admin.put("/organization", {"country": "US"}) == {"country": "US", "timeZone": WEST}
    for zone in ("PST", "+02:00", "Mars/Olympus", ""):
        assert pointers(stack.admin.request("PUT", "/organization", {"timeZone": zone})) == ["/timeZone"]
    assert stack.admin.put("/organization", {"timeZone": None}) == {}
    assert report(stack.admin, "queues")["timeZone"] == "UTC"


def test_a_replacing_batch_keeps_the_zone_unless_it_is_null(centre):
    def replace(document, *others):
        entry = {"kind": "organization", "id": "organization", "document": document}
        centre.admin.post("/app-configuration/apply", {"entries": [entry, *others], "replace": True})
        return centre.admin.get("/organization")

    assert replace({"country": "US"}) == {"country": "US", "timeZone": WEST}
    assert replace({}) == {"timeZone": WEST}
    unit = {"kind": "business-units", "id": "old", "document": {"name": "Old", "division": centre.division}}
    assert replace({"timeZone": None}, unit) == {}
    replace({"timeZone": WEST}, unit)
    assert centre.admin.put("/business-units/old", unit["document"])["timeZone"] == "UTC"


def test_reports_and_documents_default_to_the_zone(centre):
    page = centre.admin.post("/reports/query", {"view": "queues", "from": "2026-07-01", "to": "2026-07-02"})
    assert (page["timeZone"], page["from"]) == (WEST, "2026-07-01T07:00:00.000Z")
    for given, stored in [({}, WEST), ({"timeZone": "UTC"}, "UTC")]:
        unit = centre.create("business-units", stored[:3], division=centre.division, **given)
        assert centre.admin.get(f"/business-units/{unit}")["timeZone"] == stored


def test_a_batch_gives_its_own_zone_to_its_documents(centre):
    entries = [
        {"kind": "business-units", "id": "east", "document": {"name": "East", "division": centre.division}},
        {"kind": "organization", "id": "organization", "document": {"timeZone": "Asia/Tokyo"}},
    ]
    centre.admin.post("/app-configuration/apply", {"entries": entries})
    assert centre.admin.get("/business-units/east")["timeZone"] == "Asia/Tokyo"


def test_the_screens_show_the_zone_and_start_reports_in_it(centre, people):
    page = people.signed_in(centre.user("Ada", ["admin"]), "/admin/organization")
    expect(page.get_by_label("Time zone")).to_have_value(WEST)
    page.goto(f"{centre.url}/reports/channels")
    expect(page.get_by_label("Time zone")).to_have_value(WEST)


def test_clearing_the_field_removes_the_zone(centre, people):
    page = people.signed_in(centre.user("Ada", ["admin"]), "/admin/organization")
    expect(page.get_by_label("Time zone")).to_have_value(WEST)
    page.get_by_label("Time zone").fill("")
    page.get_by_role("button", name="Save").click()
    until_equal(lambda: centre.admin.get("/organization"), {})


def test_the_days_of_call_reports_and_the_times_of_task_files_follow_the_zone(centre, people, work):
    work.item(work.worktype(), "Claim", dueDate="2035-01-02T01:30:00Z")
    until_equal(lambda: len(work.listed()), 1)
    page = people.signed_in(centre.user("Sue", ["supervisor"]), "/tasks")
    with page.expect_download() as download:
        page.get_by_role("button", name="Export as CSV").click()
    [row] = csv.DictReader(download.value.path().read_text("utf-8-sig").splitlines())
    assert (row["Due date"], row[f"Due date ({WEST})"]) == ("2035-01-02T01:30:00.000Z", "2035-01-01 17:30:00")

    with page.expect_request(lambda request: "/v1/call-details" in request.url) as request:
        page.goto(f"{centre.url}/reports/call-details?period=2026-07-01..2026-07-01")
    assert "from=2026-07-01T07" in request.value.url


def test_openings_follow_daylight_saving_time_and_special_days(centre):
    path = f"/service-lines/{office_line(centre, WEST, specialDays=[holiday('2026-03-09')])}/openings"
    period = {"from": "2026-03-06T20:00:00Z", "to": "2026-03-11T08:00:00Z"}
    periods = [(each["start"][8:16], each["end"][8:16]) for each in centre.admin.get(path, **period)["items"]]
    assert periods == [("06T20:00", "07T01:00"), ("10T16:00", "11T00:00")]
    refused(centre.admin.request("GET", path, params=period | {"to": "2028-01-01T00:00:00Z"}), 422)


@pytest.mark.parametrize(("zone", "holidays"), [("UTC", 0), (WEST, 1)])
def test_a_mail_from_friday_evening_waits_five_open_minutes(stack, centre, zone, holidays):
    friday = next_friday_evening(stack, zone)
    line = office_line(centre, zone, specialDays=[holiday(friday.date() + timedelta(days=3))] * holidays)
    opening = friday + timedelta(days=3 + holidays, hours=-9)
    sue, queue = centre.user("Sue", ["supervisor"]), centre.queue("Mail")
    advance_to(stack, friday)
    with Mail(centre) as mail:
        mail.connect(queue, {"serviceLine": line}).write(mail.new_customer(), "Hello")
        wait_for_totals(sue.api, "channels", messagesReceived=1)
        advance_to(stack, opening + timedelta(minutes=5))
        agent = ChannelAgent(centre, queue)
        agent.accept()
        agent.expect_delivery(agent.reply("Good morning"), "sent")
        asked, answered = (datetime.fromisoformat(message["time"]) for message in agent.messages())
        agent.end()

    waits = [(answered - start.astimezone(UTC)).total_seconds() for start in (asked, opening, opening)]
    expected = pytest.approx(dict(zip(COLUMNS, waits, strict=True)), abs=1)
    wait_for_totals(sue.api, "channels", measuredResponses=1)
    assert report(sue.api, "channels", columns=COLUMNS)["totals"] == expected
    stack.advance(minutes=17)
    wait_for_roll_ups(stack)
    assert report(sue.api, "agents", columns=COLUMNS)["totals"] == expected


@pytest.mark.parametrize("channel", ["mail", "web"])
def test_a_conversation_keeps_its_hours_after_its_account_is_deleted(stack, centre, channel):
    line, queue, sue = office_line(centre, "UTC"), centre.queue("Messages"), centre.user("Sue", ["supervisor"])
    advance_to(stack, next_friday_evening(stack))
    with Mail(centre) as mail:
        if channel == "mail":
            mail.connect(queue, {"serviceLine": line}).write(mail.new_customer(), "Hello")
        else:
            deployment = centre.deployment(queue, mode="messaging", hoursServiceLine=line)
            centre.visitor(deployment).say("Hello")
            centre.admin.delete(f"/web-deployments/{deployment}")
        wait_for_totals(sue.api, "channels", messagesReceived=1)
    stack.advance(hours=25)
    agent = ChannelAgent(centre, queue)
    agent.user.api.post(f"/conversations/{centre.accept(agent.user)}/messages", {"text": "Good evening"})

    wait_for_totals(sue.api, "channels", measuredResponses=1)
    totals = report(sue.api, "channels", columns=COLUMNS)["totals"]
    assert totals["averageResponseSeconds"] >= 25 * 3600
    assert totals["averageOpenResponseSeconds"] == 0
