"""WE02's check of the callback volume, with a real call."""

from datetime import timedelta

import pytest

from support.telephony.tones import Tone
from support.waiting import until, until_equal

pytestmark = pytest.mark.voice


def test_WE02_check_14_two_callbacks_and_a_voicemail_are_three_callbacks(workforce, calls, centre):
    calls.prompt("To leave a message, press 2.", seconds=60)
    calls.prompt("Please leave your message after the tone, and then hang up or press the hash key.", Tone.PHONE)
    queue = calls.queue("Sales", calls={"offersVoicemail": True})
    group = workforce.planning_group("Callbacks", queue=queue, mediaType="callback")
    first_day = workforce.today

    due = workforce.now + timedelta(seconds=5)
    centre.integration.post("/callbacks", {"queue": queue, "number": f"{calls.prefix}901"})
    centre.integration.post(
        "/callbacks", {"queue": queue, "number": f"{calls.prefix}902", "scheduledAt": due.isoformat()}
    )
    call = calls.call(calls.number(queue=queue))
    voicemail = calls.wait_queued(call)["id"]
    call.wait_heard(Tone.PROMPT)
    call.press("2")
    until(lambda: Tone.PHONE in call.heard_tones(), "the invitation to speak")
    spool = calls.stack.directory / "voice/spool/recording"
    until(lambda: any(file.stat().st_size for file in spool.glob("*.ulaw")), "the message to be recorded")
    call.hang_up()
    assert [recording["kind"] for recording in calls.recordings(voicemail)] == ["voicemail"]

    def volumes():
        day = workforce.planner.api.get(
            f"/business-units/{workforce.unit}/intraday", days=2, **{"from": str(first_day)}
        )
        return {series["group"]: sum(series["offered"]) for series in day["groups"]}

    until_equal(volumes, {group: 3})
