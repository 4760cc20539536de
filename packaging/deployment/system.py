"""Commands, files and waiting, with errors that an operator can act on."""

import contextlib
import json
import os
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import TypeVar

LIBRARY = Path(__file__).resolve().parents[2]
PREFIX = LIBRARY.parents[1]
TANDEMCTL = PREFIX / "bin/tandemctl"
ETC = Path("/etc/tandem")
STATE = Path("/var/lib/tandem")
READY_SECONDS = 180

Result = TypeVar("Result")


class Failure(Exception):
    """Ends the program with a message."""


def run(*command: object, stdin: str = "") -> str:
    """Returns the command's standard output. A failure has its standard error and the end of its output."""
    result = subprocess.run(list(map(str, command)), input=stdin, capture_output=True, text=True, check=False)
    if result.returncode != 0:
        raise Failure(
            (result.stdout[-1000:] + result.stderr).strip() or f"{command[0]} ended with {result.returncode}."
        )
    return result.stdout


def succeeds(*command: object) -> bool:
    try:
        run(*command)
    except Failure:
        return False
    return True


def curl(url: str, authority: Path, *options: object, token: str = "") -> str:
    fixed = ["--silent", "--show-error", "--globoff", "--noproxy", "*", "--max-time", "10"]
    # Other users can read a command's arguments.
    header = f"Authorization: Bearer {token}" if token else ""
    return run("curl", *fixed, "--cacert", authority, "--header", "@-", *options, url, stdin=header)


def is_ready(url: str, authority: Path = ETC / "authority.pem") -> bool:
    try:
        curl(f"{url}/readyz", authority, "--fail")
    except Failure:
        return False
    return True


@contextlib.contextmanager
def token_file(keys: Path) -> Iterator[Path]:
    """Yields new tokens that the key in this folder has signed, because tokens.json may have expired."""
    with tempfile.TemporaryDirectory() as scratch:
        tokens = Path(scratch, "tokens.json")
        run(TANDEMCTL, "certs", "tokens", "--dir", keys, "--days", 7, "--out", tokens)
        yield tokens


def admin_token(keys: Path) -> str:
    with token_file(keys) as tokens:
        return str(json.loads(tokens.read_text())["admin"])


def retry(action: Callable[[], Result], goal: str, seconds: int = READY_SECONDS) -> Result:
    """Repeats an action until it raises no Failure, for a limited time."""
    deadline = time.monotonic() + seconds
    while True:
        try:
            return action()
        except Failure as failure:
            if time.monotonic() > deadline:
                raise Failure(f"Waited {seconds} s for {goal}: {failure}") from None
        time.sleep(1)


def write(path: Path, content: str | bytes, mode: int = 0o600, group: str | None = None, backup: bool = False) -> bool:
    """Replaces a file atomically and durably, and returns whether it changed. A backup is named NAME~."""
    data = content.encode() if isinstance(content, str) else content
    if path.exists() and path.read_bytes() == data:
        return False
    if backup and path.exists():
        write(path.with_name(path.name + "~"), path.read_bytes())
    draft = path.with_name(f".{path.name}.partial")
    draft.unlink(missing_ok=True)
    with open(os.open(draft, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "wb") as file:
        file.write(data)
        file.flush()
        if group:
            shutil.chown(draft, group=group)
        os.fchmod(file.fileno(), mode)
        os.fsync(file.fileno())
    draft.replace(path)
    run("sync", path.parent)
    return True


def create_user(name: str, home: Path) -> None:
    if not succeeds("getent", "passwd", name):
        run("useradd", "--system", "--user-group", "--home-dir", home, "--shell", "/usr/sbin/nologin", name)
    create_folder(home, name)


def create_folder(path: Path, owner: str) -> None:
    run("install", "-d", "-o", owner, "-g", owner, "-m", "700", path)


def run_program(name: str, main: Callable[[], None]) -> None:
    try:
        main()
    except (Failure, OSError, UnicodeError) as failure:
        sys.exit(f"{name}: {failure}")
    except KeyboardInterrupt:
        sys.exit(f"{name}: Interrupted. Run the same command again to continue.")
