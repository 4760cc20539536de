"""A web site's visitor who uses the widget's API, without a browser."""

import uuid
from collections.abc import Sequence

import httpx

from support.api import Api, Json
from support.sockets import EventSocket


def message(text: str, files: Sequence[str] = ()) -> Json:
    """Returns the body of POST /widget/messages, with a new client id."""
    return {"clientId": uuid.uuid4().hex, "text": text, **({"files": files} if files else {})}


class Visitor:
    """Starts a widget session. `details` are `topic`, `name`, `email`, `page`, `timeZone` and `attributes`."""

    def __init__(self, url: str, origin: str, deployment: str, **details: Json) -> None:
        self.api = Api(url, origin=origin)
        self.token: str = self.api.post(f"/widget/deployments/{deployment}/sessions", details)["token"]
        self.api.use_token(self.token)
        self._sockets: list[EventSocket] = []

    def say(self, text: str, files: Sequence[str] = ()) -> str:
        """Sends a message and returns the id of its conversation."""
        return str(self.api.post("/widget/messages", message(text, files))["id"]).rpartition(":")[0]

    def status(self) -> Json:
        return self.api.get("/widget/status")

    def messages(self) -> list[Json]:
        return list(self.api.get("/widget/messages")["items"])

    def texts(self) -> list[str]:
        return [item["text"] for item in self.messages()]

    def upload(self, name: str, content: bytes) -> httpx.Response:
        return self.api.upload("/widget/files", name, content)

    def store(self, name: str, content: bytes) -> str:
        """Uploads a file that must be accepted, and returns its id."""
        return str(self.api.call("POST", "/widget/files", params={"name": name}, content=content)["id"])

    def connect(self, **hello: Json) -> EventSocket:
        """Opens the widget's socket and waits until it is live."""
        socket = EventSocket(self.api, "/widget/events")
        self._sockets.append(socket)
        socket.send("hello", token=self.token, **hello)
        socket.expect("ready")
        return socket

    def disconnect(self) -> None:
        for socket in self._sockets:
            socket.close()
