"""The manual's pictures of the sample's bot and knowledge base."""

from collections.abc import Callable

from playwright.sync_api import Page, expect

from support.author_page import AuthorPage


def capture(page: Page, save: Callable[[Page, str], None]) -> None:
    editor = AuthorPage(page)
    page.goto("/automation/bots/shop-assistant")
    editor.intent("Return an item")
    editor.say("These boots are too tight, can I send them back?", "order number")
    editor.say("FW-23102", "prepaid label")
    save(page, "bot-editor.png")

    page.goto("/automation/knowledge/shop-help")
    expect(page.get_by_role("table", name="Articles")).to_be_visible()
    save(page, "knowledge.png")
