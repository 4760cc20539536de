"""The WebSockets of the desktop and the widget, without a browser."""

import contextlib
import json
import threading
from typing import Self

from websockets.exceptions import ConnectionClosed
from websockets.sync.client import connect
from websockets.typing import Origin

from support.api import Api, Json
from support.users import COOKIE
from support.waiting import TIMEOUT_SECONDS, until


class EventSocket:
    """Collects the server's frames in `frames` and answers pings. Uses the client's origin, cookie and address."""

    def __init__(self, api: Api, path: str) -> None:
        cookie = api.http.cookies.get(COOKIE)
        self._cleanup = contextlib.ExitStack()
        opening = connect(
            f"{api.url.replace('http', 'ws', 1)}/api/v1{path}",
            origin=Origin(api.http.headers["Origin"]),
            additional_headers={"Cookie": f"{COOKIE}={cookie}"} if cookie else {},
            source_address=(api.address, 0),
            proxy=None,
            open_timeout=TIMEOUT_SECONDS,
            ping_interval=None,
        )
        self._connection = self._cleanup.enter_context(opening)
        self.frames: list[Json] = []
        self._taken: set[int] = set()
        self._reader = threading.Thread(target=self._read, daemon=True)
        self._reader.start()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def _read(self) -> None:
        with contextlib.suppress(ConnectionClosed):
            for text in self._connection:
                frame = json.loads(text)
                if frame["type"] == "ping":
                    self.send("pong")
                else:
                    self.frames.append(frame)

    def send(self, kind: str, **fields: Json) -> None:
        self._connection.send(json.dumps({"type": kind, **fields}))

    def send_text(self, text: str) -> None:
        self._connection.send(text)

    def expect(self, kind: str, **fields: Json) -> Json:
        """Waits for a frame with this type and these fields that no earlier call has returned."""
        wanted = {"type": kind, **fields}

        def take() -> Json:
            is_open = self._reader.is_alive()
            for index, frame in enumerate(list(self.frames)):
                if index not in self._taken and wanted.items() <= frame.items():
                    self._taken.add(index)
                    return frame
            assert is_open, f"Closed with {self._connection.close_code} before {wanted}; received {self.frames}"
            return None

        return until(take, f"the frame {wanted}")

    def watch(self, *conversations: str) -> list[str]:
        """Asks for the events of these conversations and returns the ids that the server grants."""
        self.send("watch", conversations=conversations)
        return list(self.expect("watching")["conversations"])

    def events(self) -> list[Json]:
        return [frame["event"] for frame in self.frames if frame["type"] == "event"]

    def close_code(self) -> int | None:
        """Waits until the server closes the socket."""
        until(lambda: not self._reader.is_alive(), "the server to close the socket")
        return self._connection.close_code

    def close(self) -> None:
        self._cleanup.close()
