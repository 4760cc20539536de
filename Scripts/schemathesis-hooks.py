"""Teaches schemathesis lines of JSON. The OpenAPI document describes one line, so each request has one."""
import json

import schemathesis

LINES = "application/x-ndjson"


@schemathesis.serializer(LINES)
def write_line(context, value):
    return value if isinstance(value, bytes) else json.dumps(value).encode() + b"\n"


@schemathesis.deserializer(LINES)
def read_line(context, response):
    return json.loads(response.content.splitlines()[0])


@schemathesis.hook
def after_call(context, case, response):
    """A batch answers 200 and tells a failure in the line's result: the checks are to judge that status.

    Otherwise a line that was refused would count as accepted, and a line's server error would pass unseen.
    """
    if response.status_code != 200 or response.headers.get("content-type") != [LINES]:
        return
    result = read_line(context, response)
    # A valid line may name a customer who is not there; that is no status of the batch itself.
    if result["status"] < 400 or result["status"] == 404 and case.meta.generation.mode.is_positive:
        return
    problem = {"type": "about:blank", "title": f"Line {result.pop('line')} of an answer with 200", **result}
    problem["traceId"] = response.headers["traceparent"][0].split("-")[1]
    response.status_code = result["status"]
    response.headers["content-type"] = ["application/problem+json"]
    response.content = json.dumps(problem).encode()
