"""Planned changes to the replicated database, through Patroni's REST API."""

import json
import time
from collections.abc import Iterable
from typing import Any

from deployment.database_files import AUTHORITY, CERTIFICATE, CONFIGURATION, KEY, PATRONI_PORT, postgres_programs
from deployment.documents import Document
from deployment.machine import Machine, in_url
from deployment.service import Service
from deployment.system import LIBRARY, Failure, curl, retry

COPY_SECONDS = 12 * 3600


class Patroni:
    def __init__(self, machine: Machine) -> None:
        self._name = machine.name
        self._hosts = machine.databases
        modules = [LIBRARY / "python" / name for name in ("patroni/version.py", "deployment/guarded_patroni.py")]
        self._service = Service("tandem-patroni", *modules, postgres_programs() / "postgres", AUTHORITY)

    def start(self, files_changed: bool) -> None:
        if not self._service.is_active():
            self._service.restart()
        elif files_changed:
            self._service.reload()

    def update(self) -> None:
        """Applies the shared settings, and restarts an outdated member, after a switchover if it is the primary."""
        self._service.wait(self._apply_settings)
        self._wait_for_copy()
        if not self._service.is_current() or self._status().get("pending_restart"):
            others = [name for name in self._hosts if name != self._name]
            retry(lambda: self._require_healthy(others), f"the other members, before restarting {self._name}")
            if self._leader() == self._name:
                self.switch_over()
            self._service.restart()
        self._service.wait(lambda: self._require_healthy([self._name]))

    def switch_over(self) -> None:
        retry(lambda: self._require_healthy([]), "a primary and its standby")
        primary, standby = self._leader(), self._successor()
        print(f"Moving the primary from {primary} to {standby}")
        self._send("/switchover", "--max-time", "120", "--json", json.dumps({"leader": primary, "candidate": standby}))

        def require_moved() -> None:
            if self._leader() == primary:
                raise Failure(f"{primary} is still the primary.")
            self._require_healthy([primary, standby])

        retry(require_moved, "the switchover")

    def _apply_settings(self) -> None:
        wanted, current = Document(CONFIGURATION / "settings.yaml").values, self._request("/config")
        if current.get("pause"):
            raise Failure("Patroni is paused. Run tandem-patronictl resume.")
        if current != wanted:
            print("Applying patroni.yaml")
            self._send("/config", "--request", "PUT", "--json", json.dumps(wanted))
            # Members report a pending restart only after their next cycle.
            time.sleep(3 * max(wanted["loop_wait"], current.get("loop_wait", 0)))

    def _status(self) -> dict[str, Any]:
        return retry(lambda: self._request("/patroni"), "Patroni")

    def _wait_for_copy(self) -> None:
        deadline = time.monotonic() + COPY_SECONDS
        while self._status()["state"] == "creating replica" and time.monotonic() < deadline:
            print("Copying the database from the primary")
            time.sleep(10)

    def _require_healthy(self, names: Iterable[str]) -> None:
        """Requires a primary that can commit, and that each named member is the primary or streams from it."""
        primary = self._leader()
        # A standby that has stopped keeps its role until another can take it.
        for name in {primary, self._successor(), *names}:
            status = self._request("/patroni", name)
            if name == primary and (status["state"], status.get("role")) != ("running", "primary"):
                raise Failure(f"PostgreSQL on {name} is not yet running as the primary.")
            if name != primary and status.get("replication_state") != "streaming":
                raise Failure(f"{name} does not replicate. To copy it again: tandem-patronictl reinit tandem {name}")

    def _leader(self) -> str:
        return self._member_with("leader", "promoted")

    def _successor(self) -> str:
        is_synchronous = self._request("/config").get("synchronous_mode")
        return self._member_with("sync_standby", "quorum_standby") if is_synchronous else self._member_with("replica")

    def _member_with(self, *roles: str) -> str:
        for member in self._request("/cluster")["members"]:
            if member["role"] in roles:
                return str(member["name"])
        raise Failure(f"No member has the role {roles[0]}. Can the machines reach each other's database ports?")

    def _request(self, path: str, member: str | None = None) -> dict[str, Any]:
        return dict(json.loads(self._send(path, member=member)))

    def _send(self, path: str, *options: str, member: str | None = None) -> str:
        url = f"https://{in_url(self._hosts[member or self._name])}:{PATRONI_PORT}{path}"
        response = curl(url, AUTHORITY, "--cert", CERTIFICATE, "--key", KEY, "--write-out", "\n%{http_code}", *options)
        body, _, status = response.rpartition("\n")
        if not status.startswith("2"):
            raise Failure(f"{url} responded with {status}: {body}")
        return body
