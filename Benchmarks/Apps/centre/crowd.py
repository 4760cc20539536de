"""The phases of a centre in which every agent has an open desktop."""

import asyncio
import gc
import traceback
from collections.abc import Awaitable, Callable
from dataclasses import replace

from centre.floor import Floor, opened
from centre.installation import Installation, installed
from centre.meter import PROGRAMS, Meter, Usage
from centre.recording import Recording
from centre.settings import (
    AT_ONCE,
    CHATS,
    CYCLE_SECONDS,
    MAILS,
    NODES,
    PAUSE_SECONDS,
    SECONDS,
    SETTLE_SECONDS,
    SUPERVISORS,
)
from centre.tab import Tab
from figures import Figure, percentile, progress
from support.feed import sql
from support.statements import Statements

# Background work can only add to the count of a single change, so the lowest of these trials is reported.
TRIALS = 3
SIGN_OUT_STATEMENTS_TARGET = 5
CONNECTIONS_TARGET = 15
IDLE_BYTES_TARGET = 40 if NODES > 1 else None
MEMBER_ENTRIES_TARGET = 5


def measure_crowd(recording: Recording, size: int) -> list[Figure]:
    """Shows each phase's results at once, and returns those so far if a phase fails."""
    figures = []

    def report(results: list[Figure]) -> None:
        for figure in results:
            figures.append(replace(figure, name=f"centre.{size}.{figure.name}"))
            progress(figures[-1].as_text())

    try:
        with installed(size, recording.origin) as installation:
            asyncio.run(_run_phases(installation, recording, report))
    except Exception:
        progress(traceback.format_exc())
        report([Figure("aborted", 1, "runs", 0, is_guarantee=True)])
    return figures


async def _run_phases(installation: Installation, recording: Recording, report: Callable[[list[Figure]], None]) -> None:
    async with opened(installation, recording) as floor:
        meter = Meter(installation.stack, floor.tally)
        await asyncio.sleep(SETTLE_SECONDS)
        empty = await meter.measure(asyncio.sleep(SECONDS / 4))
        report(_processor("empty", empty.rate, "ms/s"))
        report(await _shift("shift_start", meter, empty, floor.start_shift, floor.desktops))
        # A collection that visits thousands of tabs would add to the messages' delays.
        gc.freeze()
        progress("Phase idle")
        await asyncio.sleep(SETTLE_SECONDS)
        idle = await meter.measure(asyncio.sleep(CYCLE_SECONDS))
        report(_idle_figures(floor, idle, empty))
        report([Figure(f"idle.memory.{name}", size, "MB") for name, size in meter.megabytes().items()])
        # The last chat ends with the cycle.
        arrivals = max(1, CYCLE_SECONDS - len(recording.chat) * PAUSE_SECONDS - SETTLE_SECONDS)
        report(await _conversations("chat", meter, idle, floor.chat, CHATS, arrivals))
        if floor.delays:
            report([Figure(f"chat.delay.p{rank}", percentile(floor.delays, rank), "ms") for rank in (50, 99)])
        query = "SELECT count(*) FROM pg_stat_activity WHERE application_name LIKE 'tandem-apps%'"
        (connections,) = await asyncio.to_thread(sql, installation.stack, query)
        report([Figure("postgresql.connections", int(connections), "connections", CONNECTIONS_TARGET)])
        report(await _conversations("mail", meter, idle, floor.mail, MAILS, SECONDS / 2))
        report(await _live(floor, meter, idle))
        report([Figure(f"memory.{name}", size, "MB") for name, size in meter.megabytes().items()])
        report(await _shift("shift_change", meter, idle, floor.change_shift, floor.desktops[::5]))
        report([Figure(name, floor.tally[name], "in all") for name in ("rejected", "lost_sockets")])
        report(await _single_changes(floor, meter))


def _processor(phase: str, milliseconds: Callable[[str], float], unit: str) -> list[Figure]:
    total = Figure(f"{phase}.cpu", sum(map(milliseconds, PROGRAMS)), unit)
    return [total, *(Figure(f"{phase}.cpu.{name}", milliseconds(name), unit) for name in PROGRAMS)]


def _cost_of_each(phase: str, usage: Usage, idle: Usage, count: int) -> list[Figure]:
    """Leaves the processor time out if some work is unfinished, because that would look cheap."""
    figures = [
        Figure(f"{phase}.refused", usage.amounts["refused"], "requests", 0),
        Figure(f"{phase}.unfinished", usage.amounts["unfinished"], f"of {count}", 0),
        Figure(f"{phase}.requests", usage.amounts["requests"] / count, "each"),
    ]
    if not usage.amounts["unfinished"]:
        figures += _processor(phase, lambda name: usage.above(idle, name) / count, "ms each")
    return figures


def _idle_figures(floor: Floor, idle: Usage, empty: Usage) -> list[Figure]:
    size = len(floor.desktops)
    connected = sum(desktop.is_ready.is_set() for desktop in floor.desktops)
    return [
        Figure("idle.connected", connected, "desktops", size, is_minimum=True),
        Figure("idle.requests", 60 * idle.rate("polls") / size, "1/min each"),
        Figure("idle.frames", 60 * idle.rate("sent_frames") / size, "1/min each"),
        Figure("idle.refused", idle.amounts["refused"], "requests", 0),
        Figure(
            "idle.link_bytes",
            (idle.rate("link_bytes") - empty.rate("link_bytes")) / size,
            "B/s each",
            IDLE_BYTES_TARGET,
        ),
        *_processor("idle", idle.rate, "ms/s"),
        Figure("idle.generator.cpu", idle.rate("generator"), "ms/s"),
    ]


async def _for_each(act: Callable[[Tab], Awaitable[None]], tabs: list[Tab]) -> None:
    waiting = iter(tabs)

    async def work() -> None:
        for tab in waiting:
            await act(tab)

    await asyncio.gather(*(work() for _ in range(AT_ONCE)))


async def _shift(
    phase: str, meter: Meter, idle: Usage, act: Callable[[Tab], Awaitable[None]], tabs: list[Tab]
) -> list[Figure]:
    progress(f"Phase {phase}")
    usage = await meter.measure(_for_each(act, tabs), SETTLE_SECONDS)
    return [
        Figure(f"{phase}.duration", usage.seconds - SETTLE_SECONDS, "s"),
        *_cost_of_each(phase, usage, idle, len(tabs)),
    ]


async def _conversations(
    phase: str, meter: Meter, idle: Usage, replay: Callable[[int], Awaitable[None]], count: int, seconds: float
) -> list[Figure]:
    """Starts them on a fixed schedule, so that a slow server does not lower the load."""
    progress(f"Phase {phase}")

    async def arrive(number: int) -> None:
        await asyncio.sleep(number * seconds / count)
        await replay(number)

    async def load() -> None:
        await asyncio.gather(*map(arrive, range(count)))

    return _cost_of_each(phase, await meter.measure(load(), SETTLE_SECONDS), idle, count)


async def _live(floor: Floor, meter: Meter, idle: Usage) -> list[Figure]:
    progress("Phase live")
    await _for_each(floor.open_live, floor.supervisors)
    usage = await meter.measure(asyncio.sleep(SECONDS / 2))
    for supervisor in floor.supervisors:
        supervisor.close()
    return [
        Figure("live.refused", usage.amounts["refused"], "requests", 0),
        Figure("live.requests", 60 * usage.rate("live") / SUPERVISORS, "1/min each"),
        Figure("live.response_bytes", usage.rate("live.bytes") / SUPERVISORS, "B/s each"),
        *_processor("live", lambda name: (usage.rate(name) - idle.rate(name)) / SUPERVISORS, "ms/s each"),
    ]


async def _single_changes(floor: Floor, meter: Meter) -> list[Figure]:
    progress("Adding single members, and signing single agents out")
    centre = floor.installation.centre
    names = [f"Newcomer {number}" for number in range(TRIALS)]
    newcomers = [await asyncio.to_thread(centre.create, "agents", name, division=centre.division) for name in names]
    entries, counts = [], []
    for agent in newcomers:
        adding = asyncio.to_thread(centre.admin.put, f"/queues/{floor.installation.queues[0]}/members/{agent}", {})
        entries.append((await meter.measure(adding, SETTLE_SECONDS)).amounts["log_entries"])
    with Statements(centre.stack) as statements:
        for desktop in floor.desktops[:TRIALS]:
            before = statements.count("sessions")
            await floor.end_shift(desktop)
            await asyncio.sleep(SETTLE_SECONDS)
            counts.append(statements.count("sessions") - before)
    return [
        Figure("new_member.log_entries", min(entries), "entries", MEMBER_ENTRIES_TARGET),
        Figure("sign_out.statements", min(counts), "statements", SIGN_OUT_STATEMENTS_TARGET),
    ]
