"""An outage of PostgreSQL does not give a guest back the chat that a signed-in customer has taken over."""

from support.api import Api, refused
from support.signed_identity import SIGNING, sign
from support.visitor import message
from support.waiting import until_equal


def test_a_guests_token_neither_reads_nor_writes_a_chat_that_was_taken_over(centre, postgres, start_instance):
    deployment = centre.deployment(centre.queue(), **SIGNING)
    guest, other = centre.visitor(deployment), centre.visitor(deployment)
    guest.say("Before the sign-in")
    other.say("Another guest")
    running = start_instance()
    running.wait_until_ready()
    body = {"identity": sign(centre, "maya"), "guest": guest.token}
    session = Api(centre.url, origin=centre.origin).post(f"/widget/deployments/{deployment}/identity", body)["session"]
    customer = Api(centre.url, session["token"], centre.origin)
    customer.post("/widget/messages", message("My account number"))
    later = start_instance()
    later.wait_until_ready()

    with postgres.stopped():
        for path in ("/widget/messages", "/widget/status"):
            refused(guest.api.request("GET", path), 410, "session-expired")
        refused(guest.api.request("POST", "/widget/messages", message("Not mine")), 410, "session-expired")
        for instance in (running, later, start_instance()):
            api = Api(instance.url, guest.token, centre.origin)
            until_equal(lambda api=api: api.request("GET", "/widget/messages").status_code, 410)

        texts = [item["text"] for item in customer.get("/widget/messages")["items"]]
        assert texts == ["Before the sign-in", "My account number"]
        assert other.texts() == ["Another guest"]
