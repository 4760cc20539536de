"""The wake-ups of background work, and the route that waits for it."""

import json
import threading

from support.api import refused
from support.database_work import tapped
from support.feed import sql, stalled, wait_for_consumers
from support.fixtures import own_stack
from support.receiver import Reply
from support.report_api import report
from support.settling import settle, try_settling
from support.waiting import until, until_equal

stack = own_stack(test_clock=True)


def test_settling_returns_after_the_events_and_their_jobs(stack, centre, receiver):
    receiver.subscribe()
    reports = stack.api("reporting", divisions=[centre.division])
    for count in range(1, 4):
        conversation = centre.abandoned()
        settle(stack)
        assert receiver.names(conversation) == ["conversation.waiting", "conversation.ended"]
        assert report(reports, "queues", period="last30Days")["totals"]["abandoned"] == count


def test_settling_names_a_consumer_that_is_behind(stack, centre, receiver):
    receiver.subscribe()
    with stalled(stack, "webhooks"):
        centre.abandoned()
        assert "the feed consumer webhooks" in refused(try_settling(stack.admin, 2), 409)["detail"]
    settle(stack)
    assert len(receiver.requests) == 2


def test_settling_names_a_job_that_runs(stack, centre, receiver):
    release = threading.Event()
    receiver.respond = lambda _: release.wait() and Reply()
    receiver.subscribe()
    try:
        centre.abandoned()
        receiver.wait_for(1)
        assert "the job webhooks.deliver" in refused(try_settling(stack.admin, 2), 409)["detail"]
    finally:
        release.set()
    settle(stack)
    assert len(receiver.requests) == 2


def test_only_an_administrator_settles_and_only_for_a_limited_time(stack):
    refused(try_settling(stack.api("supervisor"), 1), 403)
    refused(try_settling(stack.admin, 51), 422)


def test_an_instance_signals_a_job_that_it_does_not_run(stack, centre):
    kind = "telephony.releaseUser"
    user = centre.user("Ann Lee", ["supervisor"])
    with tapped(stack, parts=["dataActions"]) as other:
        other.admin.delete(f"/users/{user.id}")
        until(lambda: other.written(f"jobs/{kind}"), "the signal")
        settle(stack)
        assert sql(stack, f"SELECT key FROM jobs WHERE kind = '{kind}'") == []
    wait_for_consumers(stack.admin)


def test_the_standing_jobs_that_a_restored_backup_lacks_return(stack):
    kinds = ["alerts.sweep", "flow-runs.sweep", "retention.sweep"]
    standing = f"jobs WHERE kind = ANY(ARRAY{kinds})"
    signal = {"instance": "", "signals": [{"topic": "restores", "name": "restored", "details": {}}]}
    sql(stack, f"DELETE FROM {standing}; NOTIFY tandem, '{json.dumps(signal)}'")
    until_equal(lambda: sql(stack, f"SELECT kind FROM {standing} ORDER BY kind"), kinds)
