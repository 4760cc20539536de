"""Routes of the cluster, called through the applications."""

import contextlib
import json

import pytest

from support.api import Api, pointers, refused
from support.centre import Centre
from support.instance import Instance
from support.ports import reserve_port
from support.relay import Relay
from support.tokens import sign_token
from support.waiting import until_equal

pytestmark = pytest.mark.moves_clock


@contextlib.contextmanager
def event_stream(api, topics, **headers):
    """Yields a function that returns the next event whose type contains a text, with the stream's position."""
    with api.http.stream("GET", "/api/v1/events", params={"topics": topics}, headers=headers) as response:
        assert response.headers["Content-Type"].startswith("text/event-stream"), response.read()
        lines = response.iter_lines()

        def next_event(text):
            position = None
            for line in lines:
                field, _, value = line.partition(": ")
                if field == "id":
                    position = value
                if field == "data" and text in (event := json.loads(value))["type"]:
                    return event, position
            raise AssertionError(f"The stream ended before {text}")

        yield next_event


def test_status_body_and_headers_are_those_of_the_node(stack, centre):
    path = f"/queues/{centre.queue()}"
    node = Api(stack.node_urls["n1"], stack.token("admin"))

    forwarded, direct = centre.admin.request("GET", path), node.request("GET", path)

    assert forwarded.content == direct.content
    assert forwarded.headers["ETag"] == direct.headers["ETag"]
    refused(centre.admin.request("PUT", path, {"name": "New"}, headers={"If-Match": '"0"'}), 412)
    assert pointers(centre.admin.request("PUT", path, {"name": ""})) == ["/name"]
    assert "Tandem-Position" in centre.admin.request("PUT", path, {"name": "New", "division": centre.division}).headers
    assert "GET" in centre.admin.request("POST", path, {}).headers["Allow"]
    refused(centre.admin.request("GET", "/unknown"), 404)
    refused(centre.admin.request("GET", "/queues", params={"unknown": 1}), 400)


def test_an_idempotency_key_holds_across_a_users_sessions(centre):
    chat = centre.chat()

    for session in (chat.agent.api, chat.agent.sign_in()):
        session.call("POST", f"{chat.path}/messages", {"text": "Once"}, headers={"Idempotency-Key": "the-same"})

    assert centre.transcript(chat.id) == [("customer", "Hello"), ("agent", "Once")]


def test_a_user_acts_with_the_own_identity_and_divisions(centre, other_centre):
    own, foreign = centre.queue(), other_centre.queue()
    sue = centre.user("Sue Fox", ["supervisor"]).api
    ann, bob = centre.agent("Ann Lee"), centre.agent("Bob Ray")

    assert sue.get(f"/queues/{own}")["id"] == own
    refused(sue.request("GET", f"/queues/{foreign}"), 404)
    assert ann.api.get(f"/agents/{ann.id}")["name"] == "Ann Lee"
    refused(ann.api.request("PUT", f"/agents/{bob.id}/presence", {"presence": "away", "onQueue": False}), 403)


def test_a_bad_bearer_token_is_refused_even_beside_a_valid_cookie(stack, centre):
    expired = sign_token(stack.directory / "certs", "test", ["admin"], ["*"], seconds=-60)
    session = centre.user("Ada King", ["admin"]).api

    for token, reason in [(expired, "expired"), (stack.token("admin")[:-6] + "AAAAAA", "signature")]:
        session.use_token(token)
        for path in ("/queues", "/users"):
            assert reason in refused(session.request("GET", path), 401)["detail"]


def test_the_event_stream_is_passed_on_and_can_be_resumed(centre):
    chat = centre.chat()
    sue, topic = centre.user("Sue Fox", ["supervisor"]).api, f"conversation:{chat.id}"

    with event_stream(sue, topic) as next_event:
        chat.visitor.say("Second")
        event, position = next_event("messagePosted")
        assert (event["subject"], event["data"]["number"]) == (f"conversation/{chat.id}", 2)
    chat.visitor.say("Third")

    with event_stream(sue, topic, **{"Last-Event-ID": position}) as next_event:
        assert next_event("messagePosted")[0]["data"]["number"] == 3


def test_a_forwarded_stream_is_the_agents_session_and_ends_with_the_client(stack, centre):
    queue = centre.queue()
    ann = centre.agent("Ann Lee", queue)

    with event_stream(ann.api, f"agent:{ann.id}") as next_event:
        ann.go_on_queue()
        # Going on queue counts as a heartbeat for 30 s.
        stack.advance(seconds=31)
        conversation = centre.visitor(centre.deployment(queue)).say("Hello")
        assert next_event("offer.alerting")[0]["data"]["conversation"] == conversation

    until_equal(lambda: centre.offers_made(conversation)[:1], [(ann.id, "withdrawn")])


def test_a_dead_node_is_passed_over_and_without_any_node_the_caller_gets_503(stack, site):
    dead = f"http://127.0.0.1:{reserve_port()}"
    with (
        Relay(stack.port + 1) as node,
        Instance(stack, cluster={"nodes": [dead, node.url]}) as apps,
        Centre(stack, site.origin, apps.url) as centre,
    ):
        assert {centre.admin.request("GET", "/queues").status_code for _ in range(6)} == {200}
        chat = centre.chat()
        visitor_socket = chat.visitor.connect()

        node.cut()
        chat.agent_socket.expect("offline")
        until_equal(lambda: centre.admin.request("GET", "/queues").status_code, 503)
        refused(centre.admin.http.get("/readyz"), 503)
        stack.admin.post(f"{chat.path}/messages", {"from": "system", "text": "Posted meanwhile"})
        node.restore()

        chat.agent_socket.expect("ready")
        visitor_socket.expect("messages")
        assert chat.visitor.texts() == ["Hello", "Posted meanwhile"]
