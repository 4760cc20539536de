"""Today's nodes on the files that release d226b56 left behind."""

import json
import subprocess
import time
from datetime import datetime
from pathlib import Path

from support.api import Api, Json
from support.nodes import Nodes
from support.ports import reserve_fixed_port
from support.processes import ROOT, program
from support.tokens import LIFETIME_SECONDS, sign_token
from support.waiting import TIMEOUT_SECONDS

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


class ReleaseNodes(Nodes):
    """The release's three nodes, or one new node, in a folder that also holds the release's backup.

    Their wall clock starts a minute after the release's last response, so that nothing expires as the files age.
    """

    def __init__(self, stored: bool) -> None:
        self._stored = stored
        self._offset = int(datetime.fromisoformat(ANSWERS["/audit"]["asOf"]).timestamp() + 60 - time.time())
        super().__init__(count=len(STORED_PEERS) if stored else 1, shards=4)
        selection = ["--transform", "s,^data/,,"] if stored else ["--exclude", "data"]
        subprocess.run(["tar", "xf", RELEASE / "stored.tar.xz", *selection], cwd=self.directory, check=True)
        (self.directory / "tokens.json").write_text(json.dumps({"admin": self._token("admin", "test", "*")}))

    def link_port(self, name: str) -> int:
        return reserve_fixed_port(STORED_PEERS[name]) if self._stored else super().link_port(name)

    def launcher(self, name: str) -> list[str | Path]:
        clock = self.directory / "clock.so"
        if not clock.exists():
            subprocess.run(["clang", "-shared", "-fPIC", "-o", clock, ROOT / "chaos/clock.c"], check=True)
        return ["env", f"LD_PRELOAD={clock}", f"CLOCK_OFFSET_MS={self._offset * 1000}", program(name)]

    def _token(self, role: str, subject: str, division: str) -> str:
        return sign_token(self.directory, subject, [role], [division], self._offset + LIFETIME_SECONDS)

    def api(self, role: str = "admin", subject: str = "test", division: str = "*") -> Api:
        return Api(self.apis["n1"].url, self._token(role, subject, division))

    def run(self, *command: str | Path) -> subprocess.CompletedProcess[str]:
        return subprocess.run(command, cwd=self.directory, capture_output=True, text=True, timeout=TIMEOUT_SECONDS)

    def control(self, *arguments: str, status: int | None = 0) -> str:
        """Runs tandemctl against n1, checks its exit status unless that is None, and returns its output."""
        server = ["--server", self.apis["n1"].url, "--token-file", "tokens.json"]
        result = self.run(program("tandemctl"), *arguments, *server)
        assert status in (None, result.returncode), result.stdout + result.stderr
        return result.stdout + result.stderr

    def formats(self) -> set[int]:
        """Returns the formats that the nodes' identity files name."""
        return {int.from_bytes(file.read_bytes()[8:12], "little") for file in self.directory.glob("*/identity")}
