"""Changing, assigning and finishing items that have a worktype."""

import json
from concurrent.futures import ThreadPoolExecutor

import pytest

from support.api import pointers, refused
from support.tandemctl import Tandemctl
from support.waiting import until, until_equal

STATUSES = [
    {"name": "New", "category": "open", "next": ["Review"]},
    {"name": "Review", "category": "inProgress"},
    {"name": "Approved", "category": "closed"},
    {"name": "Rejected", "category": "closed"},
]
ATTRIBUTES = [{"name": "amount", "type": "number"}, {"name": "note", "type": "text"}]


@pytest.fixture
def claim(work):
    return work.worktype(statuses=STATUSES, attributes=ATTRIBUTES)


def wait_until_idle(centre, agent):
    until_equal(
        lambda: [slot for slot in centre.admin.get(f"/agents/{agent.id}")["inHand"] if slot["state"] != "parked"], []
    )


def test_a_change_is_validated_merged_and_guarded_by_the_version(work, claim):
    dates = {"dueDate": "2090-01-02T00:00:00Z", "expirationDate": "2090-01-03T00:00:00Z"}
    item = work.item(claim, attributes={"amount": 5, "note": "Old"}, description="Old", **dates)
    path = f"/workitems/{item}"
    bad = {"name": "No", "status": "Approved", "attributes": {"amount": "5"}, "expirationDate": "2090-01-01T00:00:00Z"}
    assert pointers(work.source.request("PATCH", path, bad)) == ["/attributes/amount", "/expirationDate", "/status"]

    change = {"status": "Review", "attributes": {"note": None}, "description": None, "dueDate": None}
    work.source.call("PATCH", path, change | {"routingAgeOffset": -60}, headers={"If-Match": '"1"'})

    work.wait_for(item, **change | {"attributes": {"amount": 5}, "version": 2, "name": "Check the claim"})
    refused(work.source.request("PATCH", path, {"priority": 1}, headers={"If-Match": '"1"'}), 412)
    refused(work.source.request("POST", f"{path}/complete", headers={"If-Match": '"1"'}), 412)
    work.source.call("PATCH", path, {"status": "Rejected"})
    work.wait_for(item, endReason="completed", status="Rejected")
    refused(work.source.request("PATCH", path, {"priority": 1}), 409)


def test_concurrent_changes_are_all_kept_and_the_history_pages_through_them(work):
    item = work.item(work.worktype())
    path, names = f"/workitems/{item}", list("abcdefgh")

    with ThreadPoolExecutor(len(names)) as pool:
        list(pool.map(lambda name: work.source.call("PATCH", path, {"attributes": {name: name}}), names))

    assert sorted(work.read(item)["attributes"]) == names
    first = work.source.get(f"{path}/history", limit=5)
    second = work.source.get(f"{path}/history", limit=5, cursor=first["nextCursor"])
    *changes, creation = first["items"] + second["items"]
    assert sorted(entry["attributes"][0] for entry in changes) == names
    assert (creation["type"], creation["queueName"], second.get("nextCursor")) == ("created", "Back office", None)


def test_an_agent_is_offered_the_case_data_and_edits_only_an_item_that_they_hold(centre, work, claim):
    ann = centre.agent("Ann Lee", work.queue)
    socket = centre.connect(ann)
    item = work.item(claim, attributes={"amount": 5})
    path = f"/workitems/{item}"
    refused(ann.api.request("PATCH", path, {"status": "Review"}), 403)

    ann.go_on_queue()
    [offer] = until(lambda: centre.offers(ann), "an offer")
    assert (offer["workItem"]["name"], offer["workItem"]["attributes"]) == ("Check the claim", {"amount": 5})
    alerts = until(lambda: [event for event in socket.events() if "offer.alerting" in event["type"]], "the alert")
    assert alerts[0]["data"]["workItem"] == offer["workItem"]
    ann.api.post(f"/offers/{offer['offerId']}/accept")

    for route in f"{path}/complete", f"/conversations/{item}/end":
        assert pointers(ann.api.request("POST", route)) == ["/status"]
    refused(ann.api.request("PATCH", path, {"priority": 9}), 403)
    ann.api.call("PATCH", path, {"status": "Review"})
    assert pointers(ann.api.request("POST", f"{path}/complete", {"status": "New"})) == ["/status"]
    for _ in range(2):
        result = {"status": "Rejected", "attributes": {"note": "Late"}}
        ann.api.call("POST", f"{path}/complete", result, headers={"Idempotency-Key": "once"})
    work.wait_for(item, endReason="completed", status="Rejected", attributes={"amount": 5, "note": "Late"})


def test_conversation_routes_keep_the_rules_of_the_worktype(centre, work, claim):
    code = centre.wrap_up_code("Done")
    centre.queue("Back office", wrapUpCodes=[code])
    item = work.item(claim, status="Review", attributes={"note": "Old"})
    path = f"/conversations/{item}"
    assert pointers(work.source.request("PATCH", path, {"attributes": {"amount": "many"}})) == ["/attributes/amount"]
    work.source.call("PATCH", path, {"attributes": {"amount": "7"}})
    assert work.read(item)["attributes"] == {"amount": 7}

    ann = work.agent()
    centre.accept(ann)
    assert work.source.post(f"/workitems/{item}/pause")["routingState"] == "held"
    for action, state in ("resume", "connected"), ("park", "parked"), ("unpark", "connected"):
        assert ann.api.post(f"{path}/{action}")["state"] == state
    assert not work.read(item)["paused"]
    bob = work.agent("Bob Ray")
    ann.api.post(f"{path}/transfer", {"agent": bob.id})
    assert centre.accept(bob) == item
    bob.api.post(f"{path}/end")
    work.wait_for(item, endReason="completed", status="Approved")
    segment = work.read(item)["segments"][-1]["id"]
    assert bob.api.post(f"/segments/{segment}/wrap-up", {"code": code})["wrapUpCode"] == code


@pytest.mark.parametrize("place", ["queue", "workbin"])
def test_take_and_resume_respect_utilization_unless_the_worktype_ignores_it(centre, work, claim, place):
    fields = {"workbin": work.workbin()} if place == "workbin" else {}
    ann = work.agent(on_queue=False)
    first, second = work.item(claim, **fields), work.item(claim, **fields)
    extra = work.item(work.worktype("Letter", pullIgnoresCapacity=True), **fields)

    def act(item, action, state):
        ann.api.post(f"/workitems/{item}/{action}")
        work.wait_for(item, routingState=state, assignee=ann.id)

    act(first, "take", "connected")
    assert "capacity" in refused(ann.api.request("POST", f"/workitems/{second}/take"), 409)["detail"]
    act(first, "park", "parked")
    wait_until_idle(centre, ann)
    act(second, "take", "connected")
    assert "capacity" in refused(ann.api.request("POST", f"/workitems/{first}/resume"), 409)["detail"]
    for action, state in ("take", "connected"), ("park", "parked"), ("resume", "connected"):
        act(extra, action, state)
    ann.api.post(f"/workitems/{second}/requeue")
    work.wait_for(second, routingState="none" if fields else "queued", assignee=None)


def test_a_supervisor_assigns_reassigns_and_moves_an_item(centre, work, claim):
    ann, bob, sue = work.agent(), work.agent("Bob Ray", on_queue=False), centre.user("Sue Park", ["supervisor"])
    private = work.workbin("Escalations", owner={"kind": "supervisor"})
    item = work.item(claim, workbin=private)
    path = f"/workitems/{item}"
    refused(ann.api.request("POST", f"{path}/take"), 404)
    refused(sue.api.request("POST", f"{path}/assign", {"agent": bob.id}), 409)

    sue.api.post(f"{path}/assign", {"agent": ann.id})
    assert centre.accept(ann) == item
    assert ann.name in [entry.get("reservedForName") for entry in sue.api.get(f"{path}/history")["items"]]

    def force():
        sue.api.call("POST", f"{path}/assign", {"agent": bob.id, "force": True}, headers={"Idempotency-Key": "once"})

    force()
    work.wait_for(item, assignee=bob.id)
    sue.api.post(f"{path}/move", {"workbin": private, "reason": "Needs a review"})
    work.wait_for(item, routingState="none", assignee=None)
    force()
    assert work.read(item)["routingState"] == "none"
    refused(bob.api.request("POST", f"{path}/take"), 403)
    audit = json.dumps(centre.admin.get("/audit", conversation=item))
    assert "workitem.move" in audit and "Needs a review" in audit
    other = centre.queue("Second line")
    sue.api.post(f"{path}/requeue", {"queue": other})
    work.wait_for(item, routingState="queued", queue=other, workbin=None)


def test_a_bulk_action_has_a_result_for_each_item_and_the_rights_of_its_route(centre, other_centre, work, claim):
    untyped = work.source.post("/workitems", {"name": "Letter", "queue": work.queue})["id"]
    ids = [work.item(claim), "unknown", untyped, work.item(claim)]
    work.source.post(f"/workitems/{ids[3]}/cancel")
    work.wait_for(ids[3], endReason="cancelled", status="Cancelled")
    body = {"ids": ids, "action": "change", "input": {"priority": 4}}

    results = work.source.post("/workitems/bulk", body)["items"]

    assert [(result["id"], result["status"]) for result in results] == list(zip(ids, [200, 404, 200, 409], strict=True))
    assert [item["priority"] for item in work.listed()] == [4, 4]
    assert {result["status"] for result in other_centre.integration.post("/workitems/bulk", body)["items"]} == {404}
    assert pointers(work.source.request("POST", "/workitems/bulk", body | {"action": "pause"})) == ["/input/priority"]
    refused(work.source.request("POST", "/workitems/bulk", {"ids": ids, "action": "assign"}), 403)


def test_tandemctl_lists_shows_and_changes_items(stack, work, claim, tmp_path):
    ctl = Tandemctl(tmp_path, stack.url, stack.token("admin"))
    first, second = work.item(claim, "Broken kettle"), work.item(claim)

    assert "Broken kettle" in ctl("workitems", "change", first, "--priority", "-3", "--attributes", '{"amount": 2.5}')
    assert ctl("workitems", "list", "--worktype", claim, "--sort", "-priority", "--ids").split() == [second, first]
    ctl("workitems", "move", first, second, "--workbin", work.workbin())
    ctl("workitems", "complete", second, "--reason", "Done by phone")

    assert f"{second}: The work item has ended" in ctl("workitems", "pause", first, second, status=1)
    shown = [line.split() for line in ctl("workitems", "show", first).splitlines()]
    assert ["attributes.amount", "2.5"] in shown and ["paused", "true"] in shown and shown[-1][1] == "created"


def test_an_agent_completes_an_open_item_whose_workflow_has_one_outcome(work):
    ann = work.agent()
    item = work.connected(work.worktype(statuses=STATUSES[:3]), ann)

    ann.api.post(f"/workitems/{item}/complete")

    work.wait_for(item, endReason="completed", status="Approved")


def test_changes_cannot_grow_an_item_beyond_its_size_limit(work):
    first, second = ({f"{prefix}{index}": "語" * 4096 for index in range(15)} for prefix in "ab")
    path = f"/workitems/{work.item(work.worktype(), attributes=first)}"

    assert pointers(work.source.request("PATCH", path, {"attributes": second})) == ["/attributes"]
