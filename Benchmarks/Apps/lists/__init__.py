"""How filtered lists and a node's memory grow with the number of ended conversations.

One node holds 20 waiting emails and 20 open work items. Chats are created and abandoned until a tenth of ENDED
(200,000) have ended, and then until all have. At both sizes, each list is requested 101 times from the idle node.

The node evicts conversations as they end. It has SHARDS (8) shards, so that their fixed-size buffers fill early and
hardly count as growth. The load stops after five minutes; the first figure shows how many conversations are missing.
"""

import asyncio
import statistics
import time
from datetime import UTC, datetime

import httpx
import psutil

from figures import Figure, progress, setting
from lists.load import end_conversations
from support.api import Api
from support.nodes import Nodes
from support.tokens import sign_token
from support.waiting import until

OPEN = 20
REQUESTS = 101
LOAD_SECONDS = 300
# Each list, with the number of items on its first page.
LISTS = {
    "/conversations?state=waiting": 2 * OPEN,
    "/conversations?state=ended": 50,
    "/conversations?queue=backlog": 2 * OPEN,
    "/conversations?agent=ann": 0,
    "/conversations?externalId=chat-1": 1,
    "/conversations?from={soon}": 0,
    "/workitems": OPEN,
}


def metric(node: Api, name: str) -> float:
    lines = httpx.get(f"{node.url}/metrics", trust_env=False).text.splitlines()
    return next(float(line.split()[1]) for line in lines if line.startswith(f"{name} "))


def wait_until_evicted(node: Api, count: int) -> None:
    until(lambda: metric(node, "tandem_history_conversations") == count, f"{count} evictions", seconds=30)


def median_milliseconds(node: Api, path: str) -> float:
    target = path.format(soon=f"{datetime.fromtimestamp(time.time() + 1, UTC):%Y-%m-%dT%H:%M:%SZ}")
    times = []
    for _ in range(REQUESTS):
        start = time.perf_counter()
        items = node.call("GET", target)["items"]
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
    deadline = time.monotonic() + LOAD_SECONDS
    ended = [0]
    times: list[dict[str, float]] = []
    memory: list[int] = []
    with Nodes(1, shards=setting("SHARDS", 8), evictAfterSeconds=0) as nodes:
        node = nodes.apis["n1"]
        token = sign_token(nodes.directory, "load", ["integration"], ["*"])
        create_open_work(node)
        for size in (total // 10, total):
            progress(f"Ending conversations until there are {size:,}")
            ended.append(ended[-1] + asyncio.run(end_conversations(node.url, token, range(ended[-1], size), deadline)))
            wait_until_evicted(node, ended[-1])
            times.append({path: median_milliseconds(node, path) for path in LISTS})
            memory.append(psutil.Process(nodes.pid("n1")).memory_info().rss)
        index_bytes = metric(node, "tandem_history_index_bytes")
    figures = [Figure("not ended in time", total - ended[2], "chats", target=0)]
    for path in LISTS:
        figures.append(Figure(path, times[1][path], "ms"))
        figures.append(Figure(f"{path}, growth", times[1][path] / times[0][path], "times", target=1.5))
    growth = (memory[1] - memory[0]) / (ended[2] - ended[1])
    return [
        *figures,
        Figure("index per ended conversation", index_bytes / ended[2], "bytes", target=100),
        Figure("resident memory per ended conversation", growth, "bytes", target=100),
    ]
