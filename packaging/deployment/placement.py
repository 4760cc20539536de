"""Waits until every shard has its copies, in as many zones as the machines allow."""

import time
from typing import Any

from deployment.api import Api
from deployment.machine import Machine
from deployment.system import Failure, retry

COPIES = 3
MOVE_SECONDS = 3600
REBALANCE_LIMIT = 3
# A node announces its zone within this time after its start.
ANNOUNCEMENT_SECONDS = 5

Shard = dict[str, Any]


def zones_of(nodes: list[Machine]) -> dict[str, str]:
    """Returns each node's zone. A node without one is a zone of its own, whose name no other zone can have."""
    return {each["node"]: str(each.node().values.get("zone") or f"node {each['node']}") for each in nodes}


def needs_moves_after_founding(zones: dict[str, str]) -> bool:
    """The first map ignores zones, and gives two nodes one copy of each shard."""
    return len(zones) == 2 or (len(zones) > COPIES and 1 < len(set(zones.values())) < len(zones))


def lacking_copies(shards: list[Shard], zones: dict[str, str]) -> list[Shard]:
    return [shard for shard in shards if len(shard["replicas"]) < min(COPIES, len(zones))]


def crowded(shards: list[Shard], zones: dict[str, str]) -> list[Shard]:
    """Returns the shards whose copies could be in more zones."""

    def is_crowded(nodes: list[str]) -> bool:
        return len({zones.get(node, f"node {node}") for node in nodes}) < min(len(nodes), len(set(zones.values())))

    return [shard for shard in shards if is_crowded([replica["node"] for replica in shard["replicas"]])]


def require_whole(shards: list[Shard]) -> None:
    for shard in shards:
        if not shard.get("leader"):
            raise Failure(f"Shard {shard['shard']} has no leader.")
        for replica in shard["replicas"]:
            if replica["condition"] != "intact":
                raise Failure(f"The copy of shard {shard['shard']} on {replica['node']} is {replica['condition']}.")


def complete(cluster: Api, zones: dict[str, str]) -> None:
    """Returns once no shard moves. The cluster usually starts spreading over zones by itself."""

    def is_placed() -> bool:
        shards = cluster.get("/cluster/shards")["items"]
        require_whole(shards)
        return not lacking_copies(shards, zones) and not crowded(shards, zones)

    def require_rest() -> None:
        if any(each["state"] == "running" for each in cluster.get("/cluster/operations")["items"]):
            raise Failure("They continue by themselves; see tandemctl operations list.")

    if not retry(is_placed, "the cluster"):
        print("== Spreading the copies of each shard over the machines and zones")
    for _ in range(REBALANCE_LIMIT):
        retry(require_rest, "the moves of shards", MOVE_SECONDS)
        if retry(is_placed, "the cluster"):
            return
        time.sleep(ANNOUNCEMENT_SECONDS)
        retry(require_rest, "the moves of shards", MOVE_SECONDS)
        if not retry(is_placed, "the cluster"):
            cluster.post("/cluster/rebalance", {})
    raise Failure("Some shards cannot be spread. See tandemctl doctor, and undrain any node that is drained.")
