"""A browser tab without a browser: it replays recorded actions."""

import asyncio
import contextlib
import gzip
import random
import re
import time
import uuid
from collections import Counter
from collections.abc import Callable

import aiohttp

from centre.recording import OPEN_SOCKET, PLACEHOLDER, SEND_FRAME, Action, Ids, fill
from centre.settings import SECONDS
from figures import progress
from raw_http import RawClient
from support.ports import new_client_address

# The pauses before each attempt, and the limits, are those of web/src/shared/api/request.ts.
ATTEMPT_PAUSES = (0, 0.3, 0.8, 2, 4)
LONGEST_PAUSE = 5
REQUEST_SECONDS = 20
SIGN_IN_SECONDS = 180
FAILURES_SHOWN = 10
NO_RESPONSE = 0
REFUSALS = (NO_RESPONSE, 429, 502, 503, 504)

# The frames that a new socket needs again.
GREETING = re.compile(r'\{"type":"(hello|push|watch|refresh(?=.*"(?:agent|status)"))"')
OPENING = re.compile(r'\{"type":"(hello|push|pong)"')
COOKIE = re.compile(rb"set-cookie: ([^;]+)", re.IGNORECASE)
RETRY_AFTER = re.compile(rb"retry-after: (\d+)", re.IGNORECASE)


class GaveUp(Exception):
    """A request has failed in every attempt."""


class Refused(GaveUp):
    """The last attempt met an overloaded server."""


class Network:
    """A source address and its HTTP connections, for pages of one origin."""

    def __init__(self, url: str, origin: str) -> None:
        self.url = url
        self.origin = origin
        self.address = new_client_address()
        self.http = RawClient(url, {"Origin": origin, "Accept-Encoding": "gzip"}, self.address)


class Tab:
    """Adds its requests, refusals and lost sockets to `tally`. `listeners` receive every response and frame."""

    def __init__(self, network: Network, ids: Ids, tally: Counter[str], tasks: asyncio.TaskGroup) -> None:
        self.ids = ids
        self.credentials: dict[str, str] = {}
        self.listeners: list[Callable[[str], None]] = []
        self.is_ready = asyncio.Event()
        self._network = network
        self._tally = tally
        self._tasks = tasks
        self._socket: aiohttp.ClientWebSocketResponse | None = None
        self._greetings: dict[str, str] = {}
        self._has_news = asyncio.Event()
        self._background: dict[str, asyncio.Task[None]] = {}

    async def play(self, actions: list[Action], counter: str = "requests") -> None:
        for action in actions:
            # An id can come in a frame that is still on its way.
            while set(PLACEHOLDER.findall(action.path + action.body)) - {"random", *self.ids}:
                self._has_news.clear()
                await self._has_news.wait()
            if action.method == SEND_FRAME:
                # A page has nothing else to send before it is connected.
                if not OPENING.match(action.body):
                    await self.is_ready.wait()
                await self._send(fill(action.body, self.ids))
            elif action.method != OPEN_SOCKET:
                await self._request(action, counter)
            elif "socket" not in self._background:
                self._background["socket"] = self._tasks.create_task(self._stay_connected(action.path))

    def start_polling(self, actions: list[Action], counter: str) -> None:
        """Repeats the actions of SECONDS at their recorded times, from a random point."""
        if actions:
            self._background["polls"] = self._tasks.create_task(self._poll(actions, counter))

    def close(self) -> None:
        """Ends the polls and closes the socket and idle connections. The tab can be used again."""
        while self._background:
            self._background.popitem()[1].cancel()
        self.is_ready.clear()
        self._socket = None
        self._greetings.clear()
        self._network.http.close()

    async def _poll(self, actions: list[Action], counter: str) -> None:
        began = time.monotonic()
        period = began - random.uniform(0, SECONDS)
        while True:
            for action in actions:
                due = period + action.seconds
                # Like a page, the tab does not make up for polls that it missed while a response was late.
                if due >= max(began, time.monotonic() - LONGEST_PAUSE):
                    await asyncio.sleep(due - time.monotonic())
                    with contextlib.suppress(GaveUp):
                        await self.play([action], counter)
            period += SECONDS

    async def _request(self, action: Action, counter: str) -> None:
        path, body = fill(action.path, self.ids), fill(action.body, self.ids)
        if action.has_preflight:
            await self._attempt("OPTIONS", path, "", {"Access-Control-Request-Method": action.method})
        fields = self.credentials | ({"Idempotency-Key": uuid.uuid4().hex} if action.has_key else {})
        requested = 0
        for pause in ATTEMPT_PAUSES:
            if pause:
                await asyncio.sleep(max(pause, min(requested, LONGEST_PAUSE) * random.uniform(1, 1.5)))
            status, head, content = await self._attempt(action.method, path, body, fields)
            self._tally[counter] += 1
            self._tally[f"{counter}.bytes"] += len(content)
            if 200 <= status < 300 or status == action.status:
                if cookie := COOKIE.search(head):
                    self.credentials["Cookie"] = cookie[1].decode()
                self._publish((gzip.decompress(content) if content.startswith(b"\x1f\x8b") else content).decode())
                return
            if self._tally["refused"] + self._tally["rejected"] < FAILURES_SHOWN:
                progress(f"{action.method} {path}: {status} {content[:300]!r}")
            if status in REFUSALS:
                self._tally["refused"] += 1
            else:
                # The replay can be ahead of an event that the real page waited for.
                self._tally["rejected"] += 1
                fields |= {"Idempotency-Key": uuid.uuid4().hex} if action.has_key else {}
            requested = int(seconds[1]) if (seconds := RETRY_AFTER.search(head)) else 0
        failure = Refused if status in REFUSALS else GaveUp
        raise failure(f"{action.method} {path}: {status} {content[:300]!r}")

    async def _attempt(self, method: str, path: str, body: str, fields: dict[str, str]) -> tuple[int, bytes, bytes]:
        lines = "".join(f"{name}: {value}\r\n" for name, value in fields.items())
        try:
            async with asyncio.timeout(SIGN_IN_SECONDS if (method, path) == ("POST", "/session") else REQUEST_SECONDS):
                return await self._network.http.exchange(method, path, body, lines)
        except (TimeoutError, ConnectionError, asyncio.IncompleteReadError):
            return NO_RESPONSE, b"", b""

    async def _send(self, frame: str) -> None:
        if greeting := GREETING.match(frame):
            self._greetings[greeting[1]] = frame
        if self._socket is not None:
            with contextlib.suppress(ConnectionError):
                await self._socket.send_str(frame)
                self._tally["sent_frames"] += 1

    async def _stay_connected(self, path: str) -> None:
        connector = aiohttp.TCPConnector(local_addr=(self._network.address, 0))
        url = f"{self._network.url}/api/v1{path}"
        async with aiohttp.ClientSession(connector=connector, headers=self.credentials) as session:
            while True:
                with contextlib.suppress(aiohttp.ClientError, TimeoutError):
                    async with session.ws_connect(url, origin=self._network.origin) as socket:
                        await self._listen(socket)
                self.is_ready.clear()
                self._tally["lost_sockets"] += 1
                await asyncio.sleep(random.uniform(0, LONGEST_PAUSE))

    async def _listen(self, socket: aiohttp.ClientWebSocketResponse) -> None:
        self._socket = socket
        for greeting in list(self._greetings.values()):
            await self._send(greeting)
        while (frame := await socket.receive()).type == aiohttp.WSMsgType.TEXT:
            if frame.data == '{"type":"ping"}':
                await self._send('{"type":"pong"}')
                continue
            if '"type":"ready"' in frame.data:
                self.is_ready.set()
            self._publish(frame.data)

    def _publish(self, text: str) -> None:
        for listener in self.listeners:
            listener(text)
        self._has_news.set()
