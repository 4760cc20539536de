"""Team chat through the API, and example requests for its routes."""

import uuid

from support.api import Json
from support.centre import Centre
from support.ports import reserve_port
from support.users import User


def colleagues(centre: Centre, *names: str) -> list[User]:
    return [centre.user(name, ["businessUser"]) for name in names]


class TeamChat:
    """The chat of two users, or a group if it has a name."""

    def __init__(self, creator: User, *others: User, name: str | None = None) -> None:
        body = {"members": [user.id for user in others]} | ({"name": name} if name else {})
        self.id = creator.api.post("/team-chats", body)["id"]
        self.path = f"/team-chats/{self.id}"
        self.page = f"/team/{self.id}"

    def send(self, user: User, text: str, **fields: Json) -> Json:
        return user.api.post(f"{self.path}/messages", {"clientId": uuid.uuid4().hex, "text": text, **fields})

    def upload(self, user: User, name: str = "note.txt", content: bytes = b"note") -> str:
        response = user.api.upload(f"{self.path}/files", name, content)
        assert response.is_success, response.text
        return str(response.json()["id"])

    def messages(self, user: User, **query: str | int) -> list[Json]:
        """Returns the newest page, oldest first."""
        return list(reversed(user.api.get(f"{self.path}/messages", **query)["items"]))

    def texts(self, user: User, **query: str | int) -> list[str]:
        return [message["text"] for message in self.messages(user, **query) if message["kind"] == "text"]

    def seat(self, user: User, tab: str = "a") -> str:
        """Returns the path of the user's peer in the video call."""
        return f"{self.path}/meeting/{self.peer(user, tab)}"

    def peer(self, user: User, tab: str = "a") -> str:
        return uuid.uuid5(uuid.NAMESPACE_URL, f"{self.id}/{user.id}/{tab}").hex


class TeamExamples:
    def __init__(self, centre: Centre) -> None:
        self._host, self._guest = colleagues(centre, "Team host", "Team guest")
        self._shared = self._group(self._host)
        # Relay servers belong to no division, so the browsers of other tests get this address too.
        self.documents = {"relay-servers": {"name": "Example", "url": f"stun:127.0.0.1:{reserve_port()}"}}

    def _group(self, user: User) -> tuple[str, dict[str, Json]]:
        """Creates a group with a message, a file and a video call. Returns the guest's peer and the paths' values."""
        chat = TeamChat(user, self._guest, name="Example")
        file = chat.upload(user)
        number = chat.send(user, "Hello", files=[file])["number"]
        for member in (user, self._guest):
            member.api.put(chat.seat(member), {})
        values = {"id": chat.id, "file": file, "number": number, "user": self._guest.id, "peer": chat.peer(user)}
        return chat.peer(self._guest), values

    def request(self, method: str, path: str, owner: User | None) -> dict[str, Json]:
        """Returns the arguments of `Api.request`."""
        other, values = self._group(owner) if owner else self._shared
        request = {"method": method, "path": path.format(**values)}
        if path.endswith("/files"):
            headers = {"Content-Type": "application/octet-stream"}
            return request | {"params": {"name": "note.txt"}, "content": b"note", "headers": headers}
        bodies = {
            "POST team-chats": {"members": [self._guest.id]},
            "PUT name": {"name": "Renamed"},
            "PUT read-mark": {"number": 1},
            "POST messages": {"clientId": "example", "text": "Hello"},
            "PUT {number}": {"text": "Edited"},
            "PUT {peer}": {},
            "POST signals": {"to": other, "content": "offer"},
        }
        return request | {"body": bodies.get(f"{method} {path.rpartition('/')[2]}")}
