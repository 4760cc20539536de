"""What end-to-end modules cost: how many may run at once, in which order, and the budget of each area."""

import math
import os
from collections.abc import Sequence

from testing.ledger import ModuleTimes

# Processor seconds on the optimized build, for all modules of an area. Together they are 80 minutes of two cores.
BUDGETS = {
    "automation": 1150,
    "channels": 1200,
    "cluster": 400,
    "colleagues": 350,
    "core": 1600,
    "desktop": 950,
    "insights": 450,
    "outbound": 500,
    "phone": 950,
    "tasks": 350,
    "tools": 300,
    "upgrade": 100,
    "website": 650,
    "workforce": 650,
}

CORES = len(os.sched_getaffinity(0))
# A running module holds some of the machine's shares.
SHARES_OF_A_CORE = 12
CAPACITY = CORES * SHARES_OF_A_CORE
LEAST_SHARES = 3
# Three modules without a record run on two cores.
USUAL_SHARES = 8
USUAL_SECONDS = 30.0
# A module that had to wait for a core seems to need less of it. This margin corrects that over a few runs.
MARGIN = 1.1
# Each needs about 2 GB of memory.
MOST_WORKERS = max(1, min(8, os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE") // (5 * 2**29)))


def seconds(module: str, times: ModuleTimes) -> float:
    return max(times[module][0], 0.1) if module in times else USUAL_SECONDS


def shares(module: str, times: ModuleTimes) -> int:
    if module not in times:
        return USUAL_SHARES
    used = round(times[module][1] / seconds(module, times) * MARGIN * SHARES_OF_A_CORE)
    return min(max(used, LEAST_SHARES), SHARES_OF_A_CORE)


def longest_first(modules: Sequence[str], times: ModuleTimes) -> list[str]:
    return sorted(modules, key=lambda module: -seconds(module, times))


def workers(modules: Sequence[str], times: ModuleTimes) -> int:
    """Returns as many as fill the cores on average. Each further one would only start stacks of its own."""
    total = sum(seconds(module, times) for module in modules)
    mean = sum(shares(module, times) * seconds(module, times) for module in modules) / total
    return min(math.ceil(round(CAPACITY / mean, 1)), MOST_WORKERS, len(modules))
