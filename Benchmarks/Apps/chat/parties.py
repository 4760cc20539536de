"""The customers and agents of the benchmark. Through the applications they follow the real clients' protocol."""

import asyncio
import contextlib
import uuid
from collections.abc import Coroutine
from dataclasses import dataclass
from typing import Protocol, Self

from chat.client import Client, Refresher, events, frames
from chat.ledger import Direction, Ledger, Route
from support.api import Json

MESSAGE_POSTED = "com.tandem.conversation.messagePosted.v1"


class Run:
    """The tasks and connections of one run. The failure of any task ends the run."""

    def __init__(self) -> None:
        self.ledger = Ledger()
        self.tasks = asyncio.TaskGroup()
        self._resources = contextlib.AsyncExitStack()
        self._listeners: list[asyncio.Task[None]] = []

    async def __aenter__(self) -> Self:
        await self.tasks.__aenter__()
        return self

    async def __aexit__(self, *error: Json) -> None:
        for listener in self._listeners:
            listener.cancel()
        async with self._resources:
            await self.tasks.__aexit__(*error)

    def client(self, url: str, headers: dict[str, str]) -> Client:
        client = Client(url, headers, self.ledger)
        self._resources.push_async_callback(client.close)
        return client

    def listen(self, listener: Coroutine[None, None, None]) -> None:
        """Starts a task that lasts until the run ends."""
        self._listeners.append(self.tasks.create_task(listener))


class Party(Protocol):
    """One end of one conversation."""

    async def start_typing(self) -> None: ...

    async def send(self) -> object: ...


@dataclass
class Conversation:
    customer: Party
    agent: Party


class Widget:
    """A customer's open widget."""

    def __init__(self, run: Run, url: str, origin: str) -> None:
        self._run = run
        self._client = run.client(url, {"Origin": origin})
        self._after = ""
        self._messages = Refresher(self._load_messages, run.tasks)
        self._status = Refresher(lambda: self._client.call("GET", "/widget/status"), run.tasks)

    async def open(self, deployment: str) -> None:
        token = (await self._client.call("POST", f"/widget/deployments/{deployment}/sessions", {}))["token"]
        self._socket = await self._client.open_socket("/widget/events")
        self._client.session.headers["Authorization"] = f"Bearer {token}"
        await self._socket.send_json({"type": "hello", "token": token})
        self._run.listen(self._listen())

    async def start_typing(self) -> None:
        await self._socket.send_json({"type": "typing"})

    async def send(self) -> str:
        """Sends a message and returns the id of the conversation."""
        body = {"clientId": uuid.uuid4().hex, "text": self._run.ledger.send("apps", "to_agent")}
        return str((await self._client.call("POST", "/widget/messages", body))["id"]).rpartition(":")[0]

    async def _listen(self) -> None:
        async for frame in frames(self._socket):
            if frame["type"] in ("ready", "messages"):
                self._messages.trigger()
            if frame["type"] in ("ready", "status"):
                self._status.trigger()

    async def _load_messages(self) -> None:
        for message in (await self._client.call("GET", f"/widget/messages{self._after}"))["items"]:
            self._after = f"?after={message['id']}"
            if self._run.ledger.receive(message["text"], "to_customer"):
                self._run.tasks.create_task(self._client.call("PUT", "/widget/read-mark", {"message": message["id"]}))


class Transcript:
    """One end of a conversation that uses the cluster's message routes. `incoming` is the direction it receives."""

    def __init__(self, run: Run, client: Client, conversation: str, route: Route, incoming: Direction) -> None:
        self.messages = Refresher(self._load, run.tasks)
        self._run = run
        self._client = client
        self._path = f"/conversations/{conversation}"
        self._route = route
        self._incoming = incoming
        self._after = 0

    async def start_typing(self) -> None:
        """The cluster has no typing indicator."""

    async def send(self) -> None:
        is_agent = self._incoming == "to_agent"
        text = self._run.ledger.send(self._route, "to_customer" if is_agent else "to_agent")
        body = {"from": "agent" if is_agent else "customer", "text": text}
        await self._client.call("POST", f"{self._path}/messages", body)

    def mark_read(self, number: int) -> None:
        """The cluster has no read marks."""

    async def _load(self) -> None:
        page = await self._client.call("GET", f"{self._path}/messages?after={self._after}")
        for message in reversed(page["items"]):
            self._after = message["number"]
            if self._run.ledger.receive(message["text"], self._incoming):
                self.mark_read(message["number"])


class Desktop:
    """An agent's open desktop."""

    def __init__(self, run: Run, client: Client) -> None:
        self.run = run
        self.client = client
        self._threads: dict[str, DesktopThread] = {}
        self._is_ready = asyncio.Event()

    async def open(self) -> None:
        self.socket = await self.client.open_socket("/session/events")
        self.run.listen(self._listen())
        await self._is_ready.wait()

    async def watch(self, conversations: list[str]) -> dict[str, "DesktopThread"]:
        self._threads = {id: DesktopThread(self, id) for id in conversations}
        await self.socket.send_json({"type": "watch", "conversations": conversations})
        return self._threads

    async def _listen(self) -> None:
        async for frame in frames(self.socket):
            if frame["type"] in ("ready", "reset", "watching"):
                self._is_ready.set()
                for thread in self._threads.values():
                    thread.messages.trigger()
            elif frame["type"] == "read":
                self._threads[frame["conversation"]].read_marks.trigger()
            elif frame["type"] == "event" and (conversation := posted_in(frame["event"])):
                self._threads[conversation].messages.trigger()


class DesktopThread(Transcript):
    """One of the conversations on a desktop."""

    def __init__(self, desktop: Desktop, conversation: str) -> None:
        super().__init__(desktop.run, desktop.client, conversation, "apps", "to_agent")
        self.read_marks = Refresher(lambda: self._client.call("GET", f"{self._path}/read-marks"), self._run.tasks)
        self._socket = desktop.socket
        self._conversation = conversation

    async def start_typing(self) -> None:
        await self._socket.send_json({"type": "typing", "conversation": self._conversation})

    def mark_read(self, number: int) -> None:
        self._run.tasks.create_task(self._client.call("PUT", f"{self._path}/read-marks", {"number": number}))


def posted_in(event: Json) -> str | None:
    """Returns the id of the conversation if the event announces a message."""
    return str(event["subject"]).removeprefix("conversation/") if event.get("type") == MESSAGE_POSTED else None


async def follow(run: Run, client: Client, topics: list[str], transcripts: dict[str, Transcript]) -> None:
    """Opens an event stream at a node and reads a transcript whenever the stream announces a message in it."""
    stream = await client.open_stream(",".join(topics + [f"conversation:{id}" for id in transcripts]))

    async def listen() -> None:
        async for event in events(stream):
            if conversation := posted_in(event):
                transcripts[conversation].messages.trigger()

    run.listen(listen())
