"""Today's nodes on the files that release d226b56 left behind."""

import json
import shutil
import signal
import subprocess
import time
from datetime import datetime
from pathlib import Path
from typing import Self

from support.api import Api, Json, is_ready
from support.ports import reserve_fixed_port, reserve_port
from support.processes import ROOT, Child, log_tail, program, temporary_folder
from support.tokens import LIFETIME_SECONDS, sign_token
from support.waiting import TIMEOUT_SECONDS, until

RELEASE = ROOT / "Tests/Released/d226b56"
ANSWERS = json.loads((RELEASE / "answers.json").read_text())
# The stored shard map names these ports.
STORED_PEERS = {"n1": 17201, "n2": 17202, "n3": 17203}


def differences(old: Json, new: Json, ignored: set[str], path: str = "") -> list[str]:
    """Lists what `new` has lost or changed of `old`. Objects may gain fields."""
    if isinstance(old, dict) and isinstance(new, dict):
        pairs = [(key, old[key], new.get(key)) for key in old if key not in ignored]
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        pairs = [(index, item, new[index]) for index, item in enumerate(old)]
    else:
        return [] if old == new else [f"{path}: {old!r} became {new!r}"]
    return [line for key, before, after in pairs for line in differences(before, after, ignored, f"{path}/{key}")]


class Nodes:
    """The release's three nodes, or one new node, in a folder that also holds the release's backup.

    Their wall clock starts a minute after the release's last response, so that nothing expires as the files age.
    """

    def __init__(self, stored: bool) -> None:
        if stored:
            for port in STORED_PEERS.values():
                reserve_fixed_port(port)
        self.peers = STORED_PEERS if stored else {"n1": reserve_port()}
        self.ports = {name: reserve_port() for name in self.peers}
        self.folder = temporary_folder()
        self._children: list[Child] = []
        self._offset = int(datetime.fromisoformat(ANSWERS["/audit"]["asOf"]).timestamp() + 60 - time.time())
        clock = self.folder / "clock.so"
        self._with_clock = ["env", f"LD_PRELOAD={clock}", f"CLOCK_OFFSET_MS={self._offset * 1000}"]
        self._succeed("clang", "-shared", "-fPIC", "-o", clock, ROOT / "chaos/clock.c")
        self._succeed("tar", "xf", RELEASE / "stored.tar.xz", *([] if stored else ["--exclude", "data"]))
        certs = [*self._with_clock, program("tandemctl"), "certs"]
        self._succeed(*certs, "init", "--dir", "certs", "--cluster", "dev")
        for name in self.peers:
            self._succeed(*certs, "issue", "--dir", "certs", "--node", name, "--host", "127.0.0.1")
            self._configure(name)
        (self.folder / "tokens.json").write_text(json.dumps({"admin": self._token("admin", "test", "*")}))

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.kill()
        # Pytest shows this output only for a failed test.
        for log in self.folder.glob("*.log"):
            print(log_tail(log))
        shutil.rmtree(self.folder)

    def _configure(self, name: str) -> None:
        settings = {
            "cluster": "dev",
            "node": name,
            "listen": {"host": "127.0.0.1", "port": self.peers[name]},
            "http": {"host": "127.0.0.1", "port": self.ports[name]},
            "peers": [{"node": node, "host": "127.0.0.1", "port": port} for node, port in self.peers.items()],
            "tls": {"authority": "certs/authority.pem", "certificate": f"certs/{name}.pem", "key": f"certs/{name}.key"},
            "tokens": {"jwks": "certs/jwks.json"},
            "data": {"directory": f"data/{name}"},
            "shards": {"count": 4},
            "loops": 1,
        }
        (self.folder / f"{name}.yaml").write_text(json.dumps(settings))

    def _token(self, role: str, subject: str, division: str) -> str:
        return sign_token(self.folder / "certs", subject, [role], [division], self._offset + LIFETIME_SECONDS)

    def _succeed(self, *command: str | Path) -> None:
        result = self.run(*command)
        assert result.returncode == 0, result.stdout + result.stderr

    def run(self, *command: str | Path) -> subprocess.CompletedProcess[str]:
        return subprocess.run(command, cwd=self.folder, capture_output=True, text=True, timeout=TIMEOUT_SECONDS)

    def url(self, name: str = "n1") -> str:
        return f"http://127.0.0.1:{self.ports[name]}"

    def api(self, role: str = "admin", subject: str = "test", division: str = "*") -> Api:
        return Api(self.url(), self._token(role, subject, division))

    def control(self, *arguments: str, status: int | None = 0) -> str:
        """Runs tandemctl against n1, checks its exit status unless that is None, and returns its output."""
        result = self.run(program("tandemctl"), *arguments, "--server", self.url(), "--token-file", "tokens.json")
        assert status in (None, result.returncode), result.stdout + result.stderr
        return result.stdout + result.stderr

    def command(self, name: str) -> list[str | Path]:
        return [*self._with_clock, program("tandem-node"), "--config", f"{name}.yaml"]

    def start(self) -> None:
        self._children = [Child(self.command(name), self.folder / f"{name}.log", self.folder) for name in self.peers]

        def are_ready() -> bool:
            for child in self._children:
                child.check_running()
            return all(is_ready(self.url(name)) for name in self.peers)

        until(are_ready, "the nodes to be ready")

    def kill(self) -> None:
        while self._children:
            self._children.pop().stop(signal.SIGKILL)

    def formats(self) -> set[int]:
        """Returns the formats that the nodes' identity files name."""
        return {int.from_bytes(file.read_bytes()[8:12], "little") for file in self.folder.glob("data/*/identity")}
