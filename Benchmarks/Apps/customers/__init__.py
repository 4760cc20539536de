"""A node's resident memory for CUSTOMERS (1,000,000) idle customers, compared with BASE.

Each customer has a name, a mail address and an external id. The node's clock advances by a day after each hundredth of
them, as if they had come over months. Memory is read SECONDS (60) after each half, and after a restart.
The node has SHARDS (64) shards. With KEYS=1, each customer also has an encryption key, as after a backup.
"""

import asyncio
import json
import os
import time

import psutil

from builds import builds, compared
from figures import Figure, progress, setting
from raw_http import RawClient
from support.nodes import Nodes
from support.tokens import sign_token

CLIENTS = 64
DAYS = 50
SEALED_EVENT = json.dumps({"type": "visit", "attributes": {"page": "/"}})
MEMORY_TARGET = 0.25


def run() -> list[Figure]:
    targets = {"customers.idle.memory": MEMORY_TARGET, "customers.restarted.memory": MEMORY_TARGET}
    return compared([build.run(_measure) for build in builds()], targets)


def _measure() -> list[Figure]:
    count = setting("CUSTOMERS", 1_000_000)
    with Nodes(1, shards=setting("SHARDS", 64), test_clock=True) as nodes:
        node = nodes.apis["n1"]
        token = sign_token(nodes.directory, "load", ["integration"], ["*"])
        empty = _settled_memory(nodes)
        progress(f"Creating {count:,} customers")
        sample = _fill(nodes, token, range(count // 2))
        half = _settled_memory(nodes)
        sample += _fill(nodes, token, range(count // 2, count))
        sizes = {"idle": _settled_memory(nodes)}
        nodes.kill("n1")
        nodes.start("n1")
        sizes["restarted"] = _settled_memory(nodes)
        # A node that had dropped its customers would have the best result.
        for customer in sample:
            node.get(f"/customers/{customer}")
    figures = [Figure("customers.none.memory", empty / 1e6, "MB")]
    for state, size in sizes.items():
        figures.append(Figure(f"customers.{state}.memory", size / 1e6, "MB"))
        figures.append(Figure(f"customers.{state}.memory_for_each", (size - empty) / count, "bytes"))
    return [*figures, Figure("customers.memory_for_each_further", (sizes["idle"] - half) / (count / 2), "bytes")]


def _fill(nodes: Nodes, token: str, numbers: range) -> list[str]:
    """Creates customers over `DAYS` days, and returns the id of one from each day."""
    sample = []
    for day in range(DAYS):
        sample += asyncio.run(_create(nodes.apis["n1"].url, token, numbers[day::DAYS]))[:1]
        nodes.advance(86_400)
    return sample


def _settled_memory(nodes: Nodes) -> int:
    time.sleep(setting("SECONDS", 60))
    return psutil.Process(nodes.pid("n1")).memory_info().rss


async def _create(url: str, token: str, numbers: range) -> list[str]:
    node = RawClient(url, {"Authorization": f"Bearer {token}"})
    work = iter(numbers)
    ids = []

    async def client() -> None:
        for number in work:
            identifiers = {"emails": [f"c{number}@customer.example"], "externalIds": [f"k{number}"]}
            created = await node.call("POST", "/customers", json.dumps({"name": f"Customer {number}", **identifiers}))
            ids.append(json.loads(created)["id"])
            if os.environ.get("KEYS") == "1":
                await node.call("POST", f"/customers/{ids[-1]}/journey", SEALED_EVENT)

    await asyncio.gather(*(client() for _ in range(CLIENTS)))
    node.close()
    return ids
