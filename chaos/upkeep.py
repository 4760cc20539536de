"""What operators do to nodes, while the network is at fault."""
import time

# So long a fault stands after a node was started, at least and at most: it may rightly keep the node from being ready.
SHORTEST = 2.0
RESTART_PATIENCE = 8.0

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


ALL = {"restarts": restarts}
