"""Evicted conversations on a real node: late wrap-up, backup, restore and deletion."""

import json

from support.api import Api, refused
from support.nodes import Nodes
from support.tokens import sign_token
from support.waiting import until

MAIL = {"mediaType": "email", "queue": "mail", "externalId": "mail-1"}


def serve_mail(api, ann):
    api.put("/agents/ann", {"name": "Ann", "managedBy": "integration"})
    api.put("/queues/mail", {"name": "Mail", "afterContactWork": "mandatory", "wrapUpCodes": ["done"]})
    api.put("/queues/mail/members", {"items": [{"agent": "ann"}]})
    path = f"/conversations/{api.post('/conversations', MAIL)['id']}"
    api.post(f"{path}/messages", {"from": "customer", "text": "Hello"})
    ann.put("/agents/ann/presence", {"presence": "available", "onQueue": True})
    [offer] = until(lambda: ann.get("/agents/ann/offers")["items"], "an offer")
    ann.post(f"/offers/{offer['offerId']}/accept")
    ann.post(f"{path}/end")
    return path


def texts(api, path):
    return [message["text"] for message in api.get(f"{path}/messages")["items"]]


def test_an_evicted_conversation_is_wrapped_up_backed_up_and_deleted_in_time(tmp_path):
    with Nodes(1, shards=2, evictAfterSeconds=0) as nodes:
        api = nodes.apis["n1"]
        ann = Api(api.url, sign_token(nodes.directory, "ann", ["agent"], ["*"]))
        path = serve_mail(api, ann)
        nodes.wait_until_evicted(1)
        ann.post(f"/segments/{api.get(path)['segments'][0]['id']}/wrap-up", {"code": "done", "notes": "Refunded"})
        item = api.post("/workitems", {"name": "Refund", "queue": "mail"})["id"]
        api.post(f"/workitems/{item}/cancel")
        nodes.wait_until_evicted(2)
        segments = api.get(path)["segments"]
        assert "Refunded" in json.dumps(segments)
        nodes.backup("create", tmp_path)

    with Nodes(1, shards=2, test_clock=True, evictAfterSeconds=0, conversationDays=2) as nodes:
        api = nodes.apis["n1"]
        nodes.backup("restore", tmp_path, "--yes")
        api.post("/cluster/test-clock", {"advanceSeconds": 47 * 3600})
        nodes.wait_until_evicted(2)
        assert (api.get(path)["segments"], texts(api, path)) == (segments, ["Hello"])
        assert [found["id"] for found in api.get("/workitems", includeTerminated="true")["items"]] == [item]

        api.post("/cluster/test-clock", {"advanceSeconds": 2 * 3600})
        nodes.wait_until_evicted(0)
        refused(api.request("GET", path), 404)
        assert api.get("/conversations")["items"] == []
        assert api.request("POST", "/conversations", MAIL).status_code == 201
        api.post(f"{path}/messages", {"from": "customer", "text": "Again"})
        assert texts(api, path) == ["Again"]
        later = tmp_path / "later"
        later.mkdir()
        nodes.backup("create", later)

    # The deleted conversation's message is still in the archive, under the same id.
    with Nodes(1, shards=2) as nodes:
        nodes.backup("restore", later, "--yes")
        assert texts(nodes.apis["n1"], path) == ["Again"]
