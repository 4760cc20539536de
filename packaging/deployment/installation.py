"""The folder that `tandemctl init` wrote, on the operator's workstation."""

import contextlib
import fcntl
import functools
import json
import os
import shutil
from collections.abc import Iterator
from pathlib import Path

from deployment import placement, remote
from deployment.api import Api
from deployment.asterisk import AsteriskCopy
from deployment.documents import Document
from deployment.drain import DrainLimit
from deployment.machine import Machine
from deployment.system import TANDEMCTL, Failure, admin_token, run, token_file

# The start of the ids of the relay servers that `tandemctl init` lists in centre.yaml.
RELAY_PREFIX = "coturn-"


class Installation:
    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.drain_limit = DrainLimit()
        self.private_trunks: list[str] = []
        if not any(folder.glob("machines/*")):
            raise Failure(f"There is no {folder}/machines. Name a folder that tandemctl init wrote.")
        try:
            fcntl.flock(os.open(folder, os.O_RDONLY), fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            raise Failure(f"Another tandem-deploy is using {folder}. Nothing was changed.") from None
        self._finish_edit()
        self.machines = self._read_machines()

    def _read_machines(self) -> list[Machine]:
        """Those with a node come first."""
        machines = [Machine(path) for path in sorted(self.folder.glob("machines/[!.]*"))]
        return sorted(machines, key=lambda machine: not machine.has_node)

    @property
    def nodes(self) -> list[Machine]:
        return [machine for machine in self.machines if machine.has_node]

    @functools.cached_property
    def asterisk(self) -> AsteriskCopy:
        return AsteriskCopy(self.folder / "asterisk", any(machine.runs_proxy for machine in self.machines))

    def machine(self, name: str) -> Machine:
        for machine in self.machines:
            if name and name in (machine.name, machine["node"]):
                return machine
        raise Failure(f"There is no machine {name}, only {', '.join(machine.name for machine in self.machines)}.")

    @functools.cached_property
    def _token(self) -> str:
        return admin_token(self.folder / "certs")

    def cluster(self, machine: Machine | None = None) -> Api:
        """The API of a machine's node, by default the first."""
        machine = machine or self.nodes[0]
        return Api(machine, machine["api"], self._token)

    def applications(self, machine: Machine) -> Api:
        return Api(machine, machine["apps"], self._token)

    def inspect(self) -> dict[str, remote.Condition]:
        print("== Checking access to the machines")
        return {machine.name: remote.inspect(machine) for machine in self.machines}

    def configure(self, machine: Machine, package: Path | None) -> None:
        """Gives a machine its programs and files, and starts its node."""
        asterisk = self.asterisk if machine.carries_calls else None
        if package:
            remote.install(machine, package)
        if asterisk:
            remote.install_voice(machine, asterisk)
        remote.start_node(machine)

    def roll_out(self, package: Path | None = None) -> None:
        # Every machine gets the package before any instance migrates the database, which an old one could not open.
        for machine in self.machines:
            self.configure(machine, package)
        zones = placement.zones_of(self.nodes)
        if placement.needs_moves_after_founding(zones) and not remote.inspect(self.nodes[0]).is_founded:
            placement.complete(self.cluster(), zones)

        def position(machine: Machine) -> tuple[bool, bool, bool]:
            """The database's members come first, and among them the primary last, so that it moves only once."""
            is_member = machine.is_database_member
            return machine["origin"] != machine.name, not is_member, is_member and remote.inspect(machine).is_primary

        for machine in sorted(self.machines, key=position):
            remote.start_applications(machine, self.drain_limit, self.private_trunks)

    def control(self, machines: list[Machine], *arguments: str) -> str:
        """Runs tandemctl against these machines' nodes."""
        servers = [f"--server={machine['api']}" for machine in machines]
        return self._tandemctl(*arguments, f"--authority={machines[0].folder}/authority.pem", *servers)

    def apply_relay_servers(self) -> None:
        """Applies only these documents of centre.yaml, because the others may have been changed in the web app."""
        file = self.folder / "centre.yaml"
        listed = file.exists() and Document(file).values.get("relayServers") or []
        if relays := [relay for relay in listed if str(relay.get("id")).startswith(RELAY_PREFIX)]:
            print("== Applying the relay servers of centre.yaml")
            self._tandemctl("apply", "--context=web", "-f", "-", stdin=json.dumps({"relayServers": relays}))

    def issue_certificate(self, machine: Machine, name: str) -> None:
        """Writes NAME.pem and NAME.key into the machine's folder."""
        certs = self.folder / "certs"
        hosts = [f"--host={machine.host}", "--host=nodes.tandem.internal"]
        run(TANDEMCTL, "certs", "issue", "--dir", certs, "--node", name, "--days", 365, *hosts)
        for suffix in ("pem", "key"):
            (certs / f"{name}.{suffix}").replace(machine.folder / f"{name}.{suffix}")

    def _tandemctl(self, *arguments: str, stdin: str = "") -> str:
        with token_file(self.folder / "certs") as tokens:
            contexts = f"TANDEM_CONFIG={self.folder}/contexts.yaml"
            return run("env", contexts, TANDEMCTL, *arguments, f"--token-file={tokens}", stdin=stdin)

    @contextlib.contextmanager
    def edit(self) -> Iterator["Installation"]:
        """Yields a copy of the folder. Its changes take effect together, or after an error not at all."""
        draft = self.folder / ".draft"
        draft.mkdir(0o700)
        try:
            for name in ("machines", "certs"):
                shutil.copytree(self.folder / name, draft / name, symlinks=True)
            for name in ("contexts.yaml", "centre.yaml", "patroni.yaml"):
                if (self.folder / name).exists():
                    shutil.copy(self.folder / name, draft)
            yield Installation(draft)
            run("sync", "--file-system", draft)
            draft.rename(self.folder / ".edited")
        finally:
            self._finish_edit()
        self.machines = self._read_machines()

    def _finish_edit(self) -> None:
        """Discards an incomplete edit and applies a complete one, also after an interruption."""
        draft, edited = self.folder / ".draft", self.folder / ".edited"
        if edited.exists():
            run("cp", "--archive", "--remove-destination", f"{edited}/.", self.folder)
            run("sync", "--file-system", self.folder)
            edited.rename(draft)
        shutil.rmtree(draft, ignore_errors=True)
