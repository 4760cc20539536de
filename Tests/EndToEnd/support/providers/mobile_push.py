"""Stand-ins for APNs, which speaks only HTTP/2, and for FCM's HTTP v1 API with Google's token service."""

import contextlib
import json
import re
import socketserver
import threading
import uuid
from typing import Self

import jwt
from cryptography.hazmat.primitives.asymmetric import ec, rsa
from h2.config import H2Configuration
from h2.connection import H2Connection
from h2.events import DataReceived, RequestReceived, StreamEnded

from support.api import Json
from support.centre import Centre
from support.json_server import JsonServer, Reply, Request
from support.mobile_apps import APPLE, pem
from support.ports import reserve_port
from support.waiting import until

# The stack's clock can be ahead of this process's.
ANY_TIME = {"verify_iat": False}


class Phones:
    """The notifications that a service has accepted, by token. It replies with a token's `faults` first."""

    def __init__(self) -> None:
        self.received: dict[str, list[Json]] = {}
        self.faults: dict[str, list[Reply]] = {}
        self.attempts: list[str] = []

    def new_token(self) -> str:
        token = uuid.uuid4().hex * 2
        self.received[token] = []
        return token

    def wait(self, token: str, count: int = 1) -> list[Json]:
        until(lambda: len(self.received[token]) >= count, f"{count} notifications")
        return self.received[token]

    def accept(self, token: str, content: Json, unknown: Reply) -> Reply:
        usual = Reply({}) if token in self.received else unknown
        reply = self.faults[token].pop(0) if self.faults.get(token) else usual
        if reply.status == 200:
            self.received[token].append(content)
        self.attempts.append(token)
        return reply


class Apns(Phones):
    def __init__(self) -> None:
        super().__init__()
        self.key = ec.generate_private_key(ec.SECP256R1())
        self.provider_tokens: set[str] = set()
        port = reserve_port()
        self.url = f"http://127.0.0.1:{port}"
        serve = self._serve

        class Handler(socketserver.BaseRequestHandler):
            def handle(self) -> None:
                with contextlib.suppress(ConnectionError):
                    serve(self.request)

        class Server(socketserver.ThreadingTCPServer):
            allow_reuse_address = daemon_threads = True

        self._server = Server(("127.0.0.1", port), Handler)

    def __enter__(self) -> Self:
        threading.Thread(target=self._server.serve_forever, args=(0.01,), daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        self._server.shutdown()
        self._server.server_close()

    def _serve(self, socket) -> None:
        connection = H2Connection(H2Configuration(client_side=False, header_encoding="utf-8"))
        connection.initiate_connection()
        headers, bodies = {}, {}
        while data := socket.recv(65536):
            for event in connection.receive_data(data):
                if isinstance(event, RequestReceived):
                    headers[event.stream_id], bodies[event.stream_id] = dict(event.headers), b""
                elif isinstance(event, DataReceived):
                    bodies[event.stream_id] += event.data
                    connection.acknowledge_received_data(event.flow_controlled_length, event.stream_id)
                elif isinstance(event, StreamEnded):
                    reply = self._respond(headers[event.stream_id], bodies[event.stream_id])
                    connection.send_headers(event.stream_id, [(":status", str(reply.status))])
                    body = json.dumps(reply.body).encode() if reply.body else b""
                    connection.send_data(event.stream_id, body, end_stream=True)
            socket.sendall(connection.data_to_send())

    def _respond(self, headers: dict[str, str], body: bytes) -> Reply:
        bearer = headers["authorization"].removeprefix("bearer ")
        try:
            options = ANY_TIME | {"require": ["iat"]}
            jwt.decode(bearer, self.key.public_key(), ["ES256"], issuer=APPLE["teamId"], options=options)
        except jwt.InvalidTokenError:
            return apns_error(403, "InvalidProviderToken")
        self.provider_tokens.add(bearer)
        checks = [
            (jwt.get_unverified_header(bearer)["kid"] == APPLE["keyId"], 403, "InvalidProviderToken"),
            (headers[":method"] == "POST", 405, "MethodNotAllowed"),
            (headers[":path"].startswith("/3/device/"), 404, "BadPath"),
            (headers["apns-topic"] == APPLE["bundleId"], 400, "TopicDisallowed"),
            (headers["apns-push-type"] == "alert", 400, "InvalidPushType"),
            (headers["apns-priority"] in ("1", "5", "10"), 400, "BadPriority"),
            (headers["apns-expiration"].isdigit(), 400, "BadExpirationDate"),
            (len(headers["apns-collapse-id"]) <= 64, 400, "BadCollapseId"),
            (len(body) <= 4096, 413, "PayloadTooLarge"),
        ]
        for is_met, status, reason in checks:
            if not is_met:
                return apns_error(status, reason)
        token = headers[":path"].removeprefix("/3/device/")
        return self.accept(token, json.loads(body), apns_error(400, "BadDeviceToken"))


def apns_error(status: int, reason: str) -> Reply:
    return Reply({"reason": reason}, status)


def fcm_error(status: int, code: str, **headers: str) -> Reply:
    detail = {"@type": "type.googleapis.com/google.firebase.fcm.v1.FcmError", "errorCode": code}
    return Reply({"error": {"code": status, "message": "The request failed.", "details": [detail]}}, status, headers)


class Fcm(JsonServer, Phones):
    def __init__(self) -> None:
        JsonServer.__init__(self)
        Phones.__init__(self)
        self.key = rsa.generate_private_key(65537, 2048)
        self.access_tokens: list[str] = []
        account = {"type": "service_account", "project_id": "shop-1", "client_email": "push@shop.example"}
        self.key_file = json.dumps(account | {"private_key": pem(self.key), "token_uri": f"{self.url}/token"})

    def respond(self, request: Request) -> Reply:
        if request.path == "/token":
            audience = "https://oauth2.googleapis.com/token"
            assertion = request.form["assertion"]
            claims = jwt.decode(assertion, self.key.public_key(), ["RS256"], audience=audience, options=ANY_TIME)
            if claims["scope"] != "https://www.googleapis.com/auth/firebase.messaging":
                return Reply({"error": "invalid_scope"}, 400)
            self.access_tokens.append(uuid.uuid4().hex)
            return Reply({"access_token": self.access_tokens[-1], "expires_in": 3599, "token_type": "Bearer"})
        if request.headers["authorization"].removeprefix("Bearer ") not in self.access_tokens:
            return Reply({"error": {"code": 401, "status": "UNAUTHENTICATED"}}, 401)
        if request.path != "/v1/projects/shop-1/messages:send":
            return Reply({"error": {"code": 403, "status": "PERMISSION_DENIED"}}, 403)
        message = request.json["message"]
        has_only_texts = all(isinstance(value, str) for value in message["data"].values())
        if not has_only_texts or not re.fullmatch(r"\d+s", message["android"]["ttl"]):
            return fcm_error(400, "INVALID_ARGUMENT")
        [name] = message.keys() & {"token", "fid"}
        if (name == "fid") != bool(re.fullmatch(r"[c-f][\w-]{21}", message[name])):
            return fcm_error(400, "INVALID_ARGUMENT")
        return self.accept(message[name], message, fcm_error(404, "UNREGISTERED"))


def mobile_app(
    centre: Centre, deployment: str, apns: Apns | None = None, fcm: Fcm | None = None, **fields: Json
) -> str:
    """Creates a mobile app that sends to the stand-ins."""
    if apns:
        fields = {"apple": APPLE, "appleKey": pem(apns.key), "appleUrl": apns.url} | fields
    if fcm:
        fields = {"firebaseKey": fcm.key_file, "firebaseUrl": fcm.url} | fields
    return centre.create("mobile-apps", "App", deployment=deployment, division=centre.division, **fields)
