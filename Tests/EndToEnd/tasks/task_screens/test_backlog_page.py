"""The backlog in the Tasks area."""

import re

import pytest
from playwright.sync_api import expect

from support.browser import assert_accessible
from support.task_pages import TaskListPage

pytestmark = pytest.mark.moves_clock


def test_the_backlog_opens_the_items_behind_a_figure(stack, work, claim, people, sue):
    old = work.item(claim, "Old")
    stack.advance(hours=2)
    work.item(claim, "Fresh")
    work.wait_for(old, slaRisk="breached")
    page = people.signed_in(sue, "/tasks/backlog")
    expect(page.get_by_role("cell")).to_have_text(["Claim", "2", "2", "0", "1", "0", re.compile("hours? ago")])
    assert_accessible(page)
    page.get_by_role("figure", name="SLA breached").get_by_role("link").click()
    expect(TaskListPage(page).names).to_have_text(["Old"])
    page.go_back()
    page.get_by_role("figure", name="Open work by age").locator("[tabindex]").press("Home")
    page.keyboard.press("Enter")
    expect(TaskListPage(page).names).to_have_text(["Fresh"])
