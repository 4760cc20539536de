"""Steady writes to whichever member of the replicated database is the primary."""

import contextlib
import itertools
import threading
from concurrent.futures import ThreadPoolExecutor

from scratch.cluster import PSQL, primary, sql

PAUSE_SECONDS = 1
COMMIT_SECONDS = 20


@contextlib.contextmanager
def writing(servers):
    """Inserts numbers into `probe.written` during the block, which gets the list of the acknowledged ones."""
    # A backup reads every table of the applications' schema.
    assert sql(primary(servers), "CREATE SCHEMA probe CREATE TABLE written (number integer)") == "CREATE SCHEMA"
    acknowledged, is_over = [], threading.Event()

    def write():
        numbers = map(str, itertools.count())
        while not is_over.wait(PAUSE_SECONDS):
            for server, number in zip(servers, numbers, strict=False):
                command = f"timeout {COMMIT_SECONDS} {PSQL} -c 'INSERT INTO probe.written VALUES ({number})'"
                # A commit whose wait for the standby was interrupted also prints a warning.
                if server.run(command, status=None).strip() == "INSERT 0 1":
                    acknowledged.append(number)

    with ThreadPoolExecutor(1) as threads:
        writes = threads.submit(write)
        try:
            yield acknowledged
        finally:
            is_over.set()
        writes.result()
