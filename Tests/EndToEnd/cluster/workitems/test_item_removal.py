"""Typed work items when their queue is deleted, and at the end of their retention."""

from support.api import refused
from support.nodes import Nodes
from support.waiting import until_equal
from support.work import Work


def test_a_queue_with_items_in_a_bin_or_paused_is_deleted_only_with_a_drain(work: Work) -> None:
    admin, old, worktype = work.centre.admin, work.centre.queue("Old"), work.worktype()
    workbin = work.workbin()
    binned, paused = work.item(worktype, queue=old, workbin=workbin), work.item(worktype, queue=old, paused=True)

    response = admin.request("DELETE", f"/queues/{old}")
    refused(response, 409)
    assert min(binned, paused) in response.text
    assert admin.request("DELETE", f"/queues/{old}?drainTo={work.queue}").status_code == 204

    work.wait_for(binned, queue=work.queue, workbin=workbin, routingState="none")
    work.wait_for(paused, queue=work.queue, paused=True)


def test_an_expired_item_is_evicted_and_deleted_and_then_its_tag_is_free() -> None:
    with Nodes(1, shards=2, test_clock=True, evictAfterSeconds=0, conversationDays=1) as nodes:
        api = nodes.apis["n1"]
        api.put("/queues/claims", {"name": "Claims"})
        api.put("/worktypes/claim", {"name": "Claim", "defaults": {"queue": "claims", "expirationSeconds": 3600}})
        body = {"worktype": "claim", "name": "Refund", "externalTag": "1"}
        item = api.post("/workitems", body)["id"]

        api.post("/cluster/test-clock", {"advanceSeconds": 3601})
        nodes.wait_until_evicted(1)
        assert api.post("/workitems", body)["endReason"] == "expired"
        assert [found["id"] for found in api.get("/conversations")["items"]] == [item]

        api.post("/cluster/test-clock", {"advanceSeconds": 25 * 3600})
        nodes.wait_until_evicted(0)
        refused(api.request("GET", f"/workitems/{item}"), 404)

        def deleted() -> list[str]:
            events = api.get("/feed", limit=500)["items"]
            return [event["subject"] for event in events if event["type"] == "com.tandem.conversation.deleted.v1"]

        until_equal(deleted, [f"conversation/{item}"])
        assert api.request("POST", "/workitems", body).status_code == 201
        assert [entry["type"] for entry in api.get(f"/workitems/{item}/history")["items"]] == ["created"]


def test_an_overflow_moves_a_typed_item_but_does_not_end_it(work: Work) -> None:
    centre = work.centre
    last = centre.queue("Last", overflow={"whenNoAgents": "flowOut", "action": "end"})
    first = centre.queue("First", overflow={"whenNoAgents": "flowOut", "action": "queue", "queue": last})
    item = work.item(work.worktype(), queue=first)
    work.wait_for(item, queue=last)

    untyped = work.source.post("/workitems", {"name": "Letter", "queue": last})["id"]

    work.wait_for(untyped, endReason="flowOut")
    assert work.read(item)["routingState"] == "queued"
