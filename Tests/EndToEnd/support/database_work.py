"""Counts the work between the applications and a stack's PostgreSQL: the text that passes, and the rows read."""

import contextlib
import json
import re
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import unquote, urlsplit

from support.api import Api, Json
from support.feed import database_url, sql
from support.instance import Instance
from support.relay import Relay
from support.stack import Stack
from support.waiting import until_equal


class Tap:
    """A further instance, whose traffic with PostgreSQL is recorded. `admin` is a client of it."""

    def __init__(self, relay: Relay, admin: Api) -> None:
        self._relay = relay
        self.admin = admin

    def clear(self) -> None:
        self._relay.sent.clear()
        self._relay.received.clear()

    def written(self, word: str) -> int:
        return self._relay.sent.count(word.encode())

    def read(self, word: str) -> int:
        return self._relay.received.count(word.encode())


@contextlib.contextmanager
def tapped(stack: Stack, **settings: Json) -> Iterator[Tap]:
    folder = unquote(urlsplit(database_url(stack)).netloc.split("@")[1].removesuffix(":5432"))
    with Relay(Path(folder, ".s.PGSQL.5432")) as relay:
        database = {"url": f"postgresql://tandem@127.0.0.1:{relay.port}/postgres"}
        with Instance(stack, database=database, **settings) as instance:
            yield Tap(relay, Api(instance.url, stack.token("admin")))


def explain_statements(stack: Stack) -> None:
    """Prepares an own stack for `rows_read`. Its small tables get the plans of large ones."""
    sql(stack, "ALTER SYSTEM SET session_preload_libraries = auto_explain")
    _configure(stack, enable_seqscan="off", autovacuum="off")
    stack.kill("apps")
    stack.wait_until_ready()


@contextlib.contextmanager
def rows_read(stack: Stack) -> Iterator[Counter[str]]:
    """Yields a counter, which has the rows that were read from each table once the block has ended."""
    log, rows = stack.directory / "apps/postgres/postgres.log", Counter[str]()

    def add(node: Json) -> None:
        if "Scan" in node["Node Type"] and "Relation Name" in node:
            each = node["Actual Rows"] + node.get("Rows Removed by Filter", 0)
            rows[node["Relation Name"]] += each * node["Actual Loops"]
        for child in node.get("Plans", []):
            add(child)

    options = {"log_analyze": "on", "log_format": "json", "log_min_duration": "0"}
    _configure(stack, **{f"auto_explain.{name}": value for name, value in options.items()})
    start = log.stat().st_size
    yield rows
    _configure(stack, **{"auto_explain.log_min_duration": "-1"})
    for plan in re.findall(r"plan:\n(\t\{\n.*?\n\t\})\n", log.read_bytes()[start:].decode(errors="replace"), re.DOTALL):
        add(json.loads(plan)["Plan"])


def _configure(stack: Stack, **settings: str) -> None:
    for name, value in settings.items():
        sql(stack, f"ALTER SYSTEM SET {name} = '{value}'")
    sql(stack, "SELECT pg_reload_conf()")
    # The server signals its open sessions before it starts one with the new settings.
    until_equal(lambda: sql(stack, f"SHOW {name}"), [value])
