"""How memory, the task list and offers change from SMALL (100,000) to LARGE (1,000,000) open work items.

Two separate nodes with SHARDS (64) shards hold one size each. Each of ROUNDS (101) rounds probes them in turn, so that
both see the same machine. docs/performance.md has the method.
"""

import statistics
import time
from contextlib import ExitStack

import psutil

from figures import Figure, percentile, progress, setting
from support.api import Api
from support.nodes import Nodes
from work import backlog
from work.probes import probes

# An idle entity is packed into bytes within ten seconds.
REST_SECONDS = 12
BUDGET_BYTES = 2048


def resident_bytes(nodes: Nodes) -> int:
    return int(psutil.Process(nodes.pid("n1")).memory_info().rss)


def fill(nodes: Nodes, size: int) -> list[int]:
    """Returns the node's memory when empty, with the binned items, and with the queued ones too."""
    admin = nodes.apis["n1"]
    backlog.configure(admin)
    memory = [resident_bytes(nodes)]
    for numbers in (range(size // 2), range(size // 2, size)):
        start = time.monotonic()
        backlog.create(admin, numbers, size)
        rate = len(numbers) / (time.monotonic() - start)
        time.sleep(REST_SECONDS)
        memory.append(resident_bytes(nodes))
        progress(f"Created {numbers.stop:,} of {size:,} items, {rate:,.0f} a second; {memory[-1] >> 20} MiB")
    if (count := admin.get("/workitems", limit=1)["total"]) != size:
        raise RuntimeError(f"The node has {count} open items instead of {size}")
    return memory


def compare(phase: str, pair: list[Nodes]) -> list[Figure]:
    progress(f"Measuring: {phase}")
    with ExitStack() as stack:
        small, large = (stack.enter_context(probes(nodes)) for nodes in pair)
        rounds = [{name: (small[name](), large[name]()) for name in small} for _ in range(setting("ROUNDS", 101))]
    figures = []
    for name in small:
        times = [[1000 * one[name][side] for one in rounds] for side in (0, 1)]
        low, high = map(statistics.median, times)
        figures += [
            Figure(f"{phase}: {name}, small", low, "ms"),
            Figure(f"{phase}: {name}, large", high, "ms"),
            Figure(f"{phase}: {name}, large p99", percentile(times[1], 99), "ms"),
            Figure(f"{phase}: {name}, growth", high / low, "times", target=None if name == "summary" else 1.5),
        ]
    return figures


def count_raises(admin: Api, position: str, end: str) -> int:
    """Counts the re-prioritisations in the feed from a position until a time."""
    count = 0
    while True:
        page = admin.get("/feed", after=position, limit=1000)
        events = [event for event in page["items"] if event["time"] < end]
        if not events:
            return count
        count += sum("workitem.reprioritised" in event["type"] for event in events)
        position = page["next"]


def compare_while_raising(pair: list[Nodes], began: list[float]) -> list[Figure]:
    admins = [nodes.apis["n1"] for nodes in pair]
    for admin, start in zip(admins, began, strict=True):
        # To just before the first item's raise: a jump over timers would fire them all at once.
        admin.post("/cluster/test-clock", {"advanceSeconds": int(backlog.DAY - (time.monotonic() - start))})
    time.sleep(backlog.RAISE_SECONDS)
    start = time.monotonic()
    positions = [admin.get("/feed", after="now")["next"] for admin in admins]
    figures = compare("raising", pair)
    ends = [admin.get("/workitems", limit=1)["asOf"] for admin in admins]
    seconds = time.monotonic() - start
    for size, admin, position, end in zip(("small", "large"), admins, positions, ends, strict=True):
        rate = count_raises(admin, position, end) / seconds
        figures.append(Figure(f"raising: {size}", rate, "items/s", target=1, is_minimum=True, is_guarantee=True))
    return figures


def run() -> list[Figure]:
    sizes = [setting("SMALL", 100_000), setting("LARGE", 1_000_000)]
    if not 4_000 <= sizes[0] < sizes[1]:
        raise SystemExit("SMALL must be at least 4000, which fills every page, and less than LARGE")
    with ExitStack() as stack:
        pair = [stack.enter_context(Nodes(1, shards=setting("SHARDS", 64), test_clock=True)) for _ in sizes]
        began, memory = [], []
        for nodes, size in zip(pair, sizes, strict=True):
            began.append(time.monotonic())
            memory.append(fill(nodes, size))
        times = compare("idle", pair) + compare_while_raising(pair, began)
        busy = resident_bytes(pair[1])
    extra = [(large - small) / ((sizes[1] - sizes[0]) / 2) for small, large in zip(*memory, strict=True)]
    return [
        Figure("idle: memory per item, small", memory[0][2] / sizes[0], "bytes"),
        Figure("idle: memory per item, large", memory[1][2] / sizes[1], "bytes", target=BUDGET_BYTES),
        Figure("raising: memory per item, large", busy / sizes[1], "bytes", target=BUDGET_BYTES),
        Figure("memory per further binned item", extra[1] - extra[0], "bytes", target=BUDGET_BYTES),
        Figure("memory per further queued item", extra[2] - extra[1], "bytes", target=BUDGET_BYTES),
        *times,
    ]
