"""Generated centres: three planning groups, agents with several sets of skills, and their work plans."""

import math
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import date
from functools import partial

from support.api import Json
from support.workforce import WEEK, Workforce

GROUPS = ["sales", "care", "technical"]
ENTRIES_PER_BATCH = 500
WEEKDAY_FACTORS = [1.2, 1.05, 1, 0.95, 1, 0.6, 0.45]

FIRST_BREAK = {"code": "break", "minutes": 15, "earliestMinute": 90, "latestMinute": 150}
MEAL = {"code": "meal", "minutes": 30, "earliestMinute": 210, "latestMinute": 270}
SECOND_BREAK = {"code": "break", "minutes": 15, "earliestMinute": 345, "latestMinute": 405}


def shift(days: list[str], starts: tuple[str, str], paid_minutes: tuple[int, int], *activities: Json) -> Json:
    return {
        "days": days,
        "earliestStart": starts[0],
        "latestStart": starts[1],
        "minimumPaidMinutes": paid_minutes[0],
        "maximumPaidMinutes": paid_minutes[1],
        "activities": activities,
    }


def work_plan(weekly_hours: tuple[int, int], *shifts: Json, **fields: Json) -> Json:
    return {
        "shifts": shifts,
        "minimumWeeklyPaidHours": weekly_hours[0],
        "maximumWeeklyPaidHours": weekly_hours[1],
        "maximumWorkdays": 5,
        "minimumHoursBetweenShifts": 11,
        **fields,
    }


def bell(hour: float, peak: float, width: float) -> float:
    return math.exp(-(((hour - peak) / width) ** 2))


def long_day(group: int, day: date, hour: float) -> float:
    """Open from 07:00 to 21:00 on every day, with a peak in the morning and a lower one in the afternoon."""
    shape = 0.35 + bell(hour, 10.5 + group / 2, 2.5) + 0.8 * bell(hour, 15, 3)
    return 0.9 * WEEKDAY_FACTORS[day.weekday()] * shape if 7 <= hour < 21 else 0


def office_day(group: int, day: date, hour: float) -> float:
    """Open from 08:00 to 18:00 on weekdays. Each group has its peak an hour after the previous one."""
    return 0.55 * (1 + bell(hour, 10.5 + group, 2)) if day.weekday() < 5 and 8 <= hour < 18 else 0


@dataclass(frozen=True)
class Design:
    # Agents take the entries of both lists in turn, so that every plan occurs with every set of skills.
    plans: Sequence[str]
    skill_sets: Sequence[Sequence[int]]
    # The contacts in a quarter-hour, for each agent of a group's third of the staff.
    demand: Callable[[int, date, float], float]


PLANS = {
    "Full time": work_plan(
        (38, 40),
        shift(WEEK, ("07:00", "12:30"), (450, 510), FIRST_BREAK, MEAL, SECOND_BREAK),
        maximumConsecutiveDays=5,
        minimumWeeklyRestHours=35,
    ),
    "Part time": work_plan((12, 30), shift(WEEK, ("07:00", "17:00"), (240, 360), FIRST_BREAK), paidStepMinutes=60),
    "Flexible": work_plan((12, 40), shift(WEEK[:5], ("08:00", "14:00"), (240, 480), FIRST_BREAK)),
}
SEVEN_DAYS = Design(3 * ["Full time"] + 2 * ["Part time"], [[0], [1], [2], [0, 1], [1, 2], [0, 1, 2]], long_day)
MULTI_SKILL = Design(["Flexible"], [[0, 1], [1, 2], [0, 2], [0, 1, 2], [0]], office_day)


def weekly_hours(design: Design, size: int) -> tuple[int, int]:
    """Returns the least and the most paid hours that the work plans allow."""
    plans = [PLANS[design.plans[number % len(design.plans)]] for number in range(size)]
    return sum(plan["minimumWeeklyPaidHours"] for plan in plans), sum(plan["maximumWeeklyPaidHours"] for plan in plans)


def apply(workforce: Workforce, entries: Sequence[Json]) -> None:
    for first in range(0, len(entries), ENTRIES_PER_BATCH):
        report = workforce.admin.post("/configuration/apply", {"entries": entries[first : first + ENTRIES_PER_BATCH]})
        if not report["applied"]:
            raise RuntimeError(f"Refused: {[item for item in report['items'] if item.get('errors')][:3]}")


def build(workforce: Workforce, design: Design, size: int) -> int:
    """Creates the centre, and returns the id of a week's forecast. Calls take 300 s, and no caller gives up."""
    centre, turns = workforce.centre, len(design.plans)
    queues, skills = [centre.queue(name) for name in GROUPS], [centre.skill(name) for name in GROUPS]
    agents = {
        centre.id(f"Agent {number}"): design.skill_sets[number // turns % len(design.skill_sets)]
        for number in range(size)
    }
    entries: list[Json] = []
    for agent, served in agents.items():
        own = [{"skill": skills[group], "proficiency": 3} for group in served]
        entries.append(
            {"kind": "agents", "id": agent, "document": {"name": agent, "division": centre.division, "skills": own}}
        )
    for group, queue in enumerate(queues):
        members = [{"agent": agent} for agent, served in agents.items() if group in served]
        entries.append({"kind": "members", "id": queue, "document": {"items": members}})
    apply(workforce, entries)
    workforce.management_unit(agents=list(agents))
    for name in dict.fromkeys(design.plans):
        on_plan = [agent for number, agent in enumerate(agents) if design.plans[number % turns] == name]
        workforce.work_plan(name, agents=on_plan, **PLANS[name])

    def volume(group: int, day: date, hour: float) -> float:
        return size / len(GROUPS) * design.demand(group, day, hour)

    return workforce.forecast(
        {
            workforce.planning_group(name, queue=queues[group], skills=[skills[group]]): partial(volume, group)
            for group, name in enumerate(GROUPS)
        }
    )
