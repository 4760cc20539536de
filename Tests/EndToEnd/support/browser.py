"""Chromium, with a separate browser context for each person."""

import contextlib
import os
import shutil
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, Self

from axe_playwright_python.base import AXE_SCRIPT, AxeResults
from playwright.sync_api import (
    Browser,
    BrowserContext,
    BrowserType,
    ConsoleMessage,
    Error,
    Page,
    expect,
    sync_playwright,
)

from support.relay import Relay
from support.site import Site
from support.users import COOKIE, User
from support.waiting import TIMEOUT_SECONDS

DESKTOP = {"width": 1440, "height": 900}
LAPTOP = {"width": 1366, "height": 650}
PHONE = {"width": 390, "height": 844}
WCAG_22_AA = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"]
ARGUMENTS = [
    "--disable-background-networking",
    "--no-proxy-server",
    "--font-render-hinting=none",
    # An emulated GPU and an optimizing compiler cost a short-lived page more than they save.
    "--disable-gpu",
    "--disable-software-rasterizer",
    "--js-flags=--no-maglev",
]


def launch(browser_type: BrowserType, *arguments: str, wrap: Callable[[str], str] = str) -> Browser:
    """Starts Debian's Chromium: the headless shell, which needs a quarter of the CPU time, unless HEADED=1.

    `wrap` takes the program's path, and returns that of a script to run in its place.
    """
    is_headed = bool(os.environ.get("HEADED"))
    name = "chromium" if is_headed else "chromium-headless-shell"
    path = shutil.which(name)
    if path is None:
        raise FileNotFoundError(f"The Debian package {name} is not installed")
    return browser_type.launch(
        executable_path=wrap(path),
        headless=not is_headed,
        args=[*ARGUMENTS, *arguments],
    )


@contextlib.contextmanager
def chromium(*arguments: str) -> Iterator[Browser]:
    """Runs Playwright and Chromium."""
    expect.set_options(timeout=TIMEOUT_SECONDS * 1000)
    with sync_playwright() as playwright, contextlib.closing(launch(playwright.chromium, *arguments)) as browser:
        yield browser


def assert_accessible(page: Page) -> None:
    """Fails if axe finds a violation of WCAG 2.2 AA in the page as it is now, open shadow roots included."""
    if page.evaluate("() => !window.axe"):
        page.evaluate(f"() => {{ {AXE_SCRIPT}\n}}")
    # Frames do not have axe, and it would wait half a second for each.
    options = {"runOnly": {"type": "tag", "values": WCAG_22_AA}, "resultTypes": ["violations"], "iframes": False}
    results = AxeResults({"violations": page.evaluate("async (all) => (await axe.run(all)).violations", options)})
    assert results.violations_count == 0, results.generate_report()


class People:
    """Opens pages, and collects their uncaught errors and Content-Security-Policy violations in `errors`.

    `options` are those of Playwright's `new_context`, such as `color_scheme="dark"` or `viewport=PHONE`.
    """

    def __init__(self, browser: Browser, url: str, site: Site) -> None:
        self.errors: list[str] = []
        self._browser = browser
        self._url = url
        self._site = site
        self._contexts: list[BrowserContext] = []
        # Gives these visitors a source address, and so rate limits, that the visitors of other tests do not share.
        self._relay = Relay(int(url.rpartition(":")[2]))

    def __enter__(self) -> Self:
        self._relay.restore()
        return self

    def __exit__(self, *_: object) -> None:
        for context in self._contexts:
            context.close()
        self._relay.cut()

    def anonymous(self, **options: Any) -> Page:
        """Returns a blank page of a new person. Relative URLs lead to the applications."""
        defaults = {"viewport": DESKTOP, "locale": "en-GB", "timezone_id": "UTC", "reduced_motion": "reduce"}
        context = self._browser.new_context(**{"base_url": self._url, **defaults, **options})
        self._contexts.append(context)
        context.set_default_timeout(TIMEOUT_SECONDS * 1000)
        context.on("weberror", lambda event: self.errors.append(f"Uncaught: {event.error.stack or event.error}"))
        context.on("console", self._check_console)
        return context.new_page()

    def signed_in(self, user: User, path: str = "/desktop", **options: Any) -> Page:
        """Returns a page of the web app in the user's session."""
        page = self.anonymous(**{"base_url": user.url, **options})
        context = page.context

        def set_cookie() -> None:
            context.add_cookies([{"name": COOKIE, "value": user.cookie, "url": user.url, "httpOnly": True}])

        set_cookie()
        user.on_renewal.append(set_cookie)
        page.goto(path)
        return page

    def visitor(self, deployment: str, via: str | None = None, **options: Any) -> Page:
        """Returns a page of the test's site with the widget. `via` is another address of the applications."""
        page = self.anonymous(**options)
        page.goto(self._site.add_page(via or self._relay.url, deployment))
        return page

    def site_page(self, deployment: str, body: str) -> str:
        """Returns the URL of a new page of the test's site, which has the widget and this HTML."""
        return self._site.add_page(self._relay.url, deployment, body)

    def save_screenshots(self, folder: Path) -> list[Path]:
        pages = [page for context in self._contexts for page in context.pages]
        paths = [folder / f"page-{number}.png" for number in range(1, len(pages) + 1)]
        for page, path in zip(pages, paths, strict=True):
            with contextlib.suppress(Error):
                page.screenshot(path=path, timeout=10_000)
        return paths

    def _check_console(self, message: ConsoleMessage) -> None:
        if "Content Security Policy" in message.text:
            self.errors.append(message.text)
