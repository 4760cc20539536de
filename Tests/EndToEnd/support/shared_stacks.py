"""The stacks that the test modules of one worker share."""

import contextlib
import time
from typing import Self

from support.stack import Stack

# A stack gets slower with every test: their agents, polled accounts and retried deliveries stay behind.
# One that is not in use costs about as much in this time as two new starts.
LIFETIME_SECONDS = 180


class SharedStacks:
    """Holds at most one stack for each combination of options, and starts it on demand."""

    def __init__(self) -> None:
        self._running: dict[tuple[bool, bool], tuple[Stack, float]] = {}

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.retire(older_than=0)

    def get(self, test_clock: bool = False, voice: bool = False) -> Stack:
        if (test_clock, voice) not in self._running:
            self._running[test_clock, voice] = Stack(test_clock=test_clock, voice=voice).__enter__(), time.monotonic()
        return self._running[test_clock, voice][0]

    def retire(self, older_than: float = LIFETIME_SECONDS) -> None:
        """Stops old stacks. Call it only between modules."""
        with contextlib.ExitStack() as stops:
            for options, (stack, started) in list(self._running.items()):
                if time.monotonic() - started >= older_than:
                    del self._running[options]
                    stops.push(stack)
