"""Connection limits, poolers, server settings, and roles with few rights."""

import contextlib
import subprocess
from concurrent.futures import ThreadPoolExecutor

import pytest

from support.api import Api
from support.backups import restore, run_backup
from support.centre import Centre
from support.feed import wait_for_consumers
from support.health import Health
from support.inbox import Inbox, raw_mail
from support.instance import Instance
from support.pgbouncer import pgbouncer
from support.ports import reserve_port
from support.postgres import PASSWORD, Postgres
from support.report_api import report
from support.waiting import TIMEOUT_SECONDS, until

pytestmark = pytest.mark.moves_clock


@pytest.fixture(scope="module")
def postgres():
    with Postgres() as postgres:
        yield postgres


def ordinary_role(postgres, name, limit=-1, options=""):
    """Returns the connection string of a new role that owns a database."""
    role = f"CREATE ROLE {name} LOGIN PASSWORD '{PASSWORD}' CONNECTION LIMIT {limit}"
    postgres.execute(role, f"CREATE DATABASE {name} OWNER {name} {options}")
    return f"postgresql://{name}:{PASSWORD}@{postgres.address}/{name}"


def instance(stack, url):
    return Instance(stack, database={"url": url}, mail={"smtp": {"port": reserve_port()}})


def refusal_to_start(stack, url):
    result = subprocess.run(instance(stack, url).command(), capture_output=True, text=True, timeout=TIMEOUT_SECONDS)
    assert result.returncode != 0 and PASSWORD not in result.stderr
    return result.stderr


def serve_a_burst(stack, site, instances):
    """Sends 16 concurrent series of requests to each instance, and then a mail."""

    def send(api, number):
        for _ in range(5):
            if number % 4 == 0:
                report(api, "queues")
            else:
                api.put(f"/do-not-contact-lists/list-{number}", {"name": f"List {number}"})

    clients = [Api(apps.url, stack.token("admin")) for apps in instances for _ in range(16)]
    with ThreadPoolExecutor(len(clients)) as threads:
        list(threads.map(send, clients, range(len(clients))))
    with Centre(stack, site.origin, instances[0].url) as centre:
        inbox = Inbox(centre)
        for apps in instances:
            inbox.deliver(raw_mail(f"To {apps.port}"), port=apps.settings["mail"]["smtp"]["port"])
        inbox.expect(*(f"To {apps.port}" for apps in instances))
        assert centre.admin.post("/application-backups")["id"]


def test_three_instances_fit_the_default_limit_and_close_idle_connections(stack, site, postgres):
    url = ordinary_role(postgres, "three")
    sessions = "SELECT count(*) FROM pg_stat_activity WHERE usename = 'three'"
    with contextlib.ExitStack() as running:
        instances = [running.enter_context(instance(stack, url)) for _ in range(3)]

        serve_a_burst(stack, site, instances)

        peak = int(postgres.execute(sessions))
        assert peak <= 3 * 24
        assert "connection slots" not in postgres.logged()
        assert not any("max_connections" in apps.log.read_text() for apps in instances)
        until(lambda: int(postgres.execute(sessions)) <= peak - 12, "idle connections to close")


def test_a_low_limit_is_logged_and_the_pools_share_it(stack, site, postgres):
    with instance(stack, ordinary_role(postgres, "tight", limit=18)) as apps:
        serve_a_burst(stack, site, [apps])
        assert "admits 18 connections, but one instance needs up to 24" in apps.log.read_text()


def test_a_limit_that_cannot_work_is_refused(stack, postgres):
    assert "admits 8 connections" in refusal_to_start(stack, ordinary_role(postgres, "tiny", limit=8))


def test_a_refused_extension_is_named_and_an_administrator_can_create_it(stack, postgres):
    url = ordinary_role(postgres, "plain")
    postgres.execute("REVOKE CREATE ON DATABASE plain FROM plain")

    assert "CREATE EXTENSION pg_trgm" in refusal_to_start(stack, url)

    postgres.execute(r"\connect plain", "CREATE EXTENSION pg_trgm")
    with instance(stack, url) as apps:
        wait_for_consumers(Api(apps.url, stack.token("admin")))


@pytest.mark.parametrize(("mode", "round_robin"), [("transaction", 0), ("transaction", 1), ("statement", 0)])
def test_a_pooler_that_shares_sessions_is_refused(stack, postgres, mode, round_robin):
    with pgbouncer(postgres, pool_mode=mode, server_round_robin=round_robin) as url:
        assert "pool_mode = session" in refusal_to_start(stack, url)


def test_an_instance_works_behind_pgbouncer_with_its_defaults(stack, site, postgres):
    with pgbouncer(postgres) as url, instance(stack, url) as apps:
        serve_a_burst(stack, site, [apps])
        wait_for_consumers(Api(apps.url, stack.token("admin")))


def test_a_database_that_cannot_store_every_character_is_refused(stack, postgres):
    url = ordinary_role(postgres, "latin", options="TEMPLATE template0 ENCODING LATIN1 LOCALE 'C'")
    assert "has the encoding LATIN1" in refusal_to_start(stack, url)


def test_an_existing_database_in_another_encoding_starts_with_a_warning_until_it_is_copied(stack, postgres):
    old, new = ordinary_role(postgres, "legacy"), ordinary_role(postgres, "converted")
    with instance(stack, old):
        pass
    postgres.execute("UPDATE pg_database SET encoding = pg_char_to_encoding('SQL_ASCII') WHERE datname = 'legacy'")
    with instance(stack, old) as apps:
        Health(stack, apps.url).expect("encoding", "warning", "The encoding is SQL_ASCII")

    dump = subprocess.check_output(["pg_dump", "--no-owner", old])
    subprocess.run(["psql", "-q1", "-v", "ON_ERROR_STOP=1", new], input=dump, check=True)
    with instance(stack, new) as apps:
        until(lambda: "encoding" not in Health(stack, apps.url).checks(), "the warning to end")


def test_a_stricter_default_isolation_level_fails_no_request(stack, postgres):
    url = ordinary_role(postgres, "isolated")
    postgres.execute("ALTER ROLE isolated SET default_transaction_isolation = 'repeatable read'")
    with instance(stack, url) as apps, ThreadPoolExecutor(8) as threads:
        api = Api(apps.url, stack.token("admin"))
        list(threads.map(lambda number: api.put("/do-not-contact-lists/one", {"name": f"List {number}"}), range(32)))
    assert "could not serialize" not in postgres.logged()


def test_rows_can_be_deleted_from_tables_that_are_published(stack, postgres):
    with instance(stack, ordinary_role(postgres, "published")):
        connect = r"\connect published"
        postgres.execute(connect, "CREATE PUBLICATION warehouse FOR ALL TABLES")
        tables = postgres.execute(connect, "SELECT tablename FROM pg_publication_tables").split()
        assert "journey_events" in tables
        postgres.execute(connect, *(f"DELETE FROM {table} WHERE false" for table in tables))


@pytest.mark.parametrize("rights", ["none", "all"])
def test_backups_and_restores_leave_an_operators_table_alone(stack, postgres, tmp_path, rights):
    role = f"beside_{rights}"
    connect, url = rf"\connect {role}", ordinary_role(postgres, role)
    table = "CREATE TABLE payroll (id serial PRIMARY KEY, name text); INSERT INTO payroll (name) VALUES ('Salaried')"
    postgres.execute(connect, table, *[f"GRANT ALL ON payroll, payroll_id_seq TO {role}"] * (rights == "all"))
    with instance(stack, url) as apps:
        api = Api(apps.url, stack.token("admin"))
        api.put("/do-not-contact-lists/one", {"name": "Saved"})

        run_backup(stack, tmp_path, "create", "backup", "--keys", "keys", server=apps.url)
        api.put("/do-not-contact-lists/one", {"name": "Changed"})
        restore(stack, tmp_path, "--applications-only", "--replace-applications", server=apps.url)

        assert api.get("/do-not-contact-lists/one")["name"] == "Saved"
    assert "Salaried" not in (tmp_path / "backup.applications").read_text()
    assert postgres.execute(connect, "SELECT name, nextval('payroll_id_seq') FROM payroll") == "Salaried|2"


def test_a_database_that_is_not_named_as_local_needs_tls_unless_its_url_says_otherwise(stack, postgres):
    # Linux takes 0.0.0.0 for the machine itself.
    url = ordinary_role(postgres, "remote").replace("127.0.0.1", "0.0.0.0")
    apps = instance(stack, url)
    apps.launch()
    try:
        until(lambda: "server does not support SSL, but SSL was required" in apps.log.read_text(), "the refusal")
    finally:
        apps.kill()

    with instance(stack, f"{url}?sslmode=disable") as plain:
        assert Api(plain.url, stack.token("admin")).get("/webhooks")["items"] == []
