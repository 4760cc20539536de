"""Intraday monitoring and adherence in a browser."""

import re
from datetime import timedelta

import pytest
from playwright.sync_api import expect

from support.browser import assert_accessible
from support.report_api import wait_for_totals
from support.report_work import arrive

pytestmark = pytest.mark.moves_clock


def test_a_quiet_morning_is_compared_with_its_forecast_and_reforecast(workforce, people):
    [agent] = workforce.staff(1)
    day = workforce.today + timedelta(1)
    forecast = workforce.forecast(lambda _, hour: 5 if 9 <= hour < 11 else 0, workforce.week_of(day))
    schedule = workforce.published(workforce.shift(agent, day), forecast=forecast)
    workforce.advance_to(workforce.at(day, "10:00"))
    page = people.signed_in(workforce.supervisor, "/workforce/intraday")

    expect(page.get_by_role("figure", name="Contacts so far")).to_contain_text(
        re.compile(r"-100% against a forecast of 2\d")
    )
    expect(page.get_by_role("figure", name="Agents on queue")).to_contain_text("1 scheduled")
    assert_accessible(page)

    page.get_by_role("button", name="Reforecast").click()
    page.get_by_role("dialog").get_by_role("button", name="Reforecast").click()
    expect(page.get_by_role("dialog")).to_have_count(0)
    chart = page.get_by_role("slider", name="Contacts")
    chart.press("End")
    # The chart goes on to the end of the shift, at 17:00.
    for _ in range(25):
        chart.press("ArrowLeft")
    expect(chart).to_have_attribute("aria-valuetext", re.compile(r"^10:30: Forecast 2\.5"))
    expect(page.get_by_role("link", name="Open schedule")).to_have_attribute(
        "href", f"/workforce/schedules/{schedule.id}?date={day}"
    )
    page.get_by_role("link", name="Open forecast").click()
    expect(page.get_by_role("table", name="Manual changes")).to_contain_text("Contacts -50%Reforecast")


def test_contacts_of_a_group_without_a_forecast_do_not_hide_a_quiet_day(workforce, centre, people):
    day, back_office = workforce.today + timedelta(1), centre.queue("Back office")
    chats = workforce.planning_group("Chats", mediaType="chat")
    workforce.planning_group("Letters", mediaType="email", queue=back_office)
    workforce.forecast({chats: lambda _, hour: 5 if 9 <= hour < 10 else 0}, workforce.week_of(day))
    workforce.advance_to(workforce.at(day, "10:05"))
    for queue, media, count in ((workforce.queue, "chat", 4), (back_office, "email", 16)):
        for _ in range(count):
            arrive(centre, queue, media)
    wait_for_totals(workforce.supervisor.api, "queues", offered=20)
    page = people.signed_in(workforce.supervisor, "/workforce/intraday")

    expect(page.get_by_role("figure", name="Contacts so far")).to_contain_text("4-80% against a forecast of 20")
    expect(page.get_by_text("Letters has no forecast, so its 16 contacts are left out")).to_be_visible()


def test_a_late_agent_is_seen_live_and_then_in_the_history(workforce, centre, people):
    ann = workforce.agent("Ann Lee")
    day = workforce.today + timedelta(1)
    workforce.published(workforce.shift(ann.id, day))
    workforce.advance_to(workforce.at(day, "09:20"))
    page = people.signed_in(workforce.supervisor, "/workforce/adherence")
    row = page.get_by_role("row", name="Ann Lee")
    expect(row).to_contain_text(re.compile(r"Out of adherence2\d:\d\dOfflineOn queue until 17:00"))
    assert_accessible(page)

    centre.connect(ann)
    ann.go_on_queue()
    expect(row).to_contain_text("In adherence")

    page.get_by_role("link", name="Ann Lee").click()
    exceptions = page.get_by_role("table", name="Exceptions").locator("tbody tr")
    expect(exceptions).to_have_text([re.compile(r"09:00Ann LeeOn queueOffline2\d min")])
    expect(page.get_by_role("table", name="Days")).to_contain_text("Below target")
    assert_accessible(page)
