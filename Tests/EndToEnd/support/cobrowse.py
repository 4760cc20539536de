"""Co-browse through the API, for a side that has no browser."""

import json
import uuid

from support.api import Api, Json
from support.centre import Centre, Chat
from support.users import User

CLIENT_ID = "a-secret-of-the-browser"


def voice_conversation(centre: Centre, agent: User, queue: str) -> str:
    """Connects a voice conversation without audio to an agent who is on queue."""
    centre.admin.post("/conversations", {"mediaType": "voice", "queue": queue})
    return centre.accept(agent)


def voice_queue(centre: Centre) -> str:
    return centre.queue("Calls", mediaTypes=["voice"], alertSeconds={"voice": 600})


def agent_in_call(centre: Centre, name: str = "Val") -> tuple[User, str]:
    """Returns a new agent without a browser, and the id of the agent's voice conversation."""
    queue = voice_queue(centre)
    agent = centre.agent(name, queue)
    centre.connect(agent)
    agent.go_on_queue()
    return agent, voice_conversation(centre, agent, queue)


def session_of(agent: User, conversation: str) -> Json:
    return agent.api.get(f"/conversations/{conversation}/cobrowse")["session"]


def page_of(*nodes: Json, **body: Json) -> Json:
    """Returns the content of a snapshot. The nodes are the body's children, unless `body` names others."""
    view = {"address": "https://shop.example/", "root": 1, "size": [800, 600], "scroll": [0, 0], "dark": False}
    body = {"id": 2, "tag": "body", "children": [node["id"] for node in nodes]} | body
    return {"view": view, "nodes": [{"id": 1, "tag": "html", "children": [2]}, body, *nodes]}


class SharingCustomer:
    """Accepts the open request of a conversation, and sends whatever frames a test likes."""

    def __init__(self, visitor_api: Api, url: str | None = None) -> None:
        self.id = visitor_api.get("/widget/cobrowse-request")["session"]
        self.answer = {"session": self.id, "accepted": True, "clientId": CLIENT_ID}
        self.token = visitor_api.put("/widget/cobrowse-request", self.answer)["token"]
        self.api = Api(url or visitor_api.url, self.token, visitor_api.http.headers["Origin"])
        self.path = f"/cobrowse-sessions/{self.id}"

    @staticmethod
    def snapshot(content: Json) -> Json:
        return {"page": uuid.uuid4().hex, "sequence": 1, "snapshot": True, "content": json.dumps(content)}

    def show(self, content: Json) -> None:
        self.api.post("/widget/cobrowse/frames", self.snapshot(content))


def share(chat: Chat, url: str | None = None) -> SharingCustomer:
    chat.agent.api.post(f"{chat.path}/cobrowse")
    return SharingCustomer(chat.visitor.api, url)


class CoBrowseExamples:
    """Requests for the tests of the OpenAPI document. They are about a shared page in the chat."""

    def __init__(self, centre: Centre, chat: Chat) -> None:
        self._centre, self._chat = centre, chat
        self._customer = share(chat)

    def covers(self, path: str) -> bool:
        return "cobrowse" in path

    def request(self, method: str, path: str, has_body: bool) -> Json:
        chat = self._chat
        if session_of(chat.agent, chat.id)["state"] == "ended":
            self._customer = share(chat)
        customer = self._customer
        ids = {"conversations": chat.id, "cobrowse-sessions": customer.id, "widget": chat.deployment}
        request: Json = {"method": method, "path": path.format(id=ids[path.split("/")[1]])}
        if path.split("/")[1:3] == ["widget", "cobrowse"]:
            request["headers"] = {"Authorization": f"Bearer {customer.token}"}
        if path.endswith("/cobrowse-keys"):
            agent, call = agent_in_call(self._centre, uuid.uuid4().hex)
            key = agent.api.post(f"/conversations/{call}/cobrowse")["key"]
            return request | {"body": {"key": key, "clientId": CLIENT_ID}}
        bodies = {
            "/cobrowse-sessions/{id}/commands": {"type": "clear", "page": "1"},
            "/cobrowse-sessions/{id}/control": {"wanted": True},
            "/cobrowse-sessions/{id}/pointer": {"x": 1, "y": 1},
            "/widget/cobrowse-request": customer.answer,
            "/widget/cobrowse/control": {"granted": False},
            "/widget/cobrowse/frames": customer.snapshot(page_of()),
        }
        return request | {"body": bodies[path]} if has_body else request
