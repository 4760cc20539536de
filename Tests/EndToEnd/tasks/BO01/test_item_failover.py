"""BO01, work automation: an item survives the node that holds it."""

import time

from support.api import Api
from support.nodes import Nodes
from support.tokens import sign_token
from support.waiting import until, until_equal

# docs/limits.md states 2 s for a new leader. The rest allows for the test's own requests.
RECOVERY_SECONDS = 15


def test_BO01_check_15_an_item_is_offered_to_one_agent_after_its_node_is_killed():
    started = time.monotonic()
    # With one shard, the same node leads the item, its queue and the agents.
    with Nodes(3, shards=1) as nodes:
        api = nodes.apis["n1"]
        api.put("/queues/claims", {"name": "Claims", "alertSeconds": {"workitem": 600}})
        api.put("/worktypes/claim", {"name": "Claim", "defaults": {"queue": "claims"}})
        tokens = {name: sign_token(nodes.directory, name, ["agent"], ["*"]) for name in ("ann", "bob")}
        for name in tokens:
            api.put(f"/agents/{name}", {"name": name})
            api.put(f"/queues/claims/members/{name}", {})

        def create_and_change():
            key = {"Idempotency-Key": "once"}
            item = api.call("POST", "/workitems", {"name": "Check", "worktype": "claim"}, headers=key)["id"]
            changed = api.call("PATCH", f"/workitems/{item}", {"priority": 5}, headers=key | {"If-Match": '"1"'})
            return item, changed["version"]

        item, version = create_and_change()
        until_equal(lambda: api.get("/queues/claims/waiting")["total"], 1)
        leader = until(lambda: api.get("/cluster/shards")["items"][0].get("leader"), "a leader")

        nodes.kill(leader)
        killed = time.monotonic()

        survivors = [nodes.apis[name] for name in nodes.names if name != leader]
        agents = {name: Api(node.url, tokens[name]) for name, node in zip(tokens, survivors, strict=True)}
        for name, agent in agents.items():
            agent.put(f"/agents/{name}/presence", {"presence": "available", "onQueue": True})

        def offers():
            return [(name, offer) for name in agents for offer in agents[name].get(f"/agents/{name}/offers")["items"]]

        [(name, offer)] = until(offers, "an offer")
        # The set-up also had an election and requests, so its duration measures the machine's load.
        assert time.monotonic() - killed < RECOVERY_SECONDS + 2 * (killed - started)
        api = survivors[0]
        assert create_and_change() == (item, version)
        assert agents[name].post(f"/offers/{offer['offerId']}/accept")["conversation"] == item
        [listed] = api.get("/workitems")["items"]
        assert [(segment["agent"], segment["state"]) for segment in listed["segments"]] == [(name, "connected")]
        until_equal(offers, [])
