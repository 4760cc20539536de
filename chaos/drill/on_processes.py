"""The short form: each machine is a node, an instance and a PostgreSQL server on loopback."""

import contextlib
import json
import shutil
import signal
import subprocess
import time
from pathlib import Path

import psutil

from drill.client import Client, Endpoint, Entrance
from drill.installation import NAMES, RECOVERY_SECONDS, Installation
from drill.ledger import Role
from drill.replicated_postgres import ReplicatedPostgres
from drill.voice_processes import FloatingAddress
from support.api import is_ready
from support.nodes import Nodes
from support.ports import reserve_port
from support.postgres import frozen
from support.processes import PROGRAMS, WEB, Child
from support.tokens import sign_token
from support.waiting import until

LOOPBACK = "127.0.0.1"
# A primary that was frozen serves beside its successor for this long, until it is made a standby.
TWO_PRIMARIES_SECONDS = 3
# Long enough for the others to take over a machine's calls, and to call its customers back.
VOICE_OUTAGE_SECONDS = 30


class ReleaseNodes(Nodes):
    """Nodes that start from the folder `programs`."""

    def __init__(self, programs: Path) -> None:
        self.programs = programs
        super().__init__(len(NAMES), shards=4)

    def launcher(self, name: str) -> list[str | Path]:
        return [self.programs / name]

    def restart(self, name: str) -> None:
        assert self._children.pop(name).stop() == 0, f"The node {name} did not stop cleanly"
        self.start(name)


class Processes:
    """The processes of one machine."""

    def __init__(self, name: str, nodes: ReleaseNodes, database: ReplicatedPostgres, logs: Path) -> None:
        self.name = name
        self.endpoint = Endpoint(LOOPBACK, reserve_port(), reserve_port())
        self.url = f"http://{LOOPBACK}:{self.endpoint.port}"
        self.postgres = database.members[NAMES.index(name)]
        self._nodes = nodes
        self._database = database
        self._logs = logs
        self._frozen = contextlib.ExitStack()
        self._address: FloatingAddress | None = None

    def configure(self, public_url: str, address: FloatingAddress | None) -> None:
        """With an address, the machine also carries calls."""
        self._address = address
        settings = {
            "listen": {"host": LOOPBACK, "port": self.endpoint.port},
            "publicUrl": public_url,
            "cluster": {"nodes": [api.url for api in self._nodes.apis.values()]},
            "keys": {"signing": "tokens.key", "jwks": "jwks.json", "secret": "secret.key"},
            "database": {"url": self._database.url},
            "files": {"database": True},
            "web": {"directory": str(WEB)},
            "mail": {"smtp": {"port": self.endpoint.smtp_port}},
            "outbound": {"allowedNetworks": [LOOPBACK]},
        }
        if address:
            settings |= {"health": {"name": self.name}, "voice": address.machines[self.name].voice}
        (self._nodes.directory / f"{self.name}-apps.yaml").write_text(json.dumps(settings))

    def start_instance(self) -> None:
        command = [*self._nodes.launcher("tandem-apps"), "--config", f"{self.name}-apps.yaml"]
        if self._address:
            subprocess.run([*command, "--configure-voice"], cwd=self._nodes.directory, check=True, capture_output=True)
            self._address.machines[self.name].start()
        self._instance = Child(command, self._logs / f"{self.name}-apps.log", self._nodes.directory)

    def stop_instance(self) -> None:
        assert self._instance.stop() == 0, f"The instance on {self.name} did not stop cleanly"

    def wait_until_ready(self) -> None:
        def are_ready() -> bool:
            self._instance.check_running()
            return is_ready(self.url) and is_ready(self._nodes.apis[self.name].url)

        until(are_ready, f"{self.name} to be ready", RECOVERY_SECONDS)

    def power_off(self) -> None:
        self._instance.check_running()
        if self._address:
            # No program may see the end of another.
            self._address.machines[self.name].freeze()
        self._instance.stop(signal.SIGKILL)
        self._nodes.kill(self.name)
        self.postgres.kill()
        if self._address:
            self._address.machines[self.name].kill()
        self._fail_over()

    def power_on(self) -> None:
        self.start_instance()
        self._rejoin_database()
        self._nodes.start(self.name)

    def freeze(self) -> None:
        for pid in (self._instance.pid, self._nodes.pid(self.name)):
            self._frozen.enter_context(frozen(psutil.Process(pid)))
        self._frozen.enter_context(self.postgres.frozen())
        if self._address:
            self._address.machines[self.name].freeze()
        self._fail_over()

    def wake(self) -> None:
        self._frozen.close()
        if self._address:
            self._address.machines[self.name].wake()
            self._address.machines[self.name].start()
        if self.postgres.execute("SELECT pg_is_in_recovery()") == "f":
            time.sleep(TWO_PRIMARIES_SECONDS)
            self._rejoin_database()

    def close(self) -> None:
        self._frozen.close()
        self._instance.stop(signal.SIGKILL)
        self._save_database_log()
        shutil.copy(self._nodes.directory / f"{self.name}.log", self._logs)

    def _fail_over(self) -> None:
        if self._address:
            self._address.leave(self.name)
        self._database.fail_over_from(self.postgres)

    def _rejoin_database(self) -> None:
        self._save_database_log()
        self.postgres.copy_from(self._database.primary)

    def _save_database_log(self) -> None:
        with (self._logs / f"{self.name}-postgres.log").open("a") as log:
            log.write(self.postgres.logged())


class OnProcesses(Installation):
    servers: dict[str, Processes]
    test_address = LOOPBACK

    def __init__(self, logs: Path, is_synchronous: bool, has_voice: bool, old_programs: Path | None = None) -> None:
        super().__init__(logs, is_synchronous, has_voice)
        self.outage_seconds = VOICE_OUTAGE_SECONDS if has_voice else 0
        self._old_programs = old_programs

    def start(self) -> None:
        self._database = ReplicatedPostgres(self, self.is_synchronous)
        self.nodes = self.enter_context(ReleaseNodes(self._old_programs or PROGRAMS))
        self.servers = {name: Processes(name, self.nodes, self._database, self.logs) for name in NAMES}
        entrance = Entrance(self.servers["n1"].url, [server.endpoint for server in self.servers.values()])
        if self.has_voice:
            ports = {name: server.endpoint.port for name, server in self.servers.items()}
            self._address = self.enter_context(FloatingAddress(ports, self.nodes.directory, self.logs))
            self.voice_access = self._address.access
            entrance.url = self.voice_access.browser_url
        for server in self.servers.values():
            server.configure(entrance.url, self._address if self.has_voice else None)
            server.start_instance()
            self.callback(server.close)
            # The first instance creates the secret key.
            self.servers["n1"].wait_until_ready()
        self.token = sign_token(self.nodes.directory, "chaos", ["admin"], ["*"])
        self.admin = Client(entrance, self.token)

    def roles(self, name: str) -> frozenset[Role]:
        role = Role.PRIMARY if self.servers[name].postgres is self._database.primary else Role.STANDBY
        return frozenset([role, *[Role.ADDRESS] * (self.has_voice and self._address.holder.name == name)])

    def kill_asterisk(self, name: str) -> None:
        self._address.machines[name].kill("asterisk")
        self._address.machines[name].start("asterisk")

    def voice_folder(self, name: str) -> Path:
        return self._address.machines[name].folder

    def hold_replication(self, name: str) -> None:
        if Role.PRIMARY in self.roles(name):
            self._database.hold_replication()

    def wait_until_whole(self) -> None:
        self._database.wait_for_standbys()
        for server in self.servers.values():
            server.wait_until_ready()
        if self.has_voice:
            self.wait_for_voice()
