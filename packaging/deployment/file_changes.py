"""What this release changes about the settings in an installation's folder. CHANGELOG.md describes each change."""

import re
from collections.abc import Iterator
from urllib.parse import unquote

from deployment.machine import Machine
from deployment.settings import Change, Json, change
from deployment.system import Failure

COMPANY_WIDE = ("group", "groups", "memberof", "realm_access.roles")
LOCAL_HOST = re.compile(r"([/@].*|localhost|\[?::1\]?|127\.[0-9.]+|)(:\d+)?")


def require_startable(nodes: list[Machine]) -> None:
    """Refuses the settings with which a node would not start, before any machine has the package."""
    if problems := [f"{each['node']}.yaml: {problem}" for each in nodes for problem in _refusals(each.node().values)]:
        raise Failure("\n".join(["This release refuses these settings. Nothing was changed.", *problems]))


def _refusals(node: Json) -> Iterator[str]:
    if "journeyMiB" in (node.get("data") or {}):
        yield "Delete data.journeyMiB, and limit the age with journeyDays. Below version floor 3, see CHANGELOG.md."
    tokens = node.get("tokens") or {}
    for provider in [tokens, *(tokens.get("providers") or [])]:
        for name in ("roles", "divisions"):
            given = (provider.get("claims") or {}).get(name) or []
            for claim in [given] if isinstance(given, str) else given:
                if name not in provider and claim.lower().endswith(COMPANY_WIDE):
                    yield f"Add {name} to the provider {provider.get('issuer')}, with the values of {claim} for each."


def verified_databases(machines: list[Machine]) -> list[Change]:
    instances = [machine for machine in machines if machine.has("apps.yaml")]
    return change(
        "The applications of these machines start only if PostgreSQL has TLS, and a trusted certificate for its name.",
        (each.name for each in instances if _is_newly_verified(each.applications().section("database").get("url", ""))),
        "First add sslrootcert=FILE to database.url for a private authority, or else choose an sslmode there.",
    )


def _is_newly_verified(url: str) -> bool:
    """Takes a URL, or libpq's list of keys and values."""
    named = re.search(r"\bhost(?:addr)?\s*=\s*'?([^\s&']*)", url) or re.match(r"\w+://(?:[^/?]*@)?([^/?]*)", url)
    hosts = unquote(named[1]).split(",") if named else []
    return not re.search(r"\bsslmode\s*=", url) and not all(map(LOCAL_HOST.fullmatch, hosts))
