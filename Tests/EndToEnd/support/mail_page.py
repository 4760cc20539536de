"""Page object for a mail conversation in the desktop."""

import base64

from playwright.sync_api import FilePayload, FrameLocator, Locator, expect

from support.browser import LAPTOP, People
from support.channels import ChannelAgent
from support.desktop_page import DesktopPage

TRANSFER = """(target, { type, data, files }) => {
    const transfer = new DataTransfer();
    for (const [format, value] of Object.entries(data)) transfer.setData(format, value);
    for (const { name, mimeType, content } of files) {
        const bytes = Uint8Array.from(atob(content), (character) => character.charCodeAt(0));
        transfer.items.add(new File([bytes], name, { type: mimeType }));
    }
    const { left, top } = target.getBoundingClientRect();
    const place = { bubbles: true, cancelable: true, clientX: left + 18, clientY: top + 15 };
    const event = type === "drop" ? new DragEvent(type, place) : new Event(type, place);
    Object.defineProperty(event, type === "drop" ? "dataTransfer" : "clipboardData", { value: transfer });
    target.dispatchEvent(event);
}"""


class MailPage:
    """Reads and writes mail as an agent does. An `index` counts the thread's mails from 0, or from -1 backwards."""

    def __init__(self, desktop: DesktopPage) -> None:
        self.desktop = desktop
        self.page = desktop.page
        self.cards = desktop.log.locator(".mail-card")
        self.open_cards = desktop.log.locator(".mail-card[data-open=true]")
        self.composer = desktop.conversation.locator(".composer")
        self.editor = self.composer.locator(".rich-text")
        self.completions = self.page.get_by_role("listbox", name="Addresses for").get_by_role("option")

    @classmethod
    def of(cls, people: People, agent: ChannelAgent) -> "MailPage":
        """Opens the agent's conversation on a laptop, and waits for the editor."""
        mail = cls(DesktopPage(people.signed_in(agent.user, f"/desktop/{agent.conversation}", viewport=LAPTOP)))
        expect(mail.editor).to_be_visible()
        return mail

    def card(self, index: int = -1) -> Locator:
        return self.cards.nth(index)

    def html(self, index: int = -1) -> FrameLocator:
        """The formatted content of an open mail."""
        return self.card(index).frame_locator("iframe")

    def toggle(self, index: int) -> None:
        self.card(index).locator("button[aria-expanded]").first.click()

    def respond(self, action: str, index: int = -1) -> None:
        """`action` is "Reply", "Reply all" or "Forward"."""
        self.card(index).get_by_role("button", name=action, exact=True).click()

    def field(self, name: str) -> Locator:
        """`name` is "To", "Cc", "Bcc" or "Subject"."""
        return self.composer.get_by_label(name, exact=True)

    def show_all_fields(self) -> None:
        self.desktop.act("Cc, Bcc, Subject")

    def write(self, text: str) -> None:
        """Types at the editor's cursor."""
        self.editor.press_sequentially(text)

    def format(self, tool: str) -> None:
        self.composer.get_by_role("toolbar").get_by_role("button", name=tool, exact=True).click()

    def choose_picture(self, file: FilePayload, root: Locator | None = None) -> None:
        with self.page.expect_file_chooser() as chooser:
            (root or self.composer).get_by_role("button", name="Insert picture").click()
        chooser.value.set_files(file)

    def paste(self, *files: FilePayload, html: str = "", text: str = "") -> None:
        data = {name: value for name, value in {"text/html": html, "text/plain": text}.items() if value}
        self._transfer("paste", data, files)

    def drop(self, *files: FilePayload) -> None:
        """Drops files at the start of the text."""
        self._transfer("drop", {}, files)

    def expect_saved(self) -> None:
        """Waits until the server has the draft and its files."""
        expect(self.composer.locator(".composer-files .ui-spinner")).to_have_count(0)
        expect(self.composer.get_by_text("Draft saved", exact=True)).to_be_visible()

    def send(self, text: str = "") -> None:
        """Types any text, sends the draft, and waits until the server has it."""
        self.write(text)
        self.editor.press("Control+Enter")
        expect(self.editor).to_have_text("")
        expect(self.desktop.log.locator(".message[data-delivery=sending]")).to_have_count(0)

    def _transfer(self, type: str, data: dict[str, str], files: tuple[FilePayload, ...]) -> None:
        encoded = [{**file, "buffer": None, "content": base64.b64encode(file["buffer"]).decode()} for file in files]
        self.editor.evaluate(TRANSFER, {"type": type, "data": data, "files": encoded})
