"""A caller is told before a call is transcribed."""

import pytest

from support.telephony.tones import Tone
from support.waiting import until

pytestmark = pytest.mark.voice
NOTICE = "This call may be recorded."


@pytest.mark.parametrize("recording", ["off", "announce"])
def test_a_transcribed_call_has_one_notice(centre, calls, ivr, recording):
    queue = calls.queue(calls={"transcriptionProvider": ivr.provider})
    ivr.speech.meanings[Tone.CALLER] = "My parcel"
    ann = calls.agent("Ann", queue)

    caller = ivr.connect(ivr.number(queue=queue, recording=recording), ann)

    assert caller.heard().count(NOTICE) == 1
    assert ann.call()["transcription"] == "on"
    caller.call.hang_up()
    until(lambda: centre.admin.get(f"{caller.path}/spoken-messages")["items"], "the transcript")
