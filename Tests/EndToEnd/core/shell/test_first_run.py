"""From an empty installation to the first chat, in the browser alone."""

import re
from datetime import datetime
from zoneinfo import ZoneInfo

from playwright.sync_api import expect

from support.admin_page import advanced, confirm
from support.browser import assert_accessible
from support.desktop_page import DesktopPage
from support.fixtures import own_stack
from support.hours import clear_hours, close_for_a_holiday
from support.navigation import open_area
from support.report_api import wait_for_totals
from support.start_page import StartPage, setup_link
from support.waiting import until_equal
from support.what_if import replay
from support.widget_page import WidgetPage

stack = own_stack()


def create_first_administrator(page, link):
    page.goto(link)
    page.get_by_label("Full name").fill("Ada Novak")
    page.get_by_label("Username").fill("ada")
    page.get_by_label("Password", exact=True).fill("too short")
    page.keyboard.press("Enter")
    expect(page.get_by_label("Password", exact=True)).to_have_accessible_description(re.compile("Use 12 to 256"))
    assert_accessible(page)
    StartPage(page).create_administrator()


def describe_organization(stack, guide):
    page = guide.page
    guide.press("Continue")
    expect(page.get_by_label("Name", exact=True)).to_be_focused()
    expect(page.get_by_label("Country")).to_have_value("Switzerland")
    page.get_by_label("Name", exact=True).fill("Fernway")
    assert_accessible(page)
    guide.press("Continue", then="People")
    assert stack.admin.get("/organization").items() >= {"country": "CH", "timeZone": "Europe/Zurich"}.items()
    assert stack.admin.get("/organization-basics") == {"name": "Fernway", "language": "de"}


def test_the_printed_link_and_the_guide_lead_one_person_to_the_first_chat(stack, centre, people):
    # A new installation has no zone, so the guide suggests the browser's.
    stack.admin.put("/organization", {"timeZone": None})
    page = people.anonymous(locale="de-CH", timezone_id="Europe/Zurich")
    # The browser's locale suggests the organization's language. The screens' language is a choice of its own.
    page.goto("/sign-in")
    page.get_by_label("Sprache").select_option("en")
    expect(page.get_by_label("Language")).to_have_value("en")
    guide = StartPage(page)
    create_first_administrator(page, setup_link(stack))
    second = people.anonymous()
    second.goto(setup_link(stack))
    expect(second.get_by_text("Tandem is already set up")).to_be_visible()
    describe_organization(stack, guide)

    page.goto("/automation/knowledge/~new")
    expect(page.get_by_label("Language")).to_have_value("de")
    expect(page.get_by_label("Division")).to_be_hidden()
    advanced(page)
    expect(page.get_by_label("Division")).to_be_visible()

    page.goto("/admin/start")
    guide.expect_step("People")
    guide.press("Skip for now", then="Hours")
    guide.press("Skip for now", then="Channel")
    expect(page.get_by_role("img", name="Preview")).to_contain_text("Chat with Fernway")
    page.get_by_label("Site 1", exact=True).fill("www.example.com")
    assert_accessible(page)
    guide.press("Create the chat widget")
    expect(page.get_by_role("dialog")).to_contain_text("has no agent")
    confirm(page)
    expect(page.get_by_text('data-deployment="website-chat"')).to_be_visible()

    close_for_a_holiday(centre)
    page.goto("/admin/start")
    guide.expect_step("Test")
    expect(page.get_by_text("You are closed now")).to_be_visible()
    clear_hours(centre)
    guide.press("Join the queue")
    guide.press("Confirm")
    desktop = DesktopPage(guide.open_tab("Open the inbox")).go_on_queue()
    assert_accessible(page)
    widget = WidgetPage(guide.open_tab("Open the test page")).start()
    widget.send("Hello")
    desktop.accept_offer()
    desktop.send("How can I help?")
    widget.expect_messages(["How can I help?"], "agent")
    expect(page.get_by_text("Your first conversation was answered")).to_be_visible()

    # This queue and agent have no division, unlike those of the tests of reports and replays.
    wait_for_totals(stack.api("supervisor", divisions=["north"]), "queues", answered=1)
    [chat] = stack.admin.get("/conversations", queue="support")["items"]
    answered = datetime.fromisoformat(chat["segments"][-1]["connectedAt"]).astimezone(ZoneInfo("Europe/Zurich"))
    day = {"date": answered.date().isoformat(), "seeds": 1}
    once = {"mean": 1, "low": 1, "high": 1}
    until_equal(lambda: replay(stack.admin, day)["total"]["unchanged"].get("answered"), once)


def test_unsaved_input_survives_a_change_of_step_or_channel(centre, people):
    centre.queue()
    page = people.signed_in(centre.user("Grace Min", ["admin"]), "/admin/start?step=people")
    guide = StartPage(page)
    page.get_by_label("Email addresses").fill("ann@example.com")
    guide.go_to("Hours")
    page.get_by_label("Open around the clock").check()
    guide.go_to("Channel")
    page.get_by_role("tab", name="Email").click()
    address = page.get_by_role("textbox", name="Address", exact=True)
    address.fill("help@example.com")
    page.get_by_role("tab", name="Chat").click()

    guide.go_to("People")
    expect(page.get_by_role("textbox", name="Email addresses")).to_have_value("ann@example.com")
    assert_accessible(page)
    guide.go_to("Hours")
    expect(page.get_by_role("switch", name="Open around the clock")).to_be_checked()
    guide.go_to("Channel")
    page.get_by_role("tab", name="Email").click()
    expect(address).to_have_value("help@example.com")
    open_area(page, "Live")
    expect(page.get_by_role("dialog", name="Discard your changes?")).to_be_visible()
