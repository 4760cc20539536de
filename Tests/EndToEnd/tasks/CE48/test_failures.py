"""External routing across kills, outages, timers and erasure."""

import contextlib
import threading
import uuid
from concurrent.futures import ThreadPoolExecutor

import httpx

from support.api import Api
from support.fixtures import own_stack
from support.marker import traces
from support.receiver import Reply
from support.waiting import TIMEOUT_SECONDS, until, until_equal

stack = own_stack(test_clock=True)


def test_kills_neither_lose_nor_double_requests_and_callbacks(stack, centre, cases, receiver):
    ids, done = [str(number) for number in range(30)], []
    cases.configure(assignmentRetrySeconds=300)
    cases.set_presence("Available")

    def repeat(call):
        def attempt():
            with contextlib.suppress(httpx.TransportError):
                return call()

        until(attempt, "the applications")

    def work(id):
        repeat(lambda: cases.submit(id, kind="chat").is_success)
        cases.reported(id, state="alerting")
        for action in ("accept", "close"):
            repeat(lambda action=action: cases.act(id, action))
        done.append(id)

    with ThreadPoolExecutor(6) as pool:
        results = pool.map(work, ids)
        for count in (3, 12, 21):
            until(lambda count=count: len(done) >= count, "progress")
            stack.kill("apps")
            stack.wait_until_ready()
        list(results)

    for id in ids:
        cases.reported(id, state="closed")
        states = [event["data"]["request"]["state"] for event in cases.events(f"request/{id}")]
        assert states in (["alerting", "accepted", "closed"], ["queued", "alerting", "accepted", "closed"])
    centre.conversations(cases.queues["Cases"], len(ids))


def test_a_callback_in_flight_during_a_kill_repeats_unchanged(stack, cases, receiver):
    release = threading.Event()
    receiver.respond = lambda request: (request.name == "routing.presence" or release.wait(TIMEOUT_SECONDS)) and Reply()
    cases.create("1")
    cases.reported("1", state="queued")

    stack.kill("apps")
    release.set()
    stack.wait_until_ready()

    cases.wait_until_delivered()
    sent = [(each.headers["webhook-id"], each.body) for each in receiver.requests if each.name == "routing.updated"]
    assert len(sent) > 1 and len(set(sent)) == 1


def test_a_request_outlasts_an_outage_of_the_cluster(stack, cases):
    with stack.without("n1"):
        for id, skills in {"good": [], "bad": [{"skill": "none"}]}.items():
            response = cases.submit(id, skills=skills)
            assert (response.status_code, response.json()["state"]) == (202, "requested")

    cases.reported("good", state="queued")
    cases.reported("bad", state="failed", endReason="refused")


def test_only_a_delivered_offer_leaves_its_agent_not_responding(stack, centre, cases):
    node, agent = Api(stack.node_urls["n1"], stack.token("admin")), f"/agents/{cases.agents['ann']}"
    centre.queue("Cases", alertSeconds={"workitem": 1})
    cases.create("1")

    with stack.without("apps"):
        node.put(f"{agent}/presence", {"presence": "available", "onQueue": True})
        until_equal(lambda: node.get(agent)["routingStatus"], "notResponding")
        node.put(f"/queues/{cases.queues['Cases']}", {"name": "Cases", "division": centre.division})

    cases.reported("1", state="alerting", agent="ann")
    cases.wait_until_delivered()
    stack.advance(minutes=6)
    assert cases.reported("1", state="queued")["withdrawn"]["reason"] == "unanswered"
    cases.create("2")
    cases.reported("2", state="queued")
    assert cases.routing_status() == "notResponding"


def test_only_requests_that_were_never_accepted_expire(stack, centre, cases):
    cases.configure(timeToLiveSeconds=120)
    cases.set_presence("Available")
    cases.create("served")
    cases.reported("served", state="alerting")
    cases.act("served", "accept")
    cases.act("served", "transfer", queue="Escalations")
    for kind in ("case", "chat"):
        cases.create(kind, kind=kind, queue="Escalations")
    worktype = centre.create("worktypes", "Claim", division=centre.division, defaults={"queue": cases.queues["Cases"]})
    cases.configure(timeToLiveSeconds=120, worktype=worktype)
    cases.create("typed")

    stack.advance(minutes=3)

    for id in ("case", "chat", "typed"):
        cases.reported(id, state="expired")
    assert cases.read("served")["state"] == "queued"


def test_erasure_removes_requests_and_callbacks(stack, centre, cases):
    marker, email = uuid.uuid4().hex, centre.email("maya")
    request = cases.create(marker, kind="chat", subject=marker, customer={"email": email}, attributes={"note": marker})
    cases.act(marker, "cancel")
    cases.reported(marker, state="cancelled")
    customer = f"/customers/{centre.conversation(request['conversation'])['customerId']}"
    until_equal(lambda: traces(stack, marker), ["case_callbacks", "case_requests", "search_conversations"])
    assert "routingRequests" in centre.admin.request("GET", f"{customer}/export").text

    centre.admin.delete(customer)

    until_equal(lambda: traces(stack, marker), [])
