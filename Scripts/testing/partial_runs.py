"""A pytest plugin for runs that have a time limit, or that continue after an interruption.

Tests that do not run are reported as skipped with a fixed reason, which `testing.results` counts apart.
"""

import json
import time
from collections.abc import Sequence
from pathlib import Path

import pytest

from testing.results import LEFT_OUT, PASSED_EARLIER


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--start-until", type=float, metavar="UNIX_TIME", help="start no test after this time")
    parser.addoption("--journal", type=Path, help="record outcomes in this file, and keep those that it has")


def pytest_configure(config: pytest.Config) -> None:
    if path := config.getoption("journal"):
        config.pluginmanager.register(Journal(path, is_writer=not hasattr(config, "workerinput")))


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup(item: pytest.Item) -> None:
    deadline = item.config.getoption("start_until")
    if deadline is not None and time.time() > deadline:
        pytest.skip(LEFT_OUT)


@pytest.hookimpl(tryfirst=True)
def pytest_report_teststatus(report: pytest.TestReport) -> tuple[str, str, str] | None:
    """Keeps the tests that did not run out of the list of skipped ones."""
    for reason in (LEFT_OUT, PASSED_EARLIER):
        if report.skipped and reason in str(report.longrepr):
            return reason, "", ""
    return None


class Journal:
    """Repeats no module that had finished. A failed test stays failed, so that resuming is not a retry."""

    def __init__(self, path: Path, is_writer: bool) -> None:
        self.path = path
        self.is_writer = is_writer
        self.outcomes: dict[str, str] = {}
        self.unfinished_modules: set[Path] = set()
        lines = path.read_text().splitlines() if path.exists() else []
        # An interruption can cut a line short.
        records = [json.loads(line) for line in lines if line.endswith('"}')]
        self.earlier = {record["test"]: record["outcome"] for record in records}

    @pytest.hookimpl(trylast=True)
    def pytest_collection_modifyitems(self, items: Sequence[pytest.Item]) -> None:
        self.unfinished_modules = {item.path for item in items if item.nodeid not in self.earlier}

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_setup(self, item: pytest.Item) -> None:
        outcome = self.earlier.get(item.nodeid)
        if outcome == "failed":
            pytest.fail("The test failed before the interruption.", pytrace=False)
        if outcome == "passed" and item.path not in self.unfinished_modules:
            pytest.skip(PASSED_EARLIER)

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        if not report.passed and PASSED_EARLIER not in str(report.longrepr):
            self.outcomes[report.nodeid] = report.outcome
        if self.is_writer and (report.failed or report.when == "teardown"):
            with self.path.open("a") as file:
                record = {"test": report.nodeid, "outcome": self.outcomes.get(report.nodeid, "passed")}
                file.write("\n" + json.dumps(record))
