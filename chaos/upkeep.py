"""What operators do to nodes, while the network is at fault."""
import time

# So long a fault stands after a node was started, at least and at most: it may rightly keep the node from being ready.
SHORTEST = 2.0
RESTART_PATIENCE = 8.0
# A seed that is silent is given up after 10 s.
JOIN_PATIENCE = 20.0

# Each gets the network and nodes, and strikes the first of them.
FAULTS = {
    "loss": lambda net, order: net.lose(order[0], 20),
    "one-way": lambda net, order: net.cut([order[:2]]),
    "isolate": lambda net, order: net.part(order[:1]),
    "bridge": lambda net, order: net.part([order[0], order[2]], bridging=order[3]),
}


def disturb(stage, fault, node, others):
    """Begins a fault that stands between the node and the first of the others, at least."""
    stage.tally.note(f"{node} under {fault} of {others[0]}")
    FAULTS[fault](stage.net, [others[0], node, *others[1:]])


def shuffled_others(stage, dice, node):
    others = [name for name in stage.cluster.names if name != node]
    return dice.sample(others, len(others))


def start(stage, node, patience):
    """Starts the node; whether it is ready within so many seconds."""
    deadline = time.monotonic() + patience
    stage.cluster.start([node])
    stage.wait(SHORTEST)
    while not stage.cluster.is_ready(node):
        if time.monotonic() > deadline:
            return False
        stage.wait(0.2)
    return True


def restarts(stage, dice):
    """SIGTERM and start of all nodes, one after the other, each under a fault of the network."""
    cluster = stage.cluster
    faults = dice.sample(list(FAULTS), len(FAULTS))
    for number, node in enumerate(cluster.names):
        fault = faults[number % len(faults)]
        cluster.wait_ready(cluster.names)
        with stage.losing(f"restarts under {fault}"):
            disturb(stage, fault, node, shuffled_others(stage, dice, node))
            stage.wait(dice.uniform(0.0, 2.0))
            began = time.monotonic()
            cluster.end([node])
            stage.tally.longest("SIGTERM to the end under a fault", time.monotonic() - began)
            is_ready = start(stage, node, RESTART_PATIENCE)
        stage.tally.count(f"restarts under a fault, {'ready' if is_ready else 'not ready'} amid it")


def join(stage, dice):
    """A node is emptied and removed, and joins anew under a fault of the network; then it is given shards."""
    cluster = stage.cluster
    # The last one is alone in its zone.
    node, fault = dice.choice(cluster.names[:-1]), dice.choice(list(FAULTS))
    others = shuffled_others(stage, dice, node)
    cluster.wait_ready(cluster.names)
    stage.tally.expect("shards given to nodes that joined")
    if stage.begin(f"drain {node}", f"/cluster/nodes/{node}/drain") is None:
        return
    cluster.wait_for_operations(stage.wait)
    cluster.end([node])
    cluster.remove(node)
    cluster.invite(node, seeds=others[:-1])
    with stage.losing(f"join under {fault}"):
        disturb(stage, fault, node, others)
        is_ready = start(stage, node, JOIN_PATIENCE)
    cluster.wait_ready(cluster.names)
    cluster.wait_alive()
    stage.tally.count(f"joins under a fault, {'ready' if is_ready else 'not ready'} amid it")
    stage.begin("rebalance", "/cluster/rebalance", {"maxConcurrentMoves": 4})
    cluster.wait_for_operations(stage.wait)
    kept = sum(replica["node"] == node for item in cluster.shards() for replica in item["replicas"])
    stage.tally.add("shards given to nodes that joined", kept)
    if kept == 0:
        stage.tally.broke(f"{node} has joined, and keeps no shard after a rebalance")


ALL = {"restarts": restarts, "join": join}
