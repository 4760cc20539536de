"""A load that does not slow down with the server."""

import asyncio
import random
import time
from collections.abc import Callable, Coroutine


async def arrive(
    per_second: float, seconds: float, start: Callable[[], Coroutine[None, None, None]], seed: int
) -> None:
    """Starts tasks as a Poisson process, and returns when all have ended."""
    generator = random.Random(seed)
    due = time.monotonic()
    end = due + seconds
    async with asyncio.TaskGroup() as tasks:
        while (due := due + generator.expovariate(per_second)) < end:
            await asyncio.sleep(due - time.monotonic())
            tasks.create_task(start())
