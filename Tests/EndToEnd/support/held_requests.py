"""Delays a page's requests until the test releases them."""

from playwright.sync_api import Page, Route

from support.waiting import until


class HeldRequests:
    """Holds the POST requests whose address matches `pattern`."""

    def __init__(self, page: Page, pattern: str) -> None:
        self._page = page
        self._held: list[Route] = []
        page.route(
            pattern, lambda route: self._held.append(route) if route.request.method == "POST" else route.continue_()
        )

    def take(self) -> Route:
        """Waits for a request and returns it. Playwright runs route handlers only during a call, hence the title."""
        until(lambda: self._page.title() is not None and self._held, "a request")
        return self._held.pop(0)

    def release(self) -> None:
        self.take().continue_()
