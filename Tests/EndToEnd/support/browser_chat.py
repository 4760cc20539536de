"""Chats in which both sides use a browser."""

from dataclasses import dataclass

from playwright.sync_api import expect

from support.api import Json
from support.browser import People
from support.desktop_page import DesktopPage
from support.users import User
from support.widget_page import WidgetPage


@dataclass
class BrowserChat:
    id: str
    widget: WidgetPage
    desktop: DesktopPage
    agent: User

    def expect_messages(self, texts: list[str]) -> None:
        """Waits until both sides show exactly these texts."""
        self.widget.expect_messages(texts)
        self.desktop.expect_messages(texts)


def write_first_message(people: People, deployment: str, text: str, via: str | None = None, **form: Json) -> WidgetPage:
    """A new visitor opens the site, fills in the widget's form and sends a message."""
    widget = WidgetPage(people.visitor(deployment, via)).start(**form)
    widget.send(text)
    return widget


def go_on_queue(people: People, agent: User, **options: Json) -> DesktopPage:
    """An agent opens the desktop and goes on queue."""
    return DesktopPage(people.signed_in(agent, **options)).go_on_queue()


def connect_chat(
    people: People, agent: User, deployment: str, text: str = "Hello", via: str | None = None
) -> BrowserChat:
    """A visitor writes `text` and the agent accepts."""
    desktop = go_on_queue(people, agent)
    widget = write_first_message(people, deployment, text, via)
    conversation = desktop.accept_offer()
    expect(widget.status).to_contain_text("Chatting with")
    return BrowserChat(conversation, widget, desktop, agent)
