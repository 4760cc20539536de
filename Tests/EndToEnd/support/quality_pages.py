"""Page objects for the quality search, an interaction's player, and the agent's screen recording."""

from playwright.sync_api import Locator, Page, expect

from support.api import Api, Json
from support.waiting import until

# A recorder's WebM has no duration, so this seeks beyond its end.
DECODE = """async (address) => {
    const video = document.createElement("video");
    const next = (type) => new Promise((resolve, reject) => {
        video.addEventListener(type, resolve);
        video.onerror = () => reject(video.error.message);
    });
    video.src = URL.createObjectURL(await (await fetch(address)).blob());
    await next("loadeddata");
    video.currentTime = 1e6;
    await next("seeked");
    return video.duration;
}"""
# Chromium generates only one screen. This gives a page several, and the picker returns the one in `window.picked`.
MONITORS = """(count) => {
    Object.defineProperty(screen, "isExtended", { get: () => count > 1, configurable: true });
    const request = navigator.mediaDevices.getDisplayMedia.bind(navigator.mediaDevices);
    window.picked = 1;
    window.requests = 0;
    navigator.mediaDevices.getDisplayMedia = async (options) => {
        const deviceId = `screen:${picked}:0`;
        const stream = await request(options);
        const [track] = stream.getVideoTracks();
        const settings = { ...track.getSettings(), deviceId };
        track.getSettings = () => settings;
        requests += 1;
        return stream;
    };
}"""


class SearchPage:
    def __init__(self, page: Page) -> None:
        self.page = page
        self.hits = page.get_by_role("list", name="Interactions").get_by_role("listitem")

    def search(self, words: str, match: str = "Exact phrase", speaker: str = "From anyone") -> None:
        """Fills the last condition on words, and searches."""
        self.page.get_by_role("searchbox", name="Words").last.fill(words)
        self.page.get_by_label("Match", exact=True).last.select_option(label=match)
        self.page.get_by_label("Speaker").last.select_option(label=speaker)
        self.page.get_by_role("button", name="Search", exact=True).click()

    def choose(self, filter: str, choice: str) -> None:
        """Ticks an item of a list, or presses a preset of a range."""
        self.page.get_by_role("button", name=filter, exact=True).click()
        panel = self.page.get_by_role("dialog", name=filter)
        panel.get_by_role("checkbox", name=choice).or_(panel.get_by_role("button", name=choice)).click()
        self.page.keyboard.press("Escape")

    def clear(self) -> None:
        self.page.get_by_role("button", name="Clear all").click()

    def expect_passages(self, *texts: str) -> None:
        expect(self.hits.get_by_role("paragraph")).to_have_text(list(texts))


class PlayerPage:
    def __init__(self, page: Page) -> None:
        self.page = page
        self.position = page.get_by_role("slider", name="Position")
        self.lines = page.get_by_role("list", name="Transcript").get_by_role("listitem")
        self.current_line = self.lines.and_(page.locator("[aria-current]"))
        self.videos = page.get_by_role("figure").locator("video")

    def button(self, name: str) -> Locator:
        return self.page.get_by_role("button", name=name, exact=True)

    def wait_for_videos(self, count: int, seconds: float) -> None:
        """Waits until this many videos show a frame at least this far into their parts."""
        script = "(videos, seconds) => videos.filter((v) => v.videoWidth && v.currentTime >= seconds).length"
        until(lambda: self.videos.evaluate_all(script, seconds) == count, "the screens to play")

    def video_seconds(self, conversation: str, part: Json) -> float:
        """Returns the length of a part's frames, as Chromium decodes them."""
        return float(self.page.evaluate(DECODE, f"/api/v1/conversations/{conversation}/screens/{part['id']}/video"))


class ScreenBar:
    """The bar above an agent's pages. The browser of `chromium_with_microphone` shares a generated screen."""

    RECORDING = "Your screen is being recorded."
    PAUSED = "Screen recording is paused."
    IDLE = "Your screen is shared, and is not being recorded."

    def __init__(self, page: Page) -> None:
        self.page = page
        self.bar = page.get_by_role("region", name="Screen recording")

    def press(self, name: str) -> None:
        self.bar.get_by_role("button", name=name).click()

    def expect(self, text: str) -> None:
        expect(self.bar).to_contain_text(text)

    def connect_monitors(self, count: int) -> None:
        self.page.evaluate(MONITORS, count)

    def add_second_screen(self) -> None:
        self.page.evaluate("picked = 2")
        self.press("Add a screen")
        self.expect("2 of your screens are being recorded.")

    def share(self) -> None:
        self.press("Share screen")
        self.expect(self.RECORDING)

    def wait_for_chunk(self) -> None:
        """Waits until the server has stored a further chunk of a few seconds."""
        self.page.wait_for_event("response", lambda response: "/chunks/" in response.url and response.ok)


def screen_parts(api: Api, interaction: Json) -> list[Json]:
    return list(api.get(f"/quality-interactions/{interaction['id']}")["screens"])
