"""The workforce's configuration in a browser."""

import re

from playwright.sync_api import expect

from support.browser import assert_accessible
from support.workforce import OFFICE_SHIFT


def create(page, name):
    page.get_by_role("textbox", name="Name", exact=True).first.fill(name)
    page.get_by_role("button", name="Create").click()
    expect(page.get_by_role("heading", name=name, level=1)).to_be_visible()


def test_a_contradiction_in_a_work_plan_is_shown_at_its_fields(workforce, people):
    plan = workforce.work_plan()
    page = people.signed_in(workforce.planner, f"/workforce/work-plans/{plan}")
    hours, days = page.get_by_label("Minimum paid hours a week"), page.get_by_label("Maximum workdays a week")
    expect(page.get_by_role("img", name="Starts at 10:00, and ends at 18:00")).to_be_visible()

    hours.fill("40")
    days.fill("4")
    page.get_by_role("button", name="Save").click()
    expect(hours).to_have_accessible_description(re.compile("contradicts “Maximum workdays a week”"))
    expect(days).to_have_accessible_description(re.compile("contradicts “Minimum paid hours a week”"))

    days.fill("5")
    expect(hours).to_have_accessible_description("")
    page.get_by_role("button", name="Save").click()
    expect(page.get_by_text("Unsaved")).to_be_hidden()
    assert workforce.admin.get(f"/work-plans/{plan}")["minimumWeeklyPaidHours"] == 40


def test_a_new_planner_is_led_through_the_steps_in_order(workforce, centre, people):
    sales = centre.queue("Sales")
    sellers = [centre.agent(name, sales).id for name in ("Ann Lee", "Bob Ray")]
    centre.agent("Cy Tan", centre.queue("Support"))
    page = people.signed_in(workforce.planner, "/")
    expect(page.get_by_role("link", name=re.compile("^Add a"))).to_have_text(["Add a business unit"])
    assert_accessible(page)

    page.get_by_role("link", name="Add a business unit").click()
    page.get_by_label("Time zone").fill("Europe/Berlin")
    page.get_by_role("button", name="Add holiday").click()
    page.get_by_label("Date").fill("2030-12-25")
    create(page, centre.id("Unit"))

    page.get_by_role("link", name="Add a management unit").click()
    page.get_by_label("Queue", exact=True).select_option(label="Sales")
    page.get_by_role("button", name="Select all (2)").click()
    assert_accessible(page)
    create(page, centre.id("Team"))

    page.get_by_role("link", name="Add a service goal").click()
    create(page, centre.id("Goal"))

    page.get_by_role("link", name="Add a planning group").click()
    page.get_by_label("Service goal").select_option(label=centre.id("Goal"))
    page.get_by_label("Queue").select_option(label="Sales")
    page.get_by_role("button", name="Add period").click()
    page.get_by_label("To", exact=True).select_option("24:00")
    create(page, centre.id("Calls"))
    able = page.get_by_role("list", name="Agents who can serve it").get_by_role("listitem")
    expect(able).to_have_text(["Ann Lee (no work plan)", "Bob Ray (no work plan)"])
    expect(page.get_by_text("None of its agents has a work plan.")).to_be_visible()
    assert_accessible(page)

    page.get_by_role("link", name="Add a work plan").click()
    page.get_by_role("button", name="Select all (2)").click()
    assert_accessible(page)
    create(page, centre.id("Plan"))

    page.get_by_role("link", name="Make a forecast").click()
    expect(page.get_by_text("No forecasts yet")).to_be_visible()
    [unit] = workforce.planner.api.get("/business-units")["items"]
    assert (unit["timeZone"], unit["holidays"]) == ("Europe/Berlin", [{"date": "2030-12-25", "volumePercent": 0}])
    agents = workforce.admin.get(f"/business-units/{unit['id']}/overview")["agents"]
    assert [agent["id"] for agent in agents if agent["workPlan"] and agent["groups"]] == sellers


def test_a_copy_of_a_work_plan_has_its_shifts_but_not_its_agents(workforce, centre, people):
    first, second = workforce.staff(2)
    meal = {"code": "meal", "minutes": 30, "earliestMinute": 240}
    plan = workforce.work_plan(agents=[first], shifts=[OFFICE_SHIFT | {"activities": [meal]}], maximumWorkdays=5)
    page = people.signed_in(workforce.planner, f"/workforce/work-plans/{plan}")

    page.get_by_role("link", name="Copy").click()
    expect(page.get_by_role("checkbox", name="Agent 01")).to_be_disabled()
    page.get_by_role("checkbox", name="Agent 02").check()
    page.get_by_role("button", name="Add break").click()
    start = page.get_by_role("group", name="Break 2").get_by_label("Starts after")
    start.select_option(label="1 h")
    page.get_by_role("button", name="Create").click()
    expect(start).to_have_accessible_description(re.compile("at least 4 h 30 min"))
    start.select_option(label="6 h")
    create(page, centre.id("Copy"))

    [copy] = [each for each in workforce.planner.api.get("/work-plans")["items"] if each["id"] != plan]
    assert (copy["agents"], copy["maximumWorkdays"]) == ([second], 5)
    assert copy["shifts"][0]["activities"] == [meal, {"code": "break", "minutes": 15, "earliestMinute": 360}]


def test_time_off_is_configured_with_a_code_a_limit_and_a_plan(workforce, centre, people):
    team = workforce.team
    page = people.signed_in(workforce.planner, "/workforce/activity-codes/~new")
    page.get_by_label("Category").select_option(label="Time off")
    create(page, centre.id("Sick"))

    page.goto("/workforce/time-off-limits/~new")
    page.get_by_role("button", name="Add day").click()
    page.get_by_label("Date").fill("2030-12-24")
    create(page, centre.id("Limit"))

    page.goto("/workforce/time-off-plans/~new")
    page.get_by_role("button", name="Choose").click()
    page.get_by_role("checkbox", name=centre.id("Sick")).check()
    page.keyboard.press("Escape")
    page.get_by_label("Limit", exact=True).select_option(label=centre.id("Limit"))
    page.get_by_label("Approve requests within the limit").check()
    create(page, centre.id("Leave"))

    [plan] = workforce.planner.api.get("/time-off-plans")["items"]
    assert (plan["managementUnit"], plan["automatic"], len(plan["codes"])) == (team, True, 2)
    assert workforce.admin.get(f"/time-off-limits/{plan['limit']}")["exceptions"] == [
        {"date": "2030-12-24", "hours": 0}
    ]


def test_the_chosen_business_unit_is_in_the_address_and_is_remembered(workforce, people):
    first, second = workforce.unit, workforce.create("business-units", "Zurich")
    page = people.signed_in(workforce.supervisor, "/workforce/forecasts")
    expect(page).to_have_url(re.compile(f"unit={first}$"))

    page.get_by_label("Business unit").select_option(label="Zurich")
    expect(page).to_have_url(re.compile(f"unit={second}$"))
    page.goto("/workforce/intraday")
    expect(page.get_by_label("Business unit")).to_have_value(second)

    page.goto(f"/workforce/business-units/{second}")
    expect(page.get_by_text("View only")).to_be_visible()
