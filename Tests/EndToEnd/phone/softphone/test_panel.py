"""The phone's panel: devices, failures of the microphone, and several tabs."""

import pytest
from playwright.sync_api import expect

from support.browser import assert_accessible
from support.phone_page import PhonePage
from support.waiting import until_equal

pytestmark = pytest.mark.voice

FAIL_MICROPHONE = """(name) => {
    window.working ??= navigator.mediaDevices.getUserMedia;
    navigator.mediaDevices.getUserMedia = name ? () => Promise.reject(new DOMException("", name)) : working;
}"""


def connection_of(page):
    return page.user.api.get("/phone").get("connection")


def test_the_panel_is_accessible_and_tests_the_microphone(ann):
    ann.page.keyboard.press("Alt+o")
    expect(ann.number).to_be_focused()
    for key in "120":
        ann.panel.get_by_role("button", name=key, exact=True).click()
    ann.panel.get_by_role("button", name="Delete the last digit").click()
    expect(ann.number).to_have_value("12")
    assert_accessible(ann.page)

    ann.panel.get_by_role("button", name="Audio settings").click()
    expect(ann.page.get_by_role("dialog")).to_contain_text("Your microphone works.")


def test_devices_are_changed_during_a_call_and_remembered(calls, number, ann):
    call, _ = ann.take_call(calls, number)
    dialog = ann.page.get_by_role("dialog", name="Audio settings")
    fields = [dialog.get_by_role("combobox", name=name) for name in ("Microphone", "Speaker")]

    def open_settings():
        ann.open_panel()
        ann.panel.get_by_role("button", name="Audio settings").click()

    open_settings()
    chosen = [field.select_option(index=1)[0] for field in fields]
    assert all(chosen)
    ann.expect_talk(call)
    dialog.get_by_role("button", name="Play a test sound").click()
    assert_accessible(ann.page)
    call.hang_up()
    ann.page.reload()
    open_settings()
    for field, device in zip(fields, chosen, strict=True):
        expect(field).to_have_value(device)


def test_a_refused_or_missing_microphone_is_explained(centre, people):
    ann = PhonePage(people, centre.agent("Ann Lee"))
    ann.open_panel()
    retry = ann.panel.get_by_role("button", name="Try again")

    ann.page.evaluate(FAIL_MICROPHONE, "NotAllowedError")
    ann.switch.check()
    expect(ann.panel.get_by_role("alert")).to_contain_text("The microphone is blocked")
    ann.page.evaluate(FAIL_MICROPHONE, "NotFoundError")
    retry.click()
    expect(ann.panel.get_by_role("alert")).to_contain_text("No microphone was found")
    ann.expect_phone("No microphone")
    ann.page.evaluate(FAIL_MICROPHONE, None)
    retry.click()

    ann.expect_phone("Ready")


def test_a_second_tab_takes_the_phone_only_when_asked_and_returns_it_when_closed(calls, people, number, ann):
    call, _ = ann.take_call(calls, number)
    first = connection_of(ann)
    tab = PhonePage(people, ann.user, page=ann.page.context.new_page())
    tab.page.goto("/desktop")
    tab.expect_phone("In another window")
    assert connection_of(ann) == first

    tab.open_panel()
    tab.panel.get_by_role("button", name="Use it here").click()
    ann.expect_phone("In another window")
    tab.expect_talk(call)
    tab.page.close()

    ann.expect_phone("On a call")
    ann.expect_talk(call)


def test_a_newer_browser_keeps_the_phone_and_turning_it_off_is_remembered(people, ann):
    other = PhonePage(people, ann.user).turn_on()
    ann.expect_phone("In another window")

    other.open_panel()
    other.switch.uncheck()
    until_equal(lambda: connection_of(ann), None)
    other.page.reload()

    other.expect_phone("Off")
    ann.expect_phone("In another window")
    assert connection_of(ann) is None
