"""Chooses the order in which CI spends its remaining time on end-to-end tests."""

import hashlib
import subprocess
import tomllib
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

END_TO_END = "Tests/EndToEnd"
# Without a base, the commits within this time before the newest count as recent.
RECENT_SECONDS = 4 * 3600
# More files than fit in the time. The others rotate, even after a change to every area.
CHANGED_LIMIT = 60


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
    def folders(table: Mapping[str, str], **parents: str) -> tuple[str, ...]:
        return tuple(f"{parent}/{name}/" for key, parent in parents.items() for name in table.get(key, "").split())

    return [
        Area(folders(table, core="Sources", apps="Sources/Apps", web="web/src"), folders(table, tests=END_TO_END))
        for table in tomllib.loads((root / END_TO_END / "areas.toml").read_text()).values()
    ]


def find_test_files(root: Path) -> list[str]:
    return sorted(str(path.relative_to(root)) for path in (root / END_TO_END).rglob("test_*.py"))


def git(root: Path, *arguments: str) -> str:
    return subprocess.run(["git", *arguments], cwd=root, check=True, stdout=subprocess.PIPE, text=True).stdout.strip()


def recent_changes(root: Path, base: str | None) -> Counter[str]:
    """Returns the number of lines that the commits after `base`, or the recent ones, changed in each file."""
    newest = int(git(root, "log", "-1", "--format=%ct"))
    commits = f"{base}..HEAD" if base else f"--max-age={newest - RECENT_SECONDS}"
    lines: Counter[str] = Counter()
    for row in filter(None, git(root, "log", "--numstat", "--no-renames", "--format=", commits, "--").splitlines()):
        added, removed, path = row.split("\t")
        lines[path] += 1 if added == "-" else int(added) + int(removed)
    return lines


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
