"""The nodes' counts for an interaction without messages, as in bench-route: created, offered, accepted and ended."""

import asyncio
import time
from collections import Counter, defaultdict

from centre.installation import assign
from centre.meter import Meter
from centre.settings import AT_ONCE, NODES, SECONDS, SETTLE_SECONDS
from chat.client import Client, events
from chat.parties import Run
from chat.teams import ON_QUEUE
from figures import Figure, progress
from support.centre import Centre
from support.waiting import TIMEOUT_SECONDS

QUEUES = 20
MEMBERSHIPS = 3
PHASE_SECONDS = SECONDS / 6


async def measure_routing(centre: Centre) -> list[Figure]:
    progress(f"Routing one customer at a time, and {AT_ONCE} at once")
    stack = centre.stack
    nodes = list(stack.node_urls.values())
    queues = [
        centre.queue(f"Calls {n}", mediaTypes=["voice"], afterContactWork={"kind": "none"}) for n in range(QUEUES)
    ]
    agents = [centre.create("agents", f"Phone {n}", division=centre.division) for n in range(max(AT_ONCE, QUEUES))]
    assign(centre, agents, queues, MEMBERSHIPS)
    ended: dict[str, asyncio.Event] = defaultdict(asyncio.Event)
    tally: Counter[str] = Counter()
    meter = Meter(stack, tally)
    async with Run() as run:
        for number, agent in enumerate(agents):
            token = stack.token("agent", subject=agent)
            await _attend(run, run.client(nodes[number % NODES], {"Authorization": f"Bearer {token}"}), agent, ended)
        callers = [run.client(node, {"Authorization": f"Bearer {stack.token('integration')}"}) for node in nodes]

        async def call_repeatedly(deadline: float) -> None:
            while time.monotonic() < deadline:
                tally["calls"] += 1
                call = {"mediaType": "voice", "queue": queues[tally["calls"] % QUEUES]}
                created = await callers[tally["calls"] % NODES].call("POST", "/conversations", call)
                await asyncio.wait_for(ended[created["id"]].wait(), TIMEOUT_SECONDS)

        async def load(customers: int) -> None:
            await asyncio.gather(*(call_repeatedly(time.monotonic() + PHASE_SECONDS) for _ in range(customers)))

        await asyncio.sleep(SETTLE_SECONDS)
        idle = await meter.measure(asyncio.sleep(PHASE_SECONDS))
        lone = await meter.measure(load(1), SETTLE_SECONDS)
        saturated = await meter.measure(load(AT_ONCE), SETTLE_SECONDS)
    return [
        Figure(f"centre.routing.{phase}.{name}", usage.above(idle, name) / usage.amounts["calls"] / copies, unit)
        for phase, usage, name, copies, unit in (
            ("lone", lone, "log_entries", 1, "entries"),
            ("lone", lone, "decisions", 1, "decisions"),
            ("lone", lone, "local_messages", 1, "messages"),
            ("lone", lone, "stream_messages", 1, "messages"),
            ("lone", lone, "acknowledgements", 1, "messages"),
            ("lone", lone, "event_encodings", 1, "encodings"),
            ("saturated", saturated, "allocations", 1, "allocations"),
            ("saturated", saturated, "large_copies", 1, "copies"),
            ("saturated", saturated, "frames", 1, "frames"),
            ("saturated", saturated, "link_bytes", 1, "bytes"),
            ("saturated", saturated, "log_bytes", min(NODES, 3), "bytes"),
        )
        # An earlier release lacks some counters.
        if name in usage.amounts
    ]


async def _attend(run: Run, client: Client, agent: str, ended: dict[str, asyncio.Event]) -> None:
    stream = await client.open_stream(f"agent:{agent}")

    async def answer() -> None:
        async for event in events(stream):
            if event.get("type") == "com.tandem.offer.alerting.v1":
                offer = event["data"]
                if not ended[offer["conversation"]].is_set():
                    await client.call("POST", f"/offers/{offer['offerId']}/accept")
                    await client.call("POST", f"/conversations/{offer['conversation']}/end")
                    ended[offer["conversation"]].set()

    run.listen(answer())
    await client.call("PUT", f"/agents/{agent}/presence", ON_QUEUE)
