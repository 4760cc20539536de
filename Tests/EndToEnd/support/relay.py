"""A TCP relay that a test can cut, to take the network away from one client."""

import contextlib
import socket
import threading
import time
from typing import Self

from support.ports import new_client_address, reserve_port


class Relay:
    """Forwards connections from `url` to a port on loopback, and records what the clients send in `sent`."""

    def __init__(self, target_port: int, source: str | None = None, bytes_per_second: int | None = None) -> None:
        self.port = reserve_port()
        self.url = f"http://127.0.0.1:{self.port}"
        self.sent = bytearray()
        self._target = ("127.0.0.1", target_port)
        self._source = (source or new_client_address(), 0)
        self._rate = bytes_per_second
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

    def _serve(self, client: socket.socket) -> None:
        with client, contextlib.suppress(OSError), socket.create_connection(self._target, None, self._source) as server:
            with self._lock:
                if self._is_cut:
                    return
                self._connections.add(client)
            responses = threading.Thread(target=_copy, args=(server, client, bytearray(), self._rate), daemon=True)
            responses.start()
            _copy(client, server, self.sent, self._rate)
            responses.join()
            with self._lock:
                self._connections.remove(client)


def _copy(source: socket.socket, sink: socket.socket, record: bytearray, bytes_per_second: int | None) -> None:
    with contextlib.suppress(OSError):
        sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        while data := source.recv(65536):
            record += data
            sink.sendall(data)
            if bytes_per_second:
                time.sleep(len(data) / bytes_per_second)
    _shut_down(source)
    _shut_down(sink)


def _shut_down(connection: socket.socket) -> None:
    with contextlib.suppress(OSError):
        connection.shutdown(socket.SHUT_RDWR)
