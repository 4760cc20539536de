"""What nodes that have lost the others must take, and what they must refuse."""

PROBED = 12


def keepers(stage, asked):
    """The nodes of each shard that does not move, and whose replicas on the nodes `asked` all vote: one under repair does not.

    The condition of other replicas is unknown across a cut, and changes nothing on this side of it.
    """
    return {item["shard"]: {replica["node"] for replica in item["replicas"]}
            for item in stage.cluster.shards(names=asked)
            if not item.get("movingTo")
            and all(replica["condition"] == "intact" for replica in item["replicas"] if replica["node"] in asked)}


def probe(stage, dice, kept, side, who="a side"):
    """Nodes that hear of no others refuse writes without a majority of copies; if they are most nodes, they take the rest."""
    node = dice.choice(side)
    stage.tally.expect(f"divided shards known to {who}")
    stage.tally.add(f"divided shards known to {who}", sum(0 < len(nodes & set(side)) < len(nodes) for nodes in kept.values()))
    lost = sorted(shard for shard, nodes in kept.items() if len(nodes & set(side)) * 2 < len(nodes))
    broken, refused = stage.registers.refusals(dice.sample(lost, min(PROBED, len(lost))), node)
    stage.tally.add(f"refused by {who} without a majority", refused)
    if len(side) * 2 > len(stage.cluster.names):
        held = sorted(shard for shard, nodes in kept.items() if len(nodes & set(side)) * 2 > len(nodes))
        unserved, taken = stage.registers.services(dice.sample(held, min(PROBED, len(held))), node)
        stage.tally.add(f"taken by {who} with a majority", taken)
        broken += unserved
    for text in broken:
        stage.tally.broke(text)
