"""The state of the applications' feed consumers and of their database."""

import re
import subprocess

from support.api import Api
from support.stack import Stack
from support.waiting import until_equal


def consumer_states(api: Api) -> dict[str, str]:
    metrics = api.http.get("/metrics").text
    return dict(re.findall(r'tandem_apps_feed_state{consumer="(\w+)",state="(\w+)"} 1', metrics))


def wait_for_consumers(api: Api, state: str = "consuming") -> None:
    until_equal(lambda: set(consumer_states(api).values()), {state})


def database_url(stack: Stack) -> str:
    return (stack.directory / "apps/postgres/url").read_text().strip()


def postgres_client(stack: Stack, program: str, *arguments: str) -> str:
    """Runs `psql` or `pg_dump` on the stack's database and returns the output."""
    command = [program, "-d", database_url(stack), *arguments]
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout
