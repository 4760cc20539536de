"""Recordings in an archive of their own: erasure, backup, restore and stalled instances."""

import contextlib
import shutil

import psutil
import pytest

from support.api import refused
from support.backups import restore, run_backup
from support.feed import database_url, sql
from support.fixtures import own_stack
from support.marker import new_marker, stored_files, traces
from support.postgres_session import PostgresSession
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
    until_equal(lambda: traces(stack, marker), [".json", "quality_transcripts", "search_conversations"])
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


@contextlib.contextmanager
def stalled_before_deleting(stack, recording, kind, key, cause):
    """Runs a job after the statement `cause`. It locks the recording, stalls, and loses its transaction.

    The block stands for another instance. Afterwards the job resumes.
    """
    apps = stack.process("apps")
    with contextlib.ExitStack() as stall:
        with PostgresSession(database_url(stack)) as gate:
            gate.execute(f"BEGIN; SELECT FROM recordings WHERE id = '{recording}' FOR UPDATE")
            schedule = f"INSERT INTO jobs (kind, key, run_at) VALUES ('{kind}', '{key}', now())"
            again = "(kind, key) WHERE state = 'pending' DO UPDATE SET run_at = now(), revision = jobs.revision + 1"
            sql(stack, f"{cause}; {schedule} ON CONFLICT {again}")
            blocked = f"SELECT pid FROM pg_stat_activity WHERE {gate.pid} = ANY(pg_blocking_pids(pid))"
            [pid] = until(lambda: sql(stack, blocked), "the job to reach the recording")
            apps.suspend()
            stall.callback(apps.resume)
            until_equal(apps.status, psutil.STATUS_STOPPED)
        until(lambda: sql(stack, f"SELECT state FROM pg_stat_activity WHERE pid = {pid}") != ["active"], "the lock")
        sql(stack, f"SELECT pg_terminate_backend({pid})")
        yield
    stack.wait_until_ready()


def settled_call(stack, ivr, quality, archive):
    """Like `archived_call`, once the job that deletes the other copy has ended."""
    interaction, recording = archived_call(ivr, quality, archive)
    until_equal(lambda: sql(stack, "SELECT key FROM jobs WHERE kind = 'recordings.tidy'"), [])
    return interaction["id"], recording


def test_a_stalled_instance_does_not_delete_a_recording_that_was_protected_meanwhile(stack, ivr, quality, archive):
    id, recording = settled_call(stack, ivr, quality, archive)
    [file] = stored_files(stack, recording)
    expiry = f"UPDATE quality_interactions SET delete_at = now() WHERE id = {id}"

    with stalled_before_deleting(stack, recording, "quality.interaction", id, expiry):
        sql(stack, f"UPDATE quality_interactions SET protection = 'Dispute' WHERE id = {id}")

    until_equal(lambda: sql(stack, f"SELECT is_held FROM quality_interactions WHERE id = {id}"), ["t"])
    assert file.exists()


def test_a_stalled_instance_does_not_delete_a_recording_that_was_restored_meanwhile(stack, ivr, quality, archive):
    id, recording = settled_call(stack, ivr, quality, archive)
    [archived] = stored_files(stack, recording)
    restored = archive.parent / recording[-2:] / recording
    no_archiving = f"UPDATE quality_interactions SET archive_at = NULL WHERE id = {id}"

    with stalled_before_deleting(stack, recording, "recordings.tidy", recording, no_archiving):
        shutil.copy(archived, restored)
        sql(stack, f"UPDATE recordings SET is_archived = false WHERE id = '{recording}'")

    until_equal(lambda: stored_files(stack, recording), [restored])
