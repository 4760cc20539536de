"""The manual's pictures of co-browsing in the demo shop."""

from collections.abc import Callable

from playwright.sync_api import Browser, Page, expect

from support.api import Json
from support.browser import People
from support.cobrowse_pages import AgentSide, CustomerSide
from support.desktop_page import DesktopPage
from support.site import Site
from support.stack import Stack
from support.widget_page import WidgetPage


def capture(browser: Browser, site: Site, save: Callable[[Page, str], None], screen: Json) -> None:
    with Stack(sample=True, test_clock=True) as stack, People(browser, stack.url, site) as people:
        desktop = DesktopPage(people.signed_in(stack.sample_user("alex"), **screen)).go_on_queue()
        shop = people.anonymous(viewport={"width": 1200, "height": 860}, **screen)
        shop.goto("/demo/products")
        shop.get_by_role("button", name="Do not track").click()
        shop.get_by_role("button", name="Add to cart").first.click()
        shop.goto("/demo/checkout")
        widget = WidgetPage(shop).start("Maya Lindqvist", "maya@example.com", "Orders and delivery")
        widget.send("The checkout doesn't take my address.")
        desktop.accept_offer("Maya")
        desktop.send("Let me have a look. May I see your page?")
        agent, customer = AgentSide(desktop.page), CustomerSide(shop)
        agent.start()
        customer.press("Start sharing")
        widget.minimise()
        agent.click(agent.copy.locator("[data-page=checkout] input").first)
        expect(customer.highlight).to_be_visible()
        shop.mouse.move(700, 420)
        expect(agent.pane.locator(".pointer")).to_have_attribute("transform", "translate(700 420)")
        save(desktop.page, "co-browse.png")
        assert not people.errors, people.errors
