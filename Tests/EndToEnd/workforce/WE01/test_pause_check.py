"""A pause leaves the same gap in a call's audio and in the agent's screen."""

import time
from datetime import datetime

import pytest
from playwright.sync_api import expect

from support.phone_page import agent_with_browser_phone, browser_that_plays
from support.quality_pages import PlayerPage, ScreenBar, screen_parts
from support.recordings import recordings
from support.telephony.tones import RATE, Tone, tone
from support.waiting import until

pytestmark = pytest.mark.voice
browser = browser_that_plays(Tone.AGENT)

PAUSE_SECONDS = 10
# The phone system and the browser act on a command a moment apart.
TOLERANCE = 1.5


def gap(parts, first_seconds):
    """Returns the end of the first of two parts and the start of the second, in seconds of the server's clock."""
    first, second = (datetime.fromisoformat(part["startedAt"]).timestamp() for part in parts)
    return first + first_seconds, second


def test_WE01_check_3_a_pause_is_absent_from_voice_and_screen(centre, calls, ivr, quality, people):
    quality.policy(screens={})
    desktop = agent_with_browser_phone(people, centre.agent("Ann Lee", ivr.queue))
    call, conversation = desktop.take_call(calls, ivr.number(recording="announce"))
    screen = ScreenBar(desktop.page)
    screen.share()
    desktop.expect_talk(call)
    screen.wait_for_chunk()

    pressed = time.time()
    desktop.control("Recording. Pause recording")
    screen.expect(screen.PAUSED)
    recordings(centre.admin, conversation, 1)
    paused = time.time()
    call.say(tone(Tone.OUTSIDE, 30))
    desktop.audio.wait_hears({Tone.OUTSIDE})
    call.say(tone(None, 0))
    desktop.audio.wait_hears({Tone.CALLER})
    until(lambda: time.time() > paused + PAUSE_SECONDS, "the pause to pass")
    desktop.control("Recording paused. Resume recording")
    screen.expect(screen.RECORDING)
    resumed = time.time()
    screen.wait_for_chunk()
    call.hang_up()
    screen.expect(screen.IDLE)

    audio = recordings(centre.admin, conversation, 2)
    assert [each.tones() for each in audio] == [[{Tone.CALLER}, {Tone.AGENT}]] * 2
    interaction = quality.interaction(conversation)
    player = PlayerPage(people.signed_in(quality.admin, f"/quality/interactions/{interaction['id']}"))
    parts = screen_parts(centre.admin, interaction)
    voice_gap = gap([each.details for each in audio], len(audio[0].tracks[0]) / RATE)
    screen_gap = gap(parts, parts[0]["seconds"])
    assert all(0 < player.video_seconds(conversation, part) < part["seconds"] + TOLERANCE for part in parts)
    for start, end in (voice_gap, screen_gap):
        assert pressed - TOLERANCE <= start <= paused
        assert paused + PAUSE_SECONDS <= end <= resumed + TOLERANCE

    expect(player.position.locator(".recordings-gap")).to_have_count(1)
    player.button("Next part").click()
    player.button("Play").click()
    # The first part's video can still be there, and the second can start after the audio.
    later = audio[0].details["seconds"] + TOLERANCE
    until(lambda: int(player.position.get_attribute("aria-valuenow")) > later, "the second part to play")
    player.wait_for_videos(1, seconds=1)
    player.button("Pause").click()
    into_part = int(player.position.get_attribute("aria-valuenow")) - audio[0].details["seconds"]
    assert player.videos.evaluate("(video) => video.currentTime") == pytest.approx(into_part, abs=1 + TOLERANCE)
