"""A feed consumer on four nodes that are killed while shards move."""

import collections
import contextlib
import random
import threading
import uuid
from concurrent.futures import ThreadPoolExecutor

import httpx

from support.events import bulky_conversation, has_feed_file, read_feed, resume_stream, routing_events, stream_id
from support.nodes import Nodes
from support.waiting import until

SHARDS = 4
MESSAGES = 2


def call(nodes, method, path, body=None, **query):
    """Sends a request to random nodes, with one idempotency key, until one of them gives a definite response."""
    headers = {"Idempotency-Key": uuid.uuid4().hex}

    def attempt():
        with contextlib.suppress(httpx.TransportError):
            api = nodes.apis[random.choice(nodes.names)]
            response = api.request(method, path, body, headers=headers, params=query)
            return None if response.status_code in (503, 504) else response

    response = until(attempt, f"a response to {method} {path}")
    assert response.is_success, response.text
    return response.json()


class Load:
    """Customers who write and leave, and one consumer that follows the feed."""

    def __init__(self, nodes):
        self.nodes = nodes
        self.body = bulky_conversation(nodes.apis["n1"])
        self.position = call(nodes, "GET", "/feed", after="now")["next"]
        self.conversations = []
        self.received = []
        self.stop = threading.Event()

    def write(self):
        while not self.stop.is_set():
            conversation = call(self.nodes, "POST", "/conversations", self.body)["id"]
            for _ in range(MESSAGES):
                call(self.nodes, "POST", f"/conversations/{conversation}/messages", {"from": "customer", "text": "Hi"})
            call(self.nodes, "POST", f"/conversations/{conversation}/abandon")
            self.conversations.append(conversation)

    def poll(self):
        page = call(self.nodes, "GET", "/feed", after=self.position, waitSeconds=1, limit=random.randint(1, 200))
        self.received += page["items"]
        self.position = page["next"]

    def consume(self):
        while not self.stop.is_set():
            self.poll()

    def has_caught_up(self):
        self.poll()
        last = sum(event["type"].endswith(("conversation.ended.v1", "queue.closed.v1")) for event in self.received)
        return last >= 2 * len(self.conversations)


def move_shards_during_a_kill(nodes, load, victim):
    def replicas():
        items = call(nodes, "GET", "/cluster/shards")["items"]
        return {item["shard"]: [replica["node"] for replica in item["replicas"]] for item in items}

    for shard in range(SHARDS):
        hosts = until(lambda shard=shard: len(found := replicas()[shard]) == 3 and found, "three replicas")
        (spare,) = set(nodes.names) - set(hosts)
        operation = call(nodes, "POST", f"/cluster/shards/{shard}/move", {"from": hosts[0], "to": spare})
        if shard == nodes.names.index(victim):
            nodes.kill(victim)
            wanted = len(load.received) + 100
            until(lambda wanted=wanted: len(load.received) > wanted, f"events while {victim} is down")
            nodes.start(victim)
        path = f"/cluster/operations/{operation['id']}"
        until(lambda path=path: call(nodes, "GET", path)["state"] == "done", f"the move of shard {shard}")


def check_against_acknowledgements(load):
    assert len({event["id"] for event in load.received}) == len(load.received)
    of_conversation, of_queue = collections.defaultdict(list), collections.defaultdict(list)
    for event in routing_events(load.received):
        kind, name = event["type"].split(".")[2:4]
        if kind == "queue" and name in ("waiting", "closed"):
            of_queue[event["data"]["conversation"]].append(name)
        elif name in ("messagePosted", "ended"):
            of_conversation[event["subject"].removeprefix("conversation/")].append(event["data"].get("number", name))
    assert of_queue == dict.fromkeys(load.conversations, ["waiting", "closed"])
    assert of_conversation == dict.fromkeys(load.conversations, [*range(1, MESSAGES + 1), "ended"])


def test_a_consumer_receives_every_event_once_and_in_order_through_kills_and_moves():
    with Nodes(4, SHARDS, snapshotKiB=16) as nodes, ThreadPoolExecutor(7) as pool:
        load = Load(nodes)
        start, last_id = load.position, stream_id(nodes.apis["n1"])
        workers = [pool.submit(work) for work in [load.consume, *[load.write] * 6]]
        try:
            until(lambda: has_feed_file(nodes) or any(worker.done() for worker in workers), "a feed file", 180)
            for victim in nodes.names:
                move_shards_during_a_kill(nodes, load, victim)
        finally:
            load.stop.set()
            for worker in workers:
                worker.result()
        nodes.kill(*nodes.names)
        nodes.start(*nodes.names)
        until(load.has_caught_up, "the last events")

        check_against_acknowledgements(load)
        events = routing_events(load.received)
        for api in nodes.apis.values():
            assert routing_events(read_feed(api, after=start)[0]) == events
            assert routing_events(resume_stream(api, last_id, len(events))) == events
        print(f"{len(events)} events of {len(load.conversations)} conversations")
