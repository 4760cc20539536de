"""Builders for one test's own contact centre: a division with its queues, agents and deployments."""

import contextlib
import re
import uuid
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Self

import httpx

from support.api import Api, Json
from support.sockets import EventSocket
from support.stack import Stack
from support.users import PASSWORD, User
from support.visitor import Visitor
from support.waiting import until, until_equal

# Offers ring for so long that a slow machine never lets one time out. Tests of the timeout move the clock.
ALERT_SECONDS = {"chat": 600, "message": 600, "email": 600, "social": 600, "workitem": 600}
# Documents of these kinds poll or retry. Each `Provider` deletes its own account.
RUNNING_KINDS = {
    *("campaigns", "webhooks", "triggers", "live-alert-rules", "report-alerts", "predictive-queues"),
    *("knowledge-websites", "crm-connectors", "case-systems", "carrier-accounts", "phone-systems"),
}


@dataclass
class Chat:
    """A conversation between a visitor and an agent, both without a browser."""

    id: str
    visitor: Visitor
    agent: User
    queue: str
    deployment: str
    agent_socket: EventSocket

    @property
    def path(self) -> str:
        return f"/conversations/{self.id}"

    def reply(self, text: str, **fields: Json) -> None:
        self.agent.api.post(f"{self.path}/messages", {"text": text, **fields})

    def add_note(self, text: str) -> Json:
        return self.agent.api.post(f"{self.path}/notes", {"text": text, "clientId": uuid.uuid4().hex})

    def send_file(self, name: str, content: bytes) -> str:
        """The visitor uploads a file and sends it. Returns the file's id."""
        file = self.visitor.store(name, content)
        self.visitor.say("", [file])
        return file


class Centre:
    """Builders take a display name, return an id that starts with the division, and pass other fields to the API.

    `url` selects an instance of the applications other than the stack's own.
    """

    def __init__(self, stack: Stack, origin: str, url: str | None = None) -> None:
        self.stack = stack
        self.origin = origin
        self.url = url or stack.url
        self.division = f"t{uuid.uuid4().hex[:8]}"
        self.admin = Api(self.url, stack.token("admin"))
        self.integration = Api(self.url, stack.token("integration", subject=self.division, divisions=[self.division]))
        self._cleanup = contextlib.ExitStack()
        stack.centre_count += 1
        if stack.is_shared:
            self.admin.http.event_hooks["response"].append(self._delete_later)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self._cleanup.close()

    def _delete_later(self, response: httpx.Response) -> None:
        """Deletes a new running document at the end, unless another still refers to it."""
        path = response.request.url.path.removeprefix("/api/v1")
        kind, _, id = path[1:].partition("/")
        if (response.request.method, response.status_code) == ("PUT", 201) and kind in RUNNING_KINDS and "/" not in id:
            self._cleanup.callback(self.stack.admin.request, "DELETE", path)

    def id(self, name: str) -> str:
        return f"{self.division}-{re.sub('[^a-z0-9]+', '-', name.lower()).strip('-')}"[:64]

    def create(self, kind: str, /, name: str, **fields: Json) -> str:
        """Creates or replaces a configuration document of any kind."""
        self.admin.put(f"/{kind}/{self.id(name)}", {"name": name, **fields})
        return self.id(name)

    def skill(self, name: str) -> str:
        return self.create("skills", name)

    def wrap_up_code(self, name: str) -> str:
        return self.create("wrap-up-codes", name)

    def queue(self, name: str = "Support", **fields: Json) -> str:
        return self.create("queues", name, **{"division": self.division, "alertSeconds": ALERT_SECONDS, **fields})

    def standard_response(self, name: str, text: str, **fields: Json) -> str:
        return self.create("standard-responses", name, text=text, division=self.division, **fields)

    def deployment(self, queue: str | None = None, name: str = "Shop", **fields: Json) -> str:
        """Creates a web deployment for the test's site, with one topic for `queue` unless `topics` are given."""
        defaults = {
            "division": self.division,
            "allowedOrigins": [self.origin],
            "topics": [{"id": "help", "label": "Help", "queue": queue}],
            "askName": False,
            "askEmail": False,
            # A visitor without a socket stays, however slow the machine is.
            "disconnectSeconds": 3600,
        }
        return self.create("web-deployments", name, **defaults | fields)

    def customer(self, name: str, **fields: Json) -> str:
        """Creates a customer. Identifiers are shared by all divisions: use `email` to make a unique address."""
        return str(self.integration.post("/customers", {"name": name, **fields})["id"])

    def email(self, name: str) -> str:
        return f"{name}@{self.division}.example"

    def user(self, name: str, roles: Sequence[str], **fields: Json) -> User:
        """An administrator appears in every later test's directory, so give it a name that no test searches for."""
        document = {"username": self.id(name), "password": PASSWORD, "roles": roles, "divisions": [self.division]}
        user = User(self.url, self.create("users", name, **document | fields), name)
        self.stack.users.append(user)
        self._cleanup.callback(self.stack.users.remove, user)
        return user

    def agent(self, name: str, *queues: str, roles: Sequence[str] = ("agent",), **fields: Json) -> User:
        """Creates an agent who is a member of the queues and off queue, and the user who signs in as that agent."""
        agent = self.create("agents", name, division=self.division, **fields)
        for queue in queues:
            self.admin.put(f"/queues/{queue}/members/{agent}", {})
        return self.user(name, roles)

    def visitor(self, deployment: str, **details: Json) -> Visitor:
        visitor = Visitor(self.url, self.origin, deployment, **details)
        self._cleanup.callback(visitor.disconnect)
        return visitor

    def connect(self, user: User) -> EventSocket:
        """Opens the desktop's socket for a user without a browser. An agent needs one to stay on queue."""
        socket = self._cleanup.enter_context(EventSocket(user.api, "/session/events"))
        socket.expect("ready")
        return socket

    def offers(self, agent: User) -> list[Json]:
        return list(agent.api.get(f"/agents/{agent.id}/offers")["items"])

    def accept(self, agent: User) -> str:
        """Waits for an offer, accepts it and returns the id of the conversation once it is connected."""
        offer = until(lambda: self.offers(agent), f"an offer to {agent.name}")[0]
        agent.api.post(f"/offers/{offer['offerId']}/accept")
        self.wait_for_state(offer["conversation"], "connected")
        return str(offer["conversation"])

    def chat(self, text: str = "Hello", name: str = "Ann Lee", **deployment_fields: Json) -> Chat:
        """Builds a queue, an agent and a deployment, and connects a visitor to the agent."""
        queue = self.queue(f"Queue of {name}")
        deployment = self.deployment(queue, f"Shop of {name}", **deployment_fields)
        agent = self.agent(name, queue)
        socket = self.connect(agent)
        agent.go_on_queue()
        visitor = self.visitor(deployment)
        visitor.say(text)
        return Chat(self.accept(agent), visitor, agent, queue, deployment, socket)

    def busy_agent(self, queue: str) -> User:
        """Keeps a queue staffed by an agent who takes no further chat."""
        own = self.queue("Busy")
        agent = self.agent("Bea Busy", own, utilization={"media": {"chat": {"maximum": 1}}})
        self.connect(agent)
        agent.go_on_queue()
        self.admin.post("/conversations", {"mediaType": "chat", "queue": own})
        self.accept(agent)
        self.admin.put(f"/queues/{queue}/members/{agent.id}", {})
        return agent

    def abandoned(self) -> str:
        """Creates a conversation that waits in a queue without agents and is abandoned. Returns its id."""
        conversation = self.admin.post("/conversations", {"mediaType": "chat", "queue": self.queue("Unstaffed")})["id"]
        self.wait_for_state(conversation, "waiting")
        self.admin.post(f"/conversations/{conversation}/abandon")
        return str(conversation)

    def conversation(self, conversation: str) -> Json:
        return self.admin.get(f"/conversations/{conversation}")

    def conversations(self, queue: str, count: int) -> list[str]:
        """Waits until the queue has had exactly `count` conversations and returns their ids, oldest first."""

        def read() -> list[Json]:
            return list(self.admin.get("/conversations", queue=queue)["items"])

        until_equal(lambda: len(read()), count)
        return [item["id"] for item in sorted(read(), key=lambda item: item["createdAt"])]

    def wait_for_state(self, conversation: str, state: str) -> None:
        until_equal(lambda: self.conversation(conversation)["state"], state)

    def offers_made(self, conversation: str) -> list[tuple[str, str]]:
        """Returns agent and state of every offer that was ever made for the conversation."""
        return [(segment["agent"], segment["state"]) for segment in self.conversation(conversation)["segments"]]

    def transcript(self, conversation: str) -> list[tuple[str, str]]:
        """Returns sender and text of the conversation's messages in the cluster, oldest first."""
        items = self.admin.get(f"/conversations/{conversation}/messages", limit=500)["items"]
        return [(item["from"], item["text"]) for item in reversed(items)]
