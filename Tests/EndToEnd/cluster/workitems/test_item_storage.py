"""Typed work items in backups and erasures."""

import json
import uuid

from support.api import Api, refused
from support.nodes import Nodes
from support.tokens import sign_token
from support.waiting import until, until_equal


def configure(api):
    api.put("/queues/claims", {"name": "Claims"})
    api.put("/workbins/late", {"name": "Late"})
    api.put("/agents/ann", {"name": "Ann"})
    worktype = {
        "name": "Claim",
        "defaults": {"queue": "claims", "dueSeconds": 86_400},
        "attributes": [{"name": "amount", "type": "number"}, {"name": "note", "type": "text"}],
        "slaSeconds": 7200,
        "escalations": [{"atPercentOfSla": 50, "action": "moveToWorkbin", "workbin": "late"}],
    }
    api.put("/worktypes/claim", worktype)


def create(api, text, **fields):
    """Creates an item with the text in every personal field, and returns its path."""
    body = {
        "worktype": "claim",
        "name": text,
        "externalTag": text,
        "description": text,
        "attributes": {"amount": 2.5, "note": text},
        "links": [{"name": text, "url": f"https://shop.example/{text}"}],
        "customer": {"email": f"{text}@example.com"},
    }
    return f"/workitems/{api.call('POST', '/workitems', body | fields)['id']}"


def wait_for_state(api, path, state):
    until_equal(lambda: api.get(path)["routingState"], state)


def files_with(folder, text):
    def contains(file):
        try:
            return file.is_file() and text.encode() in file.read_bytes()
        except FileNotFoundError:
            return False

    return [file.name for file in folder.rglob("*") if contains(file)]


def test_a_restore_keeps_items_with_their_history_tags_and_deadlines(tmp_path):
    with Nodes(1, shards=2) as nodes:
        api = nodes.apis["n1"]
        configure(api)
        queued, done, taken = create(api, "queued"), create(api, "done"), create(api, "taken", workbin="late")
        paused = create(api, "paused", status="Waiting")
        api.post(f"{done}/complete")
        ann = Api(api.url, sign_token(nodes.directory, "ann", ["agent"], ["*"]))
        ann.put("/agents/ann/presence", {"presence": "available", "onQueue": False})
        ann.post(f"{taken}/take")
        wait_for_state(api, done, "disconnected")
        paths = [queued, done, paused, create(api, "binned", workbin="late")]
        before = [(api.get(path), api.get(f"{path}/history")["items"]) for path in paths]
        nodes.backup("create", tmp_path)

    with Nodes(1, shards=4, test_clock=True) as nodes:
        api = nodes.apis["n1"]
        nodes.backup("restore", tmp_path, "--yes")

        assert [(api.get(path), api.get(f"{path}/history")["items"]) for path in paths] == before
        wait_for_state(api, taken, "none")
        assert create(api, "queued") == queued
        until_equal(lambda: api.get("/queues/claims/waiting")["total"], 1)
        api.post("/cluster/test-clock", {"advanceSeconds": 3600})
        wait_for_state(api, queued, "none")
        assert [api.get(path)["escalations"] for path in (queued, paused)] == [1, 0]


def test_an_item_is_reported_and_erased_with_its_customer():
    marker, other = uuid.uuid4().hex, uuid.uuid4().hex
    with Nodes(1, shards=2) as nodes:
        api = nodes.apis["n1"]
        configure(api)
        path, kept = create(api, marker, workbin="late"), create(api, other)
        change = {"attributes": {"note": f"{marker}!"}, "reason": marker}
        item = api.call("PATCH", path, change, headers={"Idempotency-Key": "cached"})
        customer = f"/customers/{item['customerId']}"
        until(lambda: item["id"] in json.dumps(api.get(f"{customer}/journey")), "the item in the journey")
        assert api.get(f"{customer}/report")["workItems"] == [item]
        assert files_with(nodes.directory, marker)

        operation = f"/cluster/operations/{api.delete(customer)['id']}"
        until_equal(lambda: api.get(operation)["openConversations"], 1)
        api.post(f"{path}/cancel")

        until_equal(lambda: api.get(operation)["state"], "done")
        assert marker not in json.dumps([api.get(path), api.get(f"{path}/history")])
        assert files_with(nodes.directory, marker) == []
        assert (api.get(path)["endReason"], api.get(kept)["description"]) == ("cancelled", other)


def test_a_legal_hold_keeps_an_evicted_item_until_it_is_released():
    marker = uuid.uuid4().hex
    with Nodes(1, shards=2, evictAfterSeconds=0) as nodes:
        api = nodes.apis["n1"]
        configure(api)
        path = create(api, marker, workbin="late")
        item = api.post(f"{path}/complete")
        customer = f"/customers/{item['customerId']}"
        nodes.wait_until_evicted(1)

        api.put(f"{customer}/legal-hold", {"reason": "Case 17"})
        refused(api.request("DELETE", customer), 409)
        assert api.get(path) == item

        api.delete(f"{customer}/legal-hold")
        operation = f"/cluster/operations/{api.delete(customer)['id']}"
        until_equal(lambda: api.get(operation)["state"], "done")
        assert marker not in json.dumps(api.get(path))
        assert api.get("/workitems", externalTag=marker, includeTerminated="true")["items"] == []
        assert files_with(nodes.directory, marker) == []
