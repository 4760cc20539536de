"""Runs while the applications are killed."""

import threading

from support.api import Api
from support.feed import postgres_client
from support.fixtures import own_stack
from support.flow_runs import step
from support.receiver import Reply
from support.triggers import call_trigger, create_trigger, item_flow, runs, wait_for_runs
from support.waiting import TIMEOUT_SECONDS, until

stack = own_stack()


def test_an_interrupted_call_is_repeated_under_its_key_before_later_events(stack, centre, work, receiver):
    killed = threading.Event()
    call_trigger(centre, receiver, "created", "completed")
    receiver.respond = lambda _: killed.wait(TIMEOUT_SECONDS) and Reply()
    item = work.item(work.worktype())
    receiver.wait_for(1)

    with stack.without("apps"):
        killed.set()
        Api(stack.node_urls["n1"], stack.token("integration")).post(f"/workitems/{item}/complete", {})

    created, completed = (run["key"] for run in wait_for_runs(centre, "succeeded", "succeeded", item=item))
    assert [request.headers["Idempotency-Key"] for request in receiver.requests] == [created, created, completed]
    assert receiver.requests[0].body == receiver.requests[1].body


def test_an_interrupted_flow_repeats_neither_an_update_nor_an_unsafe_action(stack, centre, work, crm):
    inputs = {"contactId": crm.add_contact("Ada")["id"], "subject": "Check"}
    flow = item_flow(
        centre,
        step("raise", "updateItem", priority="{{item.priority + 1}}"),
        step("case", "dataAction", action=crm.case_action(), inputs=inputs, next="done", failure="flag"),
        step("flag", "updateItem", priority="{{item.priority + 10}}"),
    )
    create_trigger(centre, "created", flow=flow)
    crm.fault = "slow"
    item = work.item(work.worktype())
    until(lambda: crm.requests, "the data action")

    with stack.without("apps"):
        crm.fault = None

    wait_for_runs(centre, "succeeded", item=item)
    assert (work.read(item)["priority"], len(crm.requests)) == (11, 1)


def test_a_run_without_the_progress_that_backups_leave_out_is_not_repeated(stack, centre, work, crm):
    create_trigger(centre, "created", dataAction=crm.find_action())
    crm.fault = "error"
    item = work.item(work.worktype())
    until(lambda: runs(centre, item=item), "the run")

    postgres_client(stack, "psql", "-c", "DELETE FROM trigger_progress")

    assert "backup" in wait_for_runs(centre, "dead", item=item)[0]["result"]
