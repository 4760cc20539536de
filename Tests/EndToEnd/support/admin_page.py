"""Steps that all pages of the administration share."""

import re

from playwright.sync_api import Locator, Page, expect


def submit(page: Page) -> None:
    page.get_by_role("button", name=re.compile("^(Create|Save|Review)$")).click()


def review(page: Page) -> Locator:
    """Returns the dialog with the form's changes, whether or not saving them would show it."""
    preview = page.get_by_role("button", name="Preview changes")
    if preview.is_visible():
        preview.click()
    else:
        submit(page)
    dialog = page.get_by_role("dialog", name="Review changes")
    expect(dialog).to_be_visible()
    return dialog


def confirm(page: Page) -> None:
    """Confirms the review, if the submitted change has one, and waits until the change is stored."""
    dialog = page.get_by_role("dialog", name="Review changes")
    saved = page.get_by_role("region", name="Notifications").locator(".ui-toast", has_text="Saved")
    expect(dialog.or_(saved).first).to_be_visible()
    if dialog.is_visible():
        dialog.get_by_role("button", name="Confirm").click()
        expect(saved).to_be_visible()
    # On a busy machine, the toast can leave by itself before a real click.
    saved.get_by_role("button", name="Dismiss").evaluate_all("(buttons) => buttons.forEach((one) => one.click())")
    expect(saved).to_have_count(0)


def save(page: Page) -> None:
    submit(page)
    confirm(page)


def advanced(scope: Page | Locator) -> None:
    """Opens the last Advanced of a form or of a part of it."""
    fields = scope.locator(".ui-advanced").last
    if fields.get_attribute("open") is None:
        fields.locator("> summary").click()


def enter_id(scope: Page | Locator, id: str) -> None:
    """Gives a new document this ID instead of a generated one."""
    advanced(scope)
    scope.locator(".ui-advanced").last.get_by_label("ID", exact=True).fill(id)


def pick(scope: Page | Locator, things: str, *ids: str) -> None:
    """Adds documents to a list through its button "Add <things>"."""
    scope.get_by_role("button", name=f"Add {things}").click()
    dialog = scope.get_by_role("dialog", name=f"Add {things}")
    for id in ids:
        dialog.get_by_role("searchbox").fill(id)
        dialog.get_by_role("checkbox").check()
    dialog.get_by_role("button", name=f"Add {len(ids)}").click()
