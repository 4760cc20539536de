"""The archive, the export and the deletion of a call's recording."""

import io
import json
import wave

from support.api import refused
from support.fixtures import own_stack
from support.marker import stored_files
from support.quality import path_of
from support.recorded_calls import exported_files, recorded_call
from support.recordings import listed, recordings
from support.telephony.tones import Tone
from support.waiting import until

stack = own_stack(test_clock=True, voice=True)


def test_an_export_has_the_recording_and_its_transcript(stack, centre, calls, ivr, quality):
    ivr.speech.meanings = {Tone.CALLER: "Where is my parcel?"}
    quality.program(provider=ivr.provider)
    quality.policy(export=True)

    conversation, recording = recorded_call(ivr, calls.agent("Ann", ivr.queue))

    def complete_description():
        found = [json.loads(file.read_text()) for file in exported_files(stack, conversation) if file.suffix == ".json"]
        return next((each for each in found if each["files"] and each["transcript"]), None)

    description = until(complete_description, "the export")
    assert description["interaction"]["conversation"] == conversation
    assert {(line["speaker"], line["text"]) for line in description["transcript"]} == {
        ("customer", "Where is my parcel?")
    }
    [file] = stored_files(stack, description["files"][0]["name"])
    assert file.read_bytes() == centre.admin.request("GET", recording.path).content
    with wave.open(io.BytesIO(file.read_bytes())) as audio:
        assert (audio.getnchannels(), audio.getnframes()) == (2, len(recording.tracks[0]))
    assert len(exported_files(stack, conversation)) == 2
    assert ("policy", "export", False) in quality.audit(conversation)


def test_a_recording_is_archived_restored_archived_again_and_deleted(stack, centre, calls, ivr, quality):
    quality.policy(retain={"days": 30, "archiveAfterDays": 2})
    conversation, recording = recorded_call(ivr, calls.agent("Ann", ivr.queue))
    interaction, eve = quality.interaction(conversation), quality.evaluator()
    restore = f"{path_of(interaction)}/restore"

    stack.advance(hours=49)
    quality.wait_for(interaction, "storage", "archived")
    assert "Restore it first" in refused(eve.api.request("GET", recording.path), 409)["detail"]

    assert eve.api.post(restore)["storage"] == "available"
    assert recordings(eve.api, conversation, 1)[0].tracks == recording.tracks

    stack.advance(hours=7 * 24 + 1)
    quality.wait_for(interaction, "storage", "archived")
    assert stored_files(stack, recording.details["id"])

    stack.advance(hours=21 * 24)
    quality.wait_for(interaction, "storage", "deleted")
    assert listed(centre.admin, conversation) == stored_files(stack, recording.details["id"]) == []
    refused(eve.api.request("POST", restore), 409)
    assert [entry for entry in quality.audit(conversation) if entry[0] != "test"] == [
        ("policy", "archive", False),
        (eve.id, "play", True),
        (eve.id, "restore", False),
        (eve.id, "play", False),
        ("policy", "archive", False),
        ("policy", "delete", False),
    ]
