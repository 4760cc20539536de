"""Runs the steps of a case file. Tests/EndToEnd/cluster/cases/README.md describes the format."""

import json
import math
import re
from contextlib import ExitStack
from datetime import UTC, datetime
from string import Template

import httpx

from support.api import Api, Json, refused
from support.nodes import Nodes
from support.tokens import sign_token
from support.waiting import until_equal
from support.zones import clock_of

HALF_HOUR = 1800
CHECKS = {
    "expect": lambda actual, expected: actual == expected,
    "expectNot": lambda actual, expected: actual not in (None, expected),
    "expectAtMost": lambda actual, expected: actual is not None and actual <= expected,
}
CALL_KEYS = {"as", "call", "body", "status", "keep", "withinSeconds", "note", *CHECKS}


def field(body: Json, path: str) -> Json:
    """Returns the value at a path such as `items.0.id`, or None."""
    try:
        for name in path.split("."):
            body = body[int(name) if isinstance(body, list) else name]
    except LookupError:
        return None
    return body


def mismatches(step: Json, body: Json) -> list[str]:
    return [
        f"{step['call']}: {name} {path} {expected!r}, but it is {field(body, path)!r}"
        for name, holds in CHECKS.items()
        for path, expected in step.get(name, {}).items()
        if not holds(field(body, path), expected)
    ]


class CaseRunner(ExitStack):
    """Needs one node with a test clock. Closes the case's event streams on exit."""

    def __init__(self, nodes: Nodes) -> None:
        super().__init__()
        self._nodes = nodes
        self._admin = nodes.apis["n1"]
        self._values: dict[str, str] = {}
        self._streams: dict[str, httpx.Response] = {}

    def run(self, step: Json) -> None:
        step = json.loads(Template(json.dumps(step)).substitute(self._values))
        match step:
            case {"call": _} if step.keys() <= CALL_KEYS:
                self._call(step)
            case {"waitSeconds": seconds}:
                self._advance(seconds)
            case {"waitUntil": moment}:
                self._advance_to(moment)
            case {"openStream": topic, "as": caller}:
                stream = self._api(caller).http.stream("GET", "/api/v1/events", params={"topics": topic})
                self._streams[topic] = self.enter_context(stream).raise_for_status()
            case {"closeStream": topic}:
                self._streams.pop(topic).close()
            case _:
                raise ValueError(f"Unknown step: {step}")

    def _api(self, caller: str) -> Api:
        role, _, subject = caller.partition(":")
        return Api(self._admin.url, sign_token(self._nodes.directory, subject or role, [role], ["main"]))

    def _advance(self, seconds: int) -> None:
        self._admin.post("/cluster/test-clock", {"advanceSeconds": seconds})

    def _advance_to(self, moment: str) -> None:
        parts = re.fullmatch(r"turn ([+-]) (\d+) s", moment)
        assert parts, f"Unknown moment: {moment}"
        distance = int(parts[1] + parts[2])
        now = clock_of(self._admin).timestamp()
        upcoming = datetime.fromtimestamp(math.ceil((now - distance) / HALF_HOUR) * HALF_HOUR, UTC)
        turn = datetime.fromisoformat(self._values.setdefault("turn", f"{upcoming:%Y-%m-%dT%H:%M:%SZ}"))
        self._advance(max(0, math.ceil(turn.timestamp() + distance - now)))

    def _call(self, step: Json) -> None:
        api = self._api(step["as"])
        method, path = step["call"].split(" ", 1)

        def attempt() -> list[str]:
            if "status" in step:
                body = refused(api.request(method, path, step.get("body")), step["status"])
            else:
                body = api.call(method, path, step.get("body"))
            self._values |= {name: field(body, source) for name, source in step.get("keep", {}).items()}
            return mismatches(step, body)

        for _ in range(step.get("withinSeconds", 0)):
            if not attempt():
                return
            self._advance(1)
        if method == "GET":
            until_equal(attempt, [], seconds=10)
        else:
            failures = attempt()
            assert not failures, failures
