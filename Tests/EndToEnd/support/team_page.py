"""Team chat and its video calls in the browser."""

import contextlib
from collections.abc import Iterator

from playwright.sync_api import Browser, Locator, Page, expect

from support.browser import launch
from support.telephony.webrtc import ARGUMENTS
from support.waiting import until


@contextlib.contextmanager
def chromium_with_camera(browser: Browser) -> Iterator[Browser]:
    """Runs a further Chromium, whose camera, microphone and screen are generated."""
    devices = "--use-fake-device-for-media-stream=fps=5"
    with contextlib.closing(launch(browser.browser_type, *ARGUMENTS, devices)) as launched:
        yield launched


class TeamPage:
    def __init__(self, page: Page, root: Locator | None = None) -> None:
        """`root` is the pane beside a conversation."""
        self.page = page
        self.root = root or page.locator("body")
        self.chats = page.get_by_role("list", name="Chats").get_by_role("link")
        self.rail = page.get_by_role("navigation", name="Main").get_by_role("link", name="Team")
        self.composer = self.root.get_by_role("textbox", name="Message to")
        self.log = self.root.get_by_role("log", name="Messages")
        self.texts = self.log.locator(".message-text")
        self.toasts = page.get_by_role("region", name="Notifications")
        self.ringing = page.get_by_role("region", name="Incoming video call")
        self.call = page.get_by_role("region", name="Video call", exact=True)

    def press(self, name: str) -> None:
        self.root.get_by_role("button", name=name, exact=True).click()

    def choose(self, menu: str, item: str) -> None:
        self.root.get_by_role("button", name=menu).last.click()
        self.page.get_by_role("menuitem", name=item).click()

    def pick(self, name: str) -> None:
        self.root.get_by_role("combobox", name="Search by name").fill(name)
        self.root.get_by_role("option", name=name).click()

    def send(self, text: str) -> None:
        self.composer.fill(text)
        self.composer.press("Enter")

    def tile(self, label: str) -> Locator:
        return self.call.get_by_role("figure", name=label, exact=True)

    def expect_moving_picture(self, label: str) -> None:
        video = self.tile(label).locator("video")
        expect(video).to_be_visible()

        def frames() -> int:
            return int(video.evaluate("(video) => video.getVideoPlaybackQuality().totalVideoFrames"))

        start = frames()
        until(lambda: frames() > start + 2, f"frames in the tile {label}")
