"""Finds the acceptance tests of use cases, in Swift and in Python, by reading their names from the sources."""

import re
from dataclasses import dataclass
from pathlib import Path

# The folders that hold one folder for each use case, their source files, and the start of a check's declaration.
SWIFT = ("Tests/Cluster/AcceptanceTests", "*.swift", r"func `{case} check (\d+):")
PYTHON = ("Tests/EndToEnd/*", "test_*.py", r"def test_{case}_check_(\d+)_")


class SelectionError(Exception):
    """A use case or check has no test."""


@dataclass(frozen=True)
class Selection:
    # A regular expression for the ids of the Swift tests, or None if no Swift test is selected.
    swift_filter: str | None
    # Empty if no Python test is selected.
    pytest_arguments: list[str]


def find_checks(root: Path, language: tuple[str, str, str]) -> dict[str, set[str]]:
    """Maps each use case that has tests in the language to the numbers of its checks."""
    folder, sources, declaration = language
    found = {}
    for case in root.glob(f"{folder}/[A-Z][A-Z][0-9][0-9]"):
        if text := "\n".join(path.read_text() for path in case.rglob(sources)):
            found[case.name] = set(re.findall(declaration.format(case=case.name), text))
    return found


def select(root: Path, cases: list[str], checks: list[str]) -> Selection:
    """Selects the given checks of each use case, or all of its tests if `checks` is empty."""
    swift, python = find_checks(root, SWIFT), find_checks(root, PYTHON)
    for case in cases:
        if case not in swift | python:
            raise SelectionError(f"Unknown use case {case}. These have tests: {' '.join(sorted(swift | python))}")
        known = swift.get(case, set()) | python.get(case, set())
        if missing := [check for check in checks if check not in known]:
            listed = " ".join(sorted(known, key=int))
            raise SelectionError(f"{case} has no test for check {missing[0]}. These checks have tests: {listed}")

    def selected(found: dict[str, set[str]]) -> list[str]:
        return [case for case in cases if case in found and (not checks or found[case].intersection(checks))]

    swift_filter = None
    if swift_cases := selected(swift):
        swift_filter = rf"^AcceptanceTests\.({'|'.join(swift_cases)})"
        if checks:
            swift_filter += f".* check ({'|'.join(checks)}):"
    arguments = [str(path.relative_to(root)) for case in selected(python) for path in root.glob(f"{PYTHON[0]}/{case}")]
    if arguments and checks:
        arguments += ["-k", " or ".join(f"_check_{check}_" for check in checks)]
    return Selection(swift_filter, arguments)
