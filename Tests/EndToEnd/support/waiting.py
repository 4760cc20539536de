"""Waiting for conditions. Tests never sleep for a fixed time to let something happen."""

import time
from collections.abc import Callable
from typing import TypeVar

T = TypeVar("T")

# Long enough for a busy two-core machine. Only a failing test waits this long.
TIMEOUT_SECONDS = 60.0


def until(condition: Callable[[], T | None], what: str, seconds: float = TIMEOUT_SECONDS) -> T:
    """Polls `condition` until it returns a true value, and returns that value."""
    deadline = time.monotonic() + seconds
    pause = 0.02
    while not (result := condition()):
        if time.monotonic() > deadline:
            raise AssertionError(f"Waited {seconds:.0f} s for {what}")
        time.sleep(pause)
        pause = min(pause * 1.5, 0.25)
    return result


def until_equal(read: Callable[[], T], expected: T, seconds: float = TIMEOUT_SECONDS) -> None:
    """Polls `read` until it returns `expected`. A failure shows the last value."""
    last: list[T] = []

    def matches() -> bool:
        last[:] = [read()]
        return last[0] == expected

    try:
        until(matches, repr(expected), seconds)
    except AssertionError as error:
        raise AssertionError(f"{error}; the last value was {last}") from error
