"""Recordings in an archive of their own: erasure, backup and restore."""

import shutil

import pytest

from support.api import refused
from support.backups import restore, run_backup
from support.fixtures import own_stack
from support.marker import new_marker, stored_files, traces
from support.quality import path_of
from support.recordings import recordings
from support.stack import Stack
from support.telephony.tones import Tone
from support.waiting import until, until_equal

stack = own_stack(voice=True)


def use_archive(stack, folder):
    with stack.without("apps"):
        file = stack.directory / "apps.yaml"
        file.write_text(file.read_text().replace("\nfiles: {", f'\nfiles: {{archive: {{directory: "{folder}"}}, '))


@pytest.fixture(scope="module", autouse=True)
def archive(stack):
    folder = stack.directory / "apps/files/cold"
    use_archive(stack, folder)
    return folder


def archived_call(ivr, quality, archive, **actions):
    """Returns a call's interaction and the id of its recording, once the file is only in the archive."""
    quality.policy(retain={"archiveAfterDays": 0}, **actions)
    caller = ivr.connect(ivr.number(recording="announce"), ivr.calls.agent("Ann", ivr.queue))
    caller.call.hang_up()
    [recording] = ivr.calls.recordings(caller.id)

    def places():
        files = stored_files(ivr.centre.stack, recording["id"])
        return [archive in file.parents for file in files if file.suffix != ".wav"]

    until_equal(places, [True])
    return quality.interaction(caller.id), recording["id"]


def test_an_erasure_reaches_the_archive_the_exports_and_the_search_index(stack, centre, ivr, quality, archive):
    marker = new_marker()
    ivr.speech.meanings[Tone.CALLER] = marker
    quality.program(provider=ivr.provider)
    interaction, recording = archived_call(ivr, quality, archive, export=True)
    words = [{"text": marker}]
    until_equal(lambda: traces(stack, marker), [".json", "quality_transcripts"])
    until(lambda: ".wav" in [file.suffix for file in stored_files(stack, recording)], "the exported audio")
    assert quality.search(content=words) == [interaction["id"]]

    erasure = centre.admin.delete(f"/customers/{centre.conversation(interaction['conversation'])['customerId']}")
    until_equal(lambda: centre.admin.get(f"/cluster/operations/{erasure['id']}")["state"], "done")

    assert stored_files(stack, recording) == quality.search(content=words) == traces(stack, marker) == []


def test_a_backup_leaves_out_the_archive_and_a_restore_uses_it_again(stack, ivr, quality, archive, tmp_path):
    interaction, recording = archived_call(ivr, quality, archive)
    run_backup(stack, tmp_path, "create", "backup", "--keys", "keys")
    path = f"{path_of(interaction)}/restore"

    with Stack() as new:
        shutil.copy(stack.directory / "apps/secret.key", new.directory / "apps")
        use_archive(new, tmp_path / "archive")
        restore(new, tmp_path)

        assert stored_files(new, recording) == []
        assert "file is missing" in refused(new.admin.request("POST", path), 409)["detail"]
        shutil.copytree(archive, tmp_path / "archive", dirs_exist_ok=True)
        assert new.admin.post(path)["storage"] == "available"
        assert Tone.CALLER in recordings(new.admin, interaction["conversation"], 1)[0].tones()[0]
