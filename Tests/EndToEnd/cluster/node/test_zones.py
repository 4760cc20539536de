"""Founders spread their replicas over their zones without an operator."""

import pytest

from support.nodes import Nodes
from support.waiting import until

SHARDS = 8


@pytest.mark.parametrize(("zones", "lost"), [("aabbcc", ["n1", "n2"]), ("abcab", ["n1", "n4"])])
def test_a_new_cluster_survives_the_loss_of_a_zone(zones, lost):
    with Nodes(len(zones), SHARDS, zones=zones) as nodes:
        admin, zone_of = nodes.apis["n3"], dict(zip(nodes.names, zones, strict=True))

        def spread():
            return [each["id"] for each in admin.get("/cluster/operations")["items"] if each["state"] == "done"]

        (operation,) = until(spread, "the registry's rebalance")
        # The registry and the key store follow the shards, and are founded on the first three nodes.
        places = dict.fromkeys([SHARDS, SHARDS + 1], nodes.names[:3])
        places |= {step["shard"]: step["to"] for step in admin.get(f"/cluster/operations/{operation}")["steps"]}
        for shard in admin.get("/cluster/shards")["items"]:
            places[shard["shard"]] = [replica["node"] for replica in shard["replicas"]]
        assert [sorted(map(zone_of.get, place)) for place in places.values()] == [["a", "b", "c"]] * (SHARDS + 2)

        nodes.kill(*lost)

        def all_are_led():
            cluster = admin.get("/cluster")
            leaders = [shard.get("leader") for shard in admin.get("/cluster/shards")["items"]]
            return {*leaders, cluster.get("registryLeader"), cluster.get("keyStoreLeader")}.isdisjoint([None, *lost])

        until(all_are_led, "leaders in the other zones")
        admin.put("/queues/sales", {"name": "Sales"})
