"""Helpers for the pages of the Activity area."""

from datetime import date

from playwright.sync_api import FrameLocator, Locator, Page


def card(page: Page | FrameLocator, title: str) -> Locator:
    return page.get_by_role("region", name=title, exact=True)


def press(scope: Page | FrameLocator | Locator, name: str) -> None:
    scope.get_by_role("button", name=name, exact=True).click()


def confirm(page: Page, name: str) -> None:
    press(page.get_by_role("dialog"), name)


def calendar_day(page: Page, day: date) -> Locator:
    """Returns a day of the time-off calendar."""
    return page.get_by_role("button", name=f"{day:%A} {day.day} {day:%B}")


def choose(group: Locator, *names: str) -> None:
    """Adds documents to a field that refers to several."""
    press(group, "Choose")
    for name in names:
        group.page.get_by_role("checkbox", name=name, exact=True).check()
    group.page.keyboard.press("Escape")


def add_file(scope: Locator, name: str, content: bytes) -> None:
    with scope.page.expect_file_chooser() as chooser:
        press(scope, "Add a file")
    chooser.value.set_files({"name": name, "mimeType": "application/octet-stream", "buffer": content})
