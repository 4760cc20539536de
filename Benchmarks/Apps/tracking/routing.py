"""Chats that are created, offered, accepted and ended directly on the nodes."""

import asyncio
import itertools
import json
import time
from collections import defaultdict

import aiohttp

from chat.client import events
from chat.teams import ON_QUEUE
from raw_http import RawClient
from support.api import Json
from support.centre import Centre
from support.waiting import TIMEOUT_SECONDS

QUEUES = 10
AGENTS = 100


class Routing:
    """Each agent is in one queue, and has an event stream from one node."""

    def __init__(self, centre: Centre) -> None:
        self._stack = centre.stack
        self._queues = [centre.queue(f"Queue {number}", afterContactWork="none") for number in range(QUEUES)]
        self._agents = [centre.create("agents", f"Agent {n}", division=centre.division) for n in range(AGENTS)]
        for agent, queue in zip(self._agents, itertools.cycle(self._queues)):
            centre.admin.put(f"/queues/{queue}/members/{agent}", {})
        self._nodes = list(centre.stack.node_urls.values())
        self._customers = [RawClient(node, self._headers("integration", "bench")) for node in self._nodes]
        self._numbers = itertools.count()
        # By conversation: when its offer arrived, the offer's id, and the agent's client.
        self._offers: dict[str, asyncio.Future[tuple[float, str, RawClient]]] = defaultdict(asyncio.Future)

    async def connect(self, session: aiohttp.ClientSession, tasks: asyncio.TaskGroup) -> list[asyncio.Task[None]]:
        """Puts the agents on queue, and returns the tasks that read their streams."""
        readers = []
        for agent, node in zip(self._agents, itertools.cycle(self._nodes)):
            headers = self._headers("agent", agent)
            stream = await session.get(f"{node}/api/v1/events?topics=agent:{agent}", headers=headers)
            client = RawClient(node, headers)
            readers.append(tasks.create_task(self._read(stream, client)))
            await client.call("PUT", f"/agents/{agent}/presence", json.dumps(ON_QUEUE))
        return readers

    async def interact(self, milliseconds: list[float]) -> None:
        """Plays one chat, and adds the time from the start of its request to the offer's event."""
        number = next(self._numbers)
        chat = json.dumps({"mediaType": "chat", "queue": self._queues[number % QUEUES]})
        start = time.perf_counter()
        id = json.loads(await self._customers[number % len(self._customers)].call("POST", "/conversations", chat))["id"]
        arrival, offer, agent = await asyncio.wait_for(self._offers[id], TIMEOUT_SECONDS)
        del self._offers[id]
        milliseconds.append(1000 * (arrival - start))
        await agent.call("POST", f"/offers/{offer}/accept")
        await agent.call("POST", f"/conversations/{id}/end")

    async def _read(self, stream: aiohttp.ClientResponse, client: RawClient) -> None:
        async for event in events(stream):
            if event.get("type") == "com.tandem.offer.alerting.v1":
                data: Json = event["data"]
                self._offers[data["conversation"]].set_result((time.perf_counter(), data["offerId"], client))

    def _headers(self, role: str, subject: str) -> dict[str, str]:
        return {"Authorization": f"Bearer {self._stack.token(role, subject=subject)}"}
