"""The backup of a conversation that has grown beyond the limit of one request."""

import json

from support.api import Api
from support.nodes import Nodes
from support.tokens import sign_token
from support.waiting import until

LONGEST_TEXT = "\N{PACKAGE}" * 4_096


def test_a_conversation_of_more_than_768_kib_is_restored(tmp_path):
    attributes = {f"a{number}": LONGEST_TEXT for number in range(47)} | {"rest": "x" * 4_096}
    with Nodes(1, shards=2) as nodes:
        api = nodes.apis["n1"]
        ann = Api(api.url, sign_token(nodes.directory, "ann", ["agent"], ["*"]))
        api.put("/agents/ann", {"name": "Ann", "managedBy": "integration"})
        api.put("/queues/mail", {"name": "Mail", "afterContactWork": "mandatory", "wrapUpCodes": ["done"]})
        api.put("/queues/mail/members/ann", {})
        body = json.dumps({"mediaType": "email", "queue": "mail", "attributes": attributes}, ensure_ascii=False)
        # An idempotency key would store the attributes a second time, in the cached response.
        created = api.request("POST", "/conversations", content=body, headers={"Content-Type": "application/json"})
        path = f"/conversations/{created.raise_for_status().json()['id']}"
        ann.put("/agents/ann/presence", {"presence": "available", "onQueue": True})
        [offer] = until(lambda: ann.get("/agents/ann/offers")["items"], "an offer")
        ann.post(f"/offers/{offer['offerId']}/accept")
        ann.post(f"{path}/end")
        until(lambda: api.get(path)["segments"][0].get("endedAt"), "the end of the segment")
        ann.post(f"/segments/{api.get(path)['segments'][0]['id']}/wrap-up", {"code": "done", "notes": LONGEST_TEXT})
        nodes.backup("create", tmp_path)

    with Nodes(1, shards=2) as nodes:
        for _ in range(2):
            nodes.backup("restore", tmp_path, "--yes")
        restored = nodes.apis["n1"].get(path)
        assert (restored["attributes"], restored["segments"][0]["notes"]) == (attributes, LONGEST_TEXT)
