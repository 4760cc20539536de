"""Tandem's API as tandem-deploy reaches it: through ssh, so that the workstation needs no other port."""

import json
from typing import Any
from urllib.parse import quote

from deployment import remote
from deployment.machine import Machine
from deployment.system import ETC, Failure

PAGE_LIMIT = 1000
SEPARATOR = "\x1e"
# The route is unknown, or needs a higher version floor.
ABSENT = ("404", "422")


class Api:
    def __init__(self, machine: Machine, server: str, token: str) -> None:
        self._machine = machine
        self._server = server
        self._token = token

    def get(self, path: str) -> Any:
        """Returns None for a route that this release or floor lacks. A list has the items of all its pages."""
        return self.get_all([path])[0]

    def get_all(self, paths: list[str]) -> list[Any]:
        return [self._with_further_pages(path, page) for path, page in zip(paths, self._request(paths), strict=True)]

    def post(self, path: str, body: object) -> None:
        if self._request([path], f"json = {json.dumps(json.dumps(body))}") == [None]:
            raise Failure(f"{self._server}/api/v1{path} on {self._machine.name} refused {json.dumps(body)}.")

    def _with_further_pages(self, path: str, first: Any) -> Any:
        page = first
        for _ in range(PAGE_LIMIT):
            if not page or not page.get("nextCursor"):
                return first
            (page,) = self._request([f"{path}?cursor={quote(page['nextCursor'], safe='')}"])
            first["items"] += page["items"]
        raise Failure(f"{path} has more than {PAGE_LIMIT} pages.")

    def _request(self, paths: list[str], *options: str) -> list[Any]:
        if not paths:
            return []
        settings = [
            *("silent", "globoff", "fail", "noproxy = *", "max-time = 30", "retry = 3", "retry-max-time = 30"),
            f"cacert = {ETC}/authority.pem",
            f'header = "Authorization: Bearer {self._token}"',
            f'write-out = "{SEPARATOR}%{{response_code}} %{{errormsg}}{SEPARATOR}"',
            *options,
            *(f"url = {json.dumps(f'{self._server}/api/v1{path}')}" for path in paths),
        ]
        parts = remote.curl(self._machine, "\n".join(settings)).split(SEPARATOR)
        if len(parts) != 2 * len(paths) + 1:
            raise Failure(f"curl did not run on {self._machine.name}.")
        return [self._parse(*each) for each in zip(paths, parts[::2], parts[1::2], strict=False)]

    def _parse(self, path: str, body: str, outcome: str) -> Any:
        status, _, error = outcome.partition(" ")
        if status in ABSENT:
            return None
        try:
            if not error:
                return json.loads(body or "{}")
        except ValueError:
            error = "The response is not JSON"
        raise Failure(f"{self._server}/api/v1{path} on {self._machine.name}: {error}.")
