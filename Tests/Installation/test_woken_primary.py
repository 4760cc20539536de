"""Who may take Patroni's leader key after it has vanished, as it can when a stalled member of etcd wakes."""

import contextlib
import json

import pytest

from hosts.guide import issue_public_certificate
from scratch.cluster import primary, sql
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
    successor = json.loads(stored(first, SYNC))["sync_standby"]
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
