"""A receiver of webhooks on a loopback port of its own."""

import base64
import contextlib
import json
import os
import threading
from collections.abc import Callable
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Self

from support.api import Json
from support.centre import Centre
from support.feed import wait_for_consumers
from support.ports import reserve_port
from support.waiting import until


def new_secret() -> str:
    return "whsec_" + base64.b64encode(os.urandom(32)).decode()


@dataclass
class Request:
    path: str
    headers: dict[str, str]
    body: bytes

    @property
    def event(self) -> Json:
        return json.loads(self.body)

    @property
    def name(self) -> str:
        return str(self.event["type"]).removeprefix("com.tandem.").removesuffix(".v1")


@dataclass
class Reply:
    status: int = 200
    body: bytes = b""
    headers: dict[str, str] = field(default_factory=dict)


class Server(ThreadingHTTPServer):
    request_queue_size = 128


class Receiver:
    """Records requests, and replies with what `respond` returns. Deletes the webhooks that point to it when it ends."""

    def __init__(self, centre: Centre) -> None:
        port = reserve_port()
        self.url = f"http://127.0.0.1:{port}/events"
        self.secret = new_secret()
        self.requests: list[Request] = []
        self.respond: Callable[[Request], Reply] = lambda _: Reply()
        self._centre = centre
        receiver = self

        class Handler(BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def handle(self) -> None:
                with contextlib.suppress(ConnectionError):
                    super().handle()

            def do_POST(self) -> None:
                request = Request(self.path, dict(self.headers), self.rfile.read(int(self.headers["Content-Length"])))
                respond = receiver.respond
                receiver.requests.append(request)
                reply = respond(request)
                self.send_response_only(reply.status)
                for name, value in {**reply.headers, "Content-Length": str(len(reply.body))}.items():
                    self.send_header(name, value)
                self.end_headers()
                self.wfile.write(reply.body)

        self._server = Server(("127.0.0.1", port), Handler)

    def __enter__(self) -> Self:
        wait_for_consumers(self._centre.admin)
        threading.Thread(target=self._server.serve_forever, args=(0.05,), daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        try:
            for webhook in self._centre.admin.get("/webhooks", q=self.url)["items"]:
                self._centre.admin.delete(f"/webhooks/{webhook['id']}")
        finally:
            self._server.shutdown()
            self._server.server_close()

    def document(self, **fields: Json) -> Json:
        defaults = {"name": "CRM", "url": self.url, "secret": self.secret, "division": self._centre.division}
        return defaults | {"eventTypes": ["conversation.waiting", "conversation.ended"]} | fields

    def subscribe(self, **fields: Json) -> str:
        """Creates or replaces a webhook for the centre's division, and returns its path."""
        return "/webhooks/" + self._centre.create("webhooks", **self.document(**fields))

    def wait_for(self, count: int) -> list[Request]:
        until(lambda: len(self.requests) >= count, f"{count} requests")
        return list(self.requests)

    def names(self, conversation: str) -> list[str]:
        return [request.name for request in self.requests if request.event["subject"] == f"conversation/{conversation}"]
