"""Webhooks, sent to a receiver on loopback. The reference library of Standard Webhooks verifies the signatures."""

import threading

import pytest
from standardwebhooks import Webhook, WebhookVerificationError

from support.api import Api, pointers, refused
from support.feed import postgres_client, wait_for_consumers
from support.instance import Instance
from support.receiver import Receiver, Reply, new_secret
from support.waiting import TIMEOUT_SECONDS, until, until_equal

WAITING, ENDED = "conversation.waiting", "conversation.ended"


def status(centre, path, field):
    return centre.admin.get(f"{path}/status")[field]


def test_the_subscribed_events_of_the_division_arrive_signed_and_in_order(centre, other_centre, receiver):
    path = receiver.subscribe()
    position = centre.admin.get("/feed", after="now")["next"]
    other_centre.abandoned()
    conversations = [centre.abandoned() for _ in range(5)]

    until_equal(lambda: [receiver.names(each) for each in conversations], [[WAITING, ENDED]] * 5)
    until_equal(lambda: [each["state"] for each in centre.admin.get(f"{path}/deliveries")["items"]], ["delivered"] * 10)
    feed = centre.admin.get("/feed", after=position, limit=1000)["items"]
    for request in receiver.requests:
        assert Webhook(receiver.secret).verify(request.body, request.headers) in feed
        assert request.headers["Content-Type"].startswith("application/cloudevents+json")
    first = centre.admin.get(f"{path}/deliveries", limit=6)
    listed = first["items"] + centre.admin.get(f"{path}/deliveries", cursor=first["nextCursor"])["items"]
    assert sorted(each["messageId"] for each in listed) == sorted({r.headers["webhook-id"] for r in receiver.requests})


def test_a_failing_event_is_retried_under_its_id_and_holds_back_only_its_own_entity(centre, receiver):
    receiver.subscribe(paused=True)
    stuck, *others = [centre.abandoned() for _ in range(8)]
    receiver.respond = lambda request: Reply(500 if stuck in request.event["subject"] else 200)
    receiver.subscribe()

    until_equal(lambda: [receiver.names(each) for each in others], [[WAITING, ENDED]] * 7)
    until(lambda: receiver.names(stuck), "the first attempt")
    assert ENDED not in receiver.names(stuck)
    receiver.respond = lambda _: Reply()

    until(lambda: ENDED in receiver.names(stuck), "the event behind the failed one")
    *attempts, _ = [request for request in receiver.requests if stuck in request.event["subject"]]
    assert len(attempts) >= 2
    assert len({(request.headers["webhook-id"], request.body) for request in attempts}) == 1


def test_dead_letters_can_be_sent_again_or_discarded(centre, receiver):
    receiver.respond = lambda _: Reply(500)
    path = receiver.subscribe(retryHours=0)
    centre.abandoned()
    until_equal(lambda: status(centre, path, "dead"), 2)
    assert f'{{webhook="{centre.id("CRM")}",state="dead"}} 2' in centre.admin.http.get("/metrics").text
    letter = centre.admin.get(f"{path}/dead-letters")["items"][0]
    assert letter["lastAttempt"]["status"] == 500

    receiver.respond = lambda _: Reply()
    assert centre.admin.post(f"{path}/redeliver", {"deliveries": [letter["id"]]}) == {"queued": 1}
    assert receiver.wait_for(3)[2].headers["webhook-id"] == letter["messageId"]
    assert f"/admin{path}" in [alert.get("link") for alert in centre.admin.get("/alerts")["items"]]
    centre.admin.delete(f"{path}/dead-letters")
    assert f"/admin{path}" not in [alert.get("link") for alert in centre.admin.get("/alerts")["items"]]
    assert centre.admin.post(f"{path}/redeliver", {}) == {"queued": 0}


def test_410_stops_a_webhook_and_a_full_backlog_drops_events_and_says_so(centre, receiver):
    receiver.respond = lambda _: Reply(410)
    path = receiver.subscribe(backlogLimit=2)
    kept = centre.abandoned()
    until(lambda: status(centre, path, "isGone") and status(centre, path, "pending") == 2, "the webhook to stop")
    dropped = centre.abandoned()
    until_equal(lambda: status(centre, path, "dropped"), 2)
    assert "backlog is full" in refused(centre.admin.request("POST", f"{path}/redeliver", {}), 409)["detail"]
    assert len(receiver.requests) == 1

    receiver.respond = lambda _: Reply()
    receiver.subscribe()
    until_equal(lambda: status(centre, path, "pending"), 0)
    assert (receiver.names(kept), receiver.names(dropped)) == ([WAITING, WAITING, ENDED], [])
    assert {r.event["data"]["reason"] for r in receiver.requests if r.name == "webhook.eventsMissed"} == {"backlogFull"}


def test_receivers_that_hang_time_out_and_delay_no_other(centre, receiver):
    release = threading.Event()
    with Receiver(centre) as slow:
        slow.respond = lambda _: Reply(200 if release.wait(TIMEOUT_SECONDS) else 500)
        # More than the slots that all other jobs share.
        paths = [slow.subscribe(name=f"Slow {number}") for number in range(17)]
        centre.abandoned()
        slow.wait_for(17)
        receiver.subscribe()
        conversation = centre.abandoned()

        until_equal(lambda: receiver.names(conversation), [WAITING, ENDED])
        assert centre.admin.get(f"{paths[0]}/deliveries")["items"][-1]["attempts"] == 0
        result = centre.admin.post(slow.subscribe(name="Impatient", timeoutSeconds=1) + "/test")
        assert result["attempt"]["error"] == "No response within 1 s"
        release.set()


def test_a_redirect_is_not_followed_and_a_large_response_is_cut_off(centre, receiver):
    path = receiver.subscribe()
    receiver.respond = lambda _: Reply(307, headers={"Location": f"{receiver.url}/moved", "Retry-After": "120"})
    result = centre.admin.post(f"{path}/test")
    assert (result["delivered"], result["attempt"]["status"], result["attempt"]["retryAfterSeconds"]) == (
        False,
        307,
        120,
    )

    receiver.respond = lambda _: Reply(200, b"x" * 2**22)
    result = centre.admin.post(f"{path}/test")
    assert (result["delivered"], result["response"]) == (True, "x" * 1024)
    assert [(request.path, request.name) for request in receiver.requests] == [("/events", "webhook.test")] * 2


def test_secrets_cannot_be_read_and_a_replaced_one_still_signs(stack, centre, receiver):
    path, replacement = receiver.subscribe(), new_secret()
    saved = centre.admin.put(path, receiver.document(secret=replacement))
    centre.admin.put(path, centre.admin.get(path) | {"name": "Renamed"})
    centre.admin.post(f"{path}/test")

    [request] = receiver.requests
    readable = [saved, centre.admin.get("/webhooks"), centre.admin.get("/configuration-changes", kind="webhooks")]
    readable += [postgres_client(stack, "pg_dump"), (stack.directory / "apps.log").read_text()]
    for secret in (receiver.secret, replacement):
        Webhook(secret).verify(request.body, request.headers)
        assert secret.removeprefix("whsec_") not in str(readable)
    with pytest.raises(WebhookVerificationError):
        Webhook(new_secret()).verify(request.body, request.headers)


def test_bad_settings_are_refused_at_their_fields(centre, receiver):
    path = f"/webhooks/{centre.id('bad')}"
    bad = receiver.document(url=receiver.url + " x", secret="password", eventTypes=["*", "ended"])
    assert pointers(centre.admin.request("PUT", path, bad)) == ["/eventTypes/1", "/secret", "/url"]
    assert pointers(centre.admin.request("PUT", path, receiver.document(secret=None))) == ["/secret"]
    refused(centre.admin.request("GET", path), 404)
    redelivery = centre.admin.request("POST", f"{receiver.subscribe()}/redeliver", {"deliveries": ["x"]})
    assert pointers(redelivery) == ["/deliveries/0"]


def test_a_manager_of_one_division_sees_no_events_of_others(centre, other_centre, receiver):
    manager = centre.user("Manager", [centre.create("roles", "Hooks", permissions=["webhooks.manage"])]).api
    assert manager.get(f"{receiver.subscribe()}/deliveries")["items"] == []
    for division in (None, other_centre.division):
        path = receiver.subscribe(division=division)
        refused(manager.request("GET", path), 404)
        refused(manager.request("GET", f"{path}/deliveries"), 404)
        assert manager.get("/webhooks")["items"] == []


def test_without_the_operators_consent_loopback_is_refused_when_saving_and_when_connecting(stack, receiver):
    path = receiver.subscribe()
    with Instance(stack) as strict:
        admin = Api(strict.url, stack.token("admin"))
        wait_for_consumers(admin, "standby")
        assert pointers(admin.request("PUT", path, receiver.document())) == ["/url"]
        assert "127.0.0.1 is not a public address" in admin.post(f"{path}/test")["attempt"]["error"]
    assert receiver.requests == []


def test_a_misspelled_event_type_is_refused_with_the_closest_one(centre, receiver):
    types = ["conversation.endet", "conversations.*", "invoice.paid", "com.tandem.queue.waiting.v1", "agent.*"]

    response = centre.admin.request("PUT", f"/webhooks/{centre.id('typo')}", receiver.document(eventTypes=types))

    assert [error["detail"] for error in refused(response, 422)["errors"]] == [
        "matches no event type; the closest is conversation.ended",
        "matches no event type; the closest is conversation.*",
        "matches no event type",
    ]
