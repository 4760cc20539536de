"""Users who sign in with a password."""

from collections.abc import Callable

from support.api import Api

COOKIE = "tandem_session"
PASSWORD = "correct horse battery"


class User:
    """A user of the applications. For an agent, `id` is also the agent's id in the cluster."""

    def __init__(self, url: str, id: str, name: str, username: str | None = None, password: str = PASSWORD) -> None:
        self.url = url
        self.id = id
        self.name = name
        self.username = username or id
        self.password = password
        # Called after the session was renewed, so that browsers can take the new cookie.
        self.on_renewal: list[Callable[[], None]] = []
        self._api: Api | None = None

    @property
    def api(self) -> Api:
        """The API as this user. Signs in on first use."""
        if self._api is None:
            self._api = self.sign_in()
        return self._api

    @property
    def cookie(self) -> str:
        return self.api.http.cookies[COOKIE]

    def sign_in(self, url: str | None = None) -> Api:
        """Starts another session, optionally at another instance of the applications."""
        api = Api(url or self.url)
        api.post("/session", {"username": self.username, "password": self.password})
        return api

    def renew_session(self) -> None:
        if self._api is not None:
            self._api = self.sign_in()
            for renewed in self.on_renewal:
                renewed()

    def go_on_queue(self) -> None:
        self.api.put(f"/agents/{self.id}/presence", {"presence": "available", "onQueue": True})

    def go_off_queue(self) -> None:
        self.api.put(f"/agents/{self.id}/presence", {"presence": "available", "onQueue": False})
