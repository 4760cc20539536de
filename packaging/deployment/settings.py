"""What an installation has configured, as its running release reports it. The rules of an upgrade read only this."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass
from typing import Any
from urllib.parse import quote

Json = dict[str, Any]
PATHS = [
    "/action-maps",
    "/agent-scripts",
    "/bots",
    "/call-limits",
    "/campaigns",
    "/card-masking",
    "/crm-connectors",
    "/desk-phones",
    "/do-not-contact-lists",
    "/emergency-locations",
    "/flows",
    "/model-providers",
    "/organization",
    "/payment-applications",
    "/phone-numbers",
    "/quality-policies",
    "/treatments",
    "/trunks",
    "/web-deployments",
]


@dataclass(frozen=True)
class Settings:
    answers: dict[str, Json | None]
    """The response to each path; None if the release lacks the route."""

    @staticmethod
    def read(get_all: Callable[[list[str]], list[Any]]) -> "Settings":
        answers = dict(zip(PATHS, get_all(PATHS), strict=True))
        versions = [_version_path(flow) for flow in Settings(answers).items("/flows") if flow.get("publishedVersion")]
        return Settings(answers | dict(zip(versions, get_all(versions), strict=True)))

    def has(self, path: str) -> bool:
        return self.answers.get(path) is not None

    def of(self, path: str) -> Json:
        return self.answers.get(path) or {}

    def items(self, path: str) -> list[Json]:
        return list(self.of(path).get("items", []))

    @property
    def trunks(self) -> list[Json]:
        """Those that carry calls."""
        return [trunk for trunk in self.items("/trunks") if trunk.get("enabled", True)]

    @property
    def published_flows(self) -> dict[str, Json]:
        versions = {flow["id"]: self.of(_version_path(flow)) for flow in self.items("/flows")}
        return {name: version["document"] for name, version in versions.items() if version}


def _version_path(flow: Json) -> str:
    return f"/flows/{quote(flow['id'], safe='')}/versions/{flow.get('publishedVersion')}"


@dataclass(frozen=True)
class Change:
    statement: str
    affected: list[str]
    """The documents that it concerns, each as its id and any detail."""
    step: str
    """How to keep things working."""


def change(statement: str, affected: Iterable[str], step: str) -> list[Change]:
    """Returns nothing if nothing is affected."""
    listed = list(affected)
    return [Change(statement, listed, step)] if listed else []
