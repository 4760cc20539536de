"""Page object for the customer's chat widget."""

from __future__ import annotations

from pathlib import Path

from playwright.sync_api import FilePayload, Locator, Page, expect

NOBODY = "Nobody is available right now. You can still leave us a message."


class WidgetPage:
    """Drives the widget on a page that embeds it. Playwright's locators see into its open shadow root."""

    def __init__(self, page: Page) -> None:
        self.page = page
        self.root = page.locator("tandem-chat")
        self.launcher = self.root.get_by_role("button", name="Open chat")
        self.unread = self.root.locator(".badge")
        self.panel = self.root.get_by_role("dialog")
        self.welcome = self.panel.locator(".welcome")
        self.status = self.panel.locator(".status")
        self.notice = self.panel.locator(".notice")
        self.error = self.panel.get_by_role("alert")
        self.typing = self.panel.locator(".typing")
        self.log = self.panel.get_by_role("log")
        self.receipt = self.panel.locator(".receipt")
        self.composer = self.panel.get_by_role("textbox", name="Message", exact=True)
        self.start_button = self.panel.get_by_role("button", name="Start chat")
        self.new_chat_button = self.panel.get_by_role("button", name="Start a new chat")
        self.rating = self.panel.locator(".rating")

    def visit(self, base_url: str, deployment: str) -> WidgetPage:
        """Loads the demo shop with the given deployment."""
        self.page.goto(f"{base_url}/demo?deployment={deployment}")
        return self

    def open(self) -> WidgetPage:
        """Opens the panel. After a reload it may be open already."""
        expect(self.launcher.or_(self.panel).first).to_be_visible()
        if not self.panel.is_visible():
            self.launcher.click()
        expect(self.panel).to_be_visible()
        return self

    def minimise(self) -> None:
        """Hides the panel. The chat continues."""
        self.panel.get_by_role("button", name="Minimise chat").click()

    def start(self, name: str = "Robin Visitor", email: str | None = None, topic: str | None = None) -> WidgetPage:
        """Opens the panel and fills in the fields that the deployment asks for. `topic` is a label.

        The conversation begins with the first `send`.
        """
        self.open()
        expect(self.start_button.or_(self.composer)).to_be_visible()
        if self.start_button.is_visible():
            name_field = self.panel.get_by_role("textbox", name="Name")
            if name_field.is_visible():
                name_field.fill(name)
            if email is not None:
                self.panel.get_by_role("textbox", name="Email").fill(email)
            topics = self.panel.get_by_role("combobox", name="Subject")
            if topics.is_visible():
                topics.select_option(label=topic) if topic else topics.select_option(index=1)
            self.start_button.click()
        expect(self.composer).to_be_visible()
        return self

    def send(self, text: str, wait: bool = True) -> None:
        """Sends a message and, unless `wait` is false, waits until the server has it."""
        self.composer.fill(text)
        self.composer.press("Enter")
        if wait:
            expect(self.composer).to_have_value("")
            expect(self.unsent).to_have_count(0)

    def attach(self, file: Path | FilePayload) -> None:
        """Picks a file for the next message."""
        with self.page.expect_file_chooser() as chooser:
            self.panel.get_by_role("button", name="Attach a file").click()
        chooser.value.set_files(file)

    def choose_option(self, name: str) -> None:
        """Chooses an entry of the header's menu."""
        self.panel.get_by_role("button", name="Options").click()
        self.panel.get_by_role("button", name=name).click()

    def transcript(self) -> str:
        """Downloads the visitor's copy."""
        with self.page.expect_download() as download:
            self.choose_option("Download transcript")
        return download.value.path().read_text()

    def rate(self, score: int, comment: str = "") -> None:
        """Rates the ended conversation from 1 to 5, and waits for the thanks."""
        self.rating.get_by_role("button", name=f"{score} of 5").click()
        self.rating.get_by_role("textbox").fill(comment)
        self.rating.get_by_role("button", name="Submit").click()
        expect(self.rating).to_contain_text("Thank you")

    def end(self) -> None:
        """Closes the chat window and confirms: this abandons a waiting chat and ends a connected one."""
        self.panel.get_by_role("button", name="End chat", exact=True).click()
        question = self.panel.get_by_role("alertdialog")
        question.get_by_role("button", name="Yes, end chat").click()
        expect(question).to_be_hidden()

    @property
    def unsent(self) -> Locator:
        """The messages that are still being sent or were refused."""
        return self.log.locator(".message[data-state=sending], .message[data-state=failed]")

    def texts(self, sender: str | None = None) -> Locator:
        """The message texts in order, without the welcome; `sender` is customer, agent or system."""
        return self.log.locator(f".message[data-from={sender}] .text" if sender else ".message .text")

    def messages(self, sender: str | None = None) -> list[str]:
        """The message texts that are shown now."""
        return self.texts(sender).all_text_contents()

    def expect_messages(self, texts: list[str], sender: str | None = None) -> None:
        """Waits until exactly these texts are shown, in this order."""
        expect(self.texts(sender)).to_have_text(texts)
