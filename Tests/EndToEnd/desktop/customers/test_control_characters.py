"""Control characters in identifiers, and NUL in free text."""

import json
from pathlib import Path

from support.api import pointers, refused
from support.customers import wait_for_search
from support.feed import sql
from support.fixtures import own_stack
from support.marker import new_marker
from support.waiting import until, until_equal

stack = own_stack()

# A backup's record, with its key, of a customer that release 5f47f1c accepted. Its external id ends in three NULs.
PADDED_CUSTOMER = Path(__file__).with_name("padded-customer.jsonl")


def test_identifiers_with_control_characters_are_refused_at_their_field(centre):
    api = centre.integration
    path = f"/customers/{centre.customer('Ann')}"
    for character in "\0\x01\t\n\x1b\x7f\x9f":
        values = {"email": f"a{character}b@example.org", "handle": f"@a{character}", "externalId": f"42{character}"}
        for kind, value in values.items():
            assert pointers(api.request("POST", "/customers", {f"{kind}s": [value]})) == [f"/{kind}s/0"]
            assert pointers(api.request("PATCH", path, {f"{kind}s": [value]})) == [f"/{kind}s/0"]
            assert pointers(api.request("POST", "/customers/resolve", {kind: value})) == [f"/{kind}"]
    [error] = refused(api.request("POST", "/customers", {"externalIds": ["42\0"]}), 422)["errors"]
    assert error["detail"] == "must not contain the control character U+0000"


def test_padded_ids_of_conversations_and_work_items_are_refused(centre, work):
    api = centre.integration
    message = {"mediaType": "message", "queue": work.queue}
    for path, body, field in [
        ("/conversations", message, "externalId"),
        ("/conversations", message, "threadKey"),
        ("/workitems", {"name": "Claim", "queue": work.queue}, "externalTag"),
    ]:
        assert pointers(api.request("POST", path, body | {field: "42\0"})) == [f"/{field}"]
    for path, body in [("/conversations", message), ("/workitems", {"name": "Claim", "worktype": work.worktype()})]:
        assert pointers(api.request("POST", path, body | {"customer": {"handle": "a\0"}})) == ["/customer/handle"]

    routed = api.post("/conversations", message | {"customer": {"externalId": "42\r"}})
    assert (routed["identification"], routed["customerWarnings"][0]["pointer"]) == ("anonymous", "/customer/externalId")


def test_stored_nul_stops_no_consumer_and_no_resynchronization(stack, shared_stack, centre, work, receiver):
    api = centre.admin
    text = "a\0b"
    receiver.subscribe(eventTypes=["*"], division=None)
    record = PADDED_CUSTOMER.read_text()
    api.request("POST", "/cluster/backups", content=record, headers={"Content-Type": "application/x-ndjson"})
    padded = json.loads(record)["id"]
    api.call("PATCH", f"/customers/{padded}", {"name": text, "externalIds": ["10042\0\0\0"], "attributes": {"a": text}})
    queue = centre.queue()
    api.put(f"/queues/{queue}", {"name": text, "division": centre.division})
    chat = api.post("/conversations", {"mediaType": "chat", "queue": queue, "attributes": {"a": text}})["id"]
    api.post(f"/conversations/{chat}/messages", {"from": "customer", "text": text})
    api.post(f"/conversations/{chat}/abandon")
    worktype = work.worktype(attributes=[{"name": "a", "type": "text"}])
    texts = dict.fromkeys(["name", "description", "category", "segment"], text)
    item = api.post("/workitems", {"worktype": worktype, "attributes": {"a": text}} | texts)["id"]
    api.post(f"/workitems/{item}/complete")

    def expect_all_consumed():
        word = new_marker()
        wait_for_search(api, word, [centre.customer(word)])

        def behind():
            rows = [row.split("|") for row in sql(stack, "SELECT * FROM feed_positions")]
            return [name for name, at in rows if api.request("GET", f"/feed?after={at}").json().get("items") != []]

        # A position after skipped events is stored 30 s later.
        until_equal(behind, [], 90)
        until(lambda: api.get("/customer-search")["isIndexComplete"], "the index to be complete")
        wait_for_search(api, "10042", [padded])
        assert sql(stack, "SELECT consumer, type FROM feed_deferred") == []
        assert sql(stack, "SELECT kind, last_error FROM jobs WHERE last_error IS NOT NULL") == []

    expect_all_consumed()
    # Another cluster's position makes every consumer resynchronize.
    sql(stack, f"UPDATE feed_positions SET position = '{shared_stack.admin.get('/feed', after='now')['next']}'")
    expect_all_consumed()

    assert api.get(f"/customers/{padded}/export")["report"]["customer"]["externalIds"] == ["10042\0\0\0"]
    erasure = api.delete(f"/customers/{padded}")["id"]
    until_equal(lambda: api.get(f"/cluster/operations/{erasure}")["state"], "awaitingBackup")
