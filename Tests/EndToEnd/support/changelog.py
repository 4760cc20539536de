"""The removals that CHANGELOG.md announces. An entry names each in backticks, together with its route or command."""

import re

from support.processes import ROOT


class Changelog:
    def __init__(self, text: str | None = None) -> None:
        text = (ROOT / "CHANGELOG.md").read_text() if text is None else text
        self._entries = [set(re.findall(r"`([^`]+)`", entry)) for entry in re.split(r"^(?:- |#)", text, flags=re.M)]

    def names_route(self, route: str) -> bool:
        """`route` is a method and a path, such as `GET /queues/{id}`."""
        return any(route in entry for entry in self._entries)

    def names_field(self, route: str, field: str) -> bool:
        """Any route of the same resource counts, because a document's field leaves all of them together."""
        resource = re.compile(rf"[A-Z]+ /{re.escape(route.split('/')[1])}(/|$)")
        return any(field in entry and any(map(resource.match, entry)) for entry in self._entries)

    def names_flag(self, command: str, flag: str) -> bool:
        return any({command, flag} <= entry for entry in self._entries)
