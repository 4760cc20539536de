"""How filtered lists and a node's memory grow with the number of ended conversations.

One node holds 20 waiting emails and 20 open work items. Chats are created and abandoned until a tenth of ENDED
(200,000) have ended, and then until all have. At both sizes, each list is requested 31 times from the idle node.
"""

import asyncio
import statistics
import time
from collections.abc import Iterator

import aiohttp

from figures import Figure, progress, setting
from support.api import Api
from support.stack import Stack

CLIENTS = 64
OPEN = 20
REQUESTS = 31
# Idle conversations shrink to their encoded state within ten seconds.
IDLE_SECONDS = 12
# Each list, with the number of items on its first page.
LISTS = {
    "/conversations?state=waiting": 2 * OPEN,
    "/conversations?state=ended": 50,
    "/conversations?queue=backlog": 2 * OPEN,
    "/conversations?agent=ann": 0,
    "/conversations?externalId=mail-1": 1,
    "/workitems": OPEN,
}


async def end_conversations(url: str, token: str, count: int) -> None:
    async def client(session: aiohttp.ClientSession, work: Iterator[int]) -> None:
        for _ in work:
            async with session.post("/api/v1/conversations", json={"mediaType": "chat", "queue": "chat"}) as response:
                created = await response.json()
            async with session.post(f"/api/v1/conversations/{created['id']}/abandon") as response:
                await response.read()

    work = iter(range(count))
    headers = {"Authorization": f"Bearer {token}"}
    async with aiohttp.ClientSession(url, headers=headers, raise_for_status=True) as session:
        await asyncio.gather(*(client(session, work) for _ in range(CLIENTS)))


def median_milliseconds(node: Api, path: str) -> float:
    times = []
    for _ in range(REQUESTS):
        start = time.perf_counter()
        items = node.get(path)["items"]
        times.append(1000 * (time.perf_counter() - start))
        if len(items) != LISTS[path]:
            raise RuntimeError(f"{path} returned {len(items)} items instead of {LISTS[path]}")
    return statistics.median(times)


def create_open_work(node: Api) -> None:
    node.put("/queues/chat", {"name": "Chat", "mediaTypes": ["chat"]})
    node.put("/queues/backlog", {"name": "Backlog", "mediaTypes": ["email", "workitem"]})
    for number in range(OPEN):
        node.post("/conversations", {"mediaType": "email", "queue": "backlog", "externalId": f"mail-{number}"})
        node.post("/workitems", {"name": f"Item {number}", "queue": "backlog"})


def run() -> list[Figure]:
    total = setting("ENDED", 200_000)
    steps = [total // 10, total - total // 10]
    times: list[dict[str, float]] = []
    memory: list[int] = []
    with Stack() as stack, stack.without("apps"):
        node = Api(stack.node_urls["n1"], stack.token("admin"))
        create_open_work(node)
        for count in steps:
            progress(f"Ending {count:,} conversations")
            asyncio.run(end_conversations(node.url, stack.token("integration"), count))
            time.sleep(IDLE_SECONDS)
            times.append({path: median_milliseconds(node, path) for path in LISTS})
            memory.append(stack.process("n1").memory_info().rss)
    figures = []
    for path in LISTS:
        figures.append(Figure(path, times[1][path], "ms"))
        figures.append(Figure(f"{path}, growth", times[1][path] / times[0][path], "times", target=1.5))
    return [*figures, Figure("memory per ended conversation", (memory[1] - memory[0]) / steps[1], "bytes", target=100)]
