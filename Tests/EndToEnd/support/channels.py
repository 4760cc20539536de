"""The common shape of every provider in tests, and an agent who serves one without a browser."""

import contextlib
import uuid
from dataclasses import dataclass, field

from support.api import Api
from support.json_server import JsonServer
from support.waiting import until, until_equal


@dataclass
class Sent:
    """A message that has reached a customer."""

    to: str
    text: str
    id: str = ""
    files: list[bytes] = field(default_factory=list)
    is_public: bool = False


class Provider(contextlib.ExitStack):
    """The customer's side of one channel account. It is a context manager; `connect` creates the account."""

    kind: str
    channel: str
    # The field that the contract replaces with a wrong value, if the provider checks credentials.
    credential: str | None = None
    # Whether `write(signed=False)` can call a webhook with a wrong signature, and returns the response.
    has_webhook = False
    receives_files = True
    # A part of the explanation with which the provider refuses the whole account inside `blocked`.
    block_reason: str | None = None
    # Whether Tandem downloads a customer's file, which the provider lacks while `file_fault` is "missing".
    fetches_files = False
    file_fault: str | None = None

    def __init__(self, centre, name="Account", fixed_port=None):
        super().__init__()
        self.fixed_port = fixed_port
        self.centre = centre
        self.name = name
        self.id = centre.id(name)
        self.outside = Api(centre.url)

    def settings(self):
        """Returns the account's own fields."""
        raise NotImplementedError

    def new_customer(self):
        """Returns a normalized address that no other test uses, because consents are global."""
        raise NotImplementedError

    def write(self, customer, text, *, id=None, image=None, signed=True):
        """The customer writes in one thread, with an optional PNG. The same number as `id` repeats a delivery."""
        raise NotImplementedError

    def sent(self):
        """Returns a `Sent` for each message that has reached a customer, oldest first."""
        raise NotImplementedError

    def failing(self, permanently=False):
        """Returns a context in which the provider is unavailable, or rejects every message for good."""
        raise NotImplementedError

    @contextlib.contextmanager
    def blocked(self):
        """Returns a context in which the provider refuses to send anything for this account."""
        self.fault = "blocked"
        try:
            yield
        finally:
            self.fault = None

    def alerts(self):
        """Returns the details of the account's open alerts."""
        items = self.centre.admin.get("/alerts")["items"]
        return [item["detail"] for item in items if item.get("link") == f"/admin{self.path}"]

    def wait_for_block(self, activity="sending"):
        def block():
            return [fault for fault in self.status()["faults"] if fault["blocked"] and fault["activity"] == activity]

        return until(block, "the block")[0]

    def connect(self, queue, routing=None, **fields):
        document = {"division": self.centre.division, "routing": {"queue": queue, **(routing or {})}}
        self.centre.create(self.kind, self.name, **document | self.settings() | fields)
        self.callback(self._disconnect)
        return self

    @property
    def path(self):
        return f"/channels/{self.kind}/{self.id}"

    def call_webhook(self, content, headers):
        return self.outside.request("POST", f"{self.path}/webhook", content=content, headers=headers)

    def texts(self, customer):
        return [message.text for message in self.sent() if message.to == customer and message.text]

    def status(self):
        items = self.centre.admin.get("/channel-status")["items"]
        return next(item for item in items if (item["account"]["kind"], item["account"]["id"]) == (self.kind, self.id))

    def _disconnect(self):
        """Deletes the account, so that it stops polling."""
        path = f"/{self.kind}/{self.id}"
        until(lambda: self.centre.admin.discard(path).status_code in (204, 404), "the account's deletion")


class StandIn(Provider):
    """A hosted provider's HTTP API on loopback. `respond` appends to `outbox`, and fails sends while `fault` is set."""

    def __enter__(self):
        super().__enter__()
        self.outbox = []
        self.fault = None
        self.server = JsonServer(self.fixed_port)
        self.server.respond = self.respond
        self.url = self.enter_context(self.server).url
        return self

    def respond(self, request):
        raise NotImplementedError

    def sent(self):
        return list(self.outbox)

    @contextlib.contextmanager
    def failing(self, permanently=False):
        self.fault = "rejected" if permanently else "unavailable"
        try:
            yield
        finally:
            self.fault = None


class ChannelAgent:
    """An agent who is on queue, and works on the conversation that was accepted last."""

    def __init__(self, centre, *queues, name="Ann Lee", **fields):
        self.centre = centre
        self.user = centre.agent(name, *queues, **fields)
        centre.connect(self.user)
        self.user.go_on_queue()
        self.conversation = None

    @property
    def path(self):
        return f"/conversations/{self.conversation}"

    def accept(self):
        self.conversation = self.centre.accept(self.user)
        until(self._has_message, "the customer's message")
        return self.conversation

    def _has_message(self):
        # The cluster can offer a conversation before the applications have stored its account.
        response = self.user.api.request("GET", f"{self.path}/channel")
        return response.status_code != 404 and response.raise_for_status().json()["received"]

    def try_reply(self, text, files=(), **options):
        body = {"clientId": uuid.uuid4().hex, "text": text, "files": list(files), "options": options}
        return self.user.api.request("POST", f"{self.path}/replies", body)

    def reply(self, text, files=(), **options):
        """Returns the message's number."""
        response = self.try_reply(text, files, **options)
        assert response.status_code == 201, response.text
        return response.json()["number"]

    def upload(self, name, content):
        return self.user.api.upload(f"{self.path}/files", name, content).json()["id"]

    def messages(self):
        return self.user.api.get(f"{self.path}/messages", limit=500)["items"][::-1]

    def delivery(self, number):
        return self.messages()[number - 1]["delivery"]

    def expect_delivery(self, number, *states):
        until_equal(lambda: (delivery := self.delivery(number))["state"] in states or delivery, True)
        return self.delivery(number)

    def channel(self):
        return self.user.api.get(f"{self.path}/channel")

    def end(self):
        self.user.api.post(f"{self.path}/end")
        self.centre.wait_for_state(self.conversation, "ended")
