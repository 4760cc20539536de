"""Runs Patroni with two more conditions for taking a leader key that has vanished.

A leader of etcd that wakes from a stall can revoke every lease, and with them the new primary's key. A former primary
that woke on the same machine would take that key, and the others would rewind to it and lose acknowledged writes.
Both conditions rely on Patroni's `/sync` key, which a standby writes before it promotes itself.

This overrides Patroni's internals. After changing its version, run Tests/Installation/test_woken_primary.py.
"""

import logging
from typing import Any

import patroni.__main__
import patroni.api  # Must precede patroni.ha, whose imports are circular.
import patroni.ha
from patroni.dcs.etcd3 import base64_encode

Message = dict[str, Any]


def with_condition(transaction: Message, key: str, condition: Message) -> Message:
    """Adds the condition wherever an etcd transaction, or one nested in it, requires `key` to be absent."""
    result = dict(transaction)
    if any(compare["key"] == key and compare["target"] == "CREATE" for compare in transaction["compare"]):
        result["compare"] = [*transaction["compare"], condition]
    for branch in {"success", "failure"} & transaction.keys():
        result[branch] = [
            {"request_txn": with_condition(step["request_txn"], key, condition)} if "request_txn" in step else step
            for step in transaction[branch]
        ]
    return result


class GuardedHa(patroni.ha.Ha):  # type: ignore[misc]
    def __init__(self, daemon: object) -> None:
        super().__init__(daemon)
        self._send_to_etcd = self.dcs._client.call_rpc
        self.dcs._client.call_rpc = self._send_guarded

    def _send_guarded(self, method: str, fields: Message, retry: object = None) -> Message:
        """Lets etcd create the leader key only if `/sync` is no newer than when this member decided to lead.

        An absent `/sync` passes. After etcd has lost its data, only the primary is sure to have all writes.
        """
        if method == "/kv/txn":
            sync, seen = base64_encode(self.dcs.sync_path), int(self.cluster.sync.version or 0)
            not_newer = {"key": sync, "target": "MOD", "result": "LESS", "mod_revision": seen + 1}
            fields = with_condition(fields, base64_encode(self.dcs.leader_path), not_newer)
        response: Message = self._send_to_etcd(method, fields, retry)
        return response

    def is_healthiest_node(self) -> bool:
        """Refuses a replaced primary. Patroni checks only the timeline, which a successor records seconds later."""
        if not super().is_healthiest_node():
            return False
        is_replaced = self.sync_mode_is_active() and not self.cluster.sync.leader_matches(self.state_handler.name)
        if is_replaced and not self.is_paused() and self.state_handler.is_primary():
            logging.warning("Not taking the leader key, because %s has replaced this primary", self.cluster.sync.leader)
            return False
        return True


if __name__ == "__main__":
    patroni.ha.Ha = GuardedHa
    patroni.__main__.main()
