"""Founders of two releases agree on their first map, and the last upgrade spreads it over the zones."""

from support.nodes import Nodes
from support.previous_release import OLD_FLOOR, OLD_PROGRAMS, needs_old_programs
from support.waiting import until_equal

pytestmark = needs_old_programs
ZONES = "abcab"


class MixedNodes(Nodes):
    """Only the first node starts with this release."""

    def __init__(self):
        super().__init__(len(ZONES), 8, zones=ZONES)
        self.old = set(self.names[1:])

    def node_command(self, name):
        return [OLD_PROGRAMS / "tandem-node"] if name in self.old else super().node_command(name)

    def crowded(self):
        zone_of = dict(zip(self.names, ZONES, strict=True))
        shards = self.apis["n1"].get("/cluster/shards")["items"]
        return [each["shard"] for each in shards if len({zone_of[copy["node"]] for copy in each["replicas"]}) < 3]


def test_the_last_upgraded_node_ends_each_majority_of_a_zone():
    with MixedNodes() as nodes:
        admin = nodes.apis["n1"]
        admin.put("/queues/sales", {"name": "Sales"})
        for name in nodes.names[1:]:
            until_equal(nodes.crowded, [3, 4])
            nodes.kill(name)
            nodes.old.remove(name)
            nodes.start(name)

        until_equal(nodes.crowded, [])
        assert admin.get("/cluster/version-floor")["floor"] == OLD_FLOOR
        assert admin.get("/queues/sales")["name"] == "Sales"
