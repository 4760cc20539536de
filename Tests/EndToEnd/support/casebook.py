"""The sample case system as a process of its own, and its page."""

import contextlib
import json
import shutil
import sys
import uuid
from collections.abc import Iterator
from typing import Self

from playwright.sync_api import Locator, Page, expect

from support.ports import reserve_port
from support.processes import ROOT, Child, temporary_folder
from support.stack import Stack
from support.waiting import until


class Casebook:
    def __init__(self, stack: Stack, *options: str) -> None:
        port = reserve_port()
        self.url = f"http://127.0.0.1:{port}"
        self._folder = temporary_folder()
        tokens = self._folder / "tokens.json"
        tokens.write_text(json.dumps({"admin": stack.token("admin")}))
        self._command = [sys.executable, "-B", ROOT / "samples/case-system/casebook.py", "--tandem", stack.url]
        self._command += ["--port", str(port), "--dir", self._folder, "--tokens", tokens, *options]

    def __enter__(self) -> Self:
        log = self._folder / f"{uuid.uuid4().hex}.log"
        self._child = Child(self._command, log)
        until(lambda: self._child.check_running() or "Casebook is at" in log.read_text(), "Casebook to start")
        return self

    def __exit__(self, *_: object) -> None:
        self._child.stop()
        shutil.rmtree(self._folder)

    @contextlib.contextmanager
    def stopped(self) -> Iterator[None]:
        self._child.stop()
        try:
            yield
        finally:
            self.__enter__()


class CasebookPage:
    def __init__(self, page: Page, casebook: Casebook) -> None:
        self.page = page
        self.presence = page.get_by_label("Presence")
        self.offers = page.get_by_role("region", name="Inbox").get_by_role("article")
        self.dialog = page.get_by_role("dialog")
        self.desktop = page.frame_locator("[name=desktop]")
        page.goto(casebook.url)

    def set_presence(self, name: str) -> None:
        with self.page.expect_response("**/presence") as sent:
            self.presence.select_option(name)
        assert sent.value.ok, sent.value.text()

    def submit(self, subject: str, kind: str = "case", **fields: str) -> str:
        """Fills in and sends the form for a new case, and returns the case's number."""
        self.page.get_by_role("button", name="New case").press("Enter")
        if kind != "case":
            self.dialog.get_by_label("Kind").select_option(kind)
        for label, value in (fields | {"subject": subject}).items():
            self.dialog.get_by_label(label).fill(value)
        self.page.keyboard.press("Enter")
        return self.page.locator("[name=id]").input_value()

    def create(self, subject: str, kind: str = "case", **fields: str) -> str:
        with self.page.expect_response("**/cases"):
            id = self.submit(subject, kind, **fields)
        expect(self.dialog).to_be_hidden()
        return id

    def answer(self, subject: str, button: str = "Accept") -> None:
        self._press(self.offers.filter(has_text=subject).get_by_role("button", name=button))

    def press(self, button: str) -> None:
        self._press(self.page.get_by_role("main").get_by_role("button", name=button))

    def open(self, subject: str) -> None:
        # A callback can reorder the list between the press and the release of a real click.
        self.page.get_by_role("link", name=subject).dispatch_event("click")
        expect(self.page.get_by_role("heading", name=subject)).to_be_visible()

    def fact(self, name: str) -> Locator:
        return self.page.locator(f"dt:text-is('{name}') + dd")

    def _press(self, button: Locator) -> None:
        with self.page.expect_response("**/cases/*/*") as sent:
            button.click()
        assert sent.value.ok, sent.value.text()
