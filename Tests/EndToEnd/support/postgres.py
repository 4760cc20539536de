"""A PostgreSQL server that the test controls, for applications that get a connection string."""

import contextlib
import os
import shutil
import signal
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Self

import psutil

from support.ports import reserve_port
from support.processes import Child, postgres_program, temporary_folder
from support.waiting import until, until_equal

PASSWORD = "password-of-the-test-database"


class Postgres:
    def __init__(self, host: str = "127.0.0.1", standby_of: "Postgres | None" = None) -> None:
        self._primary = standby_of
        self._host = host
        self._port = reserve_port()
        self.address = f"{host}:{self._port}"
        self.url = f"postgresql://tandem:{PASSWORD}@{self.address}/postgres"
        self._directory = temporary_folder()
        # PostgreSQL refuses to run as root.
        self._user = "postgres" if os.getuid() == 0 else None

    def __enter__(self) -> Self:
        if self._user:
            shutil.chown(self._directory, self._user)
        (self._directory / "password").write_text(PASSWORD)
        options = ["--username=tandem", "--pwfile=password", "--auth=scram-sha-256", "--encoding=UTF8", "--no-sync"]
        command = [str(postgres_program("initdb")), *options, "--locale=C.UTF-8", "data"]
        if self._primary:
            options = ["--write-recovery-conf", "--checkpoint=fast", "--no-sync", "--pgdata=data"]
            command = [str(postgres_program("pg_basebackup")), *options, "-d", self._primary.url]
        subprocess.run(command, cwd=self._directory, user=self._user, check=True, capture_output=True)
        (self._directory / "data/pg_hba.conf").write_text("host all,replication all samenet scram-sha-256\n")
        self._start()
        return self

    def __exit__(self, *_: object) -> None:
        try:
            self._server.stop(signal.SIGINT)
        finally:
            shutil.rmtree(self._directory)

    @property
    def pid(self) -> int:
        return self._server.pid

    def _start(self) -> None:
        options = ["-D", "data", "-h", self._host, "-p", str(self._port), "-k", ""]
        log = self._directory / "postgres.log"
        self._server = Child([postgres_program("postgres"), *options], log, self._directory, self._user)

        def has_started() -> bool:
            self._server.check_running()
            return subprocess.run([postgres_program("pg_isready"), "-q", "-d", self.url], check=False).returncode == 0

        until(has_started, "PostgreSQL to be ready")

    @contextlib.contextmanager
    def stopped(self) -> Iterator[None]:
        """Stops the server as a crash would, without a checkpoint, and starts it again when the block ends."""
        self._server.stop(signal.SIGQUIT)
        try:
            yield
        finally:
            self._start()

    def execute(self, *statements: str) -> str:
        """Runs each statement in a transaction of its own, and returns the output."""
        command = [
            postgres_program("psql"),
            self.url,
            "-qAt",
            "-v",
            "ON_ERROR_STOP=1",
            *(f"--command={text}" for text in statements),
        ]
        return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout.strip()

    def offer_tls(self, certificate: Path, key: Path) -> None:
        for source, name in ((certificate, "server.crt"), (key, "server.key")):
            copy = shutil.copy(source, self._directory / "data" / name)
            if self._user:
                shutil.chown(copy, self._user)
        self.execute("ALTER SYSTEM SET ssl = on", "SELECT pg_reload_conf()")
        until_equal(lambda: self.execute("SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()"), "t")

    def stop_replicating_to(self, standby: "Postgres") -> None:
        """Lets the standby catch up, and then lose all later writes."""
        position = self.execute("SELECT pg_current_wal_lsn()")
        until_equal(lambda: standby.execute(f"SELECT pg_last_wal_replay_lsn() >= '{position}'"), "t")
        standby.execute("ALTER SYSTEM SET primary_conninfo = ''", "SELECT pg_reload_conf()")
        until_equal(lambda: self.execute("SELECT count(*) FROM pg_stat_replication"), "0")

    def set_read_only(self, value: str) -> None:
        """Takes `on` or `off`. Open sessions follow the setting too."""
        self.execute(f"ALTER SYSTEM SET default_transaction_read_only = {value}", "SELECT pg_reload_conf()")
        until(lambda: self.execute("SHOW transaction_read_only") == value, "the setting to apply")

    def convert_dump(self, dump: Path, data: Path) -> None:
        """Loads a dump, stops for good, and leaves a data folder for the PostgreSQL that tandem-apps runs."""
        command = [postgres_program("psql"), "-qX1", "-v", "ON_ERROR_STOP=1", "-d", self.url, "-f", dump]
        subprocess.run(command, check=True, stdout=subprocess.DEVNULL)
        self._server.stop(signal.SIGINT)
        (self._directory / "data/pg_hba.conf").write_text("local all all trust\n")
        data.parent.mkdir(parents=True, exist_ok=True)
        subprocess.run(["mv", self._directory / "data", data], check=True)

    def logged(self) -> str:
        return (self._directory / "postgres.log").read_text()

    def frozen(self) -> contextlib.AbstractContextManager[None]:
        return frozen(psutil.Process(self._server.pid))


@contextlib.contextmanager
def frozen(server: psutil.Process) -> Iterator[None]:
    """Suspends a server: its connections stay open and never respond."""
    server.suspend()
    processes = server.children()
    try:
        for process in processes:
            with contextlib.suppress(psutil.NoSuchProcess):
                process.suspend()
        yield
    finally:
        for process in [*processes, server]:
            with contextlib.suppress(psutil.NoSuchProcess):
                process.resume()
