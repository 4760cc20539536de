"""A part of the tests, which runs and is recorded as a whole."""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path

from testing import ledger, steps
from testing.runner import Step
from testing.snapshot import Snapshot

# The kinds of files that count only for some parts, as regular expressions for the start of a path.
PAGES = r"docs/|(?!Tests/).*\.md$"
APPLICATIONS = r"(Sources/Apps|web|languages|models|packaging|samples)/(?!.*\.md$)"
SWIFT_TESTS = r"Tests/(Cluster|Apps|TidyTests|Fuzz|Mutants)/"
PYTHON_TESTS = r"Tests/(EndToEnd|Installation)/(.*/)?test_\w+\.py$|Tests/(Script|Web)Tests/"
STACK_SUPPORT = r"Tests/EndToEnd/(?!(.*/)?test_\w+\.py$)"
HOST_SUPPORT = r"Tests/Installation/(?!test_)"
CHAOS = r"chaos/(?!clock\.c$|.*\.md$)"
BENCHMARKS = r"Benchmarks/(?!.*\.md$)"
KINDS = [PAGES, APPLICATIONS, SWIFT_TESTS, PYTHON_TESTS, STACK_SUPPORT, HOST_SUPPORT, CHAOS, BENCHMARKS]
CLASSIFIED = re.compile("|".join(KINDS))

TOOLS = steps.setup("test")
PROGRAMS = steps.build("programs")
BUNDLE = steps.build("tests")
WEB = steps.build("web")
STACK = (TOOLS, PROGRAMS, WEB)


@dataclass(frozen=True)
class Run:
    """The circumstances of one attempt."""

    seed: int
    # The clone whose ledger is used.
    clone: Path
    # The file for the times of end-to-end modules.
    times_file: Path


@dataclass(frozen=True)
class Part:
    name: str
    # Returns the steps, in order. Those in a list run at the same time.
    plan: Callable[[Run], Sequence[Step | list[Step]]]
    # Set-up and builds, which do not count as the part's time.
    needs: Sequence[Step]
    # The kinds of files that the part reads. A file of no kind counts for every part.
    reads: Sequence[str]
    # The test files that it runs.
    files: Sequence[str] = ()
    # Whether the quick build is enough for it.
    runs_on_any_build: bool = False

    def key(self, snapshot: Snapshot) -> str:
        read = re.compile("|".join([*self.reads, *map(re.escape, self.files)]) or "(?!)")

        def is_input(path: str) -> bool:
            return not path.startswith(ledger.FOLDER) and bool(read.match(path) or not CLASSIFIED.match(path))

        return snapshot.key(is_input)


def in_order(*chosen: Step | list[Step]) -> Callable[[Run], Sequence[Step | list[Step]]]:
    """Returns a plan that is the same in every run."""
    return lambda _: chosen
