"""The pictures of schedules. They have a stack of their own, with a generated week for 24 agents."""

import math
from collections.abc import Callable
from datetime import date, timedelta
from typing import Any

from playwright.sync_api import Browser, Page, expect

from support.browser import People
from support.centre import Centre
from support.site import Site
from support.stack import Stack
from support.users import User
from support.workforce import WEEK, Volume, Workforce, WorkSchedule

NAMES = [
    *("Aisha Khan", "Alex Moreno", "Ben Okafor", "Carla Ruiz", "Chen Wei", "Dana Fischer", "Dev Patel", "Elin Berg"),
    *("Farid Aziz", "Grace Kim", "Hana Sato", "Ivan Petrov", "Jo Walsh", "Kofi Mensah", "Lena Vogel", "Luis Costa"),
    *(
        "Mara Novak",
        "Noah Evans",
        "Olu Adeyemi",
        "Pia Larsen",
        "Rosa Bianchi",
        "Sam Taylor",
        "Tara Singh",
        "Yusuf Demir",
    ),
]
FULL_DAY = {
    "days": WEEK[:6],
    "earliestStart": "07:00",
    "latestStart": "12:00",
    "minimumPaidMinutes": 390,
    "maximumPaidMinutes": 480,
    "activities": [
        {"code": "break", "minutes": 15, "earliestMinute": 105, "latestMinute": 150},
        {"code": "meal", "minutes": 30, "earliestMinute": 195, "latestMinute": 285},
        {"code": "break", "minutes": 15, "earliestMinute": 330, "latestMinute": 375},
    ],
}


def two_peaks(size: float, morning: float) -> Volume:
    def volume(day: date, hour: float) -> float:
        peaks = math.exp(-(((hour - morning) / 2) ** 2)) + 0.8 * math.exp(-(((hour - 15.5) / 2.2) ** 2))
        return round(size * [1.1, 1, 1, 0.95, 0.9, 0.4, 0][day.weekday()] * (0.15 + peaks), 1) if 7 <= hour < 20 else 0

    return volume


def plan_week(workforce: Workforce) -> tuple[WorkSchedule, list[User]]:
    workforce.business_unit(timeZone="Europe/London")
    sales, care = workforce.centre.queue("Sales"), workforce.centre.queue("Care")
    agents = [workforce.agent(name, *[[sales], [care], [sales, care]][n % 3]) for n, name in enumerate(NAMES)]
    volumes = {
        workforce.planning_group("Customer care", queue=care, patienceSeconds=240): two_peaks(17, 10),
        workforce.planning_group("Sales", queue=sales, patienceSeconds=180): two_peaks(13, 11),
    }
    workforce.work_plan(shifts=[FULL_DAY], minimumWorkdays=4, maximumWorkdays=5, minimumHoursBetweenShifts=11)
    workforce.time_off_plan(16)
    monday = str(workforce.start)
    agents[3].api.post("/time-off-requests", {"dates": [monday, str(workforce.start + timedelta(1))]})
    schedule = workforce.generated(volumes, replays=2)

    shifts = [shift for shift in schedule.shifts() if shift["date"] == monday]
    training = [("on-queue", 135), ("training", 90), ("meal", 30), ("on-queue", 135), ("break", 15), ("on-queue", 105)]
    schedule.change([workforce.shift(shifts[1]["agent"], workforce.start, "08:00", *training)])
    schedule.change([workforce.shift(shifts[4]["agent"], workforce.start, "08:00", ("on-queue", 300))])
    schedule.solve(generates=False)
    schedule.publish()
    return schedule, agents


def capture(browser: Browser, site: Site, save: Callable[[Page, str], None], screen: dict[str, Any]) -> None:
    with Stack() as stack, People(browser, stack.url, site) as people, Centre(stack, site.origin) as centre:
        workforce = Workforce(centre)
        schedule, _ = plan_week(workforce)
        page = people.signed_in(workforce.planner, f"/workforce/schedules/{schedule.id}", **screen)
        expect(page.get_by_role("img", name="Sales")).to_be_visible()
        save(page, "schedule.png")
        page.get_by_role("tab", name="Expected service").click()
        expect(page.get_by_role("slider")).to_have_count(2)
        save(page, "schedule-replay.png")
        assert not people.errors, people.errors
