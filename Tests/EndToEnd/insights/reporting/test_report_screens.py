"""The Reports area in a browser."""

import re
from datetime import datetime

import pytest
from playwright.sync_api import expect

from support.browser import PHONE, assert_accessible
from support.navigation import choose_page
from support.report_data import Team, load_history
from support.waiting import until_equal
from support.zone import ZONE

# Unlike "today", this period still covers a test that runs across midnight.
RECENT = "period=last7Days"


def button(page, name):
    return page.get_by_role("button", name=name, exact=True)


def link(page, name):
    return page.get_by_role("link", name=name, exact=True)


def tile(page, name):
    return page.get_by_role("figure", name=name, exact=True)


def column(page, number):
    return page.locator(f"tbody td:nth-child({number})")


def tick(page, control, option):
    page.get_by_role("button", name=re.compile(f"^{control}"), expanded=False).first.click()
    page.get_by_role("checkbox", name=option, exact=True).click()
    page.keyboard.press("Escape")


@pytest.fixture
def chat(centre):
    """Ann answers one chat, and two others are abandoned in the queue Unstaffed."""
    chat = centre.chat("Where is my <b>tent</b>?")
    chat.reply("It arrives tomorrow.")
    chat.agent.api.post(f"{chat.path}/end")
    centre.abandoned()
    centre.abandoned()
    query = {"view": "outcomes", "period": "last7Days", "filters": {"division": [centre.division]}}
    until_equal(lambda: centre.admin.post("/reports/query", query)["totals"].get("ended"), 3)

    # The queues' events and names arrive separately, and a report screen loads only once.
    def ended_waits():
        rows = centre.admin.post("/reports/query", query | {"view": "queues", "columns": ["leftQueue"]})["rows"]
        return {row["texts"]["queue"]: row["numbers"]["leftQueue"] for row in rows}

    until_equal(ended_waits, {"Unstaffed": 2, "Queue of Ann Lee": 1})
    return chat


def test_a_figure_leads_to_its_interactions_and_their_history(centre, people, chat):
    supervisor = centre.user("Sue Park", ["supervisor"])
    page = people.signed_in(supervisor, f"/reports/queues?{RECENT}")
    expect(tile(page, "Abandon rate")).to_contain_text("66.7%")
    button(page, "Offered").click()
    expect(column(page, 1)).to_have_text(["Unstaffed", "Queue of Ann Lee"])
    expect(column(page, 2)).to_have_text(["2", "1"])
    page.get_by_role("slider", name="Offered over time").press("Home")
    expect(page.locator(":focus")).to_have_attribute("aria-valuetext", re.compile("Offered No data$"))
    metrics = {each["id"]: each for each in supervisor.api.get("/reports/views")["items"][0]["columns"]}
    button(page, "Service level").hover()
    expect(page.get_by_role("tooltip").filter(has_text=metrics["serviceLevel"]["formula"])).to_be_visible()
    page.mouse.move(0, 0)
    expect(page.get_by_role("tooltip")).to_have_count(0)
    assert_accessible(page)

    link(column(page, 2), "1").click()
    expect(page.get_by_role("heading", name="1 interaction")).to_be_visible()
    expect(page.get_by_text("Queue: Queue of Ann Lee")).to_be_visible()
    assert_accessible(page)
    column(page, 1).get_by_role("link").click()
    expect(page).to_have_url(re.compile(chat.id))
    expect(page.get_by_role("list", name="Timeline")).to_contain_text("Ann Lee")
    page.get_by_role("tab", name="Transcript").click()
    expect(page.get_by_role("tabpanel")).to_contain_text(re.compile("my <b>tent</b>.*Ann Lee.*It arrives tomorrow"))
    page.get_by_role("tab", name="Receipts").click()
    expect(page.get_by_role("heading", name="Offered to Ann Lee")).to_be_visible()
    assert_accessible(page)


def test_a_receipt_shows_the_work_that_a_candidate_already_had(centre, people):
    first, supervisor = centre.chat(), centre.user("Sue Park", ["supervisor"])
    centre.visitor(first.deployment).say("Hello")
    path = f"/reports/interactions/{centre.accept(first.agent)}"
    until_equal(lambda: supervisor.api.request("GET", path).status_code, 200)

    table = people.signed_in(supervisor, f"{path}?tab=receipts").get_by_role("table", name="Candidates, best first")

    expect(table.get_by_role("columnheader").nth(4)).to_have_text("Open conversations")
    expect(column(table, 5)).to_have_text(["1"])


def test_an_agent_sees_and_saves_only_their_own_performance(people, chat):
    page = people.signed_in(chat.agent, f"/reports?{RECENT}", viewport=PHONE, color_scheme="dark")
    expect(page.get_by_role("heading", level=1)).to_have_text("My performance")
    expect(tile(page, "Accepted").get_by_role("link")).to_have_text("1")
    assert page.evaluate(
        "[...document.querySelectorAll('html, .ui-page-body')].every(e => e.scrollWidth <= e.clientWidth)"
    )
    assert_accessible(page)
    button(page, "Reports").click()
    expect(link(page, "Queue performance")).to_have_count(0)
    link(page, "Interactions").click()
    expect(column(page, 11)).to_have_text([chat.id])

    button(page, "Save view").click()
    page.get_by_label("Name").fill("My week")
    expect(page.get_by_role("switch")).to_have_count(0)
    button(page, "Save").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("My week")
    button(page, "Period: Last 7 days").click()
    page.get_by_label("First day").fill("2020-02-01")
    page.get_by_label("Last day").fill("2020-02-29")
    button(page, "Apply").click()
    expect(page.get_by_text("No data for this period")).to_be_visible()
    button(page, "Save changes").click()
    until_equal(lambda: chat.agent.api.get("/saved-views")["items"][0]["document"]["query"].get("to"), "2020-03-01")


def test_a_dashboard_highlights_figures_past_their_thresholds(centre, people, chat):
    page = people.signed_in(centre.user("Sue Park", ["supervisor"]), "/reports/dashboards/~new")
    button(page, "Start with an overview").click()
    button(page, "Save").click()
    button(page, "Actions for Abandon rate").click()
    page.get_by_role("menuitem", name="Edit widget").click()
    button(page, "Period: Today").click()
    button(page, "Last 7 days").click()
    page.get_by_label("Warning (%)").fill("60")
    page.get_by_label("Critical (%)").fill("50")
    button(page, "Save").click()
    expect(page.get_by_label("Critical (%)")).to_have_accessible_description(re.compile("above the warning"))
    assert_accessible(page)
    page.get_by_label("Critical (%)").fill("70")
    button(page, "Save").click()
    expect(page.get_by_role("dialog")).to_have_count(0)
    expect(tile(page, "Abandon rate")).to_contain_text("66.7%Warning")
    expect(page.get_by_role("slider", name="Offered by queue")).to_be_visible()
    assert_accessible(page)


def test_a_shared_dashboard_follows_the_queue_and_can_be_copied(centre, people):
    queue = centre.queue()
    page = people.signed_in(centre.user("Sue Park", ["supervisor"]), "/reports/dashboards/~new")
    button(page, "Start empty").click()
    page.get_by_label("Name").fill("Floor")
    page.get_by_role("switch").check()
    button(page, "Save").click()
    for display in ("Bar chart", "Waiting now"):
        button(page, "Add widget").click()
        page.get_by_label("Show", exact=True).select_option(label=display)
        page.get_by_label("Critical").fill("0")
        button(page, "Save").click()
        expect(page.get_by_role("dialog")).to_have_count(0)
    button(page, "Actions for Waiting now").click()
    page.get_by_role("menuitem", name="Move earlier").click()
    expect(page.get_by_role("list", name="Widgets")).to_contain_text(re.compile("^Waiting now0Live.*No data"))

    page = people.signed_in(centre.user("Cal Diaz", ["reporting"]), "/reports")
    link(page, "Floor").click()
    expect(tile(page, "Waiting now")).to_contain_text("0Live")
    centre.admin.post("/conversations", {"mediaType": "chat", "queue": queue})
    expect(tile(page, "Waiting now")).to_contain_text("1Critical")
    expect(button(page, "Add widget")).to_have_count(0)
    button(page, "More actions").click()
    page.get_by_role("menuitem", name="Save a copy").click()
    button(page, "Save").click()
    expect(link(page, "Copy of Floor")).to_be_visible()
    button(page, "More actions").click()
    page.get_by_role("menuitem", name="Delete").click()
    button(page, "Delete").click()
    expect(link(page, "Copy of Floor")).to_have_count(0)


def test_every_view_has_details_filters_zones_and_pages(stack, centre, people):
    ann, skill, code = centre.agent("Ann Lee").id, centre.skill(centre.division), centre.wrap_up_code("Sold")
    teams = [Team(centre.queue(name), centre.division, [ann], ["chat", "voice"], [skill], [code]) for name in "AB"]
    load_history(stack, teams, 300, days=2, end=datetime(2026, 1, 7, tzinfo=ZONE))
    supervisor, period = centre.user("Sue Park", ["supervisor"]), {"from": "2026-01-05", "to": "2026-01-07"}
    page = people.signed_in(supervisor, "/reports/interactions?from=2026-01-05&to=2026-01-07")

    rows = supervisor.api.post("/reports/query", {"view": "interactions", **period})["rows"]
    for name, start in [("Next", 100), ("Previous", 0)]:
        button(page, name).click()
        expect(column(page, 11)).to_have_text([row["key"]["conversation"] for row in rows[start : start + 100]])
    for view, name in [("Agent", "Ann Lee"), ("Skill", centre.division), ("Wrap-up", "Sold"), ("Queue", "A")]:
        choose_page(page, f"{view} performance")
        link(page, name).click()
        expect(page.get_by_role("heading", level=1)).to_have_text(name)
        expect(column(page, 1).first).to_have_text("Mon 5 Jan, 08:00")
        assert_accessible(page)

    page.get_by_label("Time zone").select_option("Asia/Kabul")
    expect(column(page, 1).first).to_have_text("Mon 5 Jan, 02:00")
    button(page, "More filters").click()
    tick(page, "Conversation type", "Chat")
    tick(page, "Division", centre.division)
    tick(page, "Columns", "Longest wait")
    page.reload()
    query = {"view": "queues", "timeZone": "Asia/Kabul", "filters": {"queue": [teams[0].queue], "mediaType": ["chat"]}}
    report = supervisor.api.post("/reports/query", query | period | {"interval": "hour"})
    expect(tile(page, "Offered").get_by_role("link")).to_have_text(f"{report['totals']['offered']:.0f}")
    expect(page.get_by_role("columnheader").last).to_have_text("Longest wait")
    peak = max(report["rows"], key=lambda row: row["numbers"]["offered"])
    elapsed = datetime.fromisoformat(peak["key"]["interval"]) - datetime.fromisoformat(report["from"])
    for key in ["Home", *["ArrowRight"] * int(elapsed.total_seconds() / 3600), "Enter"]:
        page.get_by_role("slider", name="Offered over time").press(key)
    expect(page.get_by_role("heading", name=f"{peak['numbers']['offered']:.0f} interactions")).to_be_visible()

    for bad in ("timeZone=Mars", "from=soon&to=9999-99-99", "period=never", "drillDown=offered&key.interval=x"):
        page.goto(f"/reports/queues?{bad}")
        expect(page.get_by_role("alert")).to_contain_text("This report cannot be shown")
