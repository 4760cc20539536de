"""OP04: a call on its interaction's page."""

import re

import pytest
from playwright.sync_api import expect

from support.browser import assert_accessible
from support.call_pages import CallPage
from support.telephony.tones import Tone

pytestmark = pytest.mark.voice


def test_OP04_check_9_the_details_page_lists_participants_and_segments(calls, centre, people):
    queue = calls.queue()
    ann, number = calls.agent("Ann Lee", queue), calls.number(queue=queue)
    call, conversation = calls.connect(number, ann)
    ann.command("hold")
    ann.phone.wait_hears(set())
    ann.command("resume")
    ann.phone.wait_hears({Tone.CALLER})
    call.hang_up()

    screen = CallPage.open(people, centre.user("Sue Park", ["supervisor"]), conversation)
    expect(screen.page.get_by_role("region", name="Incoming call")).to_contain_text(f"From {call.caller} to {number}")
    expect(screen.names("Participants")).to_have_text([f"Customer {call.caller}", "Agent Ann Lee"])
    segments = screen.names("Call segments").filter(has_not_text=re.compile("IVR|Queue|Ringing"))
    expect(segments).to_have_text(["Talk Ann Lee", "Hold Ann Lee", "Talk Ann Lee"])
    expect(screen.cells("Segments")).to_contain_text(["Support", "Ann Lee"])
    assert_accessible(screen.page)
