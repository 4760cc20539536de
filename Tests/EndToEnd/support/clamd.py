"""Debian's ClamAV daemon, with one signature of our own in place of its database."""

import contextlib
import shutil
import signal
import socket
from collections.abc import Iterator
from typing import Self

from support.ports import reserve_port
from support.processes import Child, temporary_folder
from support.waiting import until

MALWARE = b"This harmless text stands for malware in Tandem's tests."
SIGNATURE = "Tandem.Test.UNOFFICIAL"
STREAM_LIMIT = 2 << 20


class Clamd:
    """Listens on the Unix socket `path` and on the loopback port `port`."""

    def __init__(self) -> None:
        self._directory = temporary_folder()
        self.path = str(self._directory / "clamd.socket")
        self.port = reserve_port()

    def __enter__(self) -> Self:
        (self._directory / "test.ndb").write_text(f"Tandem.Test:0:*:{MALWARE.hex()}\n")
        settings = {"Foreground": "yes", "DatabaseDirectory": self._directory, "TemporaryDirectory": self._directory}
        settings |= {"LocalSocket": self.path, "TCPAddr": "127.0.0.1", "TCPSocket": self.port}
        settings |= {"StreamMaxLength": STREAM_LIMIT, "AlertExceedsMax": "yes"}
        (self._directory / "clamd.conf").write_text("".join(f"{name} {value}\n" for name, value in settings.items()))
        self._start()
        return self

    def __exit__(self, *_: object) -> None:
        try:
            self.process.stop(signal.SIGKILL)
        finally:
            shutil.rmtree(self._directory)

    def _start(self) -> None:
        self.process = Child(["/usr/sbin/clamd", "-c", "clamd.conf"], self._directory / "clamd.log", self._directory)

        def responds() -> bool:
            self.process.check_running()
            with contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", self.port)) as connection:
                connection.sendall(b"zPING\0")
                return connection.recv(10) == b"PONG\0"
            return False

        until(responds, "clamd to respond")

    @contextlib.contextmanager
    def stopped(self) -> Iterator[None]:
        self.process.stop(signal.SIGKILL)
        try:
            yield
        finally:
            self._start()
