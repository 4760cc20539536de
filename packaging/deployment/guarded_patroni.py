"""Runs Patroni with guards against three ways of losing acknowledged writes.

A leader of etcd that wakes from a stall can revoke every lease, and with them the new primary's key. A former primary
that woke on the same machine would take that key, and the others would rewind to it. Two conditions for taking the key
prevent that. Both rely on Patroni's `/sync` key, which a standby writes before it promotes itself.

A primary without the key can still replace its synchronous standby, after that standby has won the election. So a
member promotes itself only if `/sync` has not changed since.

Commits wait only once PostgreSQL's checkpointer has read a `synchronous_standby_names` that is not empty, and Patroni
sets it just before a promotion. So a standby starts with a value that names no member.

This overrides Patroni's internals. After changing its version, run Tests/Installation/test_woken_primary.py.
"""

import logging
from typing import Any

import patroni.__main__
import patroni.api  # Must precede patroni.ha, whose imports are circular.
import patroni.ha
from patroni import global_config
from patroni.dcs.etcd3 import base64_encode
from patroni.postgresql.sync import SYNC_STRICT_PLACEHOLDER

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
        self._run_as_standby = self.state_handler.follow
        self.state_handler.follow = self._run_as_guarded_standby
        self._sync_at_election: int | None = None

    @property
    def _sync_version(self) -> int:
        return int(self.cluster.sync.version or 0)

    def _run_as_guarded_standby(self, *arguments: object, **options: object) -> object:
        if self.is_synchronous_mode() and global_config.is_synchronous_mode_strict:
            self.state_handler.config.set_synchronous_standby_names(SYNC_STRICT_PLACEHOLDER)
        return self._run_as_standby(*arguments, **options)

    def _send_guarded(self, method: str, fields: Message, retry: object = None) -> Message:
        """Lets etcd create the leader key only if `/sync` is no newer than when this member decided to lead.

        An absent `/sync` passes. After etcd has lost its data, only the primary is sure to have all writes.
        """
        if method == "/kv/txn":
            sync = base64_encode(self.dcs.sync_path)
            not_newer = {"key": sync, "target": "MOD", "result": "LESS", "mod_revision": self._sync_version + 1}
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

    def acquire_lock(self) -> bool:
        self._sync_at_election = self._sync_version
        return bool(super().acquire_lock())

    def process_sync_replication_prepromote(self) -> bool:
        """Gives the leader key up for a new election, if another member has written `/sync` since this one's."""
        is_own = self.cluster.sync.leader_matches(self.state_handler.name)
        if self.sync_mode_is_active() and not is_own and self._sync_version != self._sync_at_election:
            logging.warning("Not promoting this member, because the synchronous standby may have changed")
            self.watchdog.disable()
            self.release_leader_key_voluntarily()
            return False
        return bool(super().process_sync_replication_prepromote())


if __name__ == "__main__":
    patroni.ha.Ha = GuardedHa
    patroni.__main__.main()
