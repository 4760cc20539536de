"""Visitors and agents reach only their own conversations."""

import pytest

from support.api import pointers, refused
from support.history import basic_role
from support.visitor import message
from support.waiting import until


@pytest.fixture
def chat(centre):
    return centre.chat("My card ends in 4242")


def test_a_visitor_cannot_read_anothers_conversation_or_file(centre, chat):
    file = chat.send_file("passport.txt", b"secret")
    unsent_file = chat.visitor.store("draft.txt", b"secret")
    other = centre.visitor(chat.deployment)
    other.say("Hello")

    assert other.texts() == ["Hello"]
    refused(other.api.request("GET", "/widget/messages", params={"after": f"{chat.id}:0"}), 404)
    refused(other.api.request("PUT", "/widget/read-mark", {"message": f"{chat.id}:1"}), 404)
    for id in (file, unsent_file):
        refused(other.api.request("GET", f"/widget/files/{id}"), 404)
        assert pointers(other.api.request("POST", "/widget/messages", message("Mine", [id]))) == ["/files/0"]
    for path in (chat.path, f"{chat.path}/messages", f"{chat.path}/files/{file}"):
        refused(other.api.request("GET", path), 401)


def test_giving_anothers_email_address_does_not_show_their_messages(centre):
    email = centre.email("zoe")
    centre.customer("Zoe Park", emails=[email])
    deployment = centre.deployment(centre.queue(), mode="messaging")
    first = centre.visitor(deployment, email=email).say("My address is 4 Mill Lane")
    other = centre.visitor(deployment, email=email)

    assert other.say("Hello") != first
    assert other.texts() == ["Hello"]


def test_notes_never_reach_the_visitor_or_the_transcript(centre, chat):
    socket = chat.visitor.connect()
    chat.add_note("Probably a fraud")
    chat.reply("One moment")
    socket.expect("messages")

    assert [note["text"] for note in chat.agent.api.get(f"{chat.path}/notes")["items"]] == ["Probably a fraud"]
    assert chat.visitor.texts() == ["My card ends in 4242", "One moment"]
    assert [text for _, text in centre.transcript(chat.id)] == chat.visitor.texts()
    assert {frame["type"] for frame in socket.frames} <= {"ready", "messages", "status"}


def test_an_agent_cannot_read_files_or_notes_of_a_colleagues_conversation(centre, chat):
    file = chat.send_file("passport.txt", b"secret")
    chat.add_note("Private")
    own = centre.chat(name="Bob Ray")
    user = {"name": "Bob Ray", "username": own.agent.username, "divisions": [centre.division]}
    centre.admin.put(f"/users/{own.agent.id}", user | {"roles": [basic_role(centre)]})
    bob = own.agent.api

    for method, path, body in [
        ("GET", "messages", None),
        ("GET", f"files/{file}", None),
        ("GET", "notes", None),
        ("POST", "notes", {"text": "Hello", "clientId": "first"}),
        ("GET", "read-marks", None),
        ("PUT", "read-marks", {"number": 1}),
    ]:
        refused(bob.request(method, f"{chat.path}/{path}", body), 404)
    refused(bob.upload(f"{chat.path}/files", "note.txt", b"text"), 404)

    # Quoting the file's reference in a conversation of his own gives neither him nor his customer access.
    reference = {"name": "x.txt", "contentType": "text/plain", "url": f"https://files.tandem.invalid/{file}"}
    own.reply("Look", attachments=[reference])
    refused(bob.request("GET", f"{own.path}/files/{file}"), 404)
    refused(own.visitor.api.request("GET", f"/widget/files/{file}"), 404)


def test_an_agent_gets_no_events_of_a_colleagues_conversation(centre, chat):
    own = centre.chat(name="Bob Ray")
    assert own.agent_socket.watch(own.id, chat.id) == [own.id]
    assert chat.agent_socket.watch(chat.id) == [chat.id]
    visitor_socket = chat.visitor.connect()

    own.agent_socket.send("typing", conversation=chat.id)
    visitor_socket.send("typing")
    chat.visitor.say("More secrets")
    chat.add_note("Private")
    chat.agent_socket.expect("typing", conversation=chat.id)
    until(lambda: any("messagePosted" in event["type"] for event in chat.agent_socket.events()), "the message's event")
    # Frames arrive in order, so anything about the colleague's conversation would come before this one.
    own.visitor.connect().send("typing")
    own.agent_socket.expect("typing", conversation=own.id)

    assert chat.id not in str(own.agent_socket.frames)
    assert {"type": "typing"} not in visitor_socket.frames
    refused(own.agent.api.request("GET", "/events", params={"topics": f"conversation:{chat.id}"}), 404)


def test_a_transfer_gives_the_new_agent_the_notes_and_files(centre, chat):
    file = chat.send_file("receipt.txt", b"paid")
    chat.add_note("Wants a refund")
    refunds = centre.queue("Refunds")
    bob = centre.agent("Bob Ray", refunds)
    centre.connect(bob)
    bob.go_on_queue()

    chat.agent.api.post(f"{chat.path}/transfer", {"queue": refunds})

    assert centre.accept(bob) == chat.id
    [note] = bob.api.get(f"{chat.path}/notes")["items"]
    assert (note["author"]["name"], note["text"]) == ("Ann Lee", "Wants a refund")
    assert bob.api.request("GET", f"{chat.path}/files/{file}").content == b"paid"
