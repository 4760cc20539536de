"""A client of Tandem's API, and the check of a callback's signature."""

import base64
import hmac
import json
import time
import urllib.error
import urllib.request
from email.message import Message
from http.client import HTTPException
from typing import Any
from urllib.parse import urlencode

Json = Any

RETRY_PAUSES = (0.2, 1.0)
SIGNATURE_TOLERANCE_SECONDS = 300


class ApiError(Exception):
    def __init__(self, status: int, detail: str) -> None:
        super().__init__(detail)
        self.status = status

    @property
    def is_temporary(self) -> bool:
        return self.status >= 500 or self.status in (401, 429)


class Tandem:
    """Uses a fixed token, or gets tokens with the credentials of an OAuth client."""

    def __init__(self, url: str, token: str = "", credentials: dict[str, str] | None = None) -> None:
        self.url = url
        self._token = token
        self._credentials = credentials
        self._opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))

    def call(self, method: str, path: str, body: Json = None) -> Json:
        """Repeats the call after a temporary failure, which is safe for every route of external routing."""
        for pause in RETRY_PAUSES:
            try:
                return self._attempt(method, path, body)
            except ApiError as error:
                if not error.is_temporary:
                    raise
                if error.status == 401 and self._credentials:
                    self._token = ""
                time.sleep(pause)
        return self._attempt(method, path, body)

    def _attempt(self, method: str, path: str, body: Json) -> Json:
        if self._credentials and not self._token:
            form = urlencode({"grant_type": "client_credentials", **self._credentials})
            self._token = self._send("POST", "/oauth/token", form.encode(), {})["access_token"]
        headers = {"Authorization": f"Bearer {self._token}", "Content-Type": "application/json"}
        return self._send(method, path, None if body is None else json.dumps(body).encode(), headers)

    def _send(self, method: str, path: str, body: bytes | None, headers: dict[str, str]) -> Json:
        request = urllib.request.Request(f"{self.url}/api/v1{path}", body, headers, method=method)
        try:
            with self._opener.open(request, timeout=20) as response:
                return json.loads(response.read() or "null")
        except urllib.error.HTTPError as error:
            problem = json.load(error) if "json" in error.headers.get_content_type() else {}
            fields = "; ".join(f"{each['pointer'][1:]}: {each['detail']}" for each in problem.get("errors", []))
            raise ApiError(error.code, fields or problem.get("detail", str(error))) from None
        except (OSError, HTTPException) as error:
            raise ApiError(503, f"Tandem does not respond at {self.url}") from error


def is_signed(headers: Message, body: bytes, secret: str) -> bool:
    """Verifies a request according to the Standard Webhooks specification."""
    timestamp = headers.get("webhook-timestamp", "")
    if not timestamp.isdecimal() or abs(time.time() - float(timestamp)) > SIGNATURE_TOLERANCE_SECONDS:
        return False
    content = f"{headers.get('webhook-id')}.{timestamp}.".encode() + body
    digest = hmac.digest(base64.b64decode(secret.removeprefix("whsec_")), content, "sha256")
    expected = b"v1," + base64.b64encode(digest)
    return any(hmac.compare_digest(expected, each.encode()) for each in headers.get("webhook-signature", "").split())
