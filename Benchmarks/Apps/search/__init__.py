"""How the time of a search grows with the amount of text, for the agents' search and for that of Quality.

One installation gets TRANSCRIPTS (1,000,000) short conversations, and another a tenth as many. Each search then runs
101 times in both, in turn, through its route. Every response must be the newest page of the matches that the loader
has counted. SEARCH=agents or SEARCH=quality measures only one of the two. SEED changes the texts.
"""

import os
import random
import statistics
import sys
import time
from dataclasses import dataclass

import httpx

from figures import Figure, progress, setting
from search import agents
from search.corpus import PHRASES, Phrase
from search.loading import INDEX, load, sql, verify_loader
from support.api import Json
from support.stack import Stack

REQUESTS = 101
PAGE = 25
SMALLEST = 10_000


@dataclass
class Side:
    size: int
    stack: Stack
    matches: dict[str, list[int]]

    def __post_init__(self) -> None:
        self._headers = {"Authorization": f"Bearer {self.stack.token('supervisor')}"}

    def search(self, client: httpx.Client, query: Json, expected: list[int]) -> float:
        """Returns the milliseconds of one search."""
        url = f"{self.stack.url}/api/v1/quality-interactions/search"
        start = time.perf_counter()
        response = client.post(url, json={**query, "limit": PAGE}, headers=self._headers)
        elapsed = time.perf_counter() - start
        found = [item["interaction"]["id"] for item in response.raise_for_status().json()["items"]]
        if found != expected:
            raise RuntimeError(f"{query} found {found} instead of {expected} in {self.size:,} transcripts")
        return 1000 * elapsed

    def disk(self) -> list[Figure]:
        sizes = {
            "transcripts": "pg_table_size('quality_transcripts')",
            "index": f"pg_relation_size('{INDEX}')",
            "all": "pg_total_relation_size('quality_transcripts') + pg_total_relation_size('quality_interactions')",
        }
        return [
            Figure(f"search.disk.{self.size}.{name}", int(sql(self.stack, f"SELECT {size}")) / 1e6, "MB")
            for name, size in sizes.items()
        ]


def prepare(stack: Stack, size: int) -> Side:
    rng = random.Random(setting("SEED", 1))
    verify_loader(stack, rng)
    return Side(size, stack, load(stack, size, rng))


def medians(sides: list[Side], query: Json, matches: list[list[int]]) -> list[float]:
    pages = [ids[: -PAGE - 1 : -1] for ids in matches]
    with httpx.Client(trust_env=False, timeout=60) as client:
        rounds = [
            [side.search(client, query, page) for side, page in zip(sides, pages, strict=True)] for _ in range(REQUESTS)
        ]
    return [statistics.median(times) for times in zip(*rounds, strict=True)]


def measure(sides: list[Side], phrase: Phrase) -> list[Figure]:
    progress(f'Searching for "{phrase.text}"')
    matches = [side.matches[phrase.name] for side in sides]
    times = medians(sides, {"content": [{"text": phrase.text, "match": phrase.match}]}, matches)
    name = f"search.{phrase.name}"
    return [
        *(Figure(f"{name}.{side.size}.matches", len(ids), "") for side, ids in zip(sides, matches, strict=True)),
        *(Figure(f"{name}.{side.size}", median, "ms") for side, median in zip(sides, times, strict=True)),
        Figure(f"{name}.growth", times[1] / times[0], "times", target=2),
    ]


def measure_without_words(sides: list[Side]) -> list[Figure]:
    """The newest page needs no search, so its time is the fixed cost of a full response."""
    times = medians(sides, {}, [list(range(1, side.size + 1)) for side in sides])
    return [Figure(f"search.no_words.{side.size}", median, "ms") for side, median in zip(sides, times, strict=True)]


def measure_quality(stacks: dict[int, Stack]) -> list[Figure]:
    sides = [prepare(stack, size) for size, stack in stacks.items()]
    figures = [figure for phrase in PHRASES for figure in measure(sides, phrase)]
    return [*figures, *measure_without_words(sides), *sides[0].disk(), *sides[1].disk()]


def measure_agents(stacks: dict[int, Stack]) -> list[Figure]:
    sides = []
    for size, stack in stacks.items():
        rng = random.Random(setting("SEED", 1))
        agents.verify_loader(stack, rng)
        sides.append(agents.load(stack, size, rng))
    return agents.measure(sides, REQUESTS)


def run() -> list[Figure]:
    total = setting("TRANSCRIPTS", 1_000_000)
    if total < SMALLEST:
        sys.exit(f"TRANSCRIPTS must be at least {SMALLEST:,}")
    searches = {"agents": measure_agents, "quality": measure_quality}
    chosen = os.environ.get("SEARCH")
    if chosen and chosen not in searches:
        sys.exit("SEARCH must be agents or quality")
    figures = []
    for name in [chosen] if chosen else searches:
        with Stack(on_disk=True) as small, Stack(on_disk=True) as large:
            figures += searches[name]({total // 10: small, total: large})
    return figures
