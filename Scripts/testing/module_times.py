"""A pytest plugin that records the elapsed and the processor time of each test module.

The processor time is that of the worker and all its descendants: servers, databases and browsers.
"""

import contextlib
import json
import time
from collections.abc import Generator
from pathlib import Path

import psutil
import pytest


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption("--module-times", type=Path, metavar="FILE", help="append a line of JSON for each module")


def pytest_configure(config: pytest.Config) -> None:
    if path := config.getoption("module_times"):
        config.pluginmanager.register(Recorder(path.absolute()))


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
        if nextitem is None or nextitem.path != item.path:
            seconds = [round(time.monotonic() - self.began, 1), round(self.used, 1)]
            with self.path.open("a") as file:
                file.write(json.dumps({item.nodeid.partition("::")[0]: seconds}) + "\n")
            self.began = None
        return result

    def pytest_runtest_logreport(self) -> None:
        """Reads after each phase of a test, because a killed server takes the time of its children with it."""
        if self.began is not None:
            reading = processor_seconds()
            self.used += max(0.0, reading - self.last_reading)
            self.last_reading = reading
