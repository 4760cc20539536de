"""Agents without the optional permissions, and a customer who returns on several channels."""

import uuid

from support.api import Json
from support.centre import Centre, Chat
from support.flow_runs import new_phone
from support.users import User
from support.waiting import until

OPTIONAL = ["conversations.history", "conversations.search", "conversations.share", "customers.edit"]


def basic_role(centre: Centre, *added: str) -> str:
    """Returns a role like the agent of an upgraded installation, with some of the optional permissions."""
    listed = centre.admin.get("/permissions", limit=500)["items"]
    fixed = [each["id"] for each in listed if "agent" in each["roles"] and "agent" not in each["optionalRoles"]]
    name = f"Basic {uuid.uuid4().hex[:8]}"
    return centre.create("roles", name, clusterRoles=["agent"], permissions=[*fixed, *added])


def basic_agent(centre: Centre, name: str, *queues: str, adding: tuple[str, ...] = ()) -> User:
    return centre.agent(name, *queues, roles=[basic_role(centre, *adding)])


def ready(centre: Centre, agent: User) -> User:
    centre.connect(agent)
    agent.go_on_queue()
    return agent


def note(text: str) -> Json:
    return {"text": text, "clientId": uuid.uuid4().hex}


class Regular:
    """A known customer of the centre's division."""

    def __init__(self, centre: Centre, name: str = "Maya Chen", **fields: Json) -> None:
        self.centre = centre
        self.email = centre.email(name.split(maxsplit=1)[0].lower())
        self.phone = new_phone()
        self.id = centre.customer(name, emails=[self.email], phones=[self.phone], **fields)
        self.path = f"/customers/{self.id}"
        until(lambda: centre.admin.get("/customers", email=self.email)["items"], "the address to be known")
        until(lambda: centre.admin.get("/customers", phone=self.phone)["items"], "the number to be known")

    def contact(self, queue: str, *texts: str, media: str = "chat", **fields: Json) -> str:
        """Starts a conversation with a verified link, and returns its id."""
        contact = {"phone": self.phone} if media == "voice" else {"email": self.email}
        body = {"mediaType": media, "queue": queue, "customer": contact, **fields}
        conversation = str(self.centre.admin.post("/conversations", body)["id"])
        for text in texts:
            self.centre.admin.post(f"/conversations/{conversation}/messages", {"from": "customer", "text": text})
        return conversation

    def in_journey(self) -> set[str]:
        events = self.centre.admin.get(f"{self.path}/journey", limit=500)["items"]
        return {event["conversation"] for event in events if "conversation" in event}


def finish(centre: Centre, agent: User, conversation: str, code: str, notes: str) -> None:
    """Ends a conversation in a queue with after-contact work, and wraps it up."""
    agent.api.post(f"/conversations/{conversation}/end")
    centre.wait_for_state(conversation, "ended")
    segment = centre.conversation(conversation)["segments"][-1]["id"]
    agent.api.post(f"/segments/{segment}/wrap-up", {"code": code, "notes": notes})


class HistoryExamples:
    """Example requests for customers' notes, shares and role options."""

    def __init__(self, centre: Centre, chat: Chat) -> None:
        self.centre = centre
        self.customer = centre.customer("Annotated")
        self.chat = chat
        chat.agent.api.put(f"{chat.path}/customer", {"customer": self.customer})

    @staticmethod
    def covers(path: str) -> bool:
        below = ("/conversations/{id}/customer-notes", "/conversations/{id}/shares", "/customers/{id}/notes")
        return path.startswith((*below, "/role-options/"))

    def request(self, method: str, path: str) -> dict[str, Json]:
        if path.startswith("/role-options/"):
            # These are the defaults, so the other tests of the stack notice nothing.
            body = {"permissions": OPTIONAL}
            self.centre.admin.put("/role-options/agent", body)
            return {"method": method, "path": path.format(id="agent")} | ({"body": body} if method == "PUT" else {})
        added = (
            self.chat.agent.api.post(f"{self.chat.path}/customer-notes", note("Example")) if "noteId" in path else {}
        )
        id = self.customer if path.startswith("/customers") else self.chat.id
        request = {"method": method, "path": path.format(id=id, noteId=added.get("id"), userId="sam")}
        return request | ({"body": note("Example")} if method == "POST" else {})
