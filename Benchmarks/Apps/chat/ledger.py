"""The record of every message that was sent and received."""

import time
from collections import defaultdict
from dataclasses import dataclass
from typing import Literal

Route = Literal["apps", "cluster"]
Direction = Literal["to_agent", "to_customer"]

TEXT = "Could you check the delivery address of my order? The confirmation still shows our old flat in Mill Lane."


@dataclass
class _Message:
    route: Route
    direction: Direction
    is_measured: bool
    sent_at: float
    receipts: int = 0


class Ledger:
    def __init__(self) -> None:
        # Only messages that are sent while this is true count for the latencies. All count for the losses.
        self.is_measuring = False
        self.milliseconds: dict[tuple[Route, Direction], list[float]] = defaultdict(list)
        self.repeated_requests = 0
        self._messages: dict[str, _Message] = {}

    def send(self, route: Route, direction: Direction) -> str:
        """Starts the clock of a new message and returns its unique text."""
        text = f"{TEXT} ({len(self._messages)})"
        self._messages[text] = _Message(route, direction, self.is_measuring, time.perf_counter())
        return text

    def receive(self, text: str, direction: Direction) -> bool:
        """Records a text that the receiver of `direction` has read. Returns false for the receiver's own texts."""
        message = self._messages.get(text)
        if message is None or message.direction != direction:
            return False
        message.receipts += 1
        if message.is_measured and message.receipts == 1:
            self.milliseconds[message.route, direction].append((time.perf_counter() - message.sent_at) * 1000)
        return True

    @property
    def sent(self) -> int:
        return len(self._messages)

    @property
    def missing(self) -> int:
        return sum(message.receipts == 0 for message in self._messages.values())

    @property
    def doubled(self) -> int:
        return sum(message.receipts > 1 for message in self._messages.values())
