"""Every route, parameter, field and flag of release d226b56 is still offered."""

import json
import lzma
import re
import subprocess

import pytest

from support.api import Api
from support.processes import program
from support.released import RELEASE

FLAGS = json.loads((RELEASE / "flags.json").read_text())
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


def test_the_api_has_only_grown(stack):
    old_requests, old_responses = interface(json.loads(lzma.decompress((RELEASE / "openapi.json.xz").read_bytes())))
    requests, responses = interface(Api(stack.node_urls["n1"]).get("/openapi.json"))
    assert "POST /api/v1/cluster/version-floor application/json .floor is integer" in old_requests
    assert sorted(fact for fact in old_responses - responses if not fact.endswith(UNTYPED)) == []
    # A request field that now takes any type still takes its old one.
    removed = [fact for fact in old_requests - requests if fact.split(" is ")[0] + UNTYPED not in requests]
    assert sorted(fact for fact in removed if " requires " not in fact) == []
    newly_required = [fact for fact in requests - old_requests if fact.split(" requires ")[0] in old_requests]
    assert newly_required == []


@pytest.mark.parametrize("name", FLAGS)
def test_every_subcommand_keeps_its_flags(name):
    for subcommand, flags in FLAGS[name].items():
        text = subprocess.check_output([program(name), *subcommand.split(), "--help"], text=True)
        assert f"USAGE: {name} {subcommand}" in text
        assert set(flags) <= set(re.findall(r"--[a-z][a-z0-9-]*", text)), subcommand
