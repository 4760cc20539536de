"""Tracking: the size of the script, and how much a stream of tracked events slows routing.

NODES nodes (3) route RATE chats a second (50). Phases of SECONDS (20) without and with EVENTS tracked events a second
(1,000) alternate for ROUNDS (3). A request has EVENTS_PER_REQUEST events (2), and a visit EVENTS_PER_VISIT (20).
"""

import asyncio
import gzip
import resource
from dataclasses import dataclass, field

import aiohttp
import psutil

from figures import Figure, percentile, progress, setting
from support.api import Api
from support.centre import Centre
from support.engagement import Engagement
from support.feed import postgres_client
from support.stack import Stack
from tracking.arrivals import arrive
from tracking.routing import Routing
from tracking.visitors import EVENTS_PER_REQUEST, Probe, Visitors

NODES = setting("NODES", 3)
RATE = setting("RATE", 50)
EVENTS = setting("EVENTS", 1_000)
SECONDS = setting("SECONDS", 20)
ROUNDS = setting("ROUNDS", 3)

WARM_UP_SECONDS = 5
PROBE_PAUSE_SECONDS = 1
SCRIPT_TARGET_BYTES = 5_000
SLOWDOWN_TARGET = 1.5


@dataclass
class Side:
    """The measurements of all phases without tracking, or of all with it."""

    name: str
    milliseconds: list[float] = field(default_factory=list)
    cpu_percents: list[float] = field(default_factory=list)

    def figures(self) -> list[Figure]:
        name = f"tracking.{self.name}"
        return [
            Figure(f"{name}.offer.p50", percentile(self.milliseconds, 50), "ms"),
            Figure(f"{name}.offer.p99", percentile(self.milliseconds, 99), "ms"),
            Figure(f"{name}.offer.samples", len(self.milliseconds), "chats"),
            Figure(f"{name}.machine.cpu_percent", percentile(self.cpu_percents, 50), "% of all cores"),
        ]


def run() -> list[Figure]:
    progress(f"Starting the applications and {NODES} nodes")
    with Stack(nodes=NODES, on_disk=True) as stack:
        _, highest = resource.getrlimit(resource.RLIMIT_NOFILE)
        resource.setrlimit(resource.RLIMIT_NOFILE, (highest, highest))
        centre = Centre(stack, origin="https://shop.example")
        script = Api(stack.url).http.get("/tracking.js").raise_for_status().content
        size = Figure("tracking.script.gzipped", len(gzip.compress(script)), "bytes", SCRIPT_TARGET_BYTES, True)
        shop = Engagement(centre)
        visitors = Visitors(shop, EVENTS)
        figures = asyncio.run(_measure(Routing(centre), visitors, Probe(Engagement(centre))))
        query = "SELECT count(*) FROM web_events JOIN web_visits ON web_visits.id = visit"
        stored = int(postgres_client(stack, "psql", "-Atc", f"{query} WHERE site = '{shop.site}' AND NOT is_imported"))
        miscounted = Figure("tracking.events.miscounted", abs(stored - visitors.statuses[200]), "events", 0, True)
        return [size, *figures, miscounted]


async def _measure(routing: Routing, visitors: Visitors, probe: Probe) -> list[Figure]:
    quiet, tracked, lags = Side("without"), Side("with"), list[float]()

    async def route(side: Side, seconds: int, seed: int) -> float:
        """Returns the phase's median."""
        times: list[float] = []
        psutil.cpu_percent()
        await arrive(RATE, seconds, lambda: routing.interact(times), seed)
        side.cpu_percents.append(psutil.cpu_percent())
        side.milliseconds += times
        return percentile(times, 50)

    async def track(seed: int) -> None:
        """Ends when the cluster has every event, so that the next phase is free of them."""
        load = asyncio.create_task(arrive(EVENTS / EVENTS_PER_REQUEST, SECONDS, visitors.send, seed))
        while not load.done():
            await asyncio.sleep(PROBE_PAUSE_SECONDS)
            lags.append(await probe.lag_seconds())
        await load
        lags.append(await probe.lag_seconds())

    connector, timeout = aiohttp.TCPConnector(limit=0), aiohttp.ClientTimeout()
    async with (
        aiohttp.ClientSession(connector=connector, timeout=timeout, raise_for_status=True) as session,
        asyncio.TaskGroup() as tasks,
    ):
        readers = await routing.connect(session, tasks)
        await route(Side("warm-up"), WARM_UP_SECONDS, 0)
        for number in range(1, ROUNDS + 1):
            without = await route(quiet, SECONDS, number)
            with_events, _ = await asyncio.gather(route(tracked, SECONDS, number), track(ROUNDS + number))
            progress(f"Round {number}: {without:.1f} ms without tracking, {with_events:.1f} ms with it")
        for reader in readers:
            reader.cancel()
    progress(f"Events by the status of their response: {dict(visitors.statuses)}")
    slowdown = percentile(tracked.milliseconds, 50) / percentile(quiet.milliseconds, 50)
    accepted = visitors.statuses[200]
    return [
        *quiet.figures(),
        *tracked.figures(),
        Figure("tracking.offer.slowdown", slowdown, "times", SLOWDOWN_TARGET),
        Figure("tracking.events.accepted", accepted / (ROUNDS * SECONDS), "a second"),
        Figure("tracking.events.refused", visitors.statuses.total() - accepted, "events", 0),
        Figure("tracking.response.p50", percentile(visitors.milliseconds, 50), "ms"),
        Figure("tracking.response.p99", percentile(visitors.milliseconds, 99), "ms"),
        Figure("tracking.lag.p50", percentile(lags, 50), "s"),
        Figure("tracking.lag.max", max(lags), "s"),
    ]
