"""Tokens, sessions, limits and files over time."""

import pytest

from support.api import Api, count_until_limited, refused
from support.sockets import EventSocket
from support.waiting import until

pytestmark = pytest.mark.moves_clock


def test_a_widget_token_expires_unless_it_is_renewed(stack, centre):
    visitor = centre.visitor(centre.deployment(centre.queue(), mode="messaging"))
    visitor.say("Hello")
    stack.advance(hours=29 * 24)
    renewed = visitor.status()["token"]

    stack.advance(hours=25)

    refused(visitor.api.request("GET", "/widget/messages"), 401, "token-expired")
    with EventSocket(visitor.api, "/widget/events") as socket:
        socket.send("hello", token=visitor.token)
        assert socket.close_code() == 4401
    visitor.api.use_token(renewed)
    assert visitor.texts() == ["Hello"]


def test_a_widget_session_expires_72_hours_after_its_conversation_ended(stack, centre):
    visitor = centre.visitor(centre.deployment(centre.queue(), mode="messaging"))
    visitor.say("Hello")
    stack.advance(hours=100)
    visitor.api.post("/widget/end")

    stack.advance(hours=71, minutes=50)
    assert visitor.texts()[0] == "Hello"
    stack.advance(minutes=11)
    refused(visitor.api.request("GET", "/widget/messages"), 410, "session-expired")


def test_sign_in_works_again_after_the_time_that_the_limit_names(stack, centre):
    ann, api = centre.agent("Ann Lee"), Api(centre.url)

    def sign_in(password):
        return api.request("POST", "/session", {"username": ann.username, "password": password})

    count_until_limited(lambda: sign_in("a wrong password"), 401, at_most=20)
    stack.advance(seconds=int(sign_in(ann.password).headers["Retry-After"]))

    assert sign_in(ann.password).status_code == 200


def test_a_file_that_is_never_sent_is_deleted_after_a_day(stack, centre):
    visitor = centre.visitor(centre.deployment(centre.queue(), mode="messaging"))
    sent, unsent = visitor.store("sent.txt", b"sent"), visitor.store("unsent.txt", b"unsent")
    visitor.say("", [sent])
    stored = (stack.directory / "apps/files").rglob
    assert any(stored(unsent))

    stack.advance(hours=25)

    until(lambda: not any(stored(unsent)), "the file to be deleted")
    refused(visitor.api.request("GET", f"/widget/files/{unsent}"), 404)
    assert visitor.api.request("GET", f"/widget/files/{sent}").content == b"sent"
