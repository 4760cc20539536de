"""Chat: the time that the applications add to a message, and their memory, with many open widgets and desktops.

One instance of tandem-apps serves AGENTS desktops (250) with four connected widgets each. Every conversation has a
message every INTERVAL seconds (20) on average, at random moments, from either side. As in the real clients, a typing
notice precedes each message and a read mark follows it. One fifth as many conversations run at the same time and rate
directly on the NODES nodes (3): post, event, read. A message's time runs from the start of the sender's request until
the receiver has the text. The measurement lasts SECONDS (100). Every message must arrive exactly once.
"""

import asyncio
import random
import resource
import time
from collections.abc import Coroutine
from concurrent.futures import ThreadPoolExecutor

import psutil

from chat.ledger import Direction, Ledger, Route
from chat.parties import Conversation, Party, Run
from chat.teams import CHATS_PER_AGENT, Team, connect_through_apps, connect_to_cluster, create_team
from figures import Figure, percentile, progress, setting, settings
from support.centre import Centre
from support.stack import Stack

# The part `centre`, which imports this package, takes several sizes.
AGENTS = min(settings("AGENTS", [250]))
INTERVAL = setting("INTERVAL", 20)
NODES = setting("NODES", 3)
SECONDS = setting("SECONDS", 100)

DIRECT_AGENTS = max(AGENTS // 5, 1)
SET_UP_CONCURRENCY = 4
WARM_UP_SECONDS = 5
TYPING_SECONDS = 2
DRAIN_SECONDS = 20
ADDED_TARGET_MILLISECONDS = 10
MEMORY_TARGET_MEGABYTES = 300

ROUTES: list[Route] = ["apps", "cluster"]
DIRECTIONS: list[Direction] = ["to_agent", "to_customer"]


def run() -> list[Figure]:
    progress(f"Starting the applications and {NODES} nodes")
    with Stack(nodes=NODES, on_disk=True) as stack:
        # Raised after the start, so that the servers run under the limit that a user's shell would give them.
        _, highest = resource.getrlimit(resource.RLIMIT_NOFILE)
        resource.setrlimit(resource.RLIMIT_NOFILE, (highest, highest))
        centre = Centre(stack, origin="https://shop.example")
        progress(f"Creating and signing in {AGENTS} + {DIRECT_AGENTS} agents")
        with ThreadPoolExecutor(SET_UP_CONCURRENCY) as pool:
            teams = list(pool.map(lambda number: create_team(centre, number), range(AGENTS + DIRECT_AGENTS)))
        return asyncio.run(_measure(centre, teams))


async def _measure(centre: Centre, teams: list[Team]) -> list[Figure]:
    apps = centre.stack.process("apps")
    async with Run() as run:
        progress(f"Connecting {AGENTS * CHATS_PER_AGENT} widgets and {DIRECT_AGENTS * CHATS_PER_AGENT} direct chats")
        conversations = await _connect(run, centre, teams)
        progress(f"Sending {len(conversations) / INTERVAL:g} messages a second for {SECONDS} s")
        traffic = run.tasks.create_task(_send_messages(run, conversations))
        await asyncio.sleep(WARM_UP_SECONDS)
        run.ledger.is_measuring = True
        apps.cpu_percent()
        psutil.cpu_percent()
        for elapsed in range(1, SECONDS + 1):
            await asyncio.sleep(1)
            if elapsed % 10 == 0:
                progress(f"{elapsed} s, {run.ledger.sent} messages")
        run.ledger.is_measuring = False
        processor = [
            Figure("chat.apps.cpu_percent", apps.cpu_percent(), "% of a core"),
            Figure("chat.machine.cpu_percent", psutil.cpu_percent(), "% of all cores"),
        ]
        traffic.cancel()
        await _drain(run.ledger)
        return [*_latencies(run.ledger), *processor, *_memory(apps), *_counts(run.ledger)]


async def _connect(run: Run, centre: Centre, teams: list[Team]) -> list[Conversation]:
    nodes = list(centre.stack.node_urls.values())
    slots = asyncio.Semaphore(SET_UP_CONCURRENCY)

    async def in_turn(connect: Coroutine[None, None, list[Conversation]]) -> list[Conversation]:
        async with slots:
            return await connect

    connects = [connect_through_apps(run, centre, team) for team in teams[:AGENTS]]
    connects += [connect_to_cluster(run, centre, team, nodes[n % NODES]) for n, team in enumerate(teams[AGENTS:])]
    return [chat for chats in await asyncio.gather(*map(in_turn, connects)) for chat in chats]


async def _send_messages(run: Run, conversations: list[Conversation]) -> None:
    """Sends as a Poisson process with a fixed schedule, so that a slow server does not lower the load."""

    async def write(party: Party) -> None:
        await party.start_typing()
        await asyncio.sleep(TYPING_SECONDS)
        await party.send()

    generator = random.Random(1)
    due = time.monotonic()
    while True:
        due += generator.expovariate(len(conversations) / INTERVAL)
        await asyncio.sleep(due - time.monotonic())
        conversation = generator.choice(conversations)
        run.tasks.create_task(write(generator.choice([conversation.customer, conversation.agent])))


async def _drain(ledger: Ledger) -> None:
    await asyncio.sleep(TYPING_SECONDS + 1)
    deadline = time.monotonic() + DRAIN_SECONDS
    while ledger.missing and time.monotonic() < deadline:
        await asyncio.sleep(0.1)


def _latencies(ledger: Ledger) -> list[Figure]:
    figures = []
    for direction in DIRECTIONS:
        medians = {}
        for route in ROUTES:
            times = ledger.milliseconds[route, direction]
            if not times:
                raise RuntimeError(f"No message was measured for {direction} through {route}; raise SECONDS")
            medians[route] = percentile(times, 50)
            figures += [
                Figure(f"chat.{direction}.{route}.p50", medians[route], "ms"),
                Figure(f"chat.{direction}.{route}.p99", percentile(times, 99), "ms"),
                Figure(f"chat.{direction}.{route}.samples", len(times), "messages"),
            ]
        added = medians["apps"] - medians["cluster"]
        figures.append(Figure(f"chat.{direction}.added.p50", added, "ms", ADDED_TARGET_MILLISECONDS))
    return figures


def _memory(apps: psutil.Process) -> list[Figure]:
    """Returns the peak resident size of tandem-apps, and PostgreSQL's size with shared pages counted once."""
    with open(f"/proc/{apps.pid}/status") as status:
        peak = next(int(line.split()[1]) * 1024 for line in status if line.startswith("VmHWM:"))
    postgres = sum(child.memory_full_info().pss for child in apps.children(recursive=True))
    return [
        Figure("chat.apps.memory.peak", peak / 1e6, "MB", MEMORY_TARGET_MEGABYTES),
        Figure("chat.postgresql.memory", postgres / 1e6, "MB"),
    ]


def _counts(ledger: Ledger) -> list[Figure]:
    through_apps = sum(len(ledger.milliseconds["apps", direction]) for direction in DIRECTIONS)
    return [
        Figure("chat.widgets", AGENTS * CHATS_PER_AGENT, "sockets"),
        Figure("chat.desktops", AGENTS, "sockets"),
        Figure("chat.apps.messages.per_second", through_apps / SECONDS, "1/s"),
        Figure("chat.requests.repeated", ledger.repeated_requests, "requests"),
        Figure("chat.messages.sent", ledger.sent, "messages"),
        Figure("chat.messages.lost", ledger.missing, "messages", 0, is_guarantee=True),
        Figure("chat.messages.doubled", ledger.doubled, "messages", 0, is_guarantee=True),
    ]
