"""Casebook's own data: its cases, and the last state that Tandem reported for each case and agent."""

import contextlib
import json
import sqlite3
import threading
import time
from collections.abc import Iterator
from pathlib import Path

from tandem_api import Json

SHOWN_CASES = 100
LONG_POLL_SECONDS = 10
SCHEMA = """
CREATE TABLE IF NOT EXISTS cases (id TEXT PRIMARY KEY, details TEXT, routing TEXT, version INTEGER DEFAULT -1);
CREATE TABLE IF NOT EXISTS history (id TEXT, version INTEGER, routing TEXT, time REAL, PRIMARY KEY (id, version));
CREATE TABLE IF NOT EXISTS presence (agent TEXT PRIMARY KEY, state TEXT, version INTEGER);
"""


class CaseStore:
    """A state replaces only one with a lower version, so responses and callbacks may repeat or cross."""

    def __init__(self, path: Path) -> None:
        self._database = sqlite3.connect(path, check_same_thread=False)
        self._database.executescript(SCHEMA)
        self._changed = threading.Condition()
        self._revision = str(time.time_ns())

    def add(self, case: Json) -> None:
        with self._writing() as database:
            database.execute("INSERT OR IGNORE INTO cases (id, details) VALUES (?, ?)", (case["id"], json.dumps(case)))

    def discard_unsent(self, id: str) -> None:
        with self._writing() as database:
            database.execute("DELETE FROM cases WHERE id = ? AND routing IS NULL", (id,))

    def unsent(self) -> list[Json]:
        with self._changed:
            return [
                json.loads(row[0]) for row in self._database.execute("SELECT details FROM cases WHERE routing IS NULL")
            ]

    def apply_request(self, request: Json) -> None:
        values = {"id": request["externalId"], "version": request["version"], "routing": json.dumps(request)}
        with self._writing() as database:
            database.execute(
                "UPDATE cases SET routing = :routing, version = :version WHERE id = :id AND version < :version", values
            )
            database.execute("INSERT OR IGNORE INTO history VALUES (?, ?, ?, ?)", (*values.values(), time.time()))

    def apply_presence(self, presence: Json) -> None:
        with self._writing() as database:
            database.execute(
                """INSERT INTO presence VALUES (?, ?, ?) ON CONFLICT (agent) DO UPDATE
                SET state = excluded.state, version = excluded.version WHERE version < excluded.version""",
                (presence["agent"], json.dumps(presence), presence["version"]),
            )

    def read(self, after: str) -> Json:
        """Waits for a revision other than `after`, and returns the cases, open ones first, with all presences."""
        with self._changed:
            self._changed.wait_for(lambda: self._revision != after, LONG_POLL_SECONDS)
            rows = self._database.execute(
                """SELECT id, details, routing FROM cases
                ORDER BY json_extract(routing, '$.endedAt') IS NOT NULL, rowid DESC LIMIT ?""",
                (SHOWN_CASES,),
            ).fetchall()
            presence = {row[0]: json.loads(row[1]) for row in self._database.execute("SELECT * FROM presence")}
            return {"revision": self._revision, "cases": [self._case(*row) for row in rows], "presence": presence}

    def _case(self, id: str, details: str, routing: str | None) -> Json:
        rows = self._database.execute(
            "SELECT routing, time FROM history WHERE id = ? ORDER BY version DESC LIMIT 20", (id,)
        )
        history = [json.loads(state) | {"time": received} for state, received in rows]
        return json.loads(details) | {"routing": json.loads(routing or '{"state": "unsent"}'), "history": history}

    @contextlib.contextmanager
    def _writing(self) -> Iterator[sqlite3.Connection]:
        with self._changed, self._database:
            yield self._database
            self._revision = str(time.time_ns())
            self._changed.notify_all()
