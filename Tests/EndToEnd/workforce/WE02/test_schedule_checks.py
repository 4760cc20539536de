"""WE02's checks of work plans and schedules."""

import re
from datetime import datetime, timedelta

import pytest
from playwright.sync_api import expect

from support.api import refused
from support.work_plan_checker import WorkPlanChecker
from support.workforce import OFFICE_SHIFT, WEEK, clock_changes, notifications, shift_end


def test_WE02_check_5_rest_between_shifts_and_consecutive_days_hold(workforce):
    def late_then_early(day, hour):
        return 30 * (14 <= hour < 23 if day.toordinal() % 2 else 5 <= hour < 14)

    workforce.staff(4)
    free = {"shifts": [{"days": WEEK, "earliestStart": "05:00", "latestStart": "15:00", "minimumPaidMinutes": 480}]}
    rules = {"minimumHoursBetweenShifts": 11, "maximumConsecutiveDays": 5}
    checker = WorkPlanChecker(free | rules, workforce.zone, workforce.start, weeks=3)

    def broken_rules(plan):
        workforce.work_plan(**plan)
        rows = workforce.generated(late_then_early, weeks=3).rows()
        assert [len(row["shifts"]) >= 15 for row in rows] == 4 * [True]
        return {rule for row in rows for rule, _ in checker.breaches(row["shifts"])}

    assert broken_rules(free) == set(rules), "the demand must tempt the scheduler to break both rules"
    assert broken_rules(free | rules) == set()


def test_WE02_check_6_validation_names_the_contradictory_constraints(workforce, centre):
    plan = {"name": "Plan", "division": centre.division, "managementUnit": workforce.team, "shifts": [OFFICE_SHIFT]}
    plan |= {"minimumWeeklyPaidHours": 40, "maximumWorkdays": 4, "minimumHoursBetweenShifts": 11}
    path = f"/work-plans/{centre.id('Plan')}"

    errors = refused(centre.admin.request("PUT", path, plan), 422)["errors"]

    details = {error["pointer"]: error["detail"] for error in errors}
    assert set(details) == {"/minimumWeeklyPaidHours", "/maximumWorkdays"}
    assert "contradicts maximumWorkdays" in details["/minimumWeeklyPaidHours"]
    refused(centre.admin.request("GET", path), 404)
    centre.admin.put(path, plan | {"maximumWorkdays": 5})


@pytest.mark.main_path
def test_WE02_check_7_agents_see_only_what_is_published_and_are_notified(workforce, people):
    ann, monday = workforce.agent("Ann Lee"), workforce.start
    schedule = workforce.schedule()

    page = people.signed_in(ann, f"/activity/schedule?from={monday}")

    def expect_seen(hours, titles):
        page.reload()
        expect(page.get_by_role("list", name="Days")).to_be_visible()
        expect(page.locator("summary").get_by_text(re.compile(r"\d\d:00 – \d\d:00"))).to_contain_text(hours)
        assert (len(workforce.own_starts(ann)), notifications(ann)) == (len(hours), titles)

    schedule.change([workforce.shift(ann.id, monday, "09:00")])
    expect_seen([], [])
    refused(ann.api.request("GET", f"{schedule.path}/shifts"), 403)

    schedule.publish()
    expect_seen(["09:00 – 17:00"], ["Your schedule is published"])

    schedule.change([workforce.shift(ann.id, monday, "11:00")])
    expect_seen(["09:00 – 17:00"], ["Your schedule is published"])

    schedule.publish()
    expect_seen(["11:00 – 19:00"], ["Your schedule has changed"])


def test_WE02_check_8_more_agents_are_scheduled_at_the_peak(workforce):
    def peak_at_ten(day, hour):
        return (day == workforce.start and 7 <= hour < 14) * (6 if 9.5 <= hour < 11 else 0.5)

    workforce.staff(6)
    shift = {"days": ["monday"], "earliestStart": "07:00", "latestStart": "10:00", "minimumPaidMinutes": 240}
    workforce.work_plan(shifts=[shift])

    shifts = workforce.generated(peak_at_ten).shifts()

    def scheduled(clock):
        moment = workforce.at(workforce.start, clock)
        return sum(datetime.fromisoformat(shift["start"]) <= moment < shift_end(shift) for shift in shifts)

    assert scheduled("10:00") > scheduled("07:00") > 0


def test_WE02_check_13_shifts_have_the_right_length_when_the_clocks_change(workforce):
    workforce.business_unit(timeZone="Europe/Berlin")
    ann = workforce.agent("Ann Lee")
    night = {"days": ["saturday", "sunday"], "earliestStart": "22:00", "minimumPaidMinutes": 480}
    workforce.work_plan(shifts=[night], requiredDays=night["days"])
    spring, autumn = clock_changes("Europe/Berlin", workforce.today.year + 1)

    for sunday, end, hours in ((spring, "07:00", 23), (autumn, "05:00", 25)):
        monday = workforce.week_of(sunday)
        schedule = workforce.generated(start=monday)
        schedule.publish()

        own = workforce.own_schedule(ann, monday)
        assert (own["timeZone"], own["paidMinutes"]) == ("Europe/Berlin", 2 * 480)
        assert [[datetime.fromisoformat(entry[edge]) for edge in ("start", "end")] for entry in own["entries"]] == [
            [workforce.at(sunday - timedelta(1), "22:00"), workforce.at(sunday, end)],
            [workforce.at(sunday, "22:00"), workforce.at(sunday + timedelta(1), "06:00")],
        ]
        [day] = workforce.admin.get(f"{schedule.path}/coverage", **{"from": str(sunday)})["groups"]
        assert len(day["scheduled"]) == 4 * hours
        assert day["scheduled"] == 6 * 4 * [1] + (hours - 8) * 4 * [0] + 2 * 4 * [1]
