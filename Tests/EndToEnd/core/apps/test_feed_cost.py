"""The shared reader of the feed, and the SQL that background work costs."""

import re
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor

import pytest

from support.feed import consumer_states, pausing, sql, stalled, wait_for_consumers
from support.fixtures import own_stack
from support.report_api import report
from support.report_work import finish
from support.statements import Statements
from support.waiting import until, until_equal

stack = own_stack(test_clock=True)

IDLE_STATEMENTS_A_SECOND = 12
CHAT_STATEMENTS = 350
CONNECTIONS = 15


def reads(stack):
    found = re.findall(r'tandem_apps_feed_reads_total{reader="(\w+)"} (\d+)', stack.admin.http.get("/metrics").text)
    return {label: int(value) for label, value in found}


def behind(stack):
    """Returns the consumers whose stored positions have events after them."""
    rows = [row.split("|") for row in sql(stack, "SELECT * FROM feed_positions")]
    return {name for name, position in rows if stack.admin.get("/feed", after=position, limit=1)["items"]}


def settle(stack):
    def store_positions():
        # `stack.advance` would add the statements of its own checks.
        stack.admin.post("/cluster/test-clock", {"advanceSeconds": 5})
        return behind(stack)

    until_equal(store_positions, set())


def test_a_development_stack_is_ready_when_its_consumers_run(stack):
    stack.stop()
    stack.start()
    assert set(consumer_states(stack.admin).values()) == {"consuming"}


@pytest.mark.main_path
def test_idling_and_a_chat_stay_within_their_statements(stack, centre):
    """The allowance for polling grows with the time taken, so a slow machine passes too."""
    queue = centre.queue(afterContactWork="none")
    agent, deployment = centre.agent("Ann", queue), centre.deployment(queue)
    centre.connect(agent)
    agent.go_on_queue()
    settle(stack)
    start = time.monotonic()
    with Statements(stack) as idle:
        until(lambda: idle.count("UPDATE database_heartbeats") >= 20, "twenty heartbeats")
    assert idle.count() <= IDLE_STATEMENTS_A_SECOND * (time.monotonic() - start), Counter(idle.matching())

    start = time.monotonic()
    with Statements(stack) as busy:
        visitor = centre.visitor(deployment)
        visitor.say("Hello")
        conversation = centre.accept(agent)
        for number in range(9):
            if number % 2:
                visitor.say("Why?")
            else:
                agent.api.post(f"/conversations/{conversation}/messages", {"text": "Because."})
        finish(centre, agent, conversation)
        settle(stack)
    allowed = CHAT_STATEMENTS + IDLE_STATEMENTS_A_SECOND * (time.monotonic() - start)
    assert busy.count() <= allowed, Counter(busy.matching())


@pytest.mark.main_path
def test_concurrent_chats_stay_within_their_connections(stack, centre):
    """The sizes of the pools give this bound, so it holds at any speed."""
    sessions = "SELECT count(*) FROM pg_stat_activity WHERE application_name LIKE 'tandem-apps%'"
    deployment = centre.deployment(centre.queue())
    with ThreadPoolExecutor(20) as threads:
        list(threads.map(lambda _: centre.visitor(deployment).say("Hello"), range(20)))
    # Once a minute, the check of the login briefly opens one more. Pooled connections stay open for 30 s.
    assert min(int(sql(stack, sessions)[0]) for _ in range(3)) <= CONNECTIONS


@pytest.mark.parametrize("trouble", ["slow", "failing", "rewound"])
def test_a_consumer_in_trouble_delays_no_other_and_returns_to_the_shared_reader(stack, centre, receiver, trouble):
    path = receiver.subscribe(paused=True)
    settle(stack)
    # The same point as the stored position, with a text that the shared reader has never seen.
    position = stack.admin.get("/feed", after="now")["next"]
    reports = stack.api("reporting", divisions=[centre.division])
    with pausing(stack, "INSERT ON webhook_deliveries") if trouble == "slow" else stalled(stack, "webhooks"):
        conversations = [centre.abandoned() for _ in range(5)]
        until_equal(lambda: report(reports, "queues", period="last30Days")["totals"].get("abandoned"), 5)
        assert centre.admin.get(f"{path}/status")["pending"] == 0
        if trouble == "rewound":
            move = f"UPDATE feed_positions SET position = '{position}' WHERE consumer = 'webhooks'"
            sql(stack, f"SET session_replication_role = replica; {move}")
    wait_for_consumers(stack.admin)

    def is_read_only_once():
        before = reads(stack)
        conversations.append(centre.abandoned())
        settle(stack)
        after = reads(stack)
        return after["consumer"] == before["consumer"] and after["shared"] > before["shared"]

    until(is_read_only_once, "all consumers to use the shared reader")
    until_equal(lambda: centre.admin.get(f"{path}/status")["pending"], 2 * len(conversations))
