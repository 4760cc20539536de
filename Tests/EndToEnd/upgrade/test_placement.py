"""Placement groups start with the version floor, and move nothing that exists."""

import itertools

from support.released import ReleaseNodes
from support.shards import shard_number
from support.waiting import until, until_equal

FORMAT, FLOOR = 26, 4


def test_only_new_queues_join_a_group_and_a_retry_crosses_the_raise_of_the_floor():
    with ReleaseNodes(stored=True) as nodes:
        admin = nodes.api()
        count = len(admin.get("/cluster/shards")["items"])

        def create(queue):
            body = {"mediaType": "chat", "queue": queue}
            return admin.call("POST", "/conversations", body, headers={"Idempotency-Key": queue})["id"]

        def shard(queue):
            return admin.get("/cluster/shards", queue=queue)["items"][0]

        def forms_a_group(queue):
            admin.put(f"/queues/{queue}", {"name": queue, "division": "west"})
            return any(item["groups"] for item in admin.get("/cluster/shards")["items"])

        admin.put("/queues/earlier", {"name": "Earlier", "division": "east"})
        first = create("earlier")
        until(lambda: admin.get("/cluster/version-floor")["highestPossible"] == FLOOR, "all nodes to announce")
        nodes.control("version-floor", "raise", str(FLOOR), "--yes")
        until_equal(nodes.formats, {FORMAT})
        # New queues go by hash until all shards have pinned the ids in use.
        numbers = itertools.count()
        until(lambda: forms_a_group(f"probe-{next(numbers)}"), "the first group")

        for queue in ("earlier", "later"):
            admin.put(f"/queues/{queue}", {"name": queue, "division": "east"})
        until_equal(lambda: shard("later")["groups"], [{"division": "east", "queues": 1, "agents": 0}])
        assert shard("earlier")["shard"] == shard_number(count, "earlier", "queue")
        assert create("earlier") == first
