"""Loads the index of the agents' search, after comparing the loader's row with one of the server, and times it."""

import json
import random
import statistics
import subprocess
import time
from collections import deque
from dataclasses import dataclass, replace
from datetime import datetime

import httpx

from figures import Figure, progress
from search.conversations import SEARCHES, Conversation, Search, conversations, index_row
from search.corpus import sentence
from search.loading import SPACING, sql
from support.api import Json
from support.centre import Centre
from support.feed import database_url
from support.quality import Quality
from support.stack import Stack
from support.waiting import until

INDEX = "search_conversations_by_term"
PAGE = 25


@dataclass
class AgentSide:
    size: int
    stack: Stack
    # The ids that each search must find, newest first.
    pages: dict[str, deque[str]]

    def __post_init__(self) -> None:
        divisions = {search.division for search in SEARCHES}
        self._tokens = {each: self.stack.token("supervisor", subject=each, divisions=[each]) for each in divisions}

    def search(self, client: httpx.Client, search: Search) -> float:
        """Returns the milliseconds of one search."""
        url = f"{self.stack.url}/api/v1/conversation-search"
        headers = {"Authorization": f"Bearer {self._tokens[search.division]}"}
        start = time.perf_counter()
        response = client.get(url, params={"q": search.text, "limit": PAGE}, headers=headers)
        elapsed = time.perf_counter() - start
        found, expected = [item["id"] for item in response.raise_for_status().json()["items"]], self.pages[search.name]
        if found != list(expected):
            raise RuntimeError(f"{search.text} found {found} instead of {expected} in {self.size:,} conversations")
        return 1000 * elapsed


def verify_loader(stack: Stack, rng: random.Random) -> None:
    """Fails unless the server stores the loader's row for a generated conversation."""
    one = next(conversations(1_000, 0, SPACING, rng))
    with Centre(stack, stack.url) as centre:
        quality, customer = Quality(centre), centre.customer(one.name, emails=[one.email])
        id = quality.play(sentence(one.lines[0]), f"Agent: {sentence(one.lines[1])}", attributes={"order": one.order})
        centre.admin.put(f"/conversations/{id}/customer", {"customer": customer})
        until(lambda: centre.admin.get("/conversation-search", customer=customer, state="ended")["items"], "its entry")
        ended = round(1000 * datetime.fromisoformat(centre.conversation(id)["endedAt"]).timestamp())
        played = replace(one, id=id, milliseconds=ended, division=centre.division, customer=customer)
        made = index_row(replace(played, queue=quality.queue, agent=quality.agent.id))
    stored = json.loads(sql(stack, f"SELECT to_json(own) FROM search_conversations own WHERE conversation = '{id}'"))
    # The loader dates all messages at the end.
    if stored | {"oldest_message": made["oldest_message"]} != made:
        raise RuntimeError(f"The server stores\n{stored}\nbut the loader makes\n{made}")


def _copy_text(column: str, value: Json) -> str:
    if column in ("agents", "terms"):
        return '{"' + '","'.join(value) + '"}'
    return "\\N" if value is None else value if isinstance(value, str) else json.dumps(value, separators=(",", ":"))


def _note_matches(one: Conversation, pages: dict[str, deque[str]]) -> None:
    text = "|".join(f" {' '.join(words)} " for words in one.lines)
    for search in SEARCHES:
        if one.division == search.division and search.matches(one, text):
            pages[search.name].appendleft(one.id)


def load(stack: Stack, size: int, rng: random.Random) -> AgentSide:
    """Replaces the index by `size` generated conversations, which the cluster does not have."""
    progress(f"Loading {size:,} conversations")
    began = time.monotonic()
    index = sql(stack, f"SELECT pg_get_indexdef('{INDEX}'::regclass)")
    pages: dict[str, deque[str]] = {search.name: deque(maxlen=PAGE) for search in SEARCHES}
    command = ["psql", "-d", database_url(stack), "--quiet", "--set=ON_ERROR_STOP=1"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, text=True) as psql:
        assert psql.stdin
        psql.stdin.write(f"BEGIN; TRUNCATE search_conversations; DROP INDEX {INDEX};\n")
        psql.stdin.write("COPY search_conversations FROM STDIN (FREEZE);\n")
        for one in conversations(size, int(time.time()) - SPACING * (size + 1), SPACING, rng):
            _note_matches(one, pages)
            psql.stdin.write("\t".join(_copy_text(*each) for each in index_row(one).items()) + "\n")
        psql.stdin.write(f"\\.\nSET maintenance_work_mem = '256MB'; {index}; COMMIT;\n")
        psql.stdin.write("VACUUM ANALYZE search_conversations; CHECKPOINT;\n")
    if psql.returncode:
        raise RuntimeError("The bulk load has failed")
    progress(f"Loaded and indexed in {time.monotonic() - began:.0f} s")
    return AgentSide(size, stack, pages)


def measure(sides: list[AgentSide], requests: int) -> list[Figure]:
    figures = []
    with httpx.Client(trust_env=False, timeout=60) as client:
        for search in SEARCHES:
            progress(f"Searching conversations for {search.text}")
            rounds = [[side.search(client, search) for side in sides] for _ in range(requests)]
            times = [statistics.median(each) for each in zip(*rounds, strict=True)]
            name = f"search.agents.{search.name}"
            figures += [Figure(f"{name}.{side.size}", median, "ms") for side, median in zip(sides, times, strict=True)]
            figures.append(Figure(f"{name}.growth", times[1] / times[0], "times", target=2))
    for side in sides:
        total = int(sql(side.stack, "SELECT pg_total_relation_size('search_conversations')"))
        figures.append(Figure(f"search.agents.disk.{side.size}", total / 1e6, "MB"))
    return figures
