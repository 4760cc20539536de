"""The cache of builds, which all clones of a user share.

`store` holds finished programs and test bundles by their keys. Optimized ones are built in `tree`, because SwiftPM
compiles everything again when a path changes. The ledger's parts run there too. Quick ones are built in the clone.
"""

import contextlib
import fcntl
import os
import platform
import re
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from testing.compiling import run_build
from testing.runner import ROOT
from testing.snapshot import Snapshot

# Servers that root starts run as other users, who cannot enter root's home.
USUAL_PARENT = "/var/cache" if os.geteuid() == 0 else os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache"
CACHE = Path(os.environ.get("TANDEM_CACHE") or Path(USUAL_PARENT, "tandem-build")).resolve()
TREE = CACHE / "tree"
OPTIMIZED = TREE / ".build-optimized"
QUICK = ROOT / ".build-quick"
FILES = {"programs": ("tandem-node", "tandem-apps", "tandemctl", "tandem-lab"), "tests": ("tandemPackageTests.xctest",)}
# Scripts/build has the compiler's flags.
SOURCES = r"Package\.swift$|Scripts/(build$|Programs/|Servers/)|Sources/(?!.*\.md$|released-layouts\.txt$)"
KEPT_BUILDS = 4


@dataclass(frozen=True)
class Entry:
    """The programs or the test bundle, of one kind of build and one version of the inputs."""

    part: str
    folder: Path

    @classmethod
    def of(cls, snapshot: Snapshot, part: str, is_quick: bool) -> "Entry":
        inputs = SOURCES + r"|Tests/.*\.swift$" * (part == "tests") + "|Scripts/quick-frontend$" * is_quick
        key = snapshot.key(re.compile(inputs).match, os.environ.get("DEBUG_INFO") or "none")
        return cls(part, CACHE / "store" / f"{'quick' if is_quick else 'optimized'}-{part}" / key)

    def exists(self) -> bool:
        return self.folder.exists()

    def store(self, built: Path) -> None:
        """Also stores the packages' licences, which Scripts/install needs. Drops the least recently used entries."""
        self.folder.parent.mkdir(parents=True, exist_ok=True)
        if not self.exists():
            with tempfile.TemporaryDirectory(dir=CACHE) as temporary:
                draft = Path(temporary, "draft")
                for name in FILES[self.part]:
                    link(built / "release" / name, draft / name)
                for folder, _, names in os.walk(built / "checkouts") if self.part == "programs" else []:
                    for path in (Path(folder, name) for name in names if name.startswith(("LICENSE", "NOTICE"))):
                        copy(path, draft / path.relative_to(built))
                draft.rename(self.folder)
        self.folder.touch()
        for old in sorted(self.folder.parent.iterdir(), key=os.path.getmtime)[:-KEPT_BUILDS]:
            shutil.rmtree(old)

    def stamp(self, release: Path) -> Path:
        return release / f"{self.part}.key"

    def is_in(self, release: Path) -> bool:
        stamp, has_files = self.stamp(release), all((release / name).exists() for name in FILES[self.part])
        return has_files and stamp.exists() and stamp.read_text() == self.folder.name

    def deliver(self, release: Path) -> None:
        print(f"== Taking the {self.part} from {self.folder}")
        self.folder.touch()
        self.stamp(release).unlink(missing_ok=True)
        shutil.copytree(self.folder, release, copy_function=copy, dirs_exist_ok=True)
        self.stamp(release).write_text(self.folder.name)


def copy(source: Path | str, target: Path | str) -> None:
    """Replaces the target instead of writing to it, because it may be running."""
    Path(target).parent.mkdir(parents=True, exist_ok=True)
    Path(target).unlink(missing_ok=True)
    shutil.copy(source, target)


def link(source: Path, target: Path) -> None:
    """Spares each edit the copying of the programs. A linker replaces its output, so the target never changes."""
    target.parent.mkdir(parents=True, exist_ok=True)
    try:
        os.link(source, target)
    except OSError:
        copy(source, target)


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


def compile_in(root: Path, *arguments: str) -> None:
    run_build([root / "Scripts/build", "--in-place", *arguments])


def provide_quick(part: str) -> None:
    """Builds incrementally in a clone that has built before. Any other clone takes what the cache has."""
    try:
        entry = Entry.of(Snapshot(ROOT), "tests" if part == "tests" else "programs", is_quick=True)
    except (OSError, subprocess.CalledProcessError):
        print("== Building without the cache, because git cannot read this clone")
        compile_in(ROOT, "--quick", part)
        return
    # SwiftPM's own folder. If it has to build the other part, it then leaves this one in place.
    release = QUICK / f"{platform.machine()}-unknown-linux-gnu/release"
    if not (QUICK / "build.db").exists() and entry.exists():
        if not entry.is_in(release):
            entry.deliver(release)
        if not (QUICK / "release").is_symlink():
            (QUICK / "release").symlink_to(release.relative_to(QUICK))
        return
    entry.stamp(release).unlink(missing_ok=True)
    compile_in(ROOT, "--quick", part)
    # After an edit during the build, nobody knows which version was compiled.
    if part == entry.part and entry == Entry.of(Snapshot(ROOT), part, is_quick=True):
        try:
            entry.store(QUICK)
        except OSError as error:
            print(f"== The build is complete, but could not be stored in {CACHE}: {error}")


def provide_optimized(part: str) -> None:
    """Puts a part of Scripts/build into .build/release."""
    snapshot, release = Snapshot(ROOT), ROOT / ".build/release"
    if release.is_symlink():
        release.unlink()
    entry = Entry.of(snapshot, "tests" if part == "tests" else "programs", is_quick=False)
    is_one_program = part in FILES["programs"]
    if part in ("servers", "programs", "tests", "all") or (is_one_program and entry.exists()):
        if not entry.is_in(release):
            if not entry.exists():
                with tree_with(snapshot):
                    compile_in(TREE, entry.part)
                    entry.store(OPTIMIZED)
            entry.deliver(release)
        if part != "all":
            return
    elif is_one_program:
        entry.stamp(release).unlink(missing_ok=True)
    with tree_with(snapshot):
        compile_in(TREE, part)
        for path in (OPTIMIZED / "release").glob("bench-*" if part == "all" else part):
            if path.is_file():
                copy(path, release / path.name)


def has_all(snapshot: Snapshot, is_quick: bool) -> bool:
    return all(Entry.of(snapshot, part, is_quick).exists() for part in FILES)


def can_try_optimized() -> bool:
    """Returns whether the optimized build is stored, or is incremental and has a stored quick one to fall back on."""
    snapshot = Snapshot(ROOT)
    is_incremental = OPTIMIZED.is_dir() and any(CACHE.glob("store/optimized-programs/*"))
    return has_all(snapshot, is_quick=False) or (is_incremental and has_all(snapshot, is_quick=True))
