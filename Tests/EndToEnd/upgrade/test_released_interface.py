"""Every route, parameter, field, flag and SDK declaration of each release is still offered, or in the changelog."""

import json
import lzma
import re
import subprocess

import pytest

from support.api import Api
from support.changelog import Changelog
from support.processes import program
from support.released import RELEASES
from support.sdk_surface import broken_declarations, declarations, sdk_surface

FLAGS = [json.loads(file.read_text()) for file in RELEASES.glob("*/flags.json")]
UNTYPED = " has any type"


def schema_facts(document, schema, place, seen=()):
    """Yields a line for every field, type and enum value, so that schemas can be renamed or inlined."""
    if not isinstance(schema, dict):
        return
    if (name := schema.get("$ref", "").split("/")[-1]) and name not in seen:
        yield from schema_facts(document, document["components"]["schemas"][name], place, (*seen, name))
    yield place
    if not schema:
        yield place + UNTYPED
    types = schema.get("type", [])
    yield from (f"{place} is {kind}" for kind in ([types] if isinstance(types, str) else types))
    yield from (f"{place} may be {value}" for value in schema.get("enum", []))
    yield from (f"{place} requires {field}" for field in schema.get("required", []))
    children = [(f".{field}", child) for field, child in schema.get("properties", {}).items()]
    children += [("[]", schema.get("items")), (".*", schema.get("additionalProperties"))]
    children += [("", child) for key in ("oneOf", "anyOf", "allOf") for child in schema.get(key, [])]
    for suffix, child in children:
        yield from schema_facts(document, child, place + suffix, seen)


def interface(document):
    """Returns the facts about requests and those about responses."""

    def resolve(item):
        if "$ref" not in item:
            return item
        *_, kind, name = item["$ref"].split("/")
        return document["components"][kind][name]

    requests, responses = set(), set()
    for path, operations in document["paths"].items():
        if path.startswith("/api/v1/demo/"):
            continue
        for method, operation in operations.items():
            route = f"{method.upper()} {path}"
            requests.add(route)
            for parameter in map(resolve, operation.get("parameters", [])):
                name = f"{parameter['in']} {parameter['name']}"
                requests.update(schema_facts(document, parameter["schema"], f"{route} {name}"))
                if parameter.get("required"):
                    requests.add(f"{route} requires {name}")
            for media, body in operation.get("requestBody", {}).get("content", {}).items():
                requests.update(schema_facts(document, body.get("schema", {}), f"{route} {media} "))
            for status, response in operation["responses"].items():
                responses.add(f"{route} {status}")
                for media, body in resolve(response).get("content", {}).items():
                    responses.update(schema_facts(document, body.get("schema", {}), f"{route} {status} {media} "))
    return requests, responses


def unannounced(facts, requests, changelog):
    """Leaves out the lost facts whose route, field or value the changelog names."""

    def is_announced(fact):
        method, path, *place = fact.split(" ", 2)
        route = f"{method} {path.removeprefix('/api/v1')}"
        if f"{method} {path}" not in requests:
            return changelog.names_route(route)
        names = re.findall(r"(?:\.|query |header | may be | requires )([\w-]+)", "".join(place))
        return any(changelog.names_field(route, name) for name in names)

    return sorted(fact for fact in facts if not is_announced(fact))


def test_a_removal_counts_as_announced_only_beside_its_route():
    changelog = Changelog("- `PUT /trunks/{id}` has no `old`.\n- `DELETE /lines/{id}` is gone, and so is `other`.\n")
    requests = {"GET /api/v1/trunks", "GET /api/v1/trunks-log"}
    announced = ["GET /api/v1/trunks 200 application/json .items[].old is boolean", "DELETE /api/v1/lines/{id} 204"]
    others = [
        "GET /api/v1/lines/{id}",
        "GET /api/v1/trunks 200 application/json .items[].other",
        "GET /api/v1/trunks-log 200 application/json .old",
    ]
    assert unannounced(announced + others, requests, changelog) == others


@pytest.mark.parametrize(("release", "has_applications"), [("d226b56", False), ("5f47f1c", True), ("f35ec9e", True)])
def test_the_api_has_only_grown(stack, release, has_applications):
    document = json.loads(lzma.decompress((RELEASES / release / "openapi.json.xz").read_bytes()))
    old_requests, old_responses = interface(document)
    requests, responses = interface(Api(stack.url if has_applications else stack.node_urls["n1"]).get("/openapi.json"))
    assert "POST /api/v1/cluster/version-floor application/json .floor is integer" in old_requests
    lost = [fact for fact in old_responses - responses if not fact.endswith(UNTYPED)]
    # A request field that now takes any type still takes its old one.
    removed = [fact for fact in old_requests - requests if fact.split(" is ")[0] + UNTYPED not in requests]
    lost += [fact for fact in removed if " requires " not in fact]
    assert unannounced(lost, requests, Changelog()) == []
    newly_required = [fact for fact in requests - old_requests if fact.split(" requires ")[0] in old_requests]
    assert newly_required == []


@pytest.mark.parametrize("name", sorted(set().union(*FLAGS)))
def test_every_subcommand_keeps_its_flags(name):
    releases = [release[name] for release in FLAGS if name in release]
    for subcommand in sorted(set().union(*releases)):
        flags = [flag for release in releases for flag in release.get(subcommand, [])]
        text = subprocess.check_output([program(name), *subcommand.split(), "--help"], text=True)
        assert f"USAGE: {name} {subcommand}" in text
        lost = set(flags) - set(re.findall(r"--[a-z][a-z0-9-]*", text))
        command = f"{name} {subcommand}".strip()
        assert [flag for flag in lost if not Changelog().names_flag(command, flag)] == [], command


def test_the_sdk_keeps_its_public_declarations():
    released = [line for file in RELEASES.glob("*/sdk.txt") for line in file.read_text().splitlines()]
    assert "TandemError | case refused(APIProblem)" in released
    assert broken_declarations(released, sdk_surface()) == []


@pytest.mark.parametrize(
    ("old", "new", "breaks"),
    [
        ("id: String", "id: String, tags: [(String, Int)] = []", False),
        ("id: String", "id: String, tags: [String]", True),
        ("id: String", "key: String", True),
        (" = 5", "", True),
        ("public func", "func", True),
        ("-> Bool", "-> Bool?", True),
        (": Sendable", "", True),
        ("open, closed", "open", True),
    ],
)
def test_the_sdk_check_allows_only_compatible_changes(old, new, breaks):
    members = (
        "    case open, closed\n    public func has(\n        id: String, limit: Int = 5\n    ) -> Bool { true }\n"
    )
    source = f"public enum Line: Sendable {{\n{members}}}\n"
    assert bool(broken_declarations(declarations(source), declarations(source.replace(old, new)))) == breaks
