"""What the cluster offers to a dialer and to notifications."""

from support.api import pointers
from support.waiting import until_equal


def automated(queue, **fields):
    return {"mediaType": "message", "queue": queue, "direction": "outbound", "automated": True, **fields}


def test_an_automated_conversation_is_outbound_and_waits_for_an_agent(centre):
    queue = centre.queue()
    ann = centre.agent("Ann", queue)
    conversation = centre.integration.post("/conversations", automated(queue, mediaType="voice"))
    assert conversation["direction"] == "outbound"
    centre.wait_for_state(conversation["id"], "waiting")

    centre.connect(ann)
    ann.go_on_queue()

    assert centre.accept(ann) == conversation["id"]
    assert centre.conversation(conversation["id"])["direction"] == "outbound"


def test_an_automated_conversation_has_a_lease_and_a_reply_reopens_its_thread(centre):
    queue, api = centre.queue(), centre.integration
    notice = api.post("/conversations", automated(queue, lease={"seconds": 3600}, threadKey="order-1"))
    assert (notice["state"], notice["lease"]["state"]) == ("selfService", "active")
    api.post(f"/conversations/{notice['id']}/lease/end", {"lease": notice["lease"]["number"]})
    centre.wait_for_state(notice["id"], "ended")

    reply = api.post("/conversations", {"mediaType": "message", "queue": queue, "threadKey": "order-1"})

    assert reply["id"] == notice["id"]
    centre.wait_for_state(notice["id"], "waiting")


def test_only_a_program_starts_an_automated_conversation_and_only_outbound(centre):
    queue = centre.queue()
    ann = centre.agent("Ann", queue)
    by_ann = {"automated": False, "agent": ann.id}

    for api, fields, pointer in [
        (centre.integration, {"direction": "inbound"}, "/automated"),
        (centre.integration, {"agent": ann.id}, "/automated"),
        (ann.api, {}, "/automated"),
        (centre.integration, {"automated": "yes"}, "/automated"),
        (centre.integration, {"automated": False}, "/agent"),
        (centre.integration, {"mediaType": "callback"}, "/direction"),
        (centre.integration, {"mediaType": "voice", "threadKey": "a"}, "/threadKey"),
        (centre.integration, by_ann | {"threadKey": "a"}, "/threadKey"),
        (centre.integration, by_ann | {"lease": {"seconds": 60}}, "/lease"),
    ]:
        assert pointer in pointers(api.request("POST", "/conversations", automated(queue, **fields))), fields
    assert centre.admin.get("/conversations", queue=queue)["items"] == []


def test_an_agent_is_free_for_the_media_that_the_utilization_rules_allow(centre):
    queue = centre.queue()
    rules = {"chat": {"maximum": 1, "mayBeInterruptedBy": ["voice"]}, "email": {"maximum": 0}}
    ann = centre.agent("Ann", queue, utilization={"media": rules})

    def free_for():
        [agent] = centre.admin.get("/activity/agents", queue=queue)["items"]
        return set(agent["freeFor"]) & {"voice", "chat", "email"}

    assert free_for() == set()
    centre.connect(ann)
    ann.go_on_queue()
    until_equal(free_for, {"voice", "chat"})
    centre.integration.post("/conversations", {"mediaType": "chat", "queue": queue})
    centre.accept(ann)
    until_equal(free_for, {"voice"})
    centre.integration.post("/conversations", automated(queue, mediaType="voice"))
    until_equal(free_for, set())
