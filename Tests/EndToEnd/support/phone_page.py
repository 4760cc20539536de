"""Page object for the softphone, and a browser with a microphone for its tests."""

import pytest
from playwright.sync_api import expect

from support.assist_page import AssistPage
from support.telephony.tones import Tone, wait_all_hear
from support.telephony.webrtc import PageAudio, chromium_with_microphone


def browser_that_plays(sound):
    """Returns a fixture that gives a module's `people` a microphone: `browser = browser_that_plays(Tone.AGENT)`."""

    @pytest.fixture(scope="module", name="browser")
    def fixture(browser):
        with chromium_with_microphone(browser, sound) as with_microphone:
            yield with_microphone

    return fixture


class PhoneControls:
    """The phone in a page or a frame."""

    def __init__(self, page):
        self._root = page
        self.phone_button = page.get_by_role("button", name="Phone:")
        self.panel = page.get_by_role("dialog", name="Phone", exact=True)
        self.switch = self.panel.get_by_role("switch", name="Browser phone")
        self.number = self.panel.get_by_role("textbox", name="Number or extension")
        self.call = page.get_by_role("region", name="Call", exact=True)
        self.toasts = page.get_by_role("region", name="Notifications")

    def expect_phone(self, status):
        expect(self.phone_button).to_have_accessible_name(f"Phone: {status}")

    def expect_call(self, state):
        expect(self.call.get_by_role("status")).to_have_text(state)

    def open_panel(self):
        if not self.panel.is_visible():
            self.phone_button.click()

    def turn_on(self):
        self.open_panel()
        self.switch.check()
        self.expect_phone("Ready")
        self.phone_button.click()
        return self

    def dial(self, number, queue=None):
        """`queue` is a queue's name."""
        self.open_panel()
        self.number.fill(number)
        if queue:
            self.panel.get_by_label("On behalf of").select_option(label=queue)
        self.number.press("Enter")

    def control(self, name):
        """Presses one of the call bar's buttons."""
        self.call.get_by_role("button", name=name, exact=True).click()


class PhonePage(AssistPage, PhoneControls):
    """A signed-in user's page. `audio` is what its phone plays."""

    def __init__(self, people, user, path="/desktop", page=None, **options):
        page = page or people.signed_in(user, path, **options)
        AssistPage.__init__(self, page)
        PhoneControls.__init__(self, page)
        self.user, self.id = user, user.id
        self.audio = PageAudio(page)

    def take_call(self, calls, number, **options):
        """Accepts a call from outside. Returns the call and its conversation once it is connected."""
        call = calls.call(number, **options)
        conversation = self.accept_offer()
        self.expect_call("Connected")
        return call, conversation

    def expect_talk(self, other, tone=Tone.CALLER):
        """Waits until the page, which plays `Tone.AGENT`, and a party that plays `tone` hear only each other."""
        wait_all_hear((other, {Tone.AGENT}), (self.audio, {tone}))

    def call_in(self, action, number):
        """Transfers to, or consults, a number. `action` is "Transfer" or "Consult"."""
        self.act(action)
        self.page.get_by_role("dialog").get_by_role("combobox").fill(number)
        self.page.keyboard.press("Enter")
        self.page.get_by_role("button", name=f"{action} now").click()


def agent_with_browser_phone(people, user, **options):
    """Returns the desktop of an agent who is on queue, with the phone turned on."""
    return PhonePage(people, user, **options).turn_on().go_on_queue()
