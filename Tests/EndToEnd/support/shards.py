"""Finds and moves the leader of the shard of a conversation, or of an entity of another `kind`."""

from support.stack import Stack
from support.waiting import until

MASK = 2**64 - 1


def _stable_hash(text: str) -> int:
    """Computes the cluster's StableHash: FNV-1a with MurmurHash3's finalizer. Stored data depends on it."""
    value = 0xCBF29CE484222325
    for byte in text.encode():
        value = (value ^ byte) * 0x100000001B3 & MASK
    for factor in (0xFF51AFD7ED558CCD, 0xC4CEB9FE1A85EC53):
        value = (value ^ value >> 33) * factor & MASK
    return value ^ value >> 33


def shard_of(stack: Stack, key: str, kind: str = "conversation") -> int:
    if kind in ("queue", "agent"):
        return stack.admin.get("/cluster/shards", **{kind: key})["items"][0]["shard"]
    return shard_number(len(stack.admin.get("/cluster/shards")["items"]), key, kind)


def shard_number(count: int, key: str, kind: str = "conversation") -> int:
    return _stable_hash(f"{kind}/{key}") * count >> 64


def leader_of(stack: Stack, key: str, kind: str = "conversation") -> str:
    shard = shard_of(stack, key, kind)

    def read() -> str | None:
        items = stack.admin.get("/cluster/shards")["items"]
        return next(item.get("leader") for item in items if item["shard"] == shard)

    return until(read, f"a leader of shard {shard}")


def move_leader(stack: Stack, key: str, node: str, kind: str = "conversation") -> None:
    def has_moved() -> bool:
        if leader_of(stack, key, kind) == node:
            return True
        stack.admin.request("POST", f"/cluster/shards/{shard_of(stack, key, kind)}/transfer-leader", {"to": node})
        return False

    until(has_moved, f"{node} to lead the shard of {key}")
