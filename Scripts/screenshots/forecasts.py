"""The manual's pictures of a forecast, a work plan and a day as it goes."""

import random
from collections.abc import Callable
from datetime import datetime, timedelta

from playwright.sync_api import Browser, Page, Position, expect

from support.api import Json
from support.browser import People
from support.centre import Centre
from support.feed import postgres_client
from support.report_data import Team, load_history
from support.site import Site
from support.stack import Stack
from support.workforce import WEEK, Workforce

HISTORY_DAYS = 38
CONTACTS = 30_000


def capture(browser: Browser, site: Site, save: Callable[[Page, str], None], screen: Json) -> None:
    with (
        Stack(test_clock=True) as stack,
        Centre(stack, site.origin) as centre,
        People(browser, stack.url, site) as people,
    ):
        centre.division = "retail"
        workforce = Workforce(centre)
        workforce.advance_to(workforce.at(workforce.start + timedelta(2), "15:20"))
        plan = configure(stack, workforce)
        week = workforce.week_of(workforce.today)
        request = {"businessUnit": workforce.unit, "start": str(week), "weeks": 4, "description": "Winter sale"}
        forecast = workforce.admin.post("/forecasts", request)["id"]
        schedule = workforce.schedule(week, forecast=forecast)
        schedule.solve()
        schedule.publish()
        work_shifts(stack, workforce, schedule.shifts())

        page = people.signed_in(workforce.planner, f"/workforce/work-plans/{plan}", **screen)
        expect(page.get_by_role("img", name="Starts at 08:00").first).to_be_visible()
        page.get_by_role("heading", name="Shifts", exact=True).evaluate(
            "(heading) => heading.closest('section').scrollIntoView()"
        )
        save(page, "work-plan.png")

        page.goto(f"/workforce/forecasts/{forecast}?group={centre.id('Order calls')}")
        raise_part_of_friday(page)
        save(page, "forecast.png")

        page.goto("/workforce/intraday")
        expect(page.get_by_role("figure", name="Contacts so far")).to_be_visible()
        save(page, "intraday.png")


def configure(stack: Stack, workforce: Workforce) -> str:
    """Adds two teams with their history. Returns their work plan."""
    teams = []
    for name, group, size in [("Orders", "Order calls", 14), ("Returns", "Return calls", 10)]:
        queue = workforce.centre.queue(name)
        workforce.planning_group(group, queue=queue, hours=[{"days": WEEK, "from": "08:00", "to": "20:00"}])
        teams.append(Team(queue, workforce.centre.division, workforce.staff(size, queue), ["voice"]))
    load_history(stack, teams, CONTACTS, HISTORY_DAYS, with_statuses=False)
    pause = {"code": "break", "minutes": 15, "earliestMinute": 90, "latestMinute": 150}
    meal = {"code": "meal", "minutes": 30, "earliestMinute": 210, "latestMinute": 285}

    def shift(name: str, days: list[str], starts: tuple[str, str], hours: tuple[int, int], *pauses: Json) -> Json:
        paid = {"minimumPaidMinutes": 60 * hours[0], "maximumPaidMinutes": 60 * hours[1], "activities": pauses}
        return {"name": name, "days": days, "earliestStart": starts[0], "latestStart": starts[1], **paid}

    shifts = [
        shift("Day", WEEK[:5], ("08:00", "10:00"), (7, 8), pause, meal),
        shift("Late", WEEK[:5], ("12:00", "13:30"), (6, 7), pause, meal),
        shift("Weekend", WEEK[5:], ("08:00", "14:00"), (4, 6), pause),
    ]
    return workforce.work_plan("Flexible", shifts=shifts, maximumWorkdays=5, minimumHoursBetweenShifts=11)


def work_shifts(stack: Stack, workforce: Workforce, shifts: list[Json]) -> None:
    """Records the statuses of agents who follow their shifts, but start some activities late."""
    chance, now, rows = random.Random(1), workforce.now, []
    for shift in shifts:
        due = datetime.fromisoformat(shift["start"])
        began = due + timedelta(minutes=chance.choice([0, 0, 1, 3, 12]))
        for activity in shift["activities"]:
            if began >= now:
                break
            due += timedelta(minutes=activity["minutes"])
            ended = due + timedelta(minutes=chance.choice([0, 0, 1, 3, 12]))
            status = "'available', 'idle'" if activity["code"] == "on-queue" else f"'{activity['code']}', 'offQueue'"
            end = f"'{ended}'" if ended < now else "NULL"
            rows.append(f"('{shift['agent']}', '{workforce.centre.division}', '{began}', {end}, {status}, false)")
            began = ended
    columns = "agent, division, began, ended, presence, status, busy"
    agents = ", ".join(f"'{agent}'" for agent in workforce.members)
    statements = (
        f"DELETE FROM report_statuses WHERE agent IN ({agents});"
        f"INSERT INTO report_statuses ({columns}) VALUES {', '.join(rows)}"
    )
    postgres_client(stack, "psql", "-qXc", statements)


def raise_part_of_friday(page: Page) -> None:
    chart = page.get_by_role("slider", name="Contacts in each quarter-hour")
    chart.hover()
    box = chart.bounding_box()
    assert box
    start, end = (Position(x=share * box["width"], y=100) for share in (0.635, 0.69))
    chart.drag_to(chart, source_position=start, target_position=end)
    page.get_by_role("button", name="Change selection").click()
    page.get_by_label("Value").fill("40")
    page.get_by_label("Note").fill("Newsletter")
    page.get_by_role("button", name="Apply").click()
    expect(page.get_by_role("dialog")).to_be_hidden()
    chart.blur()
