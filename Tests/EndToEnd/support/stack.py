"""A whole installation (nodes, applications, PostgreSQL), run by `tandemctl dev`."""

import collections
import contextlib
import json
import re
import shutil
import signal
import time
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Self

import psutil

from support.api import Api, is_ready
from support.ports import release_port, reserve_port
from support.prepared_database import copy_prepared_database
from support.processes import ROOT, WEB, Child, is_running, log_tail, program, temporary_folder
from support.settling import hurry
from support.tokens import sign_token
from support.users import User
from support.waiting import until, until_equal

START_SECONDS = 180
# `tandemctl dev --port P` gives node i the API port P + i and the cluster port P + LINK_OFFSET + i.
LINK_OFFSET = -980
# `tandemctl dev` takes the next run that is shorter than ten seconds for a crash loop.
SHORT_RUNS, SHORT_RUN_SECONDS = 4, 12
VOICE_PROGRAMS = ROOT / ".build/voice"


class Stack:
    """Runs while it is entered as a context manager, in a temporary folder and on ports of its own."""

    # The tests set this, because fewer shards are cheaper. Benchmarks keep the product's default.
    shards: int | None = None
    # The organization's zone in a new installation without the sample.
    time_zone: str | None = None
    # Whether a new installation gets a copy of a migrated database, which saves most of the cost of its start.
    is_prepared = False
    # The pause before a killed process is restarted. With several nodes it stays at 2 s, so that they fail over.
    restart_milliseconds = 2000
    # A command that starts `tandemctl dev`, which it gets as further arguments.
    launcher: Sequence[str] = ()
    # Whether calls are refused for load. The tests' machine is usually overloaded.
    refuses_when_busy = False

    def __init__(
        self, nodes: int = 1, test_clock: bool = False, sample: bool = False, on_disk: bool = False, voice: bool = False
    ) -> None:
        numbers = range(1, nodes + 1)
        # The sample is loaded through the port at `LINK_OFFSET` itself.
        self.port = reserve_port([0, *numbers, *(LINK_OFFSET + number for number in (0, *numbers))])
        self.url = f"http://127.0.0.1:{self.port}"
        self.node_urls = {f"n{number}": f"http://127.0.0.1:{self.port + number}" for number in numbers}
        self.smtp_port = reserve_port([0, 1])
        self.lmtp_port = self.smtp_port + 1
        self._reserved_ports = [self.port, self.smtp_port]
        self._short_runs: collections.Counter[str] = collections.Counter()
        self.directory = temporary_folder(on_disk)
        # The users of the running test, whose sessions `advance` renews.
        self.users: list[User] = []
        # The addresses of further instances of the applications, whose clocks `advance` moves too.
        self.instance_urls: list[str] = []
        # Whether other modules use the stack later, so that each `Centre` must stop what it has started.
        self.is_shared = False
        self.centre_count = 0
        self.has_test_clock = test_clock
        self._options = ["--nodes", str(nodes), *["--test-clock"] * test_clock, *["--sample"] * sample]
        self._options += ["--mail-port", str(self.smtp_port)]
        self.has_voice = voice
        if voice:
            self.sip_port = reserve_port(range(4))
            self.tls_port = self.sip_port + 1
            self._reserved_ports.append(self.sip_port)
            self._options += ["--voice", "--sip-port", str(self.sip_port), "--voice-programs", str(VOICE_PROGRAMS)]

    def with_sample_chats(self) -> Self:
        """Makes the sample's customers chat with its bot at the first start."""
        self._options.append("--sample-chats")
        return self

    def __enter__(self) -> Self:
        try:
            self.start()
        except BaseException:
            self.__exit__()
            raise
        self.admin = self.api("admin")
        return self

    def __exit__(self, *_: object) -> None:
        try:
            if hasattr(self, "_dev"):
                # The second signal ends the nodes without the handover of their shards, which takes seconds.
                self._dev.stop(signal.SIGTERM, signal.SIGINT)
        finally:
            shutil.rmtree(self.directory)
            for port in self._reserved_ports:
                release_port(port)

    def tandemctl(self) -> Path:
        """Returns the program that runs the stack. It starts the servers from its own folder."""
        return program("tandemctl")

    def start(self) -> None:
        log = self.directory / "dev.log"
        log.unlink(missing_ok=True)
        location = ["--dir", str(self.directory), "--port", str(self.port), "--web", str(WEB)]
        is_new = not (self.directory / "data").exists()
        if self.shards and is_new:
            location += ["--shards", str(self.shards)]
        if self.is_prepared and not (self.directory / "apps").exists():
            copy_prepared_database(self.tandemctl().with_name("tandem-apps"), self.directory / "apps/postgres")
        variables = ["env", f"TANDEM_REFUSES_WHEN_BUSY={json.dumps(self.refuses_when_busy)}"]
        if len(self.node_urls) == 1:
            variables.append(f"TANDEM_RESTART_MILLISECONDS={self.restart_milliseconds}")
        self._dev = Child([*self.launcher, *variables, self.tandemctl(), "dev", *location, *self._options], log)

        def has_started() -> bool:
            self._dev.check_running()
            return "Tandem is ready" in log.read_text()

        until(has_started, "tandemctl dev to be ready", START_SECONDS)
        self._wait_for_asterisk()
        if is_new and "--sample" not in self._options:
            self._wait_for_feed_positions()
            if self.time_zone:
                self.api("admin").put("/organization", {"timeZone": self.time_zone})

    def _wait_for_feed_positions(self) -> None:
        """Earlier releases report ready before their consumers run, which then miss a quick test's first events."""
        http = self.api("admin").http
        starting = re.compile(r'tandem_apps_feed_state{consumer="(\w+)",state="(?!consuming)(\w+)"} 1')
        until_equal(lambda: starting.findall(http.get("/metrics").raise_for_status().text), [], START_SECONDS)

    def stop(self) -> None:
        assert self._dev.stop() == 0, log_tail(self._dev.log)

    def token(self, *roles: str, subject: str = "test", divisions: Sequence[str] = ("*",)) -> str:
        return sign_token(self.directory / "certs", subject, roles, divisions)

    def api(self, *roles: str, subject: str = "test", divisions: Sequence[str] = ("*",)) -> Api:
        """Returns a client with a bearer token for these roles of the cluster."""
        return Api(self.url, self.token(*roles, subject=subject, divisions=divisions))

    def sample_user(self, name: str) -> User:
        """Returns one of the sample's users. Needs `sample=True`."""
        login = json.loads((self.directory / "logins.json").read_text())[name]
        user = Api(self.url).post("/session", login)["user"]
        return User(self.url, user["id"], user["name"], **login)

    def advance(self, seconds: int = 0, minutes: int = 0, hours: int = 0, renew: bool = True) -> None:
        """Moves the clocks and hurries what became due. After an hour or more, signs the test's users in again."""
        total = seconds + 60 * minutes + 3600 * hours
        response = self.admin.request("POST", "/cluster/test-clock", {"advanceSeconds": total})
        assert response.is_success, f"{response.text} (does the stack have test_clock=True?)"
        for url in self.instance_urls:
            # An instance would otherwise follow up to a second later.
            Api(url, self.token("admin")).post("/cluster/test-clock", {"advanceSeconds": 0})
        hurry(self)
        if renew and total >= 3600:
            for user in self.users:
                user.renew_session()

    def process(self, name: str) -> psutil.Process:
        """Returns the process `apps`, `n1`, `n2`, ..."""
        return psutil.Process(int((self.directory / f"{name}.pid").read_text()))

    def kill(self, name: str) -> None:
        """Sends SIGKILL to a process. `tandemctl dev` starts it again."""
        self._dev.track_descendants()
        process = self.process(name)
        self._avoid_crash_loop(name, process)
        if name == "asterisk":
            # It commits a phone's registration up to a second after it has confirmed it.
            until(lambda: not any(self.directory.glob("voice/*/astdb.sqlite3-journal")), "Asterisk to commit")
        process.kill()
        until(lambda: not is_running(process), f"{name} to end")

    def _avoid_crash_loop(self, name: str, process: psutil.Process) -> None:
        def has_run_long() -> bool:
            return time.time() > process.create_time() + SHORT_RUN_SECONDS

        if self._short_runs[name] == SHORT_RUNS:
            until(has_run_long, f"{name} to have run for long enough")
        self._short_runs[name] = 0 if has_run_long() else self._short_runs[name] + 1

    @contextlib.contextmanager
    def without(self, name: str) -> Iterator[None]:
        """Sends SIGKILL to a process and keeps it down until the block ends. Then waits until all is ready again."""
        supervisor = psutil.Process(self._dev.pid)
        supervisor.suspend()
        try:
            self.kill(name)
            yield
        finally:
            supervisor.resume()
        self.wait_until_ready()

    def wait_until_ready(self) -> None:
        urls = [*self.node_urls.values(), self.url]
        until(lambda: all(map(is_ready, urls)), "nodes and applications to be ready", START_SECONDS)
        self._wait_for_asterisk()

    def _wait_for_asterisk(self) -> None:
        if self.has_voice:
            admin = self.api("admin")
            until(lambda: admin.get("/telephony/health")["asterisk"]["isUp"], "Asterisk to be connected", START_SECONDS)

    def log_tails(self) -> dict[str, str]:
        """Returns the ends of the logs of the stack's servers and of its newest further instances."""
        instances = sorted(self.directory.glob("instance-*.log"), key=lambda log: log.stat().st_mtime)[-2:]
        logs = [
            self.directory / f"{name}.log" for name in ("dev", "apps", *self.node_urls, *["asterisk"] * self.has_voice)
        ]
        return {log.name: log_tail(log) for log in logs + instances}
