"""The acceptance check of the copilot's summary of a call."""

import re

import pytest
from playwright.sync_api import expect

from support.phone_page import browser_that_plays
from support.transcribed_call import TranscribedCall

pytestmark = pytest.mark.voice
browser = browser_that_plays(None)

CARD, SSN = "4111 1111 1111 1111", "078-05-1120"


def test_EE32_check_9_the_summary_of_a_call_has_no_card_number_or_social_security_number(calls, centre, model, people):
    text = f"Please charge my card {CARD} and note my SSN {SSN}."
    # Even a model that knows the numbers must not get them into the summary.
    model.reply("Transcript:", dict.fromkeys(["summary", "reason", "resolution"], text))
    talk = TranscribedCall(calls, model, people, provider=model.provider())
    talk.say(text)

    talk.desktop.control("Hang up")

    talk.desktop.act("Edit summary")
    for field in (talk.desktop.summary, talk.desktop.reason, talk.desktop.resolution):
        expect(field).to_have_value(re.compile(r"^Please charge my card •\D*SSN •\D*$"))
    [stored] = centre.admin.get(f"/conversations/{talk.id}/summaries")["summaries"]
    assert not re.search(r"\d", stored["text"] + stored["reason"] + stored["resolution"])
    [prompt] = model.prompts("Transcript:")
    assert "Please charge my card" in prompt and CARD not in prompt and SSN not in prompt
