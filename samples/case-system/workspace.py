"""Casebook's server: the routes of its page, and the endpoint for Tandem's callbacks."""

import contextlib
import json
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import quote, urlsplit

from case_store import CaseStore
from provision import PRESENCES, QUEUES
from tandem_api import ApiError, Json, Tandem, is_signed

BODY_LIMIT = 64 * 1024
RESEND_SECONDS = 3
FILES = {"/index.html": "text/html", "/workspace.css": "text/css", "/workspace.js": "text/javascript"}


class Workspace:
    def __init__(self, tandem_url: str, settings: Json, store: CaseStore) -> None:
        self.settings = settings
        self.store = store
        self.tandem = Tandem(tandem_url, credentials=settings["credentials"])
        self.path = f"/case-systems/{settings['id']}"

    def handle(self, path: str, body: Json) -> Json:
        """Serves a call of the page."""
        match path.split("/")[1:]:
            case ["state"]:
                choices = {"users": self.settings["users"], "queues": QUEUES, "presences": list(PRESENCES)}
                desktop = f"{self.tandem.url}/embed/{self.settings['id']}"
                return self.store.read(body["after"]) | choices | {"desktop": desktop}
            case ["heartbeat"]:
                self.tandem.call("PUT", f"/agents/{self.settings['users'][body['agent']]['tandemAgent']}/heartbeat")
            case ["presence"]:
                self.store.apply_presence(self.tandem.call("PUT", f"{self.path}/presence", body))
            case ["cases"]:
                request = routing_request(body)
                # Stored first, because a callback can arrive before the response.
                self.store.add(body)
                self.send(request)
            case ["cases", id, action]:
                request = self.tandem.call("POST", f"{self.path}/requests/{quote(id)}/{quote(action)}", body)
                self.store.apply_request(request)
            case _:
                raise ApiError(404, "There is no such route")
        return {}

    def receive(self, event: Json) -> None:
        """Applies a callback. Each carries the whole state, so its type needs no handling of its own."""
        if request := event["data"].get("request"):
            self.store.apply_request(request)
        if presence := event["data"].get("presence"):
            self.store.apply_presence(presence)

    def send(self, request: Json) -> None:
        """After a temporary failure, the case stays unsent."""
        try:
            self.store.apply_request(self.tandem.call("POST", f"{self.path}/requests", request))
        except ApiError as error:
            if not error.is_temporary:
                self.store.discard_unsent(request["externalId"])
                raise

    def resend_forever(self) -> None:
        while True:
            for case in self.store.unsent():
                try:
                    self.send(routing_request(case))
                except ApiError as error:
                    print(f"Tandem refused {case['id']}: {error}", flush=True)
            time.sleep(RESEND_SECONDS)


def routing_request(case: Json) -> Json:
    return {
        "externalId": case["id"],
        "kind": case["kind"],
        "queue": case["queue"],
        "subject": case["subject"],
        "priority": int(case["priority"]),
        "skills": [{"skill": skill} for skill in case["skills"].replace(",", " ").split()],
        "attributes": {"caseNumber": case["id"], "contact": case["contact"]},
    }


class Server(ThreadingHTTPServer):
    request_queue_size = 64
    workspace: Workspace


class Handler(BaseHTTPRequestHandler):
    server: Server
    timeout = 30

    def do_GET(self) -> None:
        origin = self.server.workspace.settings["origin"]
        path = urlsplit(self.path).path.rstrip("/") or "/index.html"
        if f"http://{self.headers['Host']}" != origin:
            self.reply(421, f"Open {origin}".encode(), "text/plain")
        elif path in FILES:
            self.reply(200, (Path(__file__).parent / f"static{path}").read_bytes(), FILES[path])
        else:
            self.reply(404, b"Not found", "text/plain")

    def do_POST(self) -> None:
        try:
            status, result = 200, self.dispatch(self.server.workspace)
        except ApiError as error:
            status, result = error.status, {"detail": str(error)}
        except (AttributeError, KeyError, TypeError, ValueError) as error:
            status, result = 400, {"detail": f"The body is not valid: {error!r}"}
        self.reply(status, json.dumps(result).encode(), "application/json")

    def dispatch(self, workspace: Workspace) -> Json:
        length = int(self.headers.get("Content-Length", 0))
        if not 0 <= length <= BODY_LIMIT:
            raise ApiError(413, f"The body must have at most {BODY_LIMIT} bytes")
        body = self.rfile.read(length)
        if self.path == "/callbacks":
            if not is_signed(self.headers, body, workspace.settings["signingSecret"]):
                raise ApiError(401, "The signature is wrong or too old")
            workspace.receive(json.loads(body))
            return {}
        if self.headers["Origin"] != workspace.settings["origin"]:
            raise ApiError(403, "Only Casebook's own page may call this")
        return workspace.handle(self.path, json.loads(body))

    def reply(self, status: int, body: bytes, content_type: str) -> None:
        policy = f"default-src 'self'; frame-ancestors 'none'; frame-src {self.server.workspace.tandem.url}"
        with contextlib.suppress(ConnectionError):
            self.send_response_only(status)
            self.send_header("Content-Type", f"{content_type}; charset=utf-8")
            self.send_header("Content-Length", str(len(body)))
            self.send_header("Content-Security-Policy", policy)
            self.end_headers()
            self.wfile.write(body)
