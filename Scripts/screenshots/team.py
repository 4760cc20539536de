"""The manual's picture of team chat beside a customer's conversation."""

from collections.abc import Callable

from playwright.sync_api import Browser, Page, expect

from support.api import Json
from support.browser import People
from support.desktop_page import DesktopPage
from support.site import Site
from support.stack import Stack
from support.team import TeamChat
from support.team_page import TeamPage
from support.visitor import Visitor


def capture(browser: Browser, site: Site, save: Callable[[Page, str], None], screen: Json) -> None:
    with Stack(sample=True, test_clock=True) as stack, People(browser, stack.url, site) as people:
        alex, dana = stack.sample_user("alex"), stack.sample_user("dana")
        desktop = DesktopPage(people.signed_in(alex, **screen)).go_on_queue()
        expert = TeamPage(people.signed_in(dana, TeamChat(alex, dana).page))
        maya = Visitor(stack.url, stack.url, "demo", name="Maya Lindqvist", email="maya@example.com", topic="returns")
        maya.connect()
        maya.say("I ordered the tent for my company. Can I get the VAT back?")
        desktop.accept_offer("Maya")
        desktop.send("Let me check that with a colleague. One moment, please.")
        desktop.more("Ask a colleague")
        pane = TeamPage(desktop.page, desktop.page.get_by_role("region", name="Ask a colleague"))
        pane.pick("Dana Whitlock")
        pane.send("Can we refund VAT on a company order from Sweden after it has shipped?")
        expect(expert.log.get_by_role("button", name="Customer conversation")).to_be_visible()
        expert.send("Yes, within 90 days.")
        expert.send("Ask for the VAT number, and I'll issue a corrected invoice today.")
        expect(pane.texts).to_have_count(3)
        save(desktop.page, "team-chat.png")
        maya.disconnect()
        assert not people.errors, people.errors
