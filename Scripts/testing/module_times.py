"""A pytest plugin that records the elapsed and the processor time of each test module, and admits modules by them.

The processor time is that of the worker and all its descendants: servers, databases and browsers.
"""

import contextlib
import fcntl
import json
import time
from collections.abc import Generator
from pathlib import Path

import psutil
import pytest

from testing import costs
from testing.ledger import Ledger


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--module-times", type=Path, metavar="FILE", help="append a line of JSON for each module")
    parser.addoption("--admit-by", type=Path, metavar="CLONE", help="also admit modules by this clone's ledger")


def pytest_configure(config: pytest.Config) -> None:
    if path := config.getoption("module_times"):
        config.pluginmanager.register(Recorder(path.absolute()))
        if clone := config.getoption("admit_by"):
            config.pluginmanager.register(Admission(path.absolute().with_suffix(".lock"), Ledger(clone)))


def module_of(item: pytest.Item | None) -> str | None:
    return item.nodeid.partition("::")[0] if item else None


def processor_seconds() -> float:
    """Returns the time of this process and its descendants. That of an ended child is in its parent's account."""
    total = 0.0
    for process in [psutil.Process(), *psutil.Process().children(recursive=True)]:
        with contextlib.suppress(psutil.NoSuchProcess):
            times = process.cpu_times()
            total += times.user + times.system + times.children_user + times.children_system
    return total


class Recorder:
    def __init__(self, path: Path) -> None:
        self.path = path
        self.began: float | None = None
        self.used = self.last_reading = 0.0

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_protocol(self, item: pytest.Item, nextitem: pytest.Item | None) -> Generator[None, bool, bool]:
        if self.began is None:
            self.began, self.used, self.last_reading = time.monotonic(), 0.0, processor_seconds()
        result = yield
        if module_of(nextitem) != module_of(item):
            seconds = [round(time.monotonic() - self.began, 1), round(self.used, 1)]
            with self.path.open("a") as file:
                file.write(json.dumps({module_of(item): seconds}) + "\n")
            self.began = None
        return result

    def pytest_runtest_logreport(self) -> None:
        """Reads after each phase of a test, because a killed server takes the time of its children with it."""
        if self.began is not None:
            reading = processor_seconds()
            self.used += max(0.0, reading - self.last_reading)
            self.last_reading = reading


class Admission:
    """Starts a module once its shares of the processors are free. A share is a lock on one byte of a file."""

    def __init__(self, path: Path, ledger: Ledger) -> None:
        self.file = path.open("a")
        self.times = ledger.module_times()
        self.held: set[int] = set()

    # The wait is outside the recorded time and the test's time limit.
    @pytest.hookimpl(wrapper=True, tryfirst=True)
    def pytest_runtest_protocol(self, item: pytest.Item, nextitem: pytest.Item | None) -> Generator[None, bool, bool]:
        if not self.held:
            self.acquire(costs.shares(str(module_of(item)), self.times))
        result = yield
        if module_of(nextitem) != module_of(item):
            fcntl.lockf(self.file, fcntl.LOCK_UN)
            self.held.clear()
        return result

    def acquire(self, count: int) -> None:
        """Only the holder of byte 0 collects shares, so that two workers never wait for each other's."""
        fcntl.lockf(self.file, fcntl.LOCK_EX, 1, 0)
        while True:
            for share in range(1, costs.CAPACITY + 1):
                with contextlib.suppress(BlockingIOError):
                    fcntl.lockf(self.file, fcntl.LOCK_EX | fcntl.LOCK_NB, 1, share)
                    self.held.add(share)
                if len(self.held) == count:
                    fcntl.lockf(self.file, fcntl.LOCK_UN, 1, 0)
                    return
            time.sleep(0.1)
