"""A cluster without the applications, whose nodes the test starts and kills itself."""

import json
import shutil
import signal
import subprocess
from pathlib import Path
from typing import Self

from support.api import Api, is_ready
from support.ports import reserve_port
from support.processes import Child, program, temporary_folder
from support.stack import START_SECONDS
from support.tokens import sign_token
from support.waiting import until


class Nodes:
    """Runs while it is entered as a context manager. `data` holds settings of the nodes' `data` section.

    `zones` has a letter for each node.
    """

    # Earlier releases lack the option for it.
    records_redactions = False

    def __init__(self, count: int, shards: int, test_clock: bool = False, zones: str = "", **data: int) -> None:
        self.directory = temporary_folder()
        self.names = [f"n{number}" for number in range(1, count + 1)]
        self.apis: dict[str, Api] = {}
        self._options = ["--test-clock"] * test_clock
        self._children: dict[str, Child] = {}
        links = {name: {"host": "127.0.0.1", "port": self.link_port(name)} for name in self.names}
        self.tandemctl("certs", "init", "--dir", ".", "--cluster", "dev")
        for name in self.names:
            self.tandemctl("certs", "issue", "--dir", ".", "--node", name, "--host", "127.0.0.1")
            port = reserve_port()
            settings = {
                "cluster": "dev",
                "node": name,
                "listen": links[name],
                "http": {"host": "127.0.0.1", "port": port},
                "peers": [{"node": peer, **link} for peer, link in links.items()],
                "tls": {"authority": "authority.pem", "certificate": f"{name}.pem", "key": f"{name}.key"},
                "tokens": {"jwks": "jwks.json", "developmentKey": "tokens.key"},
                "data": {"directory": name, **data},
                "shards": {"count": shards},
                "loops": 1,
            }
            if zones:
                settings["zone"] = zones[self.names.index(name)]
            (self.directory / f"{name}.yaml").write_text(json.dumps(settings))
            self.apis[name] = Api(f"http://127.0.0.1:{port}", sign_token(self.directory, "test", ["admin"], ["*"]))

    def __enter__(self) -> Self:
        try:
            self.start(*self.names)
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_: object) -> None:
        for child in self._children.values():
            child.stop(signal.SIGKILL)
        shutil.rmtree(self.directory)

    def link_port(self, name: str) -> int:
        return reserve_port()

    def backups(self, name: str) -> Path:
        """Returns the folder of backups on the node's machine, which does not exist at first."""
        return self.directory / f"{name}-backups"

    def launcher(self, name: str) -> list[str | Path]:
        """Returns the command that starts one of Tandem's programs."""
        return [program(name)]

    def node_command(self, node: str) -> list[str | Path]:
        return self.launcher("tandem-node")

    def start(self, *names: str) -> None:
        for name in names:
            command = [*self.node_command(name), "--config", f"{name}.yaml", *self._options]
            if self.records_redactions:
                command += ["--backups", self.backups(name)]
            self._children[name] = Child(command, self.directory / f"{name}.log", self.directory)

        def are_ready() -> bool:
            for child in self._children.values():
                child.check_running()
            return all(is_ready(self.apis[name].url) for name in names)

        until(are_ready, f"{names} to be ready", START_SECONDS)

    def pid(self, name: str) -> int:
        return self._children[name].pid

    def kill(self, *names: str) -> None:
        for name in names:
            self._children[name].check_running()
            self._children.pop(name).stop(signal.SIGKILL)

    def advance(self, seconds: int) -> None:
        for api in self.apis.values():
            api.post("/cluster/test-clock", {"advanceSeconds": seconds})

    def wait_until_evicted(self, count: int) -> None:
        line = f"\ntandem_history_conversations {count}\n"
        until(lambda: line in self.apis["n1"].http.get("/metrics").text, f"{count} evicted conversations")

    def wait_until_idle(self, count: int) -> None:
        """Waits until every node has this many customers, identifiers and threads on disk."""
        line = f"\ntandem_history_idle_entities {count}\n"
        until(
            lambda: all(line in api.http.get("/metrics").text for api in self.apis.values()), f"{count} idle entities"
        )

    def backup(self, verb: str, folder: Path, *options: str) -> None:
        """Runs `tandemctl backup` with the files in `folder`."""
        token = sign_token(self.directory, "test", ["admin"], ["*"])
        (self.directory / "tokens.json").write_text(json.dumps({"admin": token}))
        server = ["--server", self.apis["n1"].url, "--token-file", "tokens.json", *options]
        server += ["--unencrypted"] * (verb == "create")
        self.tandemctl("backup", verb, str(folder / "backup.jsonl"), "--keys", str(folder / "keys.jsonl"), *server)

    def tandemctl(self, *arguments: str) -> str:
        done = subprocess.run(
            [*self.launcher("tandemctl"), *arguments], cwd=self.directory, capture_output=True, text=True
        )
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout
