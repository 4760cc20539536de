"""`tandemctl backup run`: encryption, retention, the recorded results, and the key files of several machines."""

import gzip
import shutil
import subprocess
from pathlib import Path

import pytest

from support.api import Json
from support.backups import run_backup
from support.centre import Centre
from support.fixtures import own_stack
from support.lost_archives import FIRST_FILE, has_gap, long_journey
from support.processes import program
from support.stack import Stack
from support.tandemctl import Tandemctl
from support.waiting import until, until_equal

stack = own_stack()

OLD = "tandem-2020-01-01T000000Z.age"
# The years since these backups look like a step of the clock, so only the 20 days after OLD count.
KEPT = [f"tandem-2020-01-{day}T000000Z.age{suffix}" for day in (11, 21) for suffix in ("", ".applications")]


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    for name in ("backup.key", "other.key"):
        subprocess.run(["age-keygen", "-o", tmp_path / name], check=True, capture_output=True)
    return tmp_path


def backup(folder: Path, *arguments: str, key: str = "backup.key", status: int = 0) -> str:
    """Runs without any token."""
    command = [str(program("tandemctl")), "backup", *arguments, "--identity", key]
    result = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    assert result.returncode == status, result.stderr
    return result.stdout + result.stderr


def run(stack: Stack, folder: Path, machine: str, *flags: str, key: str = "backup.key", status: int = 0) -> str:
    server = ["--server", stack.url, "--signing-key", str(stack.directory / "certs/tokens.key")]
    return backup(folder, "run", machine, "--name", machine, *server, *flags, key=key, status=status)


def recorded(stack: Stack, machine: str) -> Json:
    return next(item for item in stack.admin.get("/backup-runs")["items"] if item["id"] == machine)


def test_a_scheduled_backup_is_standard_age_and_restores(stack: Stack, centre: Centre, folder: Path) -> None:
    chat = centre.chat()
    chat.add_note("A confidential note")
    file = chat.send_file("invoice.pdf", b"%PDF-invoice")

    assert "verified" in run(stack, folder, "a")
    assert "No backup is due" in run(stack, folder, "a")

    keys, cluster, applications = files = sorted(folder.glob("a/[!.]*"))
    assert {(path.read_bytes()[:21], path.stat().st_mode & 0o777) for path in files} == {
        (b"age-encryption.org/v1", 0o600)
    }
    packed = subprocess.check_output(["age", "-d", "-i", folder / "backup.key", applications])
    assert b"A confidential note" in gzip.decompress(packed)
    assert recorded(stack, "a")["bytes"] == cluster.stat().st_size + applications.stat().st_size
    source = ["a", "--keys", str(keys)]
    with Stack() as new:
        assert "--identity" in run_backup(new, folder, "restore", *source, "--yes", status=1)
        restore = ["restore", *source, "--yes", "--identity", "backup.key"]
        assert "another cluster" in run_backup(new, folder, *restore, "--applications-only", status=1)
        run_backup(new, folder, *restore)
        assert new.admin.request("GET", f"{chat.path}/files/{file}").content == b"%PDF-invoice"
        assert "another cluster" in run(new, folder, "a", "--now", status=1)

    assert "is complete" in backup(folder, "verify", *source)
    assert "not its key" in backup(folder, "verify", *source, key="other.key", status=1)
    whole = applications.read_bytes()
    for damaged in (whole[:-1], whole[:-50] + bytes([whole[-50] ^ 1]) + whole[-49:]):
        applications.write_bytes(damaged)
        assert "damaged" in backup(folder, "verify", *source, status=1)


def test_a_failure_is_recorded_and_only_a_success_deletes_old_backups(stack: Stack, folder: Path) -> None:
    (folder / "bad.key").write_text("no key")
    assert "cannot be encrypted" in run(stack, folder, "a", key="bad.key", status=1)
    assert list(folder.glob("a/[!.]*")) == []
    run(stack, folder, "a")
    [newest] = folder.glob("a/tandem-*.age")
    for name in (OLD, f"{OLD}.applications", "mine.age", *KEPT):
        shutil.copy(newest, folder / "a" / name)

    run(stack, folder, "a", "--now", key="other.key", status=1)
    assert "not its key" in run_backup(stack, folder, "status")
    assert recorded(stack, "a")["succeededAt"]
    assert (folder / "a" / OLD).exists()

    run(stack, folder, "a")
    assert recorded(stack, "a").keys() & {"error", "failedAt"} == {"failedAt"}
    assert {path.name for path in folder.glob("a/*.age*")} == {
        "keys.age",
        "mine.age",
        *KEPT,
        newest.name,
        f"{newest.name}.applications",
    }
    assert "--keep-days" in run(stack, folder, "a", "--keep-days", "0", status=2)


def test_a_backup_without_its_files_fails_until_they_are_back(stack: Stack, centre: Centre, folder: Path) -> None:
    [file] = stack.directory.glob(f"apps/files/??/{centre.chat().send_file('scan.pdf', b'%PDF-')}")
    shutil.move(file, folder / "away")

    assert "The file store lacks 1 of" in run(stack, folder, "a", status=1)
    assert {path.name for path in folder.glob("a/*.age")} == {"keys.age", "missing-files.age"}

    shutil.move(folder / "away", file)
    assert "verified" in run(stack, folder, "a")
    assert list(folder.glob("a/missing*")) == []


def test_an_erasure_waits_for_the_key_file_of_every_machine(stack: Stack, centre: Centre, folder: Path) -> None:
    customer = centre.customer("Zoe")
    for machine in "abc":
        run(stack, folder, machine)
    erasure = f"/cluster/operations/{centre.admin.delete(f'/customers/{customer}')['id']}"
    until_equal(lambda: stack.admin.get(erasure)["state"], "awaitingBackup")

    run(stack, folder, "a")
    run_backup(stack, folder, "forget", "c")
    run_backup(stack, folder, "keys", "manual-keys")
    assert stack.admin.get(erasure)["state"] == "awaitingBackup"

    run(stack, folder, "b")
    until_equal(lambda: stack.admin.get(erasure)["state"], "done")


def test_a_backup_with_a_gap_is_kept_and_reported_and_the_last_whole_one_does_not_expire(folder: Path) -> None:
    with Stack() as stack:
        journey = long_journey(stack.admin)
        [file] = until(lambda: list(stack.directory.glob(f"data/**/archive/*/{FIRST_FILE}")), "the journey's file")
        file.unlink()
        until(lambda: has_gap(stack.admin, journey), "the replacement")

        assert "lacks data" in run(stack, folder, "a", status=1)
        [gaps] = folder.glob("a/*.unreadable")
        [gap] = gaps.read_text().split()
        assert gap.startswith("journeys/") and gap in recorded(stack, "a")["error"]
        assert gap in backup(folder, "verify", "a", "--keys", "a/keys.age", status=1)

        expired = "tandem-2019-12-31T000000Z.age"
        for name in (expired, f"{expired}.applications", OLD, f"{OLD}.applications", *KEPT):
            (folder / "a" / name).touch()
        for name in KEPT[::2]:
            shutil.copy(gaps, folder / "a" / f"{name}.unreadable")
        assert "No backup is due" in run(stack, folder, "a", status=1)
        assert {path.name for path in folder.glob("a/tandem-*.age")} == {OLD, *KEPT[::2], gaps.stem}

        path, _, seconds = gap.rpartition("/")
        gaps.write_text(f"{path}/{int(seconds) - 8 * 86_400}\n")
        assert "No backup is due" in run(stack, folder, "a")


@pytest.mark.parametrize("arguments", [("create", "backup", "--keys", "keys"), ("keys", "keys")])
def test_nothing_is_written_without_encryption_unless_that_is_asked_for(
    stack: Stack, tmp_path: Path, arguments: tuple[str, ...]
) -> None:
    ctl = Tandemctl(tmp_path, stack.url, stack.token("admin"))

    assert "--identity" in ctl("backup", *arguments, status=2)
    assert "Choose --identity or" in ctl("backup", *arguments, "--identity", "key", "--unencrypted", status=2)
    assert list(tmp_path.iterdir()) == []
