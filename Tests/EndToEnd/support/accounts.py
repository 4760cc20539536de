"""Single sign-on and API clients, without a browser."""

import httpx

from support.api import Api, Json
from support.centre import Centre
from support.identity_provider import IdentityProvider
from support.users import User


class SignOn:
    """A provider that is configured in Tandem. Its group `agents` gives the role agent in the test's division."""

    def __init__(self, centre: Centre, provider: IdentityProvider) -> None:
        self.centre = centre
        self.provider = provider
        self.id = centre.id("Company")
        self.path = f"/identity-providers/{self.id}"
        self.person = {
            "sub": centre.id("ann"),
            "name": "Ann Lee",
            "groups": ["staff", "agents"],
            "email": centre.email("ann"),
            "email_verified": True,
        }
        provider.claims = self.person
        self.configure()

    def configure(self, **fields: Json) -> None:
        mappings = [{"value": "agents", "roles": ["agent"], "divisions": [self.centre.division]}]
        self.centre.admin.put(self.path, self.provider.document(createUsers=True, mappings=mappings) | fields)

    def authorize(self, api: Api, return_to: str = "/desktop") -> str:
        """Visits the provider and returns the URL of the callback."""
        start = api.request("GET", f"/sso/{self.id}/start", params={"returnTo": return_to})
        return api.http.get(start.headers["Location"]).headers["Location"]

    def sign_in(self, **claims: Json) -> Api:
        api, location = self._attempt(claims)
        assert location == "/desktop", location
        return api

    def failure(self, **claims: Json) -> str:
        """Returns the reason why a sign-in with these claims fails."""
        api, location = self._attempt(claims)
        assert api.request("GET", "/session").status_code == 401, claims
        return location.removeprefix("/sign-in?error=")

    def _attempt(self, claims: Json) -> tuple[Api, str]:
        self.provider.claims = self.person | claims
        api = Api(self.centre.url)
        return api, api.http.get(self.authorize(api)).headers["Location"]


class ApiClient:
    """An OAuth client with one secret."""

    def __init__(self, centre: Centre, name: str = "CRM", **fields: Json) -> None:
        self.centre = centre
        self.id = centre.create("oauth-clients", name, divisions=[centre.division], **fields)
        self.path = f"/oauth-clients/{self.id}"
        self.add_secret()

    def add_secret(self, **fields: Json) -> None:
        created = self.centre.admin.post(f"{self.path}/secrets", fields)
        self.secret, self.secret_path = created["secret"], f"{self.path}/secrets/{created['id']}"

    def post(self, endpoint: str = "token", **form: str) -> httpx.Response:
        data = {"grant_type": "client_credentials", **form}
        return Api(self.centre.url).request("POST", f"/oauth/{endpoint}", data=data, auth=(self.id, self.secret))

    def token(self, **form: str) -> str:
        return str(self.post(**form).raise_for_status().json()["access_token"])

    def api(self, **form: str) -> Api:
        return Api(self.centre.url, self.token(**form))


USERS = "/Users"


class Directory:
    """A SCIM client. Paths are relative to the SCIM URL."""

    def __init__(self, centre: Centre) -> None:
        self.client = ApiClient(centre, "Directory", provisioning=True)
        self.api = Api(centre.url, self.client.secret)
        self.api.http.headers["Content-Type"] = "application/scim+json; charset=utf-8"

    def send(self, method: str, path: str, body: Json = None, status: int = 200, **query: Json) -> Json:
        response = self.api.request(method, f"/scim/v2{path}", body, params=query)
        assert response.status_code == status, f"{method} {path} {query}: {response.text}"
        if status == 204:
            return None
        assert response.headers["Content-Type"] == "application/scim+json"
        return response.json()

    def user(self, username: str, **attributes: Json) -> str:
        return str(self.send("POST", "/Users", {"userName": username, **attributes}, 201)["id"])

    def group(self, name: str, *members: str, **attributes: Json) -> str:
        body = {"displayName": name, "members": [{"value": id} for id in members], **attributes}
        return str(self.send("POST", "/Groups", body, 201)["id"])

    def patch(self, path: str, *operations: Json, status: int | None = None) -> Json:
        body = {"schemas": ["urn:ietf:params:scim:api:messages:2.0:PatchOp"], "Operations": operations}
        return self.send("PATCH", path, body, status or (204 if path.startswith("/Groups") else 200))

    def find(self, path: str, filter: str, **query: Json) -> list[str]:
        return [item["id"] for item in self.send("GET", path, filter=filter, **query)["Resources"]]


def long_divisions(count: int) -> list[str]:
    return [f"branch-{number:057}" for number in range(count)]


def grant_by_groups(centre: Centre, user: User, divisions: list[str]) -> None:
    """Gives an existing user further divisions by SCIM, 25 for each group."""
    directory = Directory(centre)
    id = directory.user(user.username)
    for start in range(0, len(divisions), 25):
        name = f"Group {start:03}"
        centre.create("group-mappings", name, externalId=centre.id(name), divisions=divisions[start : start + 25])
        directory.group(centre.id(name), id, externalId=centre.id(name))
