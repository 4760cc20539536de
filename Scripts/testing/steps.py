"""Steps that Scripts/test and Scripts/acceptance share."""

import dataclasses
from collections.abc import Sequence

from testing.runner import Step

ACCEPTANCE = r"^AcceptanceTests\."
# These suites start several nodes each, and run apart from those that start one.
CLUSTER_ACCEPTANCE = r"^AcceptanceTests\.(GrowthTests|BackupTests|[A-Z0-9]*ClusterTests)/"
# The slowest tests in those suites. `make test` leaves them to `make test-full`.
SLOW_ACCEPTANCE = (
    r"^AcceptanceTests\.(GrowthTests/|BackupTests/|CE43ClusterTests/.*check 15"
    r"|CE05ClusterTests/.*(whose archive is damaged|one of two nodes is emptied|though a node was away))"
)
BUILD_LIMIT_SECONDS = 90 * 60
ALL_END_TO_END_LIMIT_SECONDS = 180 * 60


def build(*parts: str) -> Step:
    return Step(
        f"Build {', '.join(parts)}", ["Scripts/build", *parts], is_build=True, limit_seconds=BUILD_LIMIT_SECONDS
    )


def swift_tests(
    name: str,
    only: str = ".",
    skip: Sequence[str] = (),
    configuration: str = "release",
    width: int = 8,
    environment: dict[str, str] | None = None,
) -> Step:
    """Runs the tests whose ids match `only`, at most `width` at a time, so that they do not starve each other.

    The bundle is started directly because `swift test` uses other compiler flags and would rebuild everything.
    """
    command = [f".build/{configuration}/tandemPackageTests.xctest", "--testing-library", "swift-testing"]
    command += ["--filter", only, *(argument for pattern in skip for argument in ("--skip", pattern))]
    variables = {"SWT_EXPERIMENTAL_MAXIMUM_PARALLELIZATION_WIDTH": str(width), **(environment or {})}
    return Step(name, command, variables, report_option="--xunit-output")


def pytest(name: str, *arguments: str) -> Step:
    return Step(name, [".build/venv/bin/pytest", "--verbose", *arguments], report_option="--junitxml")


def end_to_end(name: str, markers: str) -> Step:
    """Runs the tests that match a marker expression, or all if it is empty, in two workers with stacks of their own.

    A module stays in one worker. Modules keep their order, which starts the long acceptance checks first.
    """
    return pytest(name, "Tests/EndToEnd", "-m", markers, "-n", "2", "--dist", "loadfile", "--no-loadscope-reorder")


def swift_acceptance(skip: Sequence[str] = ()) -> list[Step]:
    return [
        swift_tests("Acceptance in Swift, one node", ACCEPTANCE, skip=[CLUSTER_ACCEPTANCE]),
        swift_tests("Acceptance in Swift, several nodes", CLUSTER_ACCEPTANCE, skip),
    ]


def all_acceptance() -> list[Step]:
    whole = dataclasses.replace(end_to_end("End-to-end tests", ""), limit_seconds=ALL_END_TO_END_LIMIT_SECONDS)
    return [*swift_acceptance(), whole]
