"""Retention on real nodes spares what is held or protected, and deletes it after its release."""

import json
import subprocess
import time

from support.api import Api, pointers, refused
from support.nodes import Nodes
from support.released import RELEASES
from support.tokens import sign_token
from support.waiting import until, until_equal


class Case:
    """A customer with an ended mail, an ended work item and a journey event."""

    def __init__(self, api, name):
        self.api, self.name = api, name
        address = {"email": f"{name}@example.org"}
        self.id = api.post("/customers", {"name": name, "emails": [address["email"]]})["id"]
        self.path = f"/customers/{self.id}"
        self.mail = api.post("/conversations", {"mediaType": "email", "queue": "mail", "customer": address})["id"]
        api.post(f"/conversations/{self.mail}/messages", {"from": "customer", "text": name})
        api.post(f"/conversations/{self.mail}/end")
        self.item = api.post("/workitems", {"worktype": "claim", "name": "Claim", "customer": address})["id"]
        api.post(f"/workitems/{self.item}/cancel")
        api.post(f"{self.path}/journey", {"type": "visit", "attributes": {"page": name}})

    def hold(self):
        self.api.put(f"{self.path}/legal-hold", {"reason": "Case 17"})

    def items(self, path):
        response = self.api.request("GET", path)
        return None if response.status_code == 404 else response.json().get("items", "unavailable")

    def data(self):
        paths = [f"/conversations/{self.mail}/messages", f"/workitems/{self.item}/history", f"{self.path}/journey"]
        return [self.items(path) for path in paths]

    def expect_deleted(self):
        until_equal(self.data, [None, None, []])


def configure(nodes):
    api = nodes.apis["n1"]
    api.put("/queues/mail", {"name": "Mail"})
    api.put("/worktypes/claim", {"name": "Claim", "defaults": {"queue": "mail"}})
    api.put("/event-types/visit", {"purpose": "Advice", "keepDays": 1})
    return api


def storage(api, **query):
    return {item["kind"]: item for item in api.get("/storage", **query)["items"]}


def pass_until_deleted(nodes, case):
    """An archive's part must be completed before its period starts, so one jump of the clock is not enough."""

    def is_deleted():
        nodes.advance(6 * 3600)
        return case.data() == [None, None, []]

    until(is_deleted, f"the data of {case.name} to expire")


def test_a_hold_outlasts_every_period_a_restart_and_a_restore(tmp_path):
    periods = {"evictAfterSeconds": 0, "conversationDays": 2, "journeyDays": 2, "snapshotKiB": 4}
    with Nodes(3, shards=2, test_clock=True, **periods) as nodes:
        api = configure(nodes)
        held, merged, free = (Case(api, name) for name in ("held", "merged", "free"))
        held.hold()
        api.post(f"{held.path}/merge", {"customer": merged.id})
        nodes.wait_until_evicted(6)
        before = [held.data(), merged.data()]
        assert all(before[0] + before[1])
        assert {item["id"]: item["identifiers"] for item in api.get("/legal-holds")["items"]} == {
            held.id: ["held@example.org"],
            merged.id: ["merged@example.org"],
        }
        listed = [item["id"] for item in api.get("/legal-holds/conversations")["items"]]
        assert listed == sorted([held.mail, held.item, merged.mail, merged.item])

        pass_until_deleted(nodes, free)
        pass_until_deleted(nodes, Case(api, "later"))
        assert storage(api)["held"]["bytes"] > 0
        assert [held.data(), merged.data()] == before

        nodes.kill(*nodes.names)
        nodes.start(*nodes.names)
        until_equal(lambda: [held.data(), merged.data()], before)
        nodes.backup("create", tmp_path)

        api.delete(f"{held.path}/legal-hold")
        held.expect_deleted()
        merged.expect_deleted()
        until_equal(lambda: storage(api)["held"]["bytes"], 0)

    with Nodes(1, shards=2, test_clock=True, **periods) as nodes:
        held.api = api = nodes.apis["n1"]
        nodes.advance(30 * 86_400)
        nodes.backup("restore", tmp_path, "--yes")
        pass_until_deleted(nodes, Case(api, "new"))
        assert held.data() == before[0]


def test_a_hold_covers_anonymous_conversations_with_the_customers_address():
    with Nodes(1, shards=1, test_clock=True, evictAfterSeconds=0, conversationDays=1, journeyDays=1) as nodes:
        api = configure(nodes)
        phone = "+493012345678"
        customer = api.post("/customers", {"name": "Held", "phones": [phone]})["id"]
        chat = api.post("/conversations", {"mediaType": "chat", "queue": "mail", "customer": {"phone": phone}})
        assert "customerId" not in chat
        path = f"/conversations/{chat['id']}"
        api.post(f"{path}/messages", {"from": "customer", "text": "Call me"})
        api.post(f"{path}/end")
        api.put(f"/customers/{customer}/legal-hold", {"reason": "Case 17"})
        until_equal(lambda: api.get("/legal-holds/conversations")["items"], [{"id": chat["id"]}])

        pass_until_deleted(nodes, Case(api, "free"))
        assert [message["text"] for message in api.get(f"{path}/messages")["items"]] == ["Call me"]
        api.delete(f"/customers/{customer}/legal-hold")
        until_equal(lambda: api.request("GET", path).status_code, 404)


def test_retention_spares_a_record_with_a_held_address_and_the_tasks_of_a_protected_chat():
    with Nodes(1, shards=2, test_clock=True, evictAfterSeconds=0, conversationDays=1, journeyDays=1) as nodes:
        api = configure(nodes)
        twin = Case(api, "twin")
        held = api.post("/customers", {"name": "Held", "emails": ["twin@example.org"]})["id"]
        api.put(f"/customers/{held}/legal-hold", {"reason": "Case 17"})
        chain = [api.post("/conversations", {"mediaType": "chat", "queue": "mail"})["id"]]
        api.post(f"/conversations/{chain[0]}/end")
        api.put(f"/conversations/{chain[0]}/protection", None)
        for _ in range(2):
            chain.append(api.post("/workitems", {"worktype": "claim", "name": "Task", "conversation": chain[-1]})["id"])
            api.post(f"/workitems/{chain[-1]}/cancel")
        nodes.wait_until_evicted(5)
        before = twin.data()

        def statuses():
            return [api.request("GET", f"/conversations/{id}").status_code for id in chain]

        pass_until_deleted(nodes, Case(api, "free"))
        assert all(before) and twin.data() == before
        assert statuses() == [200] * 3

        api.put(f"{twin.path}/different-from/{held}", None)
        api.delete(f"/conversations/{chain[0]}/protection")
        twin.expect_deleted()
        until_equal(statuses, [404] * 3)


def test_retention_spares_every_record_with_a_held_address_and_a_conversation_that_was_relinked():
    with Nodes(1, shards=2, test_clock=True, evictAfterSeconds=0, conversationDays=1, journeyDays=1) as nodes:
        api = configure(nodes)
        last, office = Case(api, "last"), "office@example.org"
        held, *others = (api.post("/customers", {"name": "Clerk", "emails": [office]})["id"] for _ in range(22))
        api.call("PATCH", last.path, {"emails": ["last@example.org", office]})
        # The address then has fewer than 20 of its first holders.
        for other in others[:5]:
            api.call("PATCH", f"/customers/{other}", {"emails": []})
        api.put(f"/customers/{held}/legal-hold", {"reason": "Case 17"})
        mail = api.post("/conversations", {"mediaType": "email", "queue": "mail", "customer": {"email": office}})["id"]
        api.post(f"/conversations/{mail}/end")
        api.put(f"/conversations/{mail}/customer", {"customer": others[0]})
        nodes.wait_until_evicted(3)
        before = last.data()

        pass_until_deleted(nodes, Case(api, "free"))
        assert all(before) and last.data() == before
        assert api.get(f"/conversations/{mail}")["customerId"] == others[0]

        api.delete(f"/customers/{held}/legal-hold")
        last.expect_deleted()
        until_equal(lambda: api.request("GET", f"/conversations/{mail}").status_code, 404)


def test_a_hold_covers_more_anonymous_conversations_than_their_number_lists():
    with Nodes(1, shards=1) as nodes:
        api, phone = configure(nodes), "+493012345678"
        contact = {"mediaType": "chat", "queue": "mail", "customer": {"phone": phone}}
        chats = {api.post("/conversations", contact)["id"] for _ in range(1_001)}
        api.put(f"/customers/{api.post('/customers', {'phones': [phone]})['id']}/legal-hold", {"reason": "Case 17"})

        listed, cursor = set(), {}
        while cursor is not None:
            page = api.get("/legal-holds/conversations", **cursor)
            listed |= {item["id"] for item in page["items"]}
            cursor = {"cursor": page["nextCursor"]} if "nextCursor" in page else None
        assert listed == chats


def test_an_export_and_an_erasure_reach_more_anonymous_conversations_than_their_number_lists():
    def ended_chat(number):
        id = api.post("/conversations", {"mediaType": "chat", "queue": "mail", "customer": {"phone": number}})["id"]
        api.post(f"/conversations/{id}/end")
        return id

    def is_erased(id):
        return "erasedAt" in api.get(f"/conversations/{id}")

    with Nodes(1, shards=1, evictAfterSeconds=0) as nodes:
        api, phone = configure(nodes), "+493012345678"
        stranger, chats = ended_chat("+493087654321"), [ended_chat(phone) for _ in range(1_001)]
        nodes.wait_until_evicted(1_002)
        path = f"/customers/{api.post('/customers', {'phones': [phone]})['id']}"

        report = api.get(f"{path}/report")
        assert {each["id"] for each in report["conversations"]} == set(chats) and report["isWhole"]

        api.delete(path)
        until_equal(lambda: api.request("GET", path).status_code, 404, seconds=180)
        assert [id for id in [stranger, *chats] if not is_erased(id)] == [stranger]


def test_a_protected_conversation_outlasts_its_journey_but_not_an_erasure():
    with Nodes(1, shards=1, test_clock=True, evictAfterSeconds=0) as nodes:
        api = configure(nodes)
        api.put("/organization", {"conversationDays": 1, "journeyDays": 1})
        kept, free = Case(api, "kept"), Case(api, "free")
        nodes.wait_until_evicted(4)
        messages, history, _ = kept.data()
        for conversation in (kept.mail, kept.item):
            api.put(f"/conversations/{conversation}/protection", None)
        refused(api.request("PUT", "/conversations/c-unknown/protection"), 404)

        pass_until_deleted(nodes, free)
        assert kept.data() == [messages, history, []]
        assert [each["id"] for each in api.get(f"{kept.path}/report")["conversations"]] == [kept.mail, kept.item]

        api.delete(f"/conversations/{kept.item}/protection")
        until_equal(kept.data, [messages, None, []])
        api.delete(kept.path)
        until_equal(kept.data, [None, None, None])


def test_the_organization_replaces_the_periods_of_the_nodes():
    with Nodes(1, shards=2, test_clock=True, evictAfterSeconds=0, conversationDays=1) as nodes:
        api = configure(nodes)
        assert storage(api)["conversations"]["retentionDays"] == 1
        api.put("/organization", {"conversationDays": 30})
        assert api.put("/organization", {"country": "DE"}) == {"country": "DE", "conversationDays": 30}
        assert pointers(api.request("PUT", "/organization", {"journeyDays": 29})) == ["/journeyDays"]
        assert pointers(api.request("PUT", "/organization", {"conversationDays": 0})) == ["/conversationDays"]
        Case(api, "held").hold()
        Case(api, "free")
        nodes.wait_until_evicted(4)
        nodes.advance(3 * 86_400)

        preview = storage(api, days=2)["conversations"]
        assert (preview["count"], preview["dueCount"], preview["retentionDays"]) == (4, 2, 30)
        api.put("/organization", {"conversationDays": None})
        nodes.wait_until_evicted(2)

        limited = Api(api.url, sign_token(nodes.directory, "sue", ["compliance"], ["north"]))
        for path in ("/storage", "/legal-holds", "/legal-holds/conversations"):
            refused(limited.request("GET", path), 403)


def test_a_backup_without_protections_expires_only_after_the_applications_have_sent_them(tmp_path):
    subprocess.run(["tar", "xf", RELEASES / "5f47f1c/stored.tar.xz", "backup"], cwd=tmp_path, check=True)
    protected = "/conversations/c-2f5wbkwnhq4ebf2n8hfx2yg5g1"
    free = "/conversations/c-wqvcrmc8v0tv5c6tm7xahbr942"
    with Nodes(1, shards=1, test_clock=True, evictAfterSeconds=0, conversationDays=1) as nodes:
        api = nodes.apis["n1"]
        api.put("/erasure-participants/tandem-apps", None)
        outdated = f"/legal-holds/confirm-protections?revision={api.get('/legal-holds/protections')['revision']}"
        api.post(outdated)
        (tmp_path / "backup/full").rename(tmp_path / "backup/backup.jsonl")
        nodes.backup("restore", tmp_path / "backup", "--cluster-only", "--yes")
        refused(api.request("POST", outdated), 409)
        taken = json.loads((RELEASES / "5f47f1c/state.json").read_text())["clock"]
        nodes.advance(max(0, taken - int(time.time())) + 2 * 86_400)
        until(lambda: "has sent its protections" in (nodes.directory / "n1.log").read_text(), "retention to wait")
        assert api.get(free)["state"] == "ended"

        api.put(f"{protected}/protection", None)
        api.post("/legal-holds/confirm-protections")

        until_equal(lambda: api.request("GET", free).status_code, 404)
        assert api.get(protected)["state"] == "ended"
