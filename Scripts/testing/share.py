"""Chooses the order in which CI spends its remaining time on end-to-end tests."""

import hashlib
import re
import subprocess
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

END_TO_END = "Tests/EndToEnd"
# Without a base, the commits within this time before the newest count as recent.
RECENT_SECONDS = 4 * 3600
# More files than fit in the time. The others rotate, even after a change to every area.
CHANGED_LIMIT = 60
# An area's tests cover the folders of the same name in Sources/Apps and web/src/features, and these.
OTHER_SOURCES = {
    "cluster": ["Sources/Base", "Sources/Domain", "Sources/Lab", "Sources/Node", "Sources/Platform"],
    "core": [
        "Sources/Apps/Assembly",
        "Sources/Apps/Libraries",
        "Sources/Apps/tandem-apps",
        "web/src/app",
        "web/src/shared",
    ],
    "tools": ["Sources/Client"],
    "website": ["web/src/site"],
}


@dataclass(frozen=True)
class Area:
    # Both are folders below the project's root, with a slash at the end.
    sources: tuple[str, ...]
    tests: tuple[str, ...]


@dataclass(frozen=True)
class Share:
    """All test files, in two lists that are each in the order to run them."""

    changed: list[str]
    rotating: list[str]


def read_areas(root: Path) -> list[Area]:
    areas = []
    for name in sorted({Path(file).relative_to(END_TO_END).parts[0] for file in find_test_files(root)}):
        sources = [f"Sources/Apps/{name.title()}", f"web/src/features/{name}", *OTHER_SOURCES.get(name, [])]
        areas.append(Area(tuple(f"{folder}/" for folder in sources), (f"{END_TO_END}/{name}/",)))
    return areas


def find_test_files(root: Path) -> list[str]:
    return sorted(str(path.relative_to(root)) for path in (root / END_TO_END).rglob("test_*.py"))


def git(root: Path, *arguments: str) -> str:
    return subprocess.run(["git", *arguments], cwd=root, check=True, stdout=subprocess.PIPE, text=True).stdout.strip()


def recent_changes(root: Path, base: str | None) -> Counter[str]:
    """Returns the number of lines that the commits after `base`, or the recent ones, changed in each file."""
    newest = int(git(root, "log", "-1", "--format=%ct"))
    commits = f"{base}..HEAD" if base else f"--max-age={newest - RECENT_SECONDS}"
    lines: Counter[str] = Counter()
    log = git(root, "log", "--numstat", "-z", "--find-renames", "-l0", "--format=", commits, "--")
    # A moved file has two paths, of which the second is the new one.
    for added, removed, path in re.findall(r"(\d+|-)\t(\d+|-)\t(?:\0[^\0]+\0)?([^\0]+)", log):
        lines[path] += 1 if added == "-" else int(added) + int(removed)
    return +lines


def choose(files: Sequence[str], areas: Sequence[Area], changes: Counter[str], commit: str) -> Share:
    """Puts changed test files first, then those of changed areas, which take turns. The commit shuffles the rest."""
    shuffled = sorted(files, key=lambda file: hashlib.sha256(f"{commit} {file}".encode()).digest())
    turns = {file: 0 for file in shuffled if changes[file]}
    for area in areas:
        if any(path.startswith(area.sources) for path in changes):
            waiting = [file for file in shuffled if file.startswith(area.tests) and file not in turns]
            turns |= {file: turn for turn, file in enumerate(waiting, start=1)}
    changed = sorted(turns, key=lambda file: (turns[file], -changes[file]))[:CHANGED_LIMIT]
    return Share(changed, rotating=[file for file in shuffled if file not in changed])
