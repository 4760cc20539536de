"""The cache of optimized builds, which all clones of a user share.

`programs/KEY` holds finished programs. `tree` is the one folder in which they are built: SwiftPM compiles everything
again when a path changes. The ledger's parts run there too.
"""

import contextlib
import fcntl
import os
import re
import shutil
import subprocess
from collections.abc import Iterator
from pathlib import Path

from testing.runner import ROOT
from testing.snapshot import Snapshot

# Servers that root starts run as other users, who cannot enter root's home.
USUAL_PARENT = "/var/cache" if os.geteuid() == 0 else os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache"
CACHE = Path(os.environ.get("TANDEM_CACHE") or Path(USUAL_PARENT, "tandem-build")).resolve()
TREE = CACHE / "tree"
STORE = CACHE / "programs"
BUILT = TREE / ".build-optimized"
DELIVERED = ROOT / ".build/release"
PROGRAMS = ("tandem-node", "tandem-apps", "tandemctl", "tandem-lab")
# Scripts/build has the compiler's flags.
INPUTS = re.compile(r"Package\.swift$|Scripts/(build$|Programs/|Servers/)|Sources/(?!.*\.md$)")
KEPT_BUILDS = 5


def programs_key(snapshot: Snapshot) -> str:
    return snapshot.key(INPUTS.match, os.environ.get("DEBUG_INFO") or "none")


def is_warm() -> bool:
    """Returns whether an optimized build has finished here, so that the next is incremental."""
    return any(STORE.glob("*")) and BUILT.is_dir()


@contextlib.contextmanager
def tree_with(snapshot: Snapshot) -> Iterator[None]:
    """Puts the snapshot into the tree, and keeps other clones out until the block ends."""
    if ROOT == TREE:
        # The process that has started this one holds the lock.
        yield
        return
    CACHE.mkdir(parents=True, exist_ok=True)
    with (CACHE / "lock").open("w") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            print(f"== Waiting for the build or the tests that run in {TREE}", flush=True)
            fcntl.flock(lock, fcntl.LOCK_EX)
        os.set_inheritable(lock.fileno(), True)
        snapshot.check_out(TREE)
        yield


def provide(part: str) -> None:
    """Puts a part of Scripts/build into .build/release."""
    snapshot = Snapshot(ROOT)
    if DELIVERED.is_symlink():
        DELIVERED.unlink()
    DELIVERED.mkdir(parents=True, exist_ok=True)
    if part in ("servers", "programs", "all") or (part in PROGRAMS and (STORE / programs_key(snapshot)).exists()):
        provide_programs(snapshot)
        if part != "all":
            return
    elif part in PROGRAMS:
        (DELIVERED / "key").unlink(missing_ok=True)
    # These are not stored. The test bundle, for one, reads its data from the tree, which must then have this snapshot.
    with tree_with(snapshot):
        build(part)
        for path in (BUILT / "release").glob({"all": "bench-*", "tests": "*.xctest"}.get(part, part)):
            if path.is_file():
                copy(path, DELIVERED / path.name)


def provide_programs(snapshot: Snapshot) -> None:
    key = programs_key(snapshot)
    stored, stamp = STORE / key, DELIVERED / "key"
    if stamp.exists() and stamp.read_text() == key and all((DELIVERED / name).exists() for name in PROGRAMS):
        print(f"== The optimized programs {key} are up to date")
        return
    if stored.exists():
        print(f"== Taking the optimized programs {key} from {CACHE}")
    else:
        with tree_with(snapshot):
            if not stored.exists():
                build("programs")
                store(stored)
    stored.touch()
    stamp.unlink(missing_ok=True)
    shutil.rmtree(DELIVERED / "checkouts", ignore_errors=True)
    shutil.copytree(stored, DELIVERED, copy_function=copy, dirs_exist_ok=True)
    stamp.write_text(key)


def build(part: str) -> None:
    subprocess.run([TREE / "Scripts/build", "--in-cache", part], check=True)


def store(folder: Path) -> None:
    """Stores the programs with the licences of their packages, which Scripts/install needs. Drops the least used."""
    draft = CACHE / "draft"
    shutil.rmtree(draft, ignore_errors=True)
    for name in PROGRAMS:
        copy(BUILT / "release" / name, draft / name)
    for path in (BUILT / "checkouts").rglob("*"):
        if path.name.startswith(("LICENSE", "NOTICE")) and path.is_file():
            copy(path, draft / path.relative_to(BUILT))
    STORE.mkdir(exist_ok=True)
    draft.rename(folder)
    for old in sorted(STORE.iterdir(), key=os.path.getmtime)[:-KEPT_BUILDS]:
        shutil.rmtree(old)


def copy(source: Path | str, target: Path | str) -> None:
    """Replaces the target instead of writing to it, because it may be running."""
    Path(target).parent.mkdir(parents=True, exist_ok=True)
    Path(target).unlink(missing_ok=True)
    shutil.copy(source, target)
