"""Queries to a PostgreSQL server of the test's own."""

import pytest

from support.crm import try_action
from support.postgres import PASSWORD, Postgres
from support.waiting import until


@pytest.fixture(scope="module")
def postgres():
    with Postgres() as server:
        server.execute("CREATE TABLE contacts AS SELECT 1 id, 'O''Brien' AS name, '{en,fr}'::text[] skills, true vip")
        yield server


@pytest.fixture
def query(centre, postgres):
    """Runs a statement with the input `value`, and returns its rows or its failure."""

    def run(statement, value=None, connection=(), seconds=20, **sql):
        address = {"baseUrl": "postgresql://" + postgres.url.partition("@")[2], "tls": "disable"}
        login = {"authentication": "basic", "username": "tandem", "secret": PASSWORD, "division": centre.division}
        action = centre.create(
            "data-actions",
            "Query",
            division=centre.division,
            integration=centre.create("integrations", "Database", **address | login | dict(connection)),
            inputs=[{"name": "value", "required": False, "type": "list" if isinstance(value, list) else "string"}],
            sql={"query": statement, **sql},
            outputs=[{"name": "rows", "type": "list", "value": "rows"}],
            timeoutSeconds=seconds,
            retries=0,
        )
        result = try_action(centre, action, value=value)
        return result.get("failure") or result["values"]["rows"]

    return run


def test_values_are_bound_and_rows_keep_their_types(query):
    search = "SELECT * FROM contacts WHERE name = {{input.value}};"

    assert query(search, "O'Brien") == [{"id": 1, "name": "O'Brien", "skills": ["en", "fr"], "vip": True}]
    assert query(search, "' OR true --") == query(search) == []
    assert query("SELECT id FROM contacts WHERE skills && {{input.value}} -- any", ["fr", '"}']) == [{"id": 1}]


def test_writing_needs_permission_and_a_failed_write_is_undone(query):
    insert = "INSERT INTO contacts (id) VALUES (2), (3) RETURNING id"
    added = "SELECT id FROM contacts WHERE id > 1 ORDER BY id"

    assert "25006" in query(insert)["message"]
    assert "42601" in query(f"COMMIT; {insert}")["message"]
    assert "more rows than the limit of 1" in query(insert, readOnly=False, rowLimit=1)["message"]
    assert query(added) == []
    assert query(insert, readOnly=False) == query(added) == [{"id": 2}, {"id": 3}]


def test_a_read_only_server_serves_reads_and_is_an_outage_for_writes(query, postgres):
    update = "UPDATE contacts SET vip = true WHERE id = 1 RETURNING id"

    postgres.set_read_only("on")
    try:
        assert query("SELECT id FROM contacts WHERE id = 1") == [{"id": 1}]
        failure = query(update, readOnly=False)
    finally:
        postgres.set_read_only("off")

    assert (failure["kind"], failure["mayHaveRun"], "read-only" in failure["message"]) == ("unreachable", False, True)
    assert query(update, readOnly=False) == [{"id": 1}]


def test_the_server_would_end_the_transaction_of_a_frozen_instance(query):
    [row] = query("SELECT setting::int FROM pg_settings WHERE name = 'idle_in_transaction_session_timeout'", seconds=20)

    assert 0 < row["setting"] <= 20_000


def test_size_and_time_are_limited(query, postgres):
    assert "larger than 1 MB" in query("SELECT repeat('x', 3000000)")["message"]
    assert query("SELECT pg_sleep(600)", seconds=0.3)["kind"] == "timeout"
    with postgres.frozen():
        assert query("SELECT 1", seconds=0.1)["kind"] == "timeout"


def test_the_connection_needs_the_password_and_the_configured_tls(query, postgres):
    assert query("SELECT 1", connection={"secret": "revoked"})["kind"] == "credentials"
    assert query("SELECT 1", connection={"tls": "verify-full"})["kind"] == "unreachable"

    rules = "VALUES ('host all trusted samenet trust'), ('host all all samenet scram-sha-256')"
    write_rules = f"EXECUTE format($q$COPY ({rules}) TO %L$q$, current_setting('hba_file'))"
    postgres.execute(f"CREATE USER trusted; DO $$ BEGIN {write_rules}; END $$; SELECT pg_reload_conf()")
    until(lambda: "did not ask" in query("SELECT 1", connection={"username": "trusted"})["message"], "the refusal")
