"""Data that the applications delete at the end of a retention period."""

import pytest

from support.api import Api
from support.feed import postgres_client, wait_for_consumers
from support.instance import Instance
from support.nodes import Nodes
from support.postgres import Postgres
from support.receiver import new_secret
from support.tokens import sign_token
from support.waiting import until, until_equal

pytestmark = pytest.mark.moves_clock


def test_a_deleted_conversation_loses_its_notes_and_files_and_is_named_in_a_later_erasure(stack):
    with Nodes(1, shards=2, test_clock=True, conversationDays=1) as nodes, Postgres() as postgres:
        folder = nodes.directory
        settings = {
            "cluster": {"nodes": [nodes.apis["n1"].url]},
            "keys": {"signing": f"{folder}/tokens.key", "jwks": f"{folder}/jwks.json", "secret": f"{folder}/secret"},
            "database": {"url": postgres.url},
            "files": {"directory": f"{folder}/files"},
        }
        with Instance(stack, **settings) as instance:
            api = Api(instance.url, sign_token(folder, "test", ["admin", "agent"], ["*"]))
            wait_for_consumers(api)
            api.put("/queues/help", {"name": "Help"})
            request = {"mediaType": "chat", "queue": "help", "externalId": "ticket-1"}
            conversation = api.post("/conversations", request | {"customer": {"email": "zoe@example.com"}})
            path = f"/conversations/{conversation['id']}"
            api.post(f"{path}/notes", {"text": "Old", "clientId": "1"})
            assert api.upload(f"{path}/files", "old.txt", b"old").is_success
            api.post(f"{path}/abandon")
            until_equal(lambda: api.get(path)["state"], "ended")

            api.post("/cluster/test-clock", {"advanceSeconds": 2 * 86_400})
            until(lambda: not list(folder.glob("files/*/*")), "the file to be deleted")

            operation = f"/cluster/operations/{api.delete('/customers/' + conversation['customerId'])['id']}"
            until_equal(lambda: api.get(operation)["state"], "done")
            reports = [each["data"] for each in api.get("/feed")["items"] if "conversationErased" in each["type"]]
            assert reports == [{"conversation": conversation["id"]}]

            assert api.post("/conversations", request)["id"] == conversation["id"]
            api.post(f"{path}/notes", {"text": "New", "clientId": "1"})
            assert [note["text"] for note in api.get(f"{path}/notes")["items"]] == ["New"]


def test_a_webhook_retains_1000_deliveries_and_a_replaced_secret_for_a_day(stack, centre, receiver):
    path = receiver.subscribe()
    history = f"""INSERT INTO webhook_deliveries (webhook, subject, lane, event, state, queued_at)
        SELECT '{centre.id("CRM")}', 'old', 0, '{{}}', 'delivered', now() FROM generate_series(1, 1100)"""
    postgres_client(stack, "psql", "-c", history)
    receiver.subscribe(secret=new_secret())
    centre.abandoned()
    receiver.wait_for(2)
    until_equal(lambda: centre.admin.get(f"{path}/status")["pending"], 0)

    stack.advance(hours=25)

    count = f"SELECT count(*) FROM webhook_deliveries WHERE webhook = '{centre.id('CRM')}'"
    until_equal(lambda: int(postgres_client(stack, "psql", "-Atc", count)), 1000)
    centre.admin.post(f"{path}/test")
    assert [len(request.headers["webhook-signature"].split()) for request in receiver.requests] == [2, 2, 1]
