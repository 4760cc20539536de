"""A node's resident memory for CUSTOMERS (1,000,000) idle customers, compared with BASE.

Each customer has a name, a mail address and an external id. The node's clock advances by a day after each hundredth of
them, as if they had come over months. Memory is read SECONDS (60) after the eviction of each half, and after
a restart. The node has SHARDS (64) shards. With KEYS=1, each customer also has an encryption key, as after a backup.
"""

import asyncio
import json
import os
import re
import time
from typing import NamedTuple

import psutil

from builds import builds, compared
from figures import Figure, progress, setting
from raw_http import RawClient
from support.nodes import Nodes
from support.tokens import sign_token

CLIENTS = 64
DAYS = 50
SEALED_EVENT = json.dumps({"type": "visit", "attributes": {"page": "/"}})
IDLE_ENTITIES = re.compile(r"^tandem_history_idle_entities .*", re.MULTILINE)
SWEEP_SECONDS = 7
MEMORY_TARGET = 0.25


class Memory(NamedTuple):
    resident: int
    # Without the program's own pages, which the kernel drops and reads again at any time.
    heap: int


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
    figures = [Figure("customers.none.memory", empty.resident / 1e6, "MB")]
    for state, size in sizes.items():
        figures.append(Figure(f"customers.{state}.memory", size.resident / 1e6, "MB"))
        figures.append(Figure(f"customers.{state}.memory_for_each", (size.heap - empty.heap) / count, "bytes"))
    return [
        *figures,
        Figure("customers.memory_for_each_further", (sizes["idle"].heap - half.heap) / (count / 2), "bytes"),
    ]


def _fill(nodes: Nodes, token: str, numbers: range) -> list[str]:
    """Creates customers over `DAYS` days, and returns the id of one from each day."""
    sample = []
    for day in range(DAYS):
        sample += asyncio.run(_create(nodes.apis["n1"].url, token, numbers[day::DAYS]))[:1]
        nodes.advance(86_400)
    _wait_for_eviction(nodes)
    return sample


def _wait_for_eviction(nodes: Nodes) -> None:
    """Returns when the number of entities on disk stops rising. A build without eviction has no such metric."""
    before = None
    while (count := IDLE_ENTITIES.findall(nodes.apis["n1"].http.get("/metrics").text)) != before:
        before = count
        nodes.advance(3_600)
        time.sleep(SWEEP_SECONDS)


def _settled_memory(nodes: Nodes) -> Memory:
    time.sleep(setting("SECONDS", 60))
    sizes = psutil.Process(nodes.pid("n1")).memory_info()
    return Memory(sizes.rss, sizes.rss - sizes.shared)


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
