"""A migrated database that no instance has run on. It holds no key and no identity, so all stacks can copy it."""

import fcntl
import hashlib
import json
import os
import shutil
import subprocess
import tempfile
import time
from pathlib import Path

_CACHE = Path(tempfile.gettempdir()) / f"tandem-test-databases-{os.getuid()}"
# Each takes about 70 MB.
_KEPT = 6
# The migrations record the time of the installation.
_LIFETIME_SECONDS = 3600
_MIGRATION_SECONDS = 180


def copy_prepared_database(apps: Path, folder: Path) -> None:
    """Fills the `database.directory` of this `tandem-apps`. An earlier release cannot prepare one, and gets none."""
    _CACHE.mkdir(mode=0o700, exist_ok=True)
    with (_CACHE / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        prepared = _CACHE / _key(apps)
        if not prepared.exists():
            for old in sorted(_CACHE.glob("database-*"), key=os.path.getmtime, reverse=True)[_KEPT - 1 :]:
                old.rename(_emptied(_CACHE / "work"))
            _prepare(apps, _emptied(_CACHE / "work")).rename(prepared)
        if (prepared / "data").exists():
            folder.mkdir(parents=True)
            subprocess.run(["cp", "--archive", prepared / "data", folder], check=True)


def _key(apps: Path) -> str:
    file = apps.stat()
    parts = (apps.resolve(), file.st_size, file.st_ctime_ns, time.time() // _LIFETIME_SECONDS)
    return f"database-{hashlib.sha256(repr(parts).encode()).hexdigest()[:16]}"


def _emptied(folder: Path) -> Path:
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir()
    return folder


def _prepare(apps: Path, folder: Path) -> Path:
    if "--migrate" not in subprocess.run([apps, "--help"], check=True, capture_output=True, text=True).stdout:
        return folder
    # A configuration must name nodes, keys and files, although the migrations use none.
    settings = {
        "cluster": {"nodes": ["http://unused.invalid"]},
        "keys": dict.fromkeys(("signing", "jwks", "secret"), "unused"),
        "files": {"directory": "unused"},
        "database": {"directory": str(folder)},
    }
    (folder / "apps.yaml").write_text(json.dumps(settings))
    command = ["setpriv", "--pdeathsig", "TERM", str(apps), "--config", "apps.yaml", "--migrate"]
    subprocess.run(command, cwd=folder, check=True, timeout=_MIGRATION_SECONDS)
    return folder
