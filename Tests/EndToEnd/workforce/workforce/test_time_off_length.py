"""The hours that time off takes, from the shift or the work plan."""

from datetime import timedelta

import pytest
from playwright.sync_api import expect

from support.feed import sql
from support.fixtures import own_stack
from support.hours import ALWAYS, clear_hours, holiday, set_hours
from support.report_api import report
from support.workforce import OFFICE_SHIFT, WEEK, days, request_time_off
from support.zone import ZONE

stack = own_stack()

SATURDAY = {"days": ["saturday"], "earliestStart": "10:00", "minimumPaidMinutes": 240}
PART_TIME = OFFICE_SHIFT | {"minimumPaidMinutes": 240, "maximumPaidMinutes": 360}


@pytest.fixture
def good_friday(centre, workforce):
    friday = workforce.start + timedelta(4)
    set_hours(centre, ALWAYS, holiday(friday), zone=ZONE.key)
    yield friday
    clear_hours(centre)


def approved_hours(workforce):
    return report(workforce.supervisor.api, "timeOff")["totals"]["approvedSeconds"] / 3600


def week_of(workforce, agent):
    return agent.api.get("/time-off-days", days=7, **{"from": str(workforce.start)})["items"]


def test_a_holiday_takes_no_leave_and_a_short_day_only_its_hours(workforce, good_friday):
    ann = workforce.agent("Ann")
    workforce.planning_group("Calls", hours=[{"days": WEEK, "from": "08:00", "to": "18:00"}])
    workforce.work_plan(shifts=[OFFICE_SHIFT, SATURDAY], maximumWeeklyPaidHours=42)
    workforce.time_off_plan(8)
    assert [day["isWorkday"] for day in week_of(workforce, ann)] == [True, True, True, True, False, True, False]

    request = request_time_off(ann, *days(workforce.start, 7))

    assert request["dayMinutes"] == [480, 480, 480, 480, 0, 240, 0]
    assert [day["approvedMinutes"] for day in week_of(workforce, ann)] == request["dayMinutes"]
    assert approved_hours(workforce) == 36


def test_a_closed_day_of_the_business_unit_takes_no_leave(workforce):
    workforce.business_unit(holidays=[{"date": str(workforce.start), "volumePercent": 0}])
    ann = workforce.agent("Ann")
    workforce.time_off_plan(8)

    request_time_off(ann, *days(workforce.start, 2))

    assert approved_hours(workforce) == 8


def test_a_week_off_in_several_requests_takes_no_more_than_the_contract(workforce):
    ann = workforce.agent("Ann")
    workforce.work_plan(shifts=[OFFICE_SHIFT | {"days": WEEK}], maximumWorkdays=5)
    workforce.time_off_plan(8)
    week = days(workforce.start, 7)

    for dates in (week[:3], week[3:]):
        request_time_off(ann, *dates)

    assert approved_hours(workforce) == 40


def test_a_part_timers_leave_has_one_length_in_request_schedule_and_report(workforce, people):
    noor, monday = workforce.agent("Noor"), workforce.start
    workforce.work_plan(shifts=[PART_TIME], maximumWeeklyPaidHours=30)
    workforce.time_off_plan(6)
    schedule = workforce.published(workforce.shift(noor.id, monday, "09:00", ("on-queue", 300), ("meal", 30)))

    request = request_time_off(noor, monday, *days(monday + timedelta(7), 5))

    assert approved_hours(workforce) == 35
    assert (request["state"], request["dayMinutes"]) == ("approved", [300] + 5 * [360])
    assert schedule.rows()[0]["paidMinutes"] == workforce.own_schedule(noor)["paidMinutes"] == 300
    assert workforce.own_schedule(noor, monday + timedelta(7))["paidMinutes"] == 1800
    page = people.signed_in(workforce.supervisor, "/workforce/time-off?state=approved")
    expect(page.get_by_role("listitem").filter(has_text="Noor")).to_contain_text("35 h")


def test_a_part_of_a_day_takes_only_the_paid_time_of_the_shift(workforce):
    ann = workforce.agent("Ann")
    workforce.time_off_plan(8)
    workforce.published(
        workforce.shift(ann.id, workforce.start, "09:00", ("on-queue", 120), ("meal", 30), ("on-queue", 120))
    )

    request_time_off(ann, workforce.start, **{"from": "06:00", "to": "12:00"})

    assert approved_hours(workforce) == 2.5


def test_a_request_that_the_previous_release_stores_has_its_length_on_each_day(stack, workforce):
    ann = workforce.agent("Ann")
    dates = ",".join(str(day) for day in days(workforce.start, 2))
    columns = "agent, unit, division, code, dates, minutes, state, began, updated"
    values = (
        f"'{ann.id}', '{workforce.team}', '{workforce.centre.division}', 'time-off', '{{{dates}}}', 300, 'approved'"
    )

    sql(stack, f"INSERT INTO time_off ({columns}) VALUES ({values}, now(), now())")

    assert sql(stack, f"SELECT day_minutes FROM time_off WHERE agent = '{ann.id}'") == ["{300,300}"]
    assert [each["dayMinutes"] for each in ann.api.get("/time-off-requests")["items"]] == [[300, 300]]
