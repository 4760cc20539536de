"""Compares one shard that delivers its messages within the record with one that streams them, and with many shards."""

import statistics
import sys
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

from baseline import Line
from counters import read_metrics

UNITS = {"per_second": "1/s", "cpu_ms": "ms"}
Results = dict[str, float]


def closed_loop(run: Callable[[], float], seconds: int, servers: list[str], cpu: Callable[[], float]) -> Results:
    """Returns the rate and the costs of an interaction. `run` returns how many ended, and `cpu` the nodes' seconds."""
    readings: list[Results] = []
    with ThreadPoolExecutor(1) as pool:
        # The load counts after a warm-up of a quarter of the phase.
        start = time.monotonic() + seconds / 4
        result = pool.submit(run)
        for moment in (start, start + seconds):
            time.sleep(max(0, moment - time.monotonic()))
            readings.append({"cpu_ms": 1000 * cpu(), **read_metrics(servers)})
        ended = result.result()
    if not ended:
        sys.exit("no interaction ended; raise SECONDS")
    before, after = readings
    return {"per_second": ended / seconds} | {name: (after[name] - before[name]) / ended for name in after}


def compare_layouts(prefix: str, measure: Callable[[int, str], Results], shards: int, rounds: int) -> list[Line]:
    """Returns the medians of alternating rounds. `measure` receives the number of shards and the data settings."""
    layouts = {
        "local": (1, ""),
        "stream": (1, "localMessages: 0, "),
        f"{shards} shards": (shards, "groupAgents: 0, "),
        "grouped": (shards, ""),
    }
    results: dict[str, list[Results]] = {side: [] for side in layouts}
    for number in range(1, rounds + 1):
        for side, layout in layouts.items():
            found = measure(*layout)
            print(f"round {number} of {rounds}: {side}, {found['per_second']:.0f} a second", file=sys.stderr)
            if side == "local" and not found.get("local_messages"):
                sys.exit("the nodes delivered no message within a record, which needs version floor 3")
            results[side].append(found)
    ours = results.pop("local")
    lines: list[Line] = []
    for name in ours[0]:
        value = statistics.median(one[name] for one in ours)
        line: Line = {"figure": f"{prefix}.{name}", "value": round(value, 2), "unit": UNITS.get(name, "1")}
        for side, theirs in results.items():
            if other := statistics.median(one[name] for one in theirs):
                lines.append(line | {"peer": side, "peerValue": round(other, 2), "ratio": round(value / other, 3)})
    return lines
