"""The manual's pictures of the activity page, an agent's week and the scheduling of coaching."""

import random
from collections.abc import Callable
from datetime import date, timedelta

from playwright.sync_api import Browser, Page, expect

from support.activity_pages import card
from support.api import Json
from support.browser import PHONE, People
from support.centre import Centre
from support.performance import Performance
from support.report_api import wait_for_totals
from support.report_work import arrive, finish
from support.site import Site
from support.stack import Stack
from support.users import User
from support.waiting import until
from support.workforce import Workforce, days, request_time_off

ZONE = "Europe/London"
NAMES = ["Ann Lee", "Omar Haddad", "Mei Chen", "Jonas Weber"]
DAY = [
    ("on-queue", 120),
    ("break", 15),
    ("on-queue", 105),
    ("meal", 30),
    ("on-queue", 135),
    ("break", 15),
    ("on-queue", 90),
]
OBJECTIVES = {
    "handled": [{"atLeast": 3, "points": 100}, {"atLeast": 2, "points": 60}, {"points": 30}],
    "averageHandleSeconds": [{"atMost": 300, "points": 100}, {"atMost": 400, "points": 50}, {"points": -10}],
}


def capture(browser: Browser, site: Site, save: Callable[[Page, str], None], screen: Json) -> None:
    screen = screen | {"timezone_id": ZONE}
    with Stack(test_clock=True) as stack, Centre(stack, site.origin) as centre:
        workforce, performance = Workforce(centre), Performance(centre)
        ann, *_ = build_team(workforce, performance)
        with People(browser, stack.url, site) as people:
            page = people.signed_in(ann, "/activity", **screen)
            expect(card(page, "Leaderboard")).to_contain_text("Place")
            save(page, "activity.png")

            page = people.signed_in(ann, "/activity/schedule", viewport=PHONE, **screen)
            expect(page.get_by_text("Paid:")).to_be_visible()
            save(page, "my-schedule.png")

            page = people.signed_in(performance.supervisor, f"/activity/coaching/new?agent={ann.id}", **screen)
            page.get_by_label("Title").fill("Explaining refunds")
            page.get_by_role("radio").first.check()
            save(page, "coaching.png")


def build_team(workforce: Workforce, performance: Performance) -> list[User]:
    """Plays a week of work that ends on a Wednesday morning, and returns the agents."""
    centre = workforce.centre
    workforce.business_unit(timeZone=ZONE)
    agents = [workforce.agent(name, workforce.queue, centre.queue(name)) for name in NAMES]
    ann, monday = agents[0], workforce.start + timedelta(7)
    starts = ["08:00", "09:00", "08:30", "10:00"]
    shifts = [
        workforce.shift(agent.id, day, starts[(number + day.weekday()) % len(starts)], *DAY)
        for number, agent in enumerate(agents)
        for day in days(monday, 14)
        if day.weekday() < 5
    ]
    forecast = workforce.forecast(lambda _, hour: (1.5 if hour < 13 else 0.2) * (10 <= hour < 16), monday, 2)
    workforce.published(*shifts, forecast=forecast)
    workforce.time_off_plan(16)
    request_time_off(ann, monday + timedelta(4))

    workforce.admin.put("/gamification", {"active": True})
    performance.profile(*agents, objectives=OBJECTIVES, name="Customer service", timeZone=ZONE)
    play(workforce, performance, agents, days(monday - timedelta(4), 7))

    today = workforce.today
    performance.appointment(ann, title="Opening a chat", start=workforce.at(today, "14:00").isoformat())
    performance.assign(performance.module("Refunds and returns", dueDays=5), ann)
    performance.assign(performance.module("Protecting customer data", dueDays=21), ann)
    return agents


def play(workforce: Workforce, performance: Performance, agents: list[User], dates: list[date]) -> None:
    centre, chance, handled = workforce.centre, random.Random(5), 0
    for day in dates:
        if day.weekday() >= 5:
            continue
        workforce.advance_to(workforce.at(day, "10:30"))
        for agent in agents:
            with centre.connect(agent):
                agent.go_on_queue()
                for _ in range(chance.randint(1, 3)):
                    arrive(centre, centre.id(agent.name))
                    finish(centre, agent, centre.accept(agent))
                    handled += 1
        wait_for_totals(performance.supervisor.api, "agents", handled=handled)
    centre.stack.advance(minutes=6)
    path = f"/scorecards/{agents[-1].id}"
    until(lambda: agents[-1].api.get(path, days=1)["entries"], "today's points")
