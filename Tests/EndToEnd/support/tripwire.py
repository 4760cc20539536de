"""A relay to a node that interrupts its client at chosen requests."""

import contextlib
import re
import socket
import threading
from collections.abc import Callable

from support.relay import Relay


class Tripwire(Relay):
    """Asks `trips` about each request, with "before" ahead of forwarding it and with "after" once the node responds.

    If that returns true, the request or its response is dropped. A request is given as its first line and its body.
    """

    def __init__(self, target_port: int) -> None:
        super().__init__(target_port)
        self.trips: Callable[[str, str], bool] = lambda *_: False

    def _serve(self, client: socket.socket) -> None:
        unanswered: list[str] = []
        with client, contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", self._target)) as node:
            threading.Thread(target=self._respond, args=(node, client, unanswered), daemon=True).start()
            with client.makefile("rb") as reader:
                while head := reader.readline():
                    while (line := reader.readline()).strip():
                        head += line
                    length = re.search(rb"(?i)content-length: (\d+)", head)
                    body = reader.read(int(length[1])) if length else b""
                    request = (head.splitlines()[0] + body).decode()
                    if self.trips("before", request):
                        break
                    unanswered.append(request)
                    node.sendall(head + b"\r\n" + body)
            node.shutdown(socket.SHUT_RDWR)

    def _respond(self, node: socket.socket, client: socket.socket, unanswered: list[str]) -> None:
        with contextlib.suppress(OSError):
            client.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while (data := node.recv(65536)) and not (unanswered and self.trips("after", unanswered.pop())):
                client.sendall(data)
            client.shutdown(socket.SHUT_RDWR)
