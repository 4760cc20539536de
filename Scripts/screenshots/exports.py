"""The pictures of exports and schedules."""

import subprocess
from collections.abc import Callable

from playwright.sync_api import Page, expect

from support.exports import download, ended, start
from support.processes import ROOT
from support.users import User


def play(page: Page, user: User, save: Callable[[Page, str], None]) -> None:
    """Needs a month of history, and a page on which the user is signed in."""
    api, week = user.api, {"period": "lastWeek", "timeZone": "Europe/London"}
    ended(api, start(api, "pdf", "Interactions", period="last30Days"))
    ended(api, start(api, "csv", "Interactions", period="last30Days"))
    ended(api, start(api, "xlsx", "Agents last week", view="agents", **week))
    pdf = download(api, start(api, "pdf", "Queues by day", view="queues", interval="day", **week))
    render = ["pdftoppm", "-png", "-singlefile", "-r", "130", "-", str(ROOT / "docs/images/exports-pdf")]
    subprocess.run(render, input=pdf, check=True)

    page.goto("/reports/queues?period=lastWeek")
    expect(page.get_by_role("slider")).to_have_count(2)
    page.get_by_role("button", name="Export", exact=True).click()
    page.get_by_role("menuitem", name="Schedule…").click()
    expect(page.get_by_role("dialog")).to_be_visible()
    save(page, "exports-schedule.png")

    page.goto("/reports/exports")
    expect(page.get_by_role("row")).to_have_count(5)
    save(page, "exports.png")
