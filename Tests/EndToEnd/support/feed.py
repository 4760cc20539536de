"""The state of the applications' feed consumers and of their database."""

import contextlib
import re
import subprocess
from collections.abc import Callable, Iterable, Iterator

from support.api import Api
from support.processes import postgres_program
from support.settling import hurry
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
    command = [str(postgres_program(program)), "-d", database_url(stack), *arguments]
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout


def sql(stack: Stack, statement: str) -> list[str]:
    """Returns one line for each row."""
    return postgres_client(stack, "psql", "-Atc", statement).splitlines()


def wait_for_agent_names(stack: Stack, ids: Iterable[str]) -> None:
    """Reports, Quality and Workforce learn a new agent's name from the feed."""
    hurry(stack)
    until_equal(lambda: set(ids) - set(sql(stack, "SELECT id FROM report_names WHERE kind = 'agent'")), set())


@contextlib.contextmanager
def refusing(stack: Stack, operation: str, condition: str, code: str = "22000") -> Iterator[None]:
    """Makes PostgreSQL fail an operation such as `INSERT ON notes` with this SQLSTATE, for some rows."""
    name = f"refuse_{operation.split()[-1]}"
    sql(
        stack,
        f"""CREATE FUNCTION {name}() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE SQLSTATE '{code}'; END $$;
        CREATE TRIGGER refuse BEFORE {operation} FOR EACH ROW WHEN ({condition}) EXECUTE FUNCTION {name}()""",
    )
    try:
        yield
    finally:
        sql(stack, f"DROP FUNCTION {name} CASCADE")


@contextlib.contextmanager
def stalled(stack: Stack, consumer: str) -> Iterator[None]:
    """Keeps a consumer at its position in the feed, as a lack of memory would."""
    with refusing(stack, "UPDATE ON feed_positions", f"NEW.consumer = '{consumer}'", "53200"):
        yield


@contextlib.contextmanager
def pausing(stack: Stack, operation: str) -> Iterator[Callable[[], None]]:
    """Makes an operation such as `INSERT ON notes` wait until the block ends. Yields a wait for the first one."""
    sql(
        stack,
        f"""CREATE SEQUENCE pause_gate; CREATE FUNCTION pause() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
            WHILE EXISTS (SELECT FROM pg_class WHERE relname = 'pause_gate') LOOP PERFORM pg_sleep(0.1); END LOOP;
            RETURN NEW; END $$;
        CREATE TRIGGER pause BEFORE {operation} FOR EACH ROW EXECUTE FUNCTION pause()""",
    )
    paused = "SELECT count(*) > 0 FROM pg_stat_activity WHERE wait_event = 'PgSleep'"
    try:
        yield lambda: until_equal(lambda: sql(stack, paused), ["t"])
    finally:
        sql(stack, "DROP SEQUENCE pause_gate")
        sql(stack, "DROP FUNCTION pause CASCADE")
