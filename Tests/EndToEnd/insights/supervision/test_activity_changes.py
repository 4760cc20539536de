"""The changes of activity, and the wallboard that is kept current by them."""

import json

from support.api import Api
from support.fixtures import own_stack
from support.shards import leader_of
from support.waiting import until, until_equal

stack = own_stack(nodes=3)


def test_only_what_has_changed_is_listed(centre, other_centre, enqueue):
    sales, billing = centre.queue("Sales"), centre.queue("Billing")
    ann, bob = centre.agent("Ann", sales), centre.agent("Bob", sales)
    outsider = other_centre.user("Otto", ["supervisor"]).api
    last = centre.admin.get("/activity/changes", after="unusable")
    assert last["reset"]
    assert {queue["id"]: queue["members"] for queue in last["queues"]}[sales] == [ann.id, bob.id]

    def changes():
        nonlocal last
        assert centre.division not in json.dumps(outsider.get("/activity/changes", after=last["next"]))
        last = centre.admin.get("/activity/changes", after=last["next"])
        assert not last["reset"]
        queues = [(queue["id"], queue["waiting"], queue.get("members")) for queue in last["queues"]]
        return queues, last["agents"], last["removedQueues"]

    assert changes() == ([], [], [])
    enqueue(sales)
    assert changes() == ([(sales, 1, None)], [], [])
    centre.admin.delete(f"/agents/{bob.id}")
    centre.admin.delete(f"/queues/{billing}")
    assert changes() == ([(sales, 1, [ann.id])], [bob.id], [billing])
    centre.connect(ann)
    ann.go_off_queue()
    assert changes() == ([], [ann.id], [])
    centre.admin.put("/utilization", {"media": {"email": {"maximum": 7}}})
    assert ann.id in changes()[1]


def test_an_agent_who_leaves_a_group_is_listed_by_any_node(stack, centre):
    ann, bob = centre.agent("Ann"), centre.agent("Bob")
    first, second = (Api(stack.node_urls[name], stack.token("admin")) for name in ("n1", "n2"))
    group = f"/groups/{centre.id('Late shift')}"
    before = second.get("/activity/changes")["next"]

    first.put(group, {"name": "Late shift", "members": [ann.id]})
    joined = first.get("/activity/changes")["next"]
    first.put(group, {"name": "Late shift", "members": []})

    def listed(node, after):
        return {ann.id, bob.id} & set(node.get("/activity/changes", after=after)["agents"])

    # The second node has not read the group while Ann was in it.
    assert ann.id in listed(second, joined)
    assert listed(first, joined) == {ann.id}
    assert bob.id not in listed(second, before)


def test_staffing_follows_members_and_statuses_across_the_loss_of_a_node(stack, centre, sue, enqueue):
    queue = centre.queue()
    ann, bob = centre.agent("Ann", queue), centre.agent("Bob")

    def read():
        [figures] = sue.api.get("/wallboard", queue=queue, agentLimit=0)["queues"]
        return figures

    def staffing():
        return {part["status"]: part["count"] for part in read()["staffing"]}

    assert staffing() == {"offline": 1}
    centre.admin.put(f"/queues/{queue}/members/{bob.id}", {})
    assert staffing() == {"offline": 2}
    centre.connect(ann)
    ann.go_on_queue()
    assert staffing() == {"idle": 1, "offline": 1}

    ann.go_off_queue()
    with stack.without(leader_of(stack, ann.id, "agent")):
        until(lambda: sue.api.request("GET", "/wallboard").is_success, "new leaders")
        until_equal(staffing, {"available": 1, "offline": 1})

    centre.admin.delete(f"/agents/{bob.id}")
    assert staffing() == {"available": 1}
    enqueue(queue)
    earlier = read()["longestWaitSeconds"]
    until(lambda: read()["longestWaitSeconds"] > earlier, "the wait to grow without an event")
