"""Measures what the programs and the clients do during a phase."""

import asyncio
import contextlib
import time
from collections import defaultdict
from collections.abc import Awaitable, Mapping
from dataclasses import dataclass

import psutil
from counters import read_metrics

from centre.allocations import read_allocations
from support.stack import Stack

PROGRAMS = ("nodes", "apps", "postgresql")


@dataclass
class Usage:
    """Milliseconds of processor time by program, the nodes' counters and the clients' tally."""

    seconds: float
    amounts: defaultdict[str, float]

    def rate(self, name: str) -> float:
        return self.amounts[name] / self.seconds

    def above(self, idle: "Usage", name: str) -> float:
        """Returns the amount without what idling for as long would have taken."""
        return self.amounts[name] - idle.rate(name) * self.seconds


class Meter:
    def __init__(self, stack: Stack, tally: Mapping[str, int]) -> None:
        self._tally = tally
        self._urls = list(stack.node_urls.values())
        # Found once, so that the run fails if a program restarts.
        self._nodes = [stack.process(name) for name in stack.node_urls]
        self._apps = stack.process("apps")
        self._postgres = next(child for child in self._apps.children() if child.name() == "postgres")

    async def measure(self, work: Awaitable[object], settle_seconds: float = 0) -> Usage:
        # The requests for metrics cost processor time, so they stay outside the other readings.
        before = {**await asyncio.to_thread(read_metrics, self._urls), **self._read()}
        await work
        await asyncio.sleep(settle_seconds)
        after = {**self._read(), **await asyncio.to_thread(read_metrics, self._urls)}
        amounts = defaultdict(float, {name: value - before.get(name, 0) for name, value in after.items()})
        return Usage(amounts.pop("seconds"), amounts)

    def megabytes(self) -> dict[str, float]:
        """Returns the resident size of the largest node and of the applications."""
        return {
            "node": max(node.memory_info().rss for node in self._nodes) / 1e6,
            "apps": self._apps.memory_info().rss / 1e6,
        }

    def _read(self) -> dict[str, float]:
        # The server's own figures include the backends that have ended.
        postgres = sum(self._postgres.cpu_times()[:4])
        for backend in self._postgres.children():
            with contextlib.suppress(psutil.NoSuchProcess):
                postgres += sum(backend.cpu_times()[:2])
        return {
            "seconds": time.monotonic(),
            "nodes": 1000 * sum(sum(node.cpu_times()[:2]) for node in self._nodes),
            "apps": 1000 * sum(self._apps.cpu_times()[:2]),
            "postgresql": 1000 * postgres,
            "generator": 1000 * time.process_time(),
            **read_allocations(),
            **self._tally,
        }
