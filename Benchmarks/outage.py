"""The nodes and clients of the part `down` of bench-route."""
import concurrent.futures, itertools, pathlib, re, time

from cluster import Cluster, Failed
from edits import EDIT_LIMIT, Desk

# As the sample has them. Shard s is founded on three nodes from the (s mod 5)th on: without these two, two shards of five have no majority.
SHARD_BITS, KILLED, LOST = 6, ("n4", "n5"), (2, 3)
# Whose shard is down, and who is asked: n2 has no copy of a lost shard, n1 the last one of those that are used here.
CASES = {"customer": ("customer", "n2"), "identifier": ("identifier", "n2"), "customer_with_copy": ("customer", "n1")}
# Agents of each case, the calls of each, and the seconds from one of them to the next.
DESKS, CALLS, PERIOD = 10, 10, 2.5
WORD = (1 << 64) - 1


def stable_hash(text):
    """As StableHash, which never changes."""
    value = 0xCBF29CE484222325
    for byte in text.encode():
        value = (value ^ byte) * 0x100000001B3 & WORD
    for factor in (0xFF51AFD7ED558CCD, 0xC4CEB9FE1A85EC53):
        value = (value ^ value >> 33) * factor & WORD
    return value ^ value >> 33


def place(entity):
    return (stable_hash(entity) >> 64 - SHARD_BITS) % len(OutageNodes.names)


def conversation(name):
    """As ConversationRequest.id."""
    high, low = (stable_hash(f"{half} external 11 integration {name}") for half in ("high", "low"))
    return "c-" + "".join("0123456789abcdefghjkmnpqrstvwxyz"[(high << 64 | low) >> 5 * digit & 31] for digit in range(26))


def numbered(prefix):
    return (f"{prefix}{number}" for number in itertools.count())


class OutageNodes(Cluster):
    """Five nodes, since among three all shards lose their majority together. Each agent has a queue of its own name."""

    names, sample, data_settings = ("n1", "n2", "n3", "n4", "n5"), "cluster-config/five-nodes", ""

    def __init__(self, programs, work):
        super().__init__(programs, str(work))
        living = (name for name in numbered("d") if all(place(f"{kind}/{name}") not in LOST for kind in ("queue", "agent")))
        self.desks, self.centre = list(itertools.islice(living, DESKS * len(CASES))), self.path("centre.yaml")
        lines = ["queues:"] + [f"  - {{id: {one}, name: {one}, mediaTypes: [voice], afterContactWork: {{kind: none}}}}" for one in self.desks]
        lines += ["agents:"] + [f"  - {{id: {one}, name: {one}}}" for one in self.desks]
        lines += ["members:"] + [f"  - {{queue: {one}, agents: [{one}]}}" for one in self.desks]
        pathlib.Path(self.centre).write_text("\n".join(lines) + "\n")

    def adapt(self, text, name):
        """With the ports and the folder of the three; without zones, for whose sake shards would move."""
        for five, three in (("port: 711", "port: 710"), ("port: 809", "port: 808"), (".run/five", ".run/data"), ("data: {", "data: {groupAgents: 0, ")):
            text = text.replace(five, three)
        return super().adapt(re.sub(r"(?m)^zone:.*", "", text), name)


class Caller(Desk):
    """A customer who calls one agent again and again. Of all that a call needs, only the shard of `down` is among the lost."""

    def __init__(self, nodes, name, down, node):
        self.tokens, self.queue, self.agent = nodes.tokens, name, f"agent:{name}"
        self.server, self.desktop = (nodes.connect(nodes.server(node), EDIT_LIMIT) for _ in range(2))

        def fits(kind, key):
            return place(f"{kind}/{key}") == LOST[-1] if kind == down else place(f"{kind}/{key}") not in LOST

        # Nobody chooses the id of a customer.
        self.known = next(known for known in numbered(f"{name}-") if fits("identifier", f"externalId:{known}")
                          and fits("customer", self.send("POST", "/customers", {"segment": "gold", "externalIds": [known]})["id"]))
        self.calls = (call for call in numbered(f"{name}-") if fits("conversation", conversation(call)))
        self.sign_in(name)

    def call(self):
        """Milliseconds until it rings, and whether the offer or its customer says `degraded`."""
        name, began = next(self.calls), time.monotonic()
        made = self.send("POST", "/conversations", {"mediaType": "voice", "queue": self.queue, "externalId": name, "customer": {"externalId": self.known}})["id"]
        offer = self.await_offer(made)
        took = time.monotonic() - began
        if made != conversation(name):
            raise Failed("conversations are named otherwise than Benchmarks/outage.py thinks")
        self.send("POST", f"/offers/{offer['offerId']}/accept", who=self.agent)
        self.send("POST", f"/conversations/{made}/end")
        return took * 1000, bool(offer.get("degraded") or offer["customer"].get("degraded"))


def calls_in_outage(nodes):
    """For each case what `Caller.call` says of its calls."""
    cases = list(CASES) * DESKS
    callers = [Caller(nodes, name, *CASES[case]) for name, case in zip(nodes.desks, cases)]
    if any(caller.call()[1] for caller in callers):
        raise Failed("an offer was degraded while all nodes ran")
    nodes.kill(KILLED)
    # The other shards elect their leaders meanwhile: bench-failover times that.
    began = time.monotonic() + 2 * PERIOD

    def play(number):
        for turn in range(CALLS):
            time.sleep(max(0, began + (turn + number / len(callers)) * PERIOD - time.monotonic()))
            yield callers[number].call()
        callers[number].close()

    found = {case: [] for case in CASES}
    with concurrent.futures.ThreadPoolExecutor(len(callers)) as pool:
        for case, calls in zip(cases, pool.map(list, map(play, range(len(callers))))):
            found[case] += calls
    if not all(any(degraded for _, degraded in found[case]) for case in ("customer", "identifier")):
        raise Failed("no offer was degraded: shards are placed otherwise than Benchmarks/outage.py thinks")
    return found
