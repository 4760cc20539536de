"""Two instances of the applications on one database, which they reach by connection string."""

import contextlib

import pytest

from support.api import Api, refused
from support.centre import Centre
from support.instance import Instance
from support.postgres import Postgres
from support.relay import Relay
from support.sockets import EventSocket
from support.users import COOKIE
from support.visitor import Visitor, message
from support.waiting import until, until_equal

pytestmark = pytest.mark.moves_clock


@pytest.fixture(scope="module")
def node(stack):
    with Relay(stack.port + 1) as node:
        yield node


@pytest.fixture(scope="module")
def instances(stack, node):
    """Both start at the same moment on an empty database, so they compete for the migrations."""
    with Postgres() as postgres, contextlib.ExitStack() as running:
        instances = [Instance(stack, database={"url": postgres.url}, cluster={"nodes": [node.url]}) for _ in range(2)]
        for instance in instances:
            instance.launch()
            running.push(instance)
        for instance in instances:
            instance.wait_until_ready()
        yield instances


@pytest.fixture
def centre(stack, site, instances):
    with Centre(stack, site.origin, instances[0].url) as centre:
        yield centre


@pytest.fixture
def second(instances):
    return instances[1].url


def same_session(user, url):
    api = Api(url)
    api.http.cookies.set(COOKIE, user.cookie)
    return api


def test_typing_messages_read_marks_notes_and_files_cross_instances(centre, second):
    chat = centre.chat()
    visitor = chat.visitor.connect()
    agent = same_session(chat.agent, second)
    with EventSocket(agent, "/session/events") as desktop:
        assert desktop.watch(chat.id) == [chat.id]

        visitor.send("typing")
        assert desktop.expect("typing", conversation=chat.id)["from"] == "customer"
        desktop.send("typing", conversation=chat.id)
        visitor.expect("typing")

        file = chat.send_file("receipt.txt", b"paid")
        until(lambda: any("messagePosted" in event["type"] for event in desktop.events()), "the message's event")
        visitor.expect("messages")
        assert agent.request("GET", f"{chat.path}/files/{file}").content == b"paid"
        agent.post(f"{chat.path}/messages", {"text": "Thank you"})
        visitor.expect("messages")
        assert chat.visitor.texts() == ["Hello", "", "Thank you"]

        chat.visitor.api.put("/widget/read-mark", {"message": f"{chat.id}:3"})
        desktop.expect("read", conversation=chat.id)
        assert agent.get(f"{chat.path}/read-marks")["customer"] == 3

        chat.add_note("Paid twice")
        desktop.expect("note", conversation=chat.id)
        assert [note["text"] for note in agent.get(f"{chat.path}/notes")["items"]] == ["Paid twice"]


def test_pushed_messages_and_read_marks_cross_instances(centre, second):
    chat = centre.chat()
    widget = chat.visitor.connect(push=True)
    agent = same_session(chat.agent, second)
    with EventSocket(agent, "/session/events") as desktop:
        desktop.send("push")
        desktop.watch(chat.id)

        chat.visitor.say("Anybody there?")
        desktop.expect("event", message=agent.get(f"{chat.path}/messages")["items"][0])
        desktop.send("read", conversation=chat.id, number=99)
        widget.expect("read", message=f"{chat.id}:2")

        agent.post(f"{chat.path}/messages", {"text": "Yes"})
        widget.expect("messages", items=chat.visitor.messages()[2:])
        widget.send("read", message=f"{chat.id}:3")
        desktop.expect("read", marks={"agent": 2, "customer": 3})


def test_a_message_that_is_repeated_at_the_other_instance_is_stored_once(centre, second):
    visitor = centre.visitor(centre.deployment(centre.queue()))
    body = message("Hello")

    ids = [api.post("/widget/messages", body)["id"] for api in (visitor.api, Api(second, visitor.token, centre.origin))]

    assert ids[0] == ids[1]
    assert visitor.texts() == ["Hello"]


def test_a_sign_out_and_a_change_of_configuration_reach_the_other_instance(centre, second):
    queue = centre.queue()
    deployment, ann = centre.deployment(queue), centre.agent("Ann Lee")
    elsewhere, visitor = same_session(ann, second), Visitor(second, centre.origin, deployment)
    assert elsewhere.get("/session")["user"]["id"] == ann.id

    ann.api.delete("/session")
    centre.deployment(queue, allowedOrigins=["https://shop.example"])

    until_equal(lambda: elsewhere.request("GET", "/session").status_code, 401)
    until_equal(lambda: visitor.api.request("GET", "/widget/status").status_code, 403)
    refused(visitor.api.request("POST", "/widget/messages", message("Hello")), 403, "origin-not-allowed")


def test_each_job_runs_once(stack, centre, second, node):
    deployment = centre.deployment(centre.queue(), disconnectSeconds=600)
    urls = [centre.url, second] * 10
    conversations = [Visitor(url, centre.origin, deployment).say("Hello") for url in urls]
    node.sent.clear()

    stack.advance(seconds=601)

    for conversation in conversations:
        centre.wait_for_state(conversation, "ended")
        assert centre.transcript(conversation) == [("customer", "Hello"), ("system", "The visitor left the chat.")]
        # The cluster would hide a second run, because the job's requests are idempotent.
        assert node.sent.count(f"POST /api/v1/conversations/{conversation}/messages".encode()) == 1
