"""The network connections of one simulated person."""

import asyncio
import json
import uuid
from collections.abc import AsyncIterator, Awaitable, Callable

import aiohttp

from chat.ledger import Ledger
from support.api import Json
from support.ports import new_client_address
from support.waiting import TIMEOUT_SECONDS

ATTEMPTS = 10


def _session(address: str, headers: dict[str, str]) -> aiohttp.ClientSession:
    return aiohttp.ClientSession(
        headers=headers,
        connector=aiohttp.TCPConnector(local_addr=(address, 0), keepalive_timeout=300),
        timeout=aiohttp.ClientTimeout(sock_connect=TIMEOUT_SECONDS, sock_read=TIMEOUT_SECONDS),
    )


class Client:
    """Has a source address of its own and, like a browser, keeps its connections open."""

    def __init__(self, url: str, headers: dict[str, str], ledger: Ledger) -> None:
        self._base = f"{url}/api/v1"
        self._ledger = ledger
        address = new_client_address()
        self.session = _session(address, headers)
        # A browser opens a new connection for a WebSocket.
        self._socket_session = _session(address, headers)

    async def close(self) -> None:
        await self.session.close()
        await self._socket_session.close()

    async def call(self, method: str, path: str, body: Json = None) -> Json:
        """Makes a request, and repeats it with the same key after a lost connection, 503 or 504."""
        headers = {"Idempotency-Key": uuid.uuid4().hex} if method == "POST" else {}
        for attempt in range(ATTEMPTS):
            try:
                async with self.session.request(method, self._base + path, json=body, headers=headers) as response:
                    content = await response.read()
                if response.ok:
                    return json.loads(content) if content else None
                failure = f"{response.status} {content.decode()}"
                if response.status not in (503, 504):
                    break
            except aiohttp.ClientConnectionError as error:
                failure = repr(error)
            self._ledger.repeated_requests += 1
            await asyncio.sleep(0.2 * attempt)
        raise RuntimeError(f"{method} {path}: {failure}")

    async def open_socket(self, path: str) -> aiohttp.ClientWebSocketResponse:
        return await self._socket_session.ws_connect(self._base + path)

    async def open_stream(self, topics: str) -> aiohttp.ClientResponse:
        return await self.session.get(f"{self._base}/events", params={"topics": topics}, raise_for_status=True)


async def frames(socket: aiohttp.ClientWebSocketResponse) -> AsyncIterator[Json]:
    """Yields the frames of a WebSocket and answers its pings. No socket may close during a run."""
    async for message in socket:
        frame = message.json()
        if frame["type"] == "ping":
            await socket.send_json({"type": "pong"})
        else:
            yield frame
    raise RuntimeError(f"The server closed a WebSocket with code {socket.close_code}")


async def events(stream: aiohttp.ClientResponse) -> AsyncIterator[Json]:
    """Yields the data of server-sent events. No stream may end during a run."""
    async for line in stream.content:
        if line.startswith(b"data:"):
            yield json.loads(line[5:])
    raise RuntimeError("A node closed an event stream")


class Refresher:
    """Runs `load` after each trigger, one at a time. Triggers that arrive during a load cause one more."""

    def __init__(self, load: Callable[[], Awaitable[object]], tasks: asyncio.TaskGroup) -> None:
        self._load = load
        self._tasks = tasks
        self._is_stale = False
        self._is_loading = False

    def trigger(self) -> None:
        self._is_stale = True
        if not self._is_loading:
            self._is_loading = True
            self._tasks.create_task(self._run())

    async def _run(self) -> None:
        while self._is_stale:
            self._is_stale = False
            await self._load()
        self._is_loading = False
