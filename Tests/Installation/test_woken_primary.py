"""Who may become the primary after Patroni's leader key has vanished, and what a new primary acknowledges."""

import contextlib
import json

import pytest

from hosts.guide import issue_public_certificate
from scratch.cluster import PSQL, primary, sql
from scratch.reader import Reader
from support.waiting import until, until_equal

ETCDCTL = """cd /etc/tandem-database
etcdctl() { /usr/lib/tandem/etcdctl --endpoints=one.example.com:2379 \\
    --cacert=authority.pem --cert=member.pem --key=member.key "$@"; }
"""
REVOKE_LEASES = "for lease in $(etcdctl lease list | tail -n +2); do etcdctl lease revoke $lease; done"
LEADER, SYNC = "/service/tandem/leader", "/service/tandem/sync"
PATRONI = "systemctl kill --kill-whom=main --signal={} tandem-patroni"
POSTGRES = "pkill -{} --euid tandem-database --exact postgres"
CHECKPOINTER = "pkill -{} --euid tandem-database --full 'postgres: .*checkpointer'"
FAILOVER_SECONDS = 120


@pytest.fixture(scope="module", autouse=True)
def installation(workstation, servers):
    reader = Reader(workstation, "operator/install.md")
    issue_public_certificate(workstation, servers)
    reader.follow("Before you start")
    reader.follow("Start Tandem")


@pytest.fixture
def first(servers):
    """The primary, once it has a standby that may replace it."""
    wait_until_replicated(servers[0])
    return primary(servers)


def wait_until_replicated(server):
    def members():
        listed = json.loads(server.run("tandem-patronictl list --format json"))
        return sorted((member["Role"], member["State"]) for member in listed)

    whole = [("Leader", "running"), ("Replica", "streaming"), ("Sync Standby", "streaming")]
    until_equal(members, whole, FAILOVER_SECONDS)


@contextlib.contextmanager
def stalled(command, *servers):
    for server in servers:
        server.run(command.format("STOP"))
    try:
        yield
    finally:
        for server in servers:
            server.run(command.format("CONT"))


def stored(server, key):
    return server.run(f"{ETCDCTL} etcdctl get --print-value-only {key}").strip()


def synchronous_standby(server):
    return json.loads(stored(server, SYNC))["sync_standby"]


def named(servers, name):
    return servers[int(name.removeprefix("n")) - 1]


def expect_to_step_down(server):
    until(lambda: stored(server, LEADER) or not primary([server]), "the former primary to decide", FAILOVER_SECONDS)
    assert stored(server, LEADER) == ""


def test_a_woken_primary_does_not_discard_the_writes_of_its_successor(servers, first):
    others = [server for server in servers if server is not first]
    with contextlib.ExitStack() as later:
        # Its Patroni waits for PostgreSQL, and keeps the view in which it was the leader.
        with stalled(POSTGRES, first):
            successor = until(lambda: primary(others), "the failover", FAILOVER_SECONDS)
            assert sql(successor, "CREATE TABLE acknowledged AS SELECT 42") == "SELECT 1"
            later.enter_context(stalled(PATRONI, *others))
            first.run(ETCDCTL + REVOKE_LEASES)
        expect_to_step_down(first)
    wait_until_replicated(first)
    until(lambda: [sql(server, "TABLE acknowledged") for server in servers] == ["42"] * 3, "the write on all machines")


def test_a_primary_steps_down_for_a_successor_that_has_not_recorded_its_timeline(servers, first):
    successor = synchronous_standby(first)
    promotion = json.dumps(json.dumps({"leader": successor, "sync_standby": None}))
    with stalled(PATRONI, *(server for server in servers if server is not first)):
        first.run(f"{ETCDCTL} etcdctl txn <<'END'\n\nput {SYNC} {promotion}\ndel {LEADER}\n\n\nEND")
        expect_to_step_down(first)
    assert until(lambda: stored(first, LEADER), "a leader", FAILOVER_SECONDS) == successor
    wait_until_replicated(first)


def test_the_primary_stays_when_etcd_has_lost_its_keys(servers, first):
    name, started = stored(first, LEADER), sql(first, "SELECT pg_postmaster_start_time()")
    with stalled(PATRONI, *(server for server in servers if server is not first)):
        with stalled(POSTGRES, first):
            until(lambda: not stored(first, LEADER), "the lease to expire", FAILOVER_SECONDS)
            first.run(f"{ETCDCTL} etcdctl del {SYNC}")
        assert until(lambda: stored(first, LEADER), "a leader", FAILOVER_SECONDS) == name
    wait_until_replicated(first)
    assert sql(first, "SELECT pg_postmaster_start_time()") == started


def test_the_primary_stays_when_all_leases_are_revoked(first):
    name, started = stored(first, LEADER), sql(first, "SELECT pg_postmaster_start_time()")
    first.run(ETCDCTL + REVOKE_LEASES)
    assert until(lambda: stored(first, LEADER), "a leader") == name
    wait_until_replicated(first)
    assert sql(first, "SELECT pg_postmaster_start_time()") == started


def test_a_standby_that_was_replaced_after_it_took_the_leader_key_is_not_promoted(servers, first):
    name = synchronous_standby(first)
    replaced = named(servers, name)
    others = [server for server in servers if server is not replaced]
    with contextlib.ExitStack() as later:
        with stalled(PATRONI, replaced), stalled(POSTGRES, replaced):
            until(lambda: synchronous_standby(first) not in (name, None), "another standby", FAILOVER_SECONDS)
            assert sql(first, "CREATE TABLE missed AS SELECT 42") == "SELECT 1"
            later.enter_context(stalled(PATRONI, *others))
            later.enter_context(stalled(POSTGRES, *others))
            # The state after an election that came just before the replacement.
            first.run(f"{ETCDCTL} etcdctl put {LEADER} {name} --lease $(etcdctl lease grant 600 | cut -d ' ' -f 2)")
        until(lambda: primary([replaced]) or not stored(first, LEADER), "the standby to decide", FAILOVER_SECONDS)
        assert primary([replaced]) is None
    wait_until_replicated(first)
    until(lambda: [sql(server, "TABLE missed") for server in servers] == ["42"] * 3, "the write on all machines")


def test_a_new_primary_whose_checkpointer_is_busy_acknowledges_no_write_without_a_standby(servers, first):
    name = synchronous_standby(first)
    successor = named(servers, name)
    others = [server for server in servers if server is not successor]
    with stalled(CHECKPOINTER, successor):
        first.run(f"tandem-patronictl switchover --force --candidate {name}")
        streaming = "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'"
        until_equal(lambda: sql(successor, streaming), "2", FAILOVER_SECONDS)
        with stalled(PATRONI, *others), stalled(POSTGRES, *others):
            successor.run(f"timeout 5 {PSQL} -c 'CREATE TABLE alone ()'", status=124)
            waiting = "SELECT wait_event FROM pg_stat_activity WHERE query = 'CREATE TABLE alone ()'"
            until_equal(lambda: sql(successor, waiting), "SyncRep")
    wait_until_replicated(successor)
