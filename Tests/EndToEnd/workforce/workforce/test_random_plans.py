"""Schedules for seeded random work plans, judged by an independent checker. PLAN_SEEDS=0-99 runs more of them."""

import os
import random
from datetime import timedelta

import pytest

from support.api import refused
from support.work_plan_checker import WorkPlanChecker
from support.workforce import WEEK, clock_changes, days

FIRST_SEED, LAST_SEED = map(int, os.environ.get("PLAN_SEEDS", "0-13").split("-"))
# Lord Howe's clocks change by half an hour, and Santiago's at midnight.
ZONES = ["Europe/Berlin", "America/New_York", "Australia/Lord_Howe", "America/Santiago", "Pacific/Chatham"]
MINIMUMS_OF_WORK = {
    "requiredDays",
    "minimumWorkdays",
    "minimumWeeklyPaidHours",
    "minimumPeriodPaidHours",
    "maximumPeriodDaysOff",
}


def clock(minute):
    return f"{minute // 60:02}:{minute % 60:02}"


def random_shift(chance):
    earliest, paid = 60 * chance.choice([0, 1, 6, 8, 13, 19, 22]), 60 * chance.randint(4, 8)
    pauses = [
        {"code": "break", "minutes": 15, "earliestMinute": 45, "latestMinute": 90},
        {"code": "meal", "minutes": chance.choice([30, 45]), "earliestMinute": 120, "latestMinute": 180},
    ]
    return {
        "days": chance.sample(WEEK, chance.choice([3, 5, 6, 7, 7])),
        "earliestStart": clock(earliest),
        "latestStart": clock(min(earliest + 60 * chance.choice([0, 2, 4]), 1425)),
        "startStepMinutes": chance.choice([15, 30, 60, 120]),
        "minimumPaidMinutes": paid,
        "maximumPaidMinutes": paid + 60 * chance.randint(0, 3),
        "activities": [pause for pause in pauses if chance.random() < 0.6],
    }


def random_plan(chance, period_weeks):
    shifts = [random_shift(chance) for _ in range(chance.randint(1, 3))]
    workdays, hours = chance.randint(3, 5), chance.choice(shifts)["maximumPaidMinutes"] / 60
    period_days = workdays * period_weeks
    rules = {
        "requiredDays": chance.sample(shifts[0]["days"], chance.randint(1, 2)),
        "paidStepMinutes": chance.choice([15, 30, 60]),
        "minimumWeeklyPaidHours": workdays * hours - chance.randint(0, 10),
        "maximumWeeklyPaidHours": workdays * hours + chance.randint(0, 8),
        "minimumWorkdays": workdays - chance.randint(0, 2),
        "maximumWorkdays": workdays + chance.randint(0, 1),
        "minimumWeeklyRestHours": chance.choice([24, 35, 48, 59.5]),
        "maximumConsecutiveWeekends": chance.randint(0, 2),
        "maximumWeekendsPerPeriod": chance.randint(0, period_weeks),
        "minimumPeriodDaysOff": 7 * period_weeks - period_days - chance.randint(0, 2),
        "maximumPeriodDaysOff": 7 * period_weeks - period_days + chance.randint(0, 2),
        "minimumPeriodPaidHours": period_days * hours - chance.randint(0, 12),
        "maximumPeriodPaidHours": period_days * hours + chance.randint(0, 12),
        "maximumConsecutiveDays": chance.randint(2, 6),
        "minimumHoursBetweenShifts": chance.choice([8, 11, 12.5, 16]),
    }
    return {"shifts": shifts} | {rule: value for rule, value in rules.items() if chance.random() < 0.55}


def accepted_plan(workforce, chance, name, agents, period_weeks):
    """Draws plans until one has no contradiction."""
    common = {"name": name, "division": workforce.centre.division, "managementUnit": workforce.team, "agents": agents}
    for _ in range(50):
        plan = random_plan(chance, period_weeks)
        response = workforce.admin.request("PUT", f"/work-plans/{workforce.centre.id(name)}", common | plan)
        if response.is_success:
            return plan
        assert all("with these shifts" in error["detail"] for error in refused(response, 422)["errors"]), response.text
    raise AssertionError("every plan was refused")


@pytest.mark.parametrize("seed", range(FIRST_SEED, LAST_SEED + 1))
def test_no_constraint_is_broken(workforce, seed):
    chance, zone = random.Random(seed), ZONES[seed % len(ZONES)]
    period_weeks, lengths = chance.randint(1, 4), (chance.randint(1, 2), chance.randint(2, 4))
    workforce.business_unit(timeZone=zone, weekStart=WEEK[seed % 7])
    change = chance.choice(clock_changes(zone, workforce.today.year + 1))
    first = workforce.week_of(change) - timedelta(weeks=chance.randint(0, 2))
    dates = days(first, 7 * sum(lengths))
    workforce.management_unit(periodWeeks=period_weeks, periodStart=str(first))
    plans, time_off = {}, {}
    for number in range(3):
        agents = workforce.staff(3)
        plans |= dict.fromkeys(agents, accepted_plan(workforce, chance, f"Plan {number}", agents, period_weeks))
        time_off[agents[0]] = chance.sample(dates, 2) + days(chance.choice(dates[:-4]), chance.randint(0, 4))
    workforce.time_off_plan(hours_per_day=100)
    for agent, off in time_off.items():
        request = workforce.admin.post("/time-off-requests", {"agent": agent, "dates": sorted(set(map(str, off)))})
        assert request["state"] == "approved"
    # Weeks without contacts press against the minimums, and busy ones against the maximums.
    levels = [chance.choice([0, 1, 4, 30]) for _ in range(sum(lengths))]
    blocks = {(day, block): chance.choice([0, 0.3, 1]) for day in dates for block in range(6)}

    def volume(day, hour):
        return levels[(day - first).days // 7] * blocks[day, hour // 4]

    earlier = workforce.generated(volume, first, lengths[0])
    earlier.publish()
    later = workforce.generated(volume, first + timedelta(weeks=lengths[0]), lengths[1])

    rows = earlier.rows() + later.rows()
    assert any(row["shifts"] for row in rows) or not any(levels)
    for agent, plan in plans.items():
        shifts = [shift for row in rows if row["agent"] == agent for shift in row["shifts"]]
        warned = {warning["rule"] for row in rows if row["agent"] == agent for warning in row["warnings"]}
        checker = WorkPlanChecker(plan, workforce.zone, first, sum(lengths), period_weeks)
        breaches = checker.breaches(shifts, time_off.get(agent, []))
        context = (agent, zone, first, lengths, period_weeks, plan, time_off.get(agent), warned, breaches)
        if agent in time_off:
            # Time off can put a minimum of work out of reach, which the planner must be told.
            assert {rule for rule, _ in breaches} <= warned & MINIMUMS_OF_WORK, str(context)
        else:
            assert not breaches and not warned, str(context)


def test_the_checker_and_the_editor_find_each_broken_rule(workforce):
    idle, busy = workforce.staff(2)
    first = workforce.start
    workforce.management_unit(periodWeeks=2, periodStart=str(first))
    plan = {
        "shifts": [{"days": WEEK, "earliestStart": "08:00", "minimumPaidMinutes": 480}],
        "requiredDays": ["tuesday"],
        "minimumWeeklyPaidHours": 24,
        "maximumWeeklyPaidHours": 40,
        "minimumWorkdays": 3,
        "maximumWorkdays": 5,
        "minimumWeeklyRestHours": 36,
        "maximumConsecutiveWeekends": 1,
        "maximumWeekendsPerPeriod": 1,
        "minimumPeriodDaysOff": 4,
        "maximumPeriodDaysOff": 7,
        "minimumPeriodPaidHours": 56,
        "maximumPeriodPaidHours": 80,
        "maximumConsecutiveDays": 5,
        "minimumHoursBetweenShifts": 11,
    }
    workforce.work_plan(**plan)
    schedule = workforce.schedule(weeks=2)
    schedule.change([workforce.shift(busy, day, "08:00", ("on-queue", 840)) for day in days(first, 14)])
    checker = WorkPlanChecker(plan, workforce.zone, first, weeks=2, period_weeks=2)

    rows = schedule.rows()

    expected = {idle: MINIMUMS_OF_WORK, busy: set(plan) - MINIMUMS_OF_WORK}
    assert {row["agent"]: {rule for rule, _ in checker.breaches(row["shifts"])} for row in rows} == expected
    assert {row["agent"]: {warning["rule"] for warning in row["warnings"]} for row in rows} == expected
