"""A small client of the public HTTP API."""

import time
import uuid
from collections.abc import Callable
from typing import Any

import httpx

from support.ports import new_client_address
from support.waiting import TIMEOUT_SECONDS

Json = Any
FORCE = {"Tandem-References": "force"}


class Api:
    """One caller: a bearer token, a session cookie or no credentials. Paths are relative to /api/v1.

    `get`, `put`, `post` and `delete` return the JSON body and fail unless the call succeeds; like any well-behaved
    client they repeat a call after 502, 503 and 504. `request` makes one attempt and returns the response.
    """

    def __init__(self, url: str, token: str | None = None, origin: str | None = None) -> None:
        self.url = url
        self.address = new_client_address()
        self.http = httpx.Client(
            base_url=url,
            headers={"Origin": origin or url},
            timeout=TIMEOUT_SECONDS,
            trust_env=False,
            # Tests use plain HTTP on loopback; loading the trust store would cost 30 ms for each client.
            transport=httpx.HTTPTransport(
                local_address=self.address, verify=False, limits=httpx.Limits(max_keepalive_connections=0)
            ),
        )
        if token:
            self.use_token(token)

    def use_token(self, token: str) -> None:
        self.http.headers["Authorization"] = f"Bearer {token}"

    def request(self, method: str, path: str, body: Json = None, **options: Any) -> httpx.Response:
        """Sends one request. `options` are those of httpx: `headers`, `params`, `content`."""
        return self.http.request(method, f"/api/v1{path}", json=body, **options)

    def call(self, method: str, path: str, body: Json = None, **options: Any) -> Json:
        headers = {"Idempotency-Key": uuid.uuid4().hex} if method == "POST" else {}
        headers |= options.pop("headers", {})
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while True:
            response = self.request(method, path, body, headers=headers, **options)
            if response.status_code not in (502, 503, 504) or time.monotonic() > deadline:
                break
            time.sleep(0.2)
        assert response.is_success, f"{method} {path}: {response.status_code} {response.text}"
        return response.json() if response.content else None

    def get(self, path: str, **query: str | int) -> Json:
        return self.call("GET", path, params=query or None)

    def put(self, path: str, body: Json) -> Json:
        return self.call("PUT", path, body)

    def post(self, path: str, body: Json = None) -> Json:
        return self.call("POST", path, body)

    def delete(self, path: str) -> Json:
        return self.call("DELETE", path)

    def force(self, method: str, path: str, body: Json = None) -> Json:
        """Makes a change of configuration although it breaks a document."""
        return self.call(method, path, body, headers=FORCE)

    def discard(self, path: str) -> httpx.Response:
        """Tries to delete a document after a test, whatever still uses it. Earlier releases do not know force."""
        response = self.request("DELETE", path)
        return self.request("DELETE", path, headers=FORCE) if response.status_code == 409 else response

    def upload(self, path: str, name: str, content: bytes) -> httpx.Response:
        headers = {"Content-Type": "application/octet-stream"}
        return self.request("POST", path, params={"name": name}, content=content, headers=headers)


def refused(response: httpx.Response, status: int, kind: str | None = None) -> Json:
    """Checks that the response is an RFC 9457 problem with this status (and type) and a reason. Returns it."""
    request = f"{response.request.method} {response.request.url.path}"
    assert response.status_code == status, f"{request}: {response.status_code} {response.text}"
    assert response.headers["Content-Type"].startswith("application/problem+json"), request
    problem = response.json()
    assert problem["status"] == status and problem["title"] and problem["detail"], problem
    assert kind is None or problem["type"].endswith(kind), problem
    return problem


def pointers(response: httpx.Response) -> list[str]:
    """Returns the fields that a 422 response objects to."""
    return sorted(error["pointer"] for error in refused(response, 422)["errors"])


def count_until_limited(send: Callable[[], httpx.Response], status: int, at_most: int) -> int:
    """Repeats a request until it gets 429 with Retry-After. Returns how many got `status` before that."""
    for count in range(at_most):
        response = send()
        if response.status_code != status:
            refused(response, 429, "rate-limited")
            assert int(response.headers["Retry-After"]) >= 1
            return count
    raise AssertionError(f"{at_most} requests were not rate-limited")


def is_ready(url: str, path: str = "/readyz") -> bool:
    try:
        return httpx.get(f"{url}{path}", timeout=5, trust_env=False, verify=False).status_code == 200
    except httpx.TransportError:
        return False
