"""Today's programs on the files that earlier releases left behind."""

import contextlib
import hashlib
import json
import os
import shutil
import signal
import subprocess
import time
from collections.abc import Collection, Iterator
from datetime import datetime
from pathlib import Path
from unittest.mock import patch

from support.api import Api, Json
from support.backups import run_backup
from support.json_server import JsonServer, Reply
from support.nodes import Nodes
from support.ports import reserve_fixed_port
from support.postgres import Postgres
from support.processes import ROOT, Child, program
from support.stack import LINK_OFFSET, Stack
from support.tokens import LIFETIME_SECONDS, sign_token
from support.upgraded_answers import upgraded
from support.waiting import TIMEOUT_SECONDS

RELEASES = ROOT / "Tests/Released"
RELEASE = RELEASES / "d226b56"
ANSWERS = json.loads((RELEASE / "answers.json").read_text())
# The stored shard map names these ports.
STORED_PEERS = {"n1": 17201, "n2": 17202, "n3": 17203}


def differences(old: Json, new: Json, ignored: set[str], path: str = "", lists_grow: bool = False) -> list[str]:
    """Lists what `new` has lost or changed of `old`. Objects may gain fields, and with `lists_grow` lists items."""
    if isinstance(old, dict) and isinstance(new, dict):
        pairs = [(key, old[key], new.get(key)) for key in old if key not in ignored]
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        pairs = [(index, item, new[index]) for index, item in enumerate(old)]
    elif isinstance(old, list) and isinstance(new, list) and lists_grow:
        # The old items must keep their order.
        rest = iter(new)
        lost = [item for item in old if all(differences(item, other, ignored, path, True) for other in rest)]
        return [f"{path}: {item!r} is missing" for item in lost[:1]]
    else:
        return [] if old == new else [f"{path}: {old!r} became {new!r}"]
    return [line for key, a, b in pairs for line in differences(a, b, ignored, f"{path}/{key}", lists_grow)]


def response_to(api: Api, path: str) -> Json:
    """Returns a response in the form of answers.json, which has the hash of a file."""
    response = api.request("GET", path)
    if "json" in response.headers.get("Content-Type", ""):
        return response.json()
    return {"sha256": hashlib.sha256(response.content).hexdigest()}


def clock_variables(folder: Path, offset: int) -> dict[str, str]:
    """Returns the environment that moves a program's wall clock by these seconds."""
    clock = folder / "clock.so"
    if not clock.exists():
        subprocess.run(["clang", "-shared", "-fPIC", "-o", clock, ROOT / "chaos/clock.c"], check=True)
    return {"LD_PRELOAD": str(clock), "CLOCK_OFFSET_MS": str(offset * 1000)}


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
        variables = clock_variables(self.directory, self._offset)
        return ["env", *map("=".join, variables.items()), program(name)]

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


class AbsentProvider(JsonServer):
    def respond(self, request):
        return Reply({}, 501)


@contextlib.contextmanager
def absent_providers(release: Path) -> Iterator[None]:
    """Occupies the ports that a release's stored accounts call."""
    state = json.loads((release / "state.json").read_text())
    with contextlib.ExitStack() as servers:
        reserve_fixed_port(state["smtpPort"])
        for port in state["httpPorts"]:
            servers.enter_context(AbsentProvider(reserve_fixed_port(port)))
        yield


class FixedPortStack(Stack):
    """A one-node stack on a given port. Stored shard maps and URLs name it."""

    def __init__(self, port: int, **options: bool) -> None:
        super().__init__(**options)
        self.port = reserve_fixed_port(port)
        self.url = f"http://127.0.0.1:{port}"
        self.node_urls = {"n1": f"http://127.0.0.1:{reserve_fixed_port(port + 1)}"}
        reserve_fixed_port(port + LINK_OFFSET + 1)


class ReleaseStack(FixedPortStack):
    """A release's whole installation, or with `restored` a new one that has restored the release's backup.

    Its clock starts at the release's last moment, plus `days_later`.
    """

    time_zone = None

    def __init__(self, release: Path, restored: bool = False, days_later: int = 0) -> None:
        self.release = release
        self.state = json.loads((release / "state.json").read_text())
        self.is_restored = restored
        self._start_time = self.state["clock"] + days_later * 86_400
        # A data directory remembers how far a test clock has moved it, and a backup does not.
        self._advanced = 0 if restored else self.state.get("testClockSeconds", 0)
        super().__init__(self.state["port"], test_clock=self._advanced > 0)

    def _unpack(self) -> None:
        selection = ["apps/secret.key", "backup"] if self.is_restored else []
        subprocess.run(["tar", "xf", self.release / "stored.tar.xz", *selection], cwd=self.directory, check=True)
        if not self.is_restored:
            with Postgres() as postgres:
                postgres.convert_dump(self.directory / "applications.sql", self.directory / "apps/postgres/data")

    @contextlib.contextmanager
    def at_released_floor(self, **data: int) -> Iterator[None]:
        """Starts again from the release's data without `tandemctl dev`, which raises the version floor.

        `data` adds to that section of the node's file.
        """
        self._dev.stop(signal.SIGTERM, signal.SIGINT)
        for folder in ("data", "apps"):
            shutil.rmtree(self.directory / folder)
        self._unpack()
        settings, added = self.directory / "n1.yaml", "".join(f"{name}: {value}, " for name, value in data.items())
        settings.write_text(settings.read_text().replace("data: {", "data: {" + added))
        with contextlib.ExitStack() as children:
            with self.clock():
                for name, executable in (("n1", "tandem-node"), ("apps", "tandem-apps")):
                    command = [program(executable), "--config", self.directory / f"{name}.yaml"]
                    child = Child(command + ["--test-clock"] * self.has_test_clock, self.directory / f"{name}.log")
                    children.callback(child.stop, signal.SIGKILL)
            self.wait_until_ready()
            yield

    def start(self) -> None:
        self._unpack()
        self.clock_offset = int(self._start_time - time.time())
        with self.clock():
            super().start()
            if self.is_restored:
                run_backup(self, self.directory / "backup", "restore", "full", "--keys", "keys.jsonl", "--yes")
                self.wait_until_ready()

    @contextlib.contextmanager
    def clock(self) -> Iterator[None]:
        """Gives the installation's wall clock to the programs that start in the block."""
        with patch.dict(os.environ, clock_variables(self.directory, self.clock_offset - self._advanced)):
            yield

    def changed_answers(self, file: str = "answers.json", skipped: Collection[str] = ()) -> list[str]:
        answers = json.loads((self.release / file).read_text())
        # Some responses depend on the user, such as a personal workspace.
        admin = self.api("admin", subject="admin")
        return [
            line
            for path in sorted(answers.keys() - skipped)
            for line in differences(upgraded(answers[path], path), response_to(admin, path), {"asOf"}, path, True)
        ]
