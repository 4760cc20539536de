"""Calls that users start: from the panel, for a callback, and to each other."""

import re

import pytest
from playwright.sync_api import expect

from support.browser import assert_accessible
from support.flow_runs import step
from support.phone_page import PhonePage, agent_with_browser_phone
from support.recordings import unstored_files
from support.telephony.tones import Tone
from support.waiting import until, until_equal

pytestmark = pytest.mark.voice


def test_a_call_on_behalf_of_a_queue_opens_its_conversation_and_sends_keys(calls, centre, queue, ann, outside):
    customer = calls.outside_number()

    ann.dial(f"{customer[:3]} ({customer[3:5]}) {customer[5:]}", "Support")

    call = outside.wait_call()
    assert call.called == customer
    expect(ann.conversation).to_have_attribute("data-phase", "active")
    conversation = centre.conversation(ann.conversation.get_attribute("data-conversation"))
    assert (conversation["queue"], conversation["direction"]) == (queue, "outbound")
    ann.expect_talk(call, Tone.OUTSIDE)
    ann.control("Keypad")
    ann.page.keyboard.type("4x2")
    ann.page.get_by_role("dialog", name="Keypad").get_by_role("button", name="#").click()
    until_equal(call.received_digits, "42#")


def test_a_wrong_refused_or_busy_number_is_explained(calls, ann):
    calls.route(calls.trunk("Outside", response=486))

    ann.dial("Bob")
    expect(ann.number).to_have_accessible_description("Enter a phone number or an extension.")
    ann.dial("+1 900 555 0100")
    expect(ann.panel).to_contain_text("cannot be called")
    ann.dial(calls.outside_number())

    expect(ann.toasts).to_contain_text("The number is busy.")
    expect(ann.call).to_have_count(0)


def test_users_call_each_other(calls, centre, people, ann):
    sue = PhonePage(people, centre.user("Sue", ["supervisor"]), "/reports").turn_on()
    extension = calls.extension(sue)
    sue.user.api.put("/phone/settings", {"voicemail": False, "ringSeconds": 120})

    ann.dial(extension)
    sue.expect_call("Incoming call")
    expect(sue.call).to_contain_text("Ann Lee")
    ann.expect_call("Ringing")
    assert_accessible(sue.page)
    sue.control("Reject")
    expect(ann.toasts).to_contain_text("The number is busy.")
    ann.dial(extension)
    sue.expect_call("Incoming call")
    sue.page.keyboard.press("Alt+y")

    ann.expect_talk(sue.audio, Tone.AGENT)
    sue.control("Mute")
    ann.audio.wait_hears(set())
    assert sue.audio.hears() == {Tone.AGENT}
    sue.page.keyboard.press("Alt+u")
    expect(ann.call).to_have_count(0)
    expect(ann.work).to_have_count(0)


@pytest.fixture
def preview_queue(calls):
    return calls.queue(callback={"enabled": True, "dialMode": "preview"}, alertSeconds={"voice": 60, "callback": 60})


def test_a_preview_callback_is_dialled_and_its_outcome_recorded(calls, centre, people, preview_queue, outside):
    ann = agent_with_browser_phone(people, centre.agent("Ann Lee", preview_queue))
    centre.integration.post("/callbacks", {"queue": preview_queue, "number": calls.outside_number()})
    conversation = ann.accept_offer()
    expect(ann.conversation).to_contain_text("when you are ready")
    expect(ann.conversation.get_by_role("button", name="Customer reached")).to_have_count(0)

    ann.act("Dial")

    ann.expect_talk(outside.wait_call(), Tone.OUTSIDE)
    centre.wait_for_state(conversation, "connected")
    assert [each["outcome"] for each in centre.conversation(conversation)["callback"]["attempts"]] == ["connected"]


def test_a_voicemail_is_played_and_a_refused_callback_is_recorded_by_hand(calls, centre, people, ivr):
    message = step("message", "voicemail", queue=ivr.queue, failure="other")
    ann = agent_with_browser_phone(people, centre.agent("Ann Lee", ivr.queue))
    call = calls.call(ivr.line(message, ivr.transfer("other")))
    until(lambda: any(file.stat().st_size for file in unstored_files(calls.stack)), "the message to be recorded")
    call.hang_up()
    conversation = ann.accept_offer()

    voicemail = ann.conversation.get_by_role("region", name="Voicemail")
    voicemail.get_by_role("button", name="Play", exact=True).click()
    expect(voicemail.get_by_role("slider", name="Position")).not_to_have_attribute(
        "aria-valuetext", re.compile("^0:00 ")
    )
    ann.act("Dial")
    expect(ann.toasts).to_contain_text(f"No number plan allows calls to {call.caller}")
    ann.act("Customer reached")
    centre.wait_for_state(conversation, "connected")


def test_the_customers_number_is_called_with_one_click(calls, centre, people, outside):
    queue = calls.queue(mediaTypes=["voice", "chat"])
    ann = agent_with_browser_phone(people, centre.agent("Ann Lee", queue))
    call, first = ann.take_call(calls, calls.number(queue=queue))
    call.hang_up()

    ann.details.get_by_role("button", name=f"Call {call.caller}").click()

    again = outside.wait_call()
    assert again.called == call.caller
    ann.expect_talk(again, Tone.OUTSIDE)
    expect(ann.conversation).not_to_have_attribute("data-conversation", first)
