"""Queues and agents that work together share a shard."""

import json
from collections.abc import Iterator

import httpx
import pytest

from support.api import Api, refused
from support.nodes import Nodes
from support.shards import shard_number
from support.tokens import sign_token
from support.waiting import until, until_equal

SHARDS = 16


@pytest.fixture
def nodes() -> Iterator[Nodes]:
    with Nodes(count=3, shards=SHARDS, groupAgents=1) as started:
        yield started


def shard(api: Api, **entity: str) -> int:
    (item,) = api.get("/cluster/shards", **entity)["items"]
    return item["shard"]


def open_division(nodes: Nodes, name: str) -> None:
    """Creates a queue and an agent of this name, and waits until all nodes have cached the configuration."""
    admin = nodes.apis["n1"]
    admin.put(f"/queues/{name}", {"name": name, "division": name, "autoAnswer": True})
    admin.put(f"/agents/{name}", {"name": name, "division": name})
    admin.put(f"/queues/{name}/members/{name}", {})
    until_equal(
        lambda: [api.get("/cluster/shards", queue=name)["items"][0]["groups"] for api in nodes.apis.values()],
        [[{"division": name, "queues": 1, "agents": 1}]] * 3,
    )


def create(api: Api, queue: str, key: str) -> httpx.Response:
    def attempt() -> httpx.Response | None:
        body = {"mediaType": "chat", "queue": queue}
        response = api.request("POST", "/conversations", body, headers={"Idempotency-Key": key})
        return None if response.status_code in (503, 504) else response

    return until(attempt, "the shards to have leaders")


def test_groups_are_listed_and_route_between_each_other_after_a_restart(nodes: Nodes) -> None:
    admin = nodes.apis["n2"]
    for name in ("north", "south"):
        open_division(nodes, name)
    (nodes.directory / "tokens.json").write_text(
        json.dumps({"admin": sign_token(nodes.directory, "test", ["admin"], ["*"])})
    )
    table = nodes.tandemctl("shards", "groups", "--server", admin.url, "--token-file", "tokens.json")
    listed = {row[0]: int(row[1]) for row in map(str.split, table.splitlines()[1:])}
    assert listed == {name: shard(admin, agent=name) for name in ("north", "south")}
    refused(admin.request("GET", "/cluster/shards?agent=nobody"), 404)
    chat = create(admin, "north", "first").json()["id"]
    assert listed["north"] != listed["south"]
    admin.put("/queues/north/members/south", {})

    nodes.kill(*nodes.names)
    nodes.start(*nodes.names)

    admin.put("/agents/south/presence", {"presence": "available", "onQueue": True})
    until_equal(lambda: admin.get(f"/conversations/{chat}").get("owner"), "south")


def test_a_retry_finds_its_conversation_whatever_has_changed(nodes: Nodes) -> None:
    admin = nodes.apis["n1"]
    refused(create(admin, "missing", "key"), 422)
    open_division(nodes, "north")
    chat = create(admin, "north", "key").json()["id"]

    def assert_retries_find_it() -> None:
        for api in nodes.apis.values():
            response = create(api, "north", "key")
            assert (response.status_code, response.json()["id"]) == (201, chat)

    assert_retries_find_it()
    admin.put("/agents/extra", {"name": "Extra", "division": "north"})
    open_division(nodes, "south")
    assert shard(admin, agent="extra") == shard_number(SHARDS, "extra", "agent")
    assert_retries_find_it()
    refused(create(admin, "south", "key"), 422)

    admin.post(f"/conversations/{chat}/abandon")
    until_equal(lambda: admin.get(f"/conversations/{chat}")["state"], "ended")
    admin.delete("/queues/north")
    open_division(nodes, "west")
    assert_retries_find_it()


def test_apply_gives_each_team_a_shard_and_spreads_a_team_that_is_too_large(nodes: Nodes) -> None:
    admin = nodes.apis["n3"]
    teams = {"sales": ["ann"], "claims": ["bob"], "general": ["cy", "dee"]}
    entries = []
    for queue, agents in teams.items():
        entries.append({"kind": "queues", "id": queue, "document": {"name": queue}})
        entries += [{"kind": "agents", "id": agent, "document": {"name": agent}} for agent in agents]
        entries.append({"kind": "members", "id": queue, "document": {"items": [{"agent": one} for one in agents]}})

    assert admin.post("/configuration/apply", {"entries": entries})["applied"]

    assert shard(admin, queue="sales") == shard(admin, agent="ann") != shard(admin, agent="bob")
    assert shard(admin, queue="claims") == shard(admin, agent="bob")
    for kind, key in (("queue", "general"), ("agent", "cy"), ("agent", "dee")):
        assert shard(admin, **{kind: key}) == shard_number(SHARDS, key, kind)
