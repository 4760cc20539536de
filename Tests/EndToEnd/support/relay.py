"""A TCP relay that a test can cut, to take the network away from one client."""

import contextlib
import queue
import socket
import threading
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Self

from support.ports import new_client_address, reserve_port


class Relay:
    """Forwards connections from `url` to a port on loopback or a Unix socket, and records `sent` and `received`.

    `latency` adds this many seconds to each round trip.
    """

    def __init__(
        self, target: int | Path, source: str | None = None, bytes_per_second: int | None = None, latency: float = 0
    ) -> None:
        self.port = reserve_port()
        self.url = f"http://127.0.0.1:{self.port}"
        self.sent = bytearray()
        self.received = bytearray()
        self._target = target
        self._source = (source or new_client_address(), 0)
        self._rate = bytes_per_second
        self._delay = latency / 2
        self._lock = threading.Lock()
        self._connections: set[socket.socket] = set()
        self._is_cut = True

    def __enter__(self) -> Self:
        self.restore()
        return self

    def __exit__(self, *_: object) -> None:
        self.cut()

    def cut(self) -> None:
        """Closes all connections, and refuses new ones until `restore` is called."""
        with self._lock:
            self._is_cut = True
            for connection in [self._listener, *self._connections]:
                _shut_down(connection)

    def redirect(self, target_port: int) -> None:
        """Closes all connections, and forwards new ones to another port."""
        with self._lock:
            self._target = target_port
            for connection in self._connections:
                _shut_down(connection)

    def restore(self) -> None:
        with self._lock:
            if self._is_cut:
                self._is_cut = False
                self._listener = socket.create_server(("127.0.0.1", self.port))
                threading.Thread(target=self._accept, args=(self._listener,), daemon=True).start()

    def _accept(self, listener: socket.socket) -> None:
        with listener, contextlib.suppress(OSError):
            while True:
                client, _ = listener.accept()
                threading.Thread(target=self._serve, args=(client,), daemon=True).start()

    def _connect(self) -> socket.socket:
        if isinstance(self._target, int):
            return socket.create_connection(("127.0.0.1", self._target), None, self._source)
        server = socket.socket(socket.AF_UNIX)
        server.connect_ex(str(self._target))
        return server

    def _serve(self, client: socket.socket) -> None:
        with client, contextlib.suppress(OSError), self._connect() as server:
            with self._lock:
                if self._is_cut:
                    return
                self._connections.add(client)
            responses = threading.Thread(target=self._copy, args=(server, client, self.received), daemon=True)
            responses.start()
            self._copy(client, server, self.sent)
            responses.join()
            with self._lock:
                self._connections.remove(client)

    def _copy(self, source: socket.socket, sink: socket.socket, record: bytearray) -> None:
        with contextlib.suppress(OSError):
            if sink.family != socket.AF_UNIX:
                sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            for data in _delayed(_read(source), self._delay) if self._delay else _read(source):
                record += data
                sink.sendall(data)
                if self._rate:
                    time.sleep(len(data) / self._rate)
        _shut_down(source)
        _shut_down(sink)


def _read(source: socket.socket) -> Iterator[bytes]:
    with contextlib.suppress(OSError):
        while data := source.recv(65536):
            yield data


def _delayed(pieces: Iterator[bytes], seconds: float) -> Iterator[bytes]:
    """Holds back each piece from the moment of its arrival, so that the delays do not add up."""
    arrived: queue.SimpleQueue[tuple[float, bytes] | None] = queue.SimpleQueue()

    def receive() -> None:
        for piece in pieces:
            arrived.put((time.monotonic() + seconds, piece))
        arrived.put(None)

    threading.Thread(target=receive, daemon=True).start()
    while entry := arrived.get():
        time.sleep(max(0, entry[0] - time.monotonic()))
        yield entry[1]


def _shut_down(connection: socket.socket) -> None:
    with contextlib.suppress(OSError):
        connection.shutdown(socket.SHUT_RDWR)
