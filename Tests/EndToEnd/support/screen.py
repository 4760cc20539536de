"""The few steps by which one scenario runs in Chromium and, through `support.firefox`, in Firefox."""

from playwright.sync_api import expect


class Screen:
    """A person's window in Chromium. Each step waits until it is possible."""

    def __init__(self, page):
        self.page = page

    def open(self, url):
        self.page.goto(url)

    def press(self, role, name):
        """Clicks the control with exactly this accessible name."""
        self.page.get_by_role(role, name=name, exact=True).first.click()

    def click(self, selector, text=""):
        self._select(selector, text).first.click()

    def type(self, text):
        """Enters text wherever the focus is. A line feed at its end presses Enter."""
        self.page.keyboard.insert_text(text.removesuffix("\n"))
        if text.endswith("\n"):
            self.page.keyboard.press("Enter")

    def shortcut(self, keys):
        self.page.keyboard.press(keys)

    def expect(self, selector, text=""):
        expect(self._select(selector, text).first).to_be_visible()

    def expect_none(self, selector, text=""):
        expect(self._select(selector, text)).to_have_count(0)

    def _select(self, selector, text):
        return self.page.locator(selector).filter(has_text=text or None, visible=True)
