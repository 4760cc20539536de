"""The picture of a flow in the widget."""

from collections.abc import Callable

from playwright.sync_api import Page, expect

from support.stack import Stack
from support.widget_page import WidgetPage


def capture(stack: Stack, page: Page, save: Callable[[Page, str], None]) -> None:
    widget = WidgetPage(page).visit(stack.url, "demo-tracking").start()
    widget.send("Where is my jacket?")
    expect(widget.texts("system")).to_have_count(1)
    widget.send("FW-23881")
    expect(widget.log.get_by_role("button", name="Talk to a person")).to_be_visible()
    save(page, "widget-flow.png")
    widget.end()
