"""Bodies, conditions, problems and connections, on a node and on the applications."""

import codecs
import gzip
import json
import random
import re
import socket
from pathlib import Path

import pytest

from support.api import Api, refused
from support.waiting import TIMEOUT_SECONDS

JSON = {"Content-Type": "application/json"}
NDJSON = {"Content-Type": "application/x-ndjson"}


class Document:
    def __init__(self, api, path, **fields):
        self.api, self.path, self.body = api, path, json.dumps(fields).encode()

    def put(self, body=None, **headers):
        return self.api.request("PUT", self.path, content=body or self.body, headers=JSON | dashed(headers))

    def get(self, **headers):
        return self.api.request("GET", self.path, headers=dashed(headers))


def dashed(headers):
    return {name.replace("_", "-"): value for name, value in headers.items()}


@pytest.fixture(params=["node", "forwarded", "apps"])
def document(request, stack, centre):
    if request.param == "apps":
        path = f"/standard-responses/{centre.id('Hi')}"
        return Document(stack.admin, path, name="Hi", text="Hello", division=centre.division)
    url = stack.node_urls["n1"] if request.param == "node" else stack.url
    return Document(Api(url, stack.token("admin")), f"/skills/{centre.id('French')}", name="French")


def send_head(api, *lines):
    """Sends a request's head exactly as given, with the client's token. Returns the connection as a file."""
    with socket.create_connection(("127.0.0.1", api.http.base_url.port), TIMEOUT_SECONDS) as connection:
        connection.sendall(
            "\r\n".join([*lines, f"Authorization: {api.http.headers['Authorization']}\r\n\r\n"]).encode()
        )
        return connection.makefile("rwb")


def read_head(connection):
    head = ""
    while (line := connection.readline()).strip():
        head += line.decode().lower()
    return head


def announce(api, method, path, length, kind="application/json"):
    lines = ["Host: tandem", "Expect: 100-continue", f"Content-Type: {kind}", f"Content-Length: {length}"]
    return send_head(api, f"{method} /api/v1{path} HTTP/1.1", *lines)


def test_a_batch_may_start_with_a_byte_order_mark(api, centre):
    queue = centre.queue(mediaTypes=["workitem"])
    content = Path(__file__).with_name("bom.ndjson").read_bytes().replace(b"support", queue.encode())

    response = api.request("POST", "/workitems/batch", content=content + b'{"name": ?}', headers=NDJSON)

    results = [json.loads(line) for line in response.text.splitlines()]
    assert [result["status"] for result in results] == [201, 201, 400]
    assert "line 3, column 10" in results[2]["detail"]


def test_json_may_have_a_byte_order_mark_and_errors_name_line_and_column(document):
    assert document.put(codecs.BOM_UTF8 + document.body).status_code == 201
    for body, reason in [
        ('{\r\n "näme" 1}'.encode("utf-8-sig"), "line 2, column 9"),
        ('{\n"name": "Müller"}'.encode("cp1252"), "not valid UTF-8, at line 2, column 11"),
        ("{}".encode("utf-16"), "UTF-16"),
    ]:
        assert reason in refused(document.put(body), 400, "malformed-json")["detail"]


def test_dot_segments_are_not_ids(document):
    for name in (".", ".."):
        target = f"/api/v1{document.path.rpartition('/')[0]}/{name}".encode()
        response = document.api.http.put("/", content=document.body, headers=JSON, extensions={"target": target})
        assert response.status_code in (400, 422) and "'..'" in response.text


def test_gzip_is_read_within_the_limit_and_other_codings_are_refused(document):
    members = gzip.compress(document.body[:5]) + gzip.compress(document.body[5:] + b" " * 100_000)
    assert document.put(members, Content_Encoding="gzip").status_code == 201
    refused(document.put(gzip.compress(b" " * (1 << 20)) * 100, Content_Encoding="gzip"), 413)
    whole, dice = gzip.compress(document.body), random.Random(1)
    for length in range(1, len(whole), 4):
        for damaged in (whole[:length], whole[:length] + dice.randbytes(20)):
            assert "gzip" in refused(document.put(damaged, Content_Encoding="gzip"), 400)["detail"]

    response = document.put(Content_Encoding="br")
    refused(response, 415)
    assert response.headers["Accept-Encoding"] == "gzip"


def test_an_ascii_body_may_declare_any_charset(document):
    assert document.put(Content_Type="application/json; charset=us-ascii").status_code == 201


def test_a_refused_patch_names_the_accepted_type(api):
    response = api.request("PATCH", "/customers/x", {}, headers={"Content-Type": "application/merge-patch+json"})
    refused(response, 415)
    assert response.headers["Accept-Patch"] == "application/json"


def test_conditions_hold_for_reads_and_if_none_match_compares_weakly(document):
    tag = document.put().headers["ETag"]
    for current in (tag, f"W/{tag}", f'"a,b", {tag}', "*"):
        response = document.get(If_None_Match=current)
        assert (response.status_code, response.content, response.headers["ETag"]) == (304, b"", tag)
        refused(document.put(If_None_Match=current), 412)
    assert document.get(If_None_Match='"0"', If_Match=tag).status_code == 200
    refused(document.get(If_Match='"0"'), 412)


def test_a_weak_if_match_is_named_as_the_reason(api, centre):
    skill = Document(api, f"/skills/{centre.id('French')}", name="French")
    assert "weak tag" in refused(skill.put(If_Match=f"W/{skill.put().headers['ETag']}"), 412)["detail"]


def test_an_agent_is_never_reported_as_unmodified(api, centre):
    agent = Document(api, f"/agents/{centre.id('Ann')}", name="Ann", division=centre.division)
    assert agent.get(If_None_Match=agent.put().headers["ETag"]).status_code == 200


def test_a_problem_keeps_its_short_type_and_has_a_uri_and_one_title(document):
    problem = refused(document.get(), 404)
    assert (problem["type"], problem["title"]) == ("not-found", "Not found")
    assert problem["typeUri"] == "urn:tandem:problem:not-found"


def test_a_client_that_expects_100_gets_it_or_the_refusal(document):
    with announce(document.api, "PUT", document.path, len(document.body)) as connection:
        assert read_head(connection).strip() == "http/1.1 100 continue"
        connection.write(document.body)
        connection.flush()
        head = read_head(connection)
        assert head.startswith("http/1.1 201") and "connection: close" not in head
    with announce(document.api, "PUT", document.path, 1 << 30) as connection:
        head = read_head(connection)
        assert head.startswith("http/1.1 413") and "connection: close" in head


def test_http_1_0_gets_no_chunks_and_a_closed_connection(api):
    with send_head(api, "GET /readyz HTTP/1.0") as connection:
        assert " 200 " in read_head(connection)
        assert json.loads(connection.read())
    with send_head(api, "GET /api/v1/events?topics=queue:* HTTP/1.0") as connection:
        head = read_head(connection)
        assert "transfer-encoding" not in head and "x-accel-buffering: no" in head
        assert connection.readline() == b"retry: 1000\n"


def test_http_1_1_needs_exactly_one_host(api):
    for hosts in ([], ["Host: a", "Host: b"]):
        with send_head(api, "GET /livez HTTP/1.1", *hosts, "Connection: Close") as connection:
            assert " 400 " in read_head(connection)
            assert b"Host header" in connection.read()


def test_an_oversized_head_is_refused(api):
    with send_head(api, "GET /livez HTTP/1.1", "Host: a", *["X: y"] * 1001) as connection:
        assert " 400 " in read_head(connection)


def test_every_json_route_limits_size_and_nesting(api):
    checked = 0
    for template, operations in api.get("/openapi.json")["paths"].items():
        path = re.sub(r"\{\w+\}", "x", template.removeprefix("/api/v1"))
        for method, operation in operations.items():
            if "application/json" not in operation.get("requestBody", {}).get("content", {}):
                continue
            with announce(api, method.upper(), path, 1 << 30) as connection:
                assert read_head(connection).split()[1] in ("401", "403", "404", "413"), template
            response = api.request(method, path, content=b"[" * 1000, headers=JSON)
            if response.status_code not in (401, 403, 404):
                assert "nested more than 32" in refused(response, 400)["detail"]
                checked += 1
    assert checked > 50


def test_an_unclosed_placeholder_does_not_stall_validation(centre):
    text = "{{" + " " * 3900 + "x"
    assert centre.admin.get(f"/standard-responses/{centre.standard_response('Open', text)}")["text"] == text
