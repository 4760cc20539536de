"""The manual's pictures of the sample case system and its page in the administration."""

from collections.abc import Callable

from playwright.sync_api import Browser, Page, expect

from support.api import Json
from support.browser import People
from support.casebook import Casebook, CasebookPage
from support.site import Site
from support.stack import Stack


def capture(browser: Browser, site: Site, save: Callable[[Page, str], None], screen: Json) -> None:
    with (
        Stack(sample=True, test_clock=True) as stack,
        Casebook(stack) as casebook,
        People(browser, stack.url, site) as people,
    ):
        workspace = CasebookPage(people.signed_in(stack.sample_user("alex"), "/readyz", **screen), casebook)
        workspace.desktop.get_by_role("button", name="Sign in").click()
        workspace.set_presence("Available")
        story = "The main pole of the Ridge 2 tent split on the first night. Maya needs a replacement before Friday."
        for subject, button, fields in [
            ("Charged twice for order FW-23790", "Close", {"number": "CS-1041", "queue": "Billing"}),
            ("Broken tent pole", "Park", {"number": "CS-1042", "description": story}),
        ]:
            workspace.create(subject, **fields)
            workspace.answer(subject)
            workspace.press(button)
        workspace.create("Boots arrived in the wrong size", number="CS-1043", contact="Tom Becker")
        workspace.create("Copy of an invoice", number="CS-1044", queue="Billing")
        workspace.open("Broken tent pole")
        expect(workspace.offers).to_have_count(1)
        expect(workspace.desktop.get_by_role("button", name="Accept")).to_be_visible()
        expect(workspace.desktop.locator(".ui-toast")).to_have_count(0)
        save(workspace.page, "casebook.png")

        page = people.signed_in(stack.sample_user("admin"), "/admin/case-systems/casebook?tab=queues", **screen)
        expect(page.get_by_role("row", name="CS-1044")).to_be_visible()
        expect(page.get_by_text("Connected")).to_be_visible()
        save(page, "case-system.png")
