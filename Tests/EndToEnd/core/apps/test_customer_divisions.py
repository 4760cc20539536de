"""Customers and journeys are visible only in the divisions that they belong to."""

import json

from support.api import Api, Json, pointers, refused
from support.centre import Centre
from support.nodes import Nodes
from support.tokens import sign_token
from support.waiting import until, until_equal


def caller(centre: Centre, *roles: str) -> Api:
    return centre.stack.api(*roles, divisions=[centre.division])


def contact(api: Api, queue: str, email: str) -> Json:
    """Creates a conversation, and waits until its customer's journey has it."""
    created = api.post("/conversations", {"mediaType": "chat", "queue": queue, "customer": {"email": email}})
    until(
        lambda: api.get(f"/customers/{created['customerId']}/journey", conversation=created["id"])["items"],
        "the journey",
    )
    return created


def conversations(events: list[Json]) -> set[str]:
    return {event["conversation"] for event in events if "conversation" in event}


def test_no_route_shows_or_changes_a_customer_of_another_division(centre, other_centre):
    email = other_centre.email("zoe")
    hidden, own = contact(centre.admin, other_centre.queue(), email)["customerId"], centre.customer("Own")
    path, chat = f"/customers/{hidden}", centre.chat()
    api = caller(centre, "supervisor", "integration", "compliance")
    for method, target, body in [
        *(("GET", f"{path}{part}", None) for part in ("", "/journey", "/report", "/export")),
        ("GET", f"/audit?customer={hidden}", None),
        ("PATCH", path, {"name": "Changed"}),
        ("DELETE", path, None),
        ("POST", f"{path}/journey", {"type": "visit"}),
        ("POST", f"{path}/merge", {"customer": own}),
        ("POST", f"{path}/unmerge", {"customer": own}),
        ("POST", f"/customers/{own}/merge", {"customer": hidden}),
        ("PUT", f"{chat.path}/customer", {"customer": hidden}),
    ]:
        refused(api.request(method, target, body), 404)
    line = json.dumps({"customer": hidden, "type": "visit"})
    assert (
        api.call("POST", "/journey-events/batch", content=line, headers={"Content-Type": "application/x-ndjson"})[
            "status"
        ]
        == 404
    )
    assert api.get("/customers", email=email)["items"] == []
    assert api.get("/conversations", customer=hidden)["items"] == []
    assert api.post("/customers/resolve", {"email": email}) == {"match": "none"}
    assert chat.agent.api.get(f"{chat.path}/customer-matches", email=email)["items"] == []
    refused(chat.agent.api.request("PUT", f"{chat.path}/customer", {"customer": hidden}), 404)
    assert caller(other_centre, "supervisor").get(path)["emails"] == [email]


def test_each_division_sees_its_own_part_of_a_shared_journey(centre, other_centre):
    email, queue = centre.email("zoe"), centre.queue()
    theirs, ours = contact(centre.admin, other_centre.queue(), email), contact(centre.admin, queue, email)
    path, agent = f"/customers/{ours['customerId']}", centre.agent("Ann Lee", queue)
    socket = centre.connect(agent)
    agent.go_on_queue()
    ring = until(lambda: [event for event in socket.events() if "offer.alerting" in event["type"]], "the offer")[0]
    report = caller(centre, "compliance").get(f"{path}/export")["report"]
    for events in (
        ring["data"]["customer"]["journey"],
        centre.offers(agent)[0]["customer"]["journey"],
        agent.api.get(f"/conversations/{ours['id']}/journey")["items"],
        caller(centre, "supervisor").get(f"{path}/journey")["items"],
        report["journey"],
    ):
        assert conversations(events) == {ours["id"]}
    assert theirs["id"] not in json.dumps(report) and not report["isWhole"]
    assert conversations(centre.admin.get(f"{path}/journey")["items"]) == {ours["id"], theirs["id"]}
    assert "another division" in refused(caller(centre, "compliance").request("DELETE", path), 403)["detail"]


def test_an_old_conversation_or_that_of_a_merged_customer_counts(centre, other_centre):
    old = contact(centre.admin, centre.queue(), centre.email("zoe"))
    for _ in range(6):
        contact(centre.admin, other_centre.queue(), centre.email("zoe"))
    primary = other_centre.customer("Zoe")
    other_centre.integration.post(f"/customers/{primary}/merge", {"customer": old["customerId"]})
    assert conversations(centre.integration.get(f"/customers/{primary}/journey")["items"]) == {old["id"]}


def test_a_created_customer_has_the_divisions_of_its_creator(centre, other_centre):
    path, both = f"/customers/{centre.customer('Zoe')}", {"divisions": [centre.division, other_centre.division]}
    assert centre.integration.call("PATCH", path, {"name": "Zoe Park"})["divisions"] == [centre.division]
    refused(other_centre.integration.request("GET", path), 404)
    refused(centre.integration.request("PATCH", path, both), 403)
    assert pointers(centre.integration.request("POST", "/customers", both)) == ["/divisions"]
    centre.admin.call("PATCH", path, both)
    assert other_centre.integration.get(path)["name"] == "Zoe Park"
    shared = centre.admin.post("/customers", {"name": "Imported"})["id"]
    assert centre.integration.get(f"/customers/{shared}")["name"] == "Imported"


def test_a_customer_keeps_its_division_when_retention_deletes_the_conversation():
    with Nodes(1, shards=2, test_clock=True, evictAfterSeconds=0, conversationDays=1) as nodes:
        api = nodes.apis["n1"]
        north, south = (
            Api(api.url, sign_token(nodes.directory, "sue", ["supervisor"], [name])) for name in ("north", "south")
        )
        api.put("/queues/help", {"name": "Help", "division": "north"})
        old = contact(api, "help", "zoe@example.com")
        api.post(f"/conversations/{old['id']}/abandon")
        nodes.wait_until_evicted(1)
        api.post("/cluster/test-clock", {"advanceSeconds": 9 * 86_400})
        until_equal(lambda: api.request("GET", f"/conversations/{old['id']}").status_code, 404)
        assert conversations(north.get(f"/customers/{old['customerId']}/journey")["items"]) == {old["id"]}
        refused(south.request("GET", f"/customers/{old['customerId']}"), 404)
