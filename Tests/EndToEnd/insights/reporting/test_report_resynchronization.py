"""The store after its feed position has become useless."""

import pytest

from support.feed import consumer_states, postgres_client
from support.fixtures import own_stack
from support.report_api import report, wait_for_totals
from support.report_work import arrive, finish, working_agent
from support.waiting import until, until_equal

stack = own_stack(test_clock=True)


def set_position(stack, position, state):
    update = f"UPDATE feed_positions SET position = '{position}' WHERE consumer = 'reporting'"
    postgres_client(stack, "psql", "-c", update)
    until_equal(lambda: consumer_states(stack.admin)["reporting"], state)


@pytest.mark.parametrize("days_down", [0, 9])
def test_nothing_is_lost_or_doubled(stack, shared_stack, centre, days_down):
    def totals(view, *columns):
        return report(api, view, period="last30Days", columns=columns)["totals"]

    api, queue = stack.api("reporting", divisions=[centre.division]), centre.queue(afterContactWork="none")
    ann = working_agent(centre, "Ann", queue)
    for _ in range(2):
        arrive(centre, queue, "message", threadKey="thread")
        finish(centre, ann, centre.accept(ann))
    arrive(centre, queue)
    interrupted = centre.accept(ann)
    wait_for_totals(api, "queues", answered=3, handled=2)
    wait_for_totals(api, "outcomes", started=3, ended=2)

    set_position(stack, "damaged", "failing")
    finish(centre, ann, interrupted)
    arrive(centre, queue)
    finish(centre, ann, centre.accept(ann))
    centre.wait_for_state(centre.abandoned(), "ended")
    ann.api.put(f"/agents/{ann.id}/presence", {"presence": "offline", "onQueue": False})
    stack.advance(hours=24 * days_down)
    if days_down:
        until(lambda: centre.division not in str(stack.admin.get("/feed")), "the events to expire")
    # Another cluster's position gets 410, as an expired one does.
    set_position(stack, shared_stack.admin.get("/feed", after="now")["next"], "consuming")

    assert totals("queues", "offered", "handled", "abandoned") == {"offered": 5, "handled": 4, "abandoned": 1}
    assert totals("outcomes", "started", "ended", "reopened") == {"started": 5, "ended": 5, "reopened": 1}
    assert 0 < totals("agents", "onQueueSeconds")["onQueueSeconds"] < 3600
    assert len(report(api, "queues", period="last30Days")["gaps"]) == (1 if days_down else 0)


@pytest.mark.parametrize("days_down", [0, 9])
def test_the_backlog_of_tasks_catches_up(stack, shared_stack, centre, work, days_down):
    api, claim = stack.api("reporting", divisions=[centre.division]), work.worktype()
    first, _ = work.item(claim), work.item(claim)
    wait_for_totals(api, "backlog", backlog=2)

    set_position(stack, "damaged", "failing")
    work.source.post(f"/workitems/{first}/complete", {})
    work.item(claim, businessValue=7)
    stack.advance(hours=24 * days_down)
    if days_down:
        until(lambda: centre.division not in str(stack.admin.get("/feed")), "the events to expire")
    set_position(stack, shared_stack.admin.get("/feed", after="now")["next"], "consuming")

    totals = {"backlog": 2, "backlogValue": 7, "created": 3, "completed": 1}
    assert report(api, "backlog", period="last30Days", columns=list(totals))["totals"] == totals
