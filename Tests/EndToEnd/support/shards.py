"""Finds and moves the leader of a conversation's shard."""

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


def shard_of(stack: Stack, conversation: str) -> int:
    count = len(stack.admin.get("/cluster/shards")["items"])
    return _stable_hash(f"conversation/{conversation}") * count >> 64


def leader_of(stack: Stack, conversation: str) -> str:
    shard = shard_of(stack, conversation)

    def read() -> str | None:
        items = stack.admin.get("/cluster/shards")["items"]
        return next(item.get("leader") for item in items if item["shard"] == shard)

    return until(read, f"a leader of shard {shard}")


def move_leader(stack: Stack, conversation: str, node: str) -> None:
    def has_moved() -> bool:
        if leader_of(stack, conversation) == node:
            return True
        stack.admin.request("POST", f"/cluster/shards/{shard_of(stack, conversation)}/transfer-leader", {"to": node})
        return False

    until(has_moved, f"{node} to lead the shard of {conversation}")
