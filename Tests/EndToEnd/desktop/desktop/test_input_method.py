"""The keys that operate an input method (IME) do nothing else, in the web app and in the widget."""

import subprocess

import pytest
from playwright.sync_api import expect

from support.processes import ROOT
from support.team import TeamChat, colleagues
from support.team_page import TeamPage
from support.waiting import until_equal
from support.widget_page import WidgetPage


class InputMethod:
    """Sends trusted events, so that the browser's default actions run too."""

    def __init__(self, page):
        self.session = page.context.new_cdp_session(page)

    def compose(self, text):
        end = len(text)
        self.session.send("Input.imeSetComposition", {"text": text, "selectionStart": end, "selectionEnd": end})

    def press(self, key, code=229, text=""):
        event = {"key": key, "code": key, "windowsVirtualKeyCode": code}
        self.session.send("Input.dispatchKeyEvent", {"type": "keyDown", "text": text, **event})
        self.session.send("Input.dispatchKeyEvent", {"type": "keyUp", **event})

    def confirm(self, text, key_text=""):
        """Uses Safari's order: the composition ends before Enter arrives."""
        self.compose(text)
        self.session.send("Input.insertText", {"text": text})
        self.press("Enter", text=key_text)


def test_confirming_a_candidate_sends_no_reply(desk):
    zoe, _ = desk.chat()
    ime = InputMethod(desk.page)
    ime.confirm("日本")
    ime.confirm("語")
    expect(desk.ui.composer).to_have_value("日本語")
    desk.page.keyboard.press("Enter")
    until_equal(zoe.texts, ["Hello", "日本語"])


def test_team_chat_lists_and_dialogs_ignore_the_input_methods_keys(centre, people):
    ann, ben = colleagues(centre, "Ann Lee", "Ben Ito")
    team = TeamPage(people.signed_in(ann, TeamChat(ann, ben).page))
    page, ime = team.page, InputMethod(team.page)
    team.composer.click()
    ime.confirm("日本")
    expect(team.composer).to_have_value("日本")

    page.keyboard.press("Control+k")
    for key in ("ArrowDown", "Tab", "Enter", "Escape"):
        ime.press(key)
        expect(page.get_by_role("option").first).to_have_attribute("aria-selected", "true")
    ime.compose("に")
    ime.press("Escape", code=27)
    ime.confirm("日")
    expect(page.get_by_role("dialog").get_by_role("combobox")).to_have_value("日")
    page.keyboard.press("Escape")
    expect(page.get_by_role("dialog")).to_be_hidden()


def test_confirming_a_candidate_submits_no_form(centre, people):
    [ann] = colleagues(centre, "Ann Lee")
    page = people.signed_in(ann, "/team")
    TeamPage(page).press("New group")
    page.evaluate("() => { window.submissions = 0; addEventListener('submit', () => submissions++); }")
    InputMethod(page).confirm("税", key_text="\r")
    assert page.evaluate("submissions") == 0
    page.keyboard.press("Enter")
    assert page.evaluate("submissions") == 1


def test_the_widget_stays_open_and_sends_nothing_during_composition(centre, people):
    widget = WidgetPage(people.visitor(centre.deployment(centre.queue(), askName=True))).open()
    ime, name = InputMethod(widget.page), widget.panel.get_by_role("textbox", name="Name")
    name.click()
    ime.confirm("山田", key_text="\r")
    ime.press("Escape")
    expect(name).to_have_value("山田")
    widget.start().composer.click()
    ime.confirm("日本")
    ime.confirm("語")
    widget.page.keyboard.press("Enter")
    widget.expect_messages(["日本語"])


@pytest.mark.parametrize(
    ("source", "finding"),
    [
        ("if (event.nativeEvent.isComposing) return;", "do not test for composition"),
        ('host.attachShadow({ mode: "open" });', "call guardInputMethod"),
        ('addEventListener("keydown", (event) => {\n  send(text());\n}, true);', "captures"),
        ('addEventListener("keyup", send, { capture: true });', "captures"),
        ('addEventListener("keydown", () => send(text, true));', ""),
    ],
)
def test_the_lint_refuses_code_that_bypasses_the_guard(tmp_path, source, finding):
    (tmp_path / "new.ts").write_text(source)
    command = [ROOT / "web/tools/check-key-handlers", tmp_path]
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    assert (result.returncode, finding in result.stderr) == (1 if finding else 0, True)
