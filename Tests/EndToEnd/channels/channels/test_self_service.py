"""Conversations under a lease, before they enter a queue."""

import pytest

from support.api import Json, pointers, refused
from support.centre import Centre
from support.events import read_feed
from support.waiting import until_equal

pytestmark = pytest.mark.moves_clock


class Flow:
    def __init__(self, centre: Centre, **fields: Json) -> None:
        self.api = centre.stack.api("channel", subject=centre.id("flow"))
        self.fallback = centre.queue("Fallback")
        body = {"mediaType": "message", "queue": self.fallback, "lease": {"seconds": 600}}
        self.created = self.api.post("/conversations", body | fields)
        self.id, self.lease = self.created["id"], self.created["lease"]["number"]
        self.path = f"/conversations/{self.id}"

    def post(self, route: str, **fields: Json) -> Json:
        return self.api.post(f"{self.path}/{route}", {"lease": self.lease, **fields})

    def expect_lease_lost(self, cause: str) -> None:
        commands = {
            "lease/renew": {},
            "lease/end": {},
            "lease/transfer": {"queue": self.fallback},
            "messages": {"text": "Late"},
        }
        for route, fields in commands.items():
            response = self.api.request("POST", f"{self.path}/{route}", {"lease": self.lease, **fields})
            assert cause in refused(response, 409, "lease-lost")["detail"]


def journey(centre: Centre, customer: str) -> list[str]:
    return [event["type"] for event in reversed(centre.admin.get(f"/customers/{customer}/journey")["items"])]


def test_a_flow_talks_and_transfers_with_skills_priority_and_attributes(centre, other_centre):
    start = centre.admin.get("/feed", after="now")["next"]
    flow = Flow(centre, customer={"email": centre.email("zoe")})
    flow.api.post(f"{flow.path}/messages", {"text": "Hello"})
    flow.post("messages", text="How can I help?")
    assert centre.transcript(flow.id) == [("customer", "Hello"), ("system", "How can I help?")]
    assert [item["id"] for item in centre.integration.get("/conversations", state="selfService")["items"]] == [flow.id]
    assert centre.admin.get(f"/queues/{flow.fallback}/waiting")["items"] == []

    centre.stack.advance(minutes=2)
    routing = {
        "queue": other_centre.queue(),
        "skills": [{"skill": centre.skill("French")}],
        "priority": 7,
        "attributes": {"order": "1042"},
    }
    for _ in range(2):
        flow.api.call(
            "POST",
            f"{flow.path}/lease/transfer",
            {"lease": flow.lease, **routing},
            headers={"Idempotency-Key": "step-3"},
        )
    centre.wait_for_state(flow.id, "waiting")
    waiting = other_centre.integration.get(flow.path)
    assert {name: waiting[name] for name in routing} == routing
    assert waiting["waitingSince"] >= waiting["lease"]["releasedAt"]
    flow.expect_lease_lost("transferred")
    until_equal(
        lambda: journey(centre, waiting["customerId"]),
        ["customerStartEvent", "flowStartEvent", "flowEndEvent", "acdStartEvent"],
    )
    events = [event for event in read_feed(centre.admin, after=start)[0] if event["subject"].endswith(flow.id)]
    assert [event["type"].split(".")[3] for event in events] == [
        "leased",
        "identified",
        "messagePosted",
        "messagePosted",
        "leaseReleased",
        "waiting",
        "identified",
    ]


def test_an_expired_lease_leads_to_an_agent_of_the_fallback_queue(centre):
    flow = Flow(centre)
    flow.post("lease/renew", seconds=1500, priority=3)
    centre.stack.advance(minutes=11)
    assert flow.post("lease/renew")["state"] == "selfService"
    centre.stack.advance(minutes=11)
    centre.wait_for_state(flow.id, "waiting")
    flow.expect_lease_lost("expired")
    agent = centre.agent("Ann Lee", flow.fallback)
    centre.connect(agent)
    agent.go_on_queue()
    assert centre.accept(agent) == flow.id
    assert centre.conversation(flow.id)["priority"] == 3


def test_self_service_ends_without_a_wait_in_the_journey(centre):
    customer = centre.customer("Zoe")
    served, left = Flow(centre), Flow(centre)
    assert served.post("lease/end")["endReason"] == "completed"
    assert left.api.post(f"{left.path}/abandon")["endReason"] == "abandoned"
    left.expect_lease_lost("ended")
    centre.integration.put(f"{served.path}/customer", {"customer": customer})
    until_equal(
        lambda: journey(centre, customer), ["customerStartEvent", "flowStartEvent", "flowEndEvent", "customerEndEvent"]
    )


def test_a_thread_keeps_its_lease_and_reopens_under_a_new_one(centre):
    first = Flow(centre, threadKey="sms")
    assert Flow(centre, threadKey="sms").created["lease"] == first.created["lease"]
    first.post("lease/end")
    second = Flow(centre, threadKey="sms")
    assert (second.id, second.created["state"]) == (first.id, "selfService")
    first.expect_lease_lost("no lease with this number")
    second.post("lease/end")


def test_only_the_named_holder_commands(centre):
    flow = Flow(centre, lease={"seconds": 600, "holder": "bot"})
    flow.expect_lease_lost("holder")
    flow.api = centre.stack.api("integration", subject="bot")
    assert flow.post("lease/end")["state"] == "ended"


def test_a_fallback_queue_is_deleted_only_by_draining_it(centre):
    flow, spare = Flow(centre), centre.queue("Spare")
    assert flow.id in refused(centre.admin.request("DELETE", f"/queues/{flow.fallback}"), 409)["detail"]
    centre.admin.delete(f"/queues/{flow.fallback}?drainTo={spare}")
    assert flow.post("lease/renew", seconds=1)["queue"] == spare
    centre.stack.advance(seconds=1)
    centre.wait_for_state(flow.id, "waiting")


def test_bad_requests_leave_the_lease_active(centre):
    flow, agent = Flow(centre), centre.create("agents", "Ann")
    body = {"mediaType": "chat", "queue": flow.fallback, "lease": {"seconds": 60}}
    for change, pointer in [
        ({"lease": {"seconds": 0}}, "/lease/seconds"),
        ({"queue": "missing"}, "/queue"),
        ({"direction": "outbound", "agent": agent}, "/lease"),
    ]:
        assert pointers(flow.api.request("POST", "/conversations", body | change)) == [pointer]
    wrong = {
        "lease": flow.lease,
        "queue": centre.queue("Calls", mediaTypes=["voice"]),
        "skills": [{"skill": "missing"}],
    }
    assert pointers(flow.api.request("POST", f"{flow.path}/lease/transfer", wrong)) == ["/queue", "/skills/0/skill"]
    for route, fields in [("assign", {"agent": agent, "force": True}), ("callback", {})]:
        assert "self-service" in refused(centre.admin.request("POST", f"{flow.path}/{route}", fields), 409)["detail"]
    assert centre.conversation(flow.id)["lease"] == flow.created["lease"]
