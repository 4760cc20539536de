"""The stacks that the test modules of one worker share."""

import contextlib
import time
from typing import Self

from support.stack import Stack

# A stack that is not in use costs about as much in this time as a new start.
IDLE_SECONDS = 90
# The queues, users and conversations of earlier tests stay, and lengthen the lists that span all divisions.
CENTRE_LIMIT = 80
# Asterisk reloads the trunks and phones of all earlier tests with each new one.
VOICE_CENTRE_LIMIT = 25

Options = tuple[bool, bool]


class SharedStacks:
    """Holds at most one stack for each combination of options, and starts it on demand."""

    def __init__(self) -> None:
        self._running: dict[Options, Stack] = {}
        # It lacks the stacks of the current module.
        self._idle_since: dict[Options, float] = {}

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._stop(list(self._running))

    def get(self, test_clock: bool = False, voice: bool = False) -> Stack:
        options = test_clock, voice
        if options not in self._running:
            self._running[options] = Stack(test_clock=test_clock, voice=voice).__enter__()
            self._running[options].is_shared = True
        self._idle_since.pop(options, None)
        return self._running[options]

    def retire(self) -> None:
        """Stops the stacks that are idle or full. Call it only between modules."""
        now = time.monotonic()
        self._stop(
            [
                options
                for options, stack in self._running.items()
                if now - self._idle_since.setdefault(options, now) >= IDLE_SECONDS
                or stack.centre_count >= (VOICE_CENTRE_LIMIT if stack.has_voice else CENTRE_LIMIT)
            ]
        )

    def _stop(self, chosen: list[Options]) -> None:
        with contextlib.ExitStack() as stops:
            for options in chosen:
                stops.push(self._running.pop(options))
