"""The counts of one chat and one mail in an otherwise idle centre, and the check of the replay against the browser."""

import asyncio
import time
from collections.abc import Awaitable

from centre.allocations import counting_allocations
from centre.floor import opened
from centre.installation import Installation, installed
from centre.recording import Recording, actions_of, count_requests
from centre.routing import measure_routing
from centre.settings import SECONDS, SETTLE_SECONDS
from figures import Figure, progress
from support.stack import Stack
from support.statements import Statements

IDLE_REQUESTS_TARGET = 2
CHAT_REQUESTS_TARGET = 40
CHAT_STATEMENTS_TARGET = 400
REPLAY_TOLERANCE_PERCENT = 10


def recorded_counts(recording: Recording) -> list[Figure]:
    minutes = SECONDS / 60
    chat = actions_of(recording.chat)
    return [
        Figure("centre.browser.sign_in.requests", count_requests(recording.desktop.start), "requests"),
        Figure(
            "centre.browser.idle.requests",
            count_requests(recording.desktop.idle) / minutes,
            "1/min",
            IDLE_REQUESTS_TARGET,
        ),
        Figure("centre.browser.live.requests", count_requests(recording.live.idle) / minutes, "1/min"),
        Figure("centre.browser.chat.requests", count_requests(chat), "requests", CHAT_REQUESTS_TARGET),
        Figure("centre.browser.chat.preflights", sum(action.has_preflight for action in chat), "requests"),
        Figure("centre.browser.mail.requests", count_requests(actions_of(recording.mail)), "requests"),
    ]


def measure_lone(recording: Recording) -> list[Figure]:
    with counting_allocations(), installed(1, recording.origin) as installation:
        return asyncio.run(_replay(installation, recording)) + asyncio.run(measure_routing(installation.centre))


async def _statements(stack: Stack, work: Awaitable[None]) -> tuple[int, float]:
    """Returns the number of SQL statements and the seconds that they were counted for."""
    with Statements(stack) as statements:
        start = time.monotonic()
        await work
        await asyncio.sleep(SETTLE_SECONDS)
        return statements.count(), time.monotonic() - start


async def _replay(installation: Installation, recording: Recording) -> list[Figure]:
    progress("Replaying one chat and one mail")
    async with opened(installation, recording) as floor:
        await floor.start_shift(floor.desktops[0])
        await asyncio.sleep(SETTLE_SECONDS)
        count, seconds = await _statements(installation.stack, asyncio.sleep(SECONDS / 2))
        idle_rate = count / seconds
        figures = [Figure("centre.lone.idle.statements", idle_rate, "1/s")]
        for name, replay, steps, target in (
            ("chat", floor.chat, recording.chat, CHAT_STATEMENTS_TARGET),
            ("mail", floor.mail, recording.mail, None),
        ):
            before = floor.tally["requests"]
            count, seconds = await _statements(installation.stack, replay(0))
            if floor.tally["unfinished"]:
                raise RuntimeError(f"The recorded {name} cannot be replayed; the reason is above")
            error = 100 * abs((floor.tally["requests"] - before) / count_requests(actions_of(steps)) - 1)
            figures += [
                Figure(f"centre.lone.{name}.statements", count - idle_rate * seconds, "statements", target),
                Figure(f"centre.lone.{name}.replay_error", error, "%", REPLAY_TOLERANCE_PERCENT, is_guarantee=True),
            ]
    installation.mailbox.expect(1)
    return figures
