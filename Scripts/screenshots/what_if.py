"""The pictures of the What if area. They have a stack of their own, which records a busy morning."""

from collections.abc import Callable
from typing import Any

from playwright.sync_api import Browser, Page, expect

from support.api import Json
from support.browser import People
from support.centre import Centre
from support.phone_morning import PhoneMorning
from support.site import Site
from support.stack import Stack


def compare(page: Page, day: Json, save: Callable[[Page, str], None]) -> None:
    page.set_viewport_size({"width": 1280, "height": 940})
    page.get_by_label("Day", exact=True).fill(day["date"])
    page.get_by_label("Name").fill("Spring campaign")
    page.get_by_role("button", name="Volume").click()
    page.get_by_role("button", name="Copy an agent").click()
    copies = page.get_by_role("group", name="Copy an agent")
    copies.get_by_label("Agent", exact=True).select_option(label="Dev Patel")
    copies.get_by_label("How many").fill("3")
    copies.get_by_label("From").fill("09:30")
    copies.get_by_label("Until").fill("11:30")
    page.get_by_role("heading", name="Changes").click()
    save(page, "what-if-new.png")

    page.set_viewport_size({"width": 1280, "height": 1140})
    with page.expect_response(lambda response: response.url.endswith("/results")):
        page.get_by_role("button", name="Replay").click()
    expect(page.get_by_role("progressbar")).to_have_count(0)
    page.reload()
    expect(page.get_by_role("link", name="Sales", exact=True)).to_be_visible()
    save(page, "what-if.png")


def play(browser: Browser, site: Site, screen: dict[str, Any], save: Callable[[Page, str], None]) -> None:
    with (
        Stack(test_clock=True) as stack,
        People(browser, stack.url, site) as people,
        Centre(stack, site.origin) as centre,
    ):
        day = PhoneMorning(centre).play()
        user = centre.user("Sue Park", ["supervisor"])
        compare(people.signed_in(user, "/what-if/new", **screen | {"timezone_id": day["timeZone"]}), day, save)
        assert not people.errors, people.errors
