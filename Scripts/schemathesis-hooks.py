"""Gives schemathesis real things to ask about, and teaches it lines of JSON (one line in each request)."""
import functools
import itertools
import json
import os
import pathlib
import random
import time

import requests
import schemathesis

API = os.environ["FUZZED_URL"] + "/api/v1"
TOKENS = json.loads(pathlib.Path(os.environ["FUZZED_TOKENS"]).read_text())
AGENTS = [name.removeprefix("agent:") for name in TOKENS if name.startswith("agent:")]
MEDIA = ["voice", "chat", "message", "email", "social", "workitem"]
QUEUE = "api-fuzz"
REAL = {
    "queue": [QUEUE], "skill": ["sales", "billing", "orders", "claims"], "language": ["english", "german"],
    "timeZone": ["Europe/Berlin", "UTC"],
    **dict.fromkeys(["agent", "owner", "direct", "lastAgent", "excludedAgents"], AGENTS),
}
LINES = "application/x-ndjson"
dice = random.Random()
turns = itertools.cycle(AGENTS)
held = {}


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
    # A valid line may name a customer who is not there, or restore one who was forgotten; that is no status of the batch itself.
    missing = (404, 410) if case.path.endswith("/cluster/backups") else (404,)
    if result["status"] < 400 or result["status"] in missing and case.meta.generation.mode.is_positive:
        return
    problem = {"type": "about:blank", "title": f"Line {result.pop('line')} of an answer with 200", **result}
    problem["traceId"] = response.headers["traceparent"][0].split("-")[1]
    response.status_code = result["status"]
    response.headers["content-type"] = ["application/problem+json"]
    response.content = json.dumps(problem).encode()


def ask(method, path, body=None, who="admin"):
    answer = requests.request(method, API + path, json=body, headers=bearer(who), timeout=20)
    if answer.status_code >= 500:
        answer.raise_for_status()
    return answer.json() if answer.ok and answer.content else {}


def bearer(who):
    return {"Authorization": f"Bearer {TOKENS[who]}"}


def sign(who, request):
    """A token that a check has left out or spoilt stays so."""
    if request.headers.get("Authorization") == bearer("admin")["Authorization"]:
        request.headers.update(bearer(who))
    return request


def phone():
    return f"+4930{dice.randrange(10**8):08}"


@functools.cache
def open_queue():
    """It has no members, so a contact waits until it is assigned."""
    queue = {"name": QUEUE, "division": "north", "mediaTypes": MEDIA, "callback": {"enabled": True},
             "afterContactWork": {"kind": "none"}}
    assert ask("PUT", f"/queues/{QUEUE}", queue), "The queue was refused"


def create(kind):
    return ask("POST", f"/{kind}", {
        "conversations": {"queue": QUEUE, "mediaType": dice.choice(["voice", "voice", *MEDIA[:5]])},
        "workitems": {"queue": QUEUE, "name": "Fuzz"},
        "callbacks": {"queue": QUEUE, "number": phone()},
        "customers": {"phones": [phone()]},
    }[kind]).get("id", "none")


def offer(contact, verb="assign", accept=True):
    """Frees the next agent and offers her the contact. Returns the offer and the name of her token."""
    agent = next(turns)
    who = f"agent:{agent}"
    if agent in held:
        ask("POST", held[agent] + ("/cancel" if "workitems" in held[agent] else "/end"), {})
    held[agent] = contact
    ask("PUT", f"/agents/{agent}/heartbeat", {}, who)
    ask("PUT", f"/agents/{agent}/presence", {"presence": "available", "onQueue": True}, who)
    for _ in range(20 if ask("POST", f"{contact}/{verb}", {"agent": agent}) else 0):
        for item in ask("GET", f"/agents/{agent}/offers", who=who).get("items", []):
            if contact.endswith(item["conversation"]):
                if accept:
                    ask("POST", f"/offers/{item['offerId']}/accept", {}, who)
                return item["offerId"], who
        time.sleep(0.01)
    return "none", who


def real(value, key=None):
    """The generated value, with real things in place of those it names."""
    if isinstance(value, dict) and key != "attributes":
        return {name: real(item, name) for name, item in value.items()}
    if isinstance(value, list):
        return [real(item, key) for item in value]
    if not isinstance(value, str):
        return value
    if key in ("customer", "conversation"):
        return create(key + "s")
    if key in ("number", "phone", "phones"):
        return phone()
    return dice.choice(REAL[key]) if key in REAL else value


@schemathesis.hook
def before_call(context, case, kwargs):
    """Nine valid cases of ten get real names and ids."""
    kind, _, rest = case.path.removeprefix("/api/v1/").partition("/")
    if kind not in ("conversations", "workitems", "callbacks", "customers", "offers"):
        return
    if not case.meta or not case.meta.generation.mode.is_positive or dice.random() < 0.1:
        return
    open_queue()
    if isinstance(case.body, dict):
        case.body = real(case.body)
        if kind != "customers" and rest in ("", "batch"):
            case.body.update(queue=QUEUE, serviceLine=None, menuKeys=None)
        if (kind, rest) == ("callbacks", "") or rest == "{id}/callback":
            case.body["number"] = phone()
        if rest.endswith(("consult", "transfer", "participants", "take")) and not case.body.get("queue"):
            case.body["agent"] = dice.choice(AGENTS)
    path = case.path_parameters
    if kind == "offers":
        path["id"], who = offer(f"/conversations/{create('conversations')}", accept=False)
        kwargs["auth"] = functools.partial(sign, who)
    # An id that an earlier answer gave is kept.
    elif "{id}" in rest and not ask("GET", f"/{kind}/{path['id']}"):
        path["id"] = create(kind)
        if kind != "customers" and dice.random() < 0.6:
            contact = f"/{kind.replace('callbacks', 'conversations')}/{path['id']}"
            offer(contact)
            if "consult/" in rest:
                offer(contact, "consult")
