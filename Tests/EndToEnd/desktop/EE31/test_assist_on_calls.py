"""Acceptance checks of agent assist on a call."""

import pytest
from playwright.sync_api import expect

from support.assist import RETURNS
from support.knowledge import REFUND_SENTENCE
from support.phone_page import browser_that_plays
from support.telephony import tones
from support.telephony.tones import Tone
from support.transcribed_call import TranscribedCall

pytestmark = pytest.mark.voice
browser = browser_that_plays(None)


def test_EE31_check_2_a_spoken_line_appears_in_the_transcript_and_brings_a_suggestion(calls, model, people):
    talk = TranscribedCall(calls, model, people)
    expect(talk.desktop.suggestions).to_contain_text("No suggestions yet")

    talk.say(RETURNS)

    talk.desktop.expect_messages([RETURNS], "customer")
    expect(talk.desktop.titles).to_have_text(["Returning an item"])
    expect(talk.desktop.suggestions.locator("mark")).to_have_text(REFUND_SENTENCE)


def test_EE31_check_10_a_failed_transcription_shows_a_notice_and_the_call_goes_on(calls, model, people):
    talk = TranscribedCall(calls, model, people)
    notice = talk.desktop.conversation.get_by_text("Live transcription has failed")
    model.fault = "down"

    talk.speak()

    expect(notice).to_be_visible()
    talk.desktop.expect_call("Connected")
    talk.call.say(tones.tone(Tone.CALLER, 60))
    talk.desktop.audio.wait_hears({Tone.CALLER})
    assert not talk.call.has_ended()


def test_EE31_check_11_spoken_card_numbers_are_masked_in_the_transcript(calls, centre, model, people):
    talk = TranscribedCall(calls, model, people)

    talk.say("My card is 4111 1111 1111 1111, thanks.")

    [shown] = talk.desktop.messages("customer")
    assert shown.startswith("My card is ••••") and not any(map(str.isdigit, shown))
    stored = centre.admin.get(f"/conversations/{talk.id}/spoken-messages")["items"]
    assert [message["text"] for message in stored] == [shown]
