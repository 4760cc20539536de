"""A strict OpenID Connect provider on loopback, whose tokens a test can spoil."""

import base64
import hashlib
import json
import secrets
import threading
import time
from collections.abc import Callable
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Self
from urllib.parse import parse_qsl, unquote_plus, urlencode

from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import padding, rsa

from support.api import Json
from support.ports import reserve_port

CLIENT_ID = "tandem"
CLIENT_SECRET = "s3cret+/:%"


def base64url(content: bytes) -> str:
    return base64.urlsafe_b64encode(content).decode().rstrip("=")


class IdentityProvider:
    """Signs in the person of `claims` without a login form. Checks the client's secret, the redirect URI and PKCE."""

    def __init__(self, port: int | None = None) -> None:
        port = port or reserve_port()
        self.issuer = f"http://127.0.0.1:{port}"
        # These also replace the standard claims of the ID token.
        self.claims: Json = {}
        self.user_info: Json = {}
        self.alter_token: Callable[[str], str] = lambda token: token
        self.discovery = {
            "issuer": self.issuer,
            "authorization_endpoint": f"{self.issuer}/authorize?policy=staff",
            "token_endpoint": f"{self.issuer}/token",
            "userinfo_endpoint": f"{self.issuer}/userinfo",
            "jwks_uri": f"{self.issuer}/keys",
            "token_endpoint_auth_methods_supported": ["client_secret_basic"],
        }
        self._requests: dict[str, dict[str, str]] = {}
        self.rotate_key()
        respond = self._respond

        class Handler(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                path, _, query = self.path.partition("?")
                form = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
                status, body = respond(
                    f"{self.command} {path}", dict(parse_qsl(form or query)), self.headers.get("Authorization", "")
                )
                self.send_response_only(status)
                self.send_header(*(("Location", body) if status == 302 else ("Content-Type", "application/json")))
                self.end_headers()
                self.wfile.write(json.dumps(body).encode())

            def do_POST(self) -> None:
                self.do_GET()

        self._server = ThreadingHTTPServer(("127.0.0.1", port), Handler)

    def __enter__(self) -> Self:
        threading.Thread(target=self._server.serve_forever, args=(0.02,), daemon=True).start()
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()

    def stop(self) -> None:
        self._server.shutdown()
        self._server.server_close()

    def document(self, **fields: Json) -> Json:
        """Returns a document of the kind identity-providers."""
        return {"name": "Company", "issuer": self.issuer, "clientId": CLIENT_ID, "clientSecret": CLIENT_SECRET} | fields

    def rotate_key(self, publish: bool = True) -> None:
        """Signs with a new key. An unpublished one claims the id of the previous key."""
        self._key = rsa.generate_private_key(65537, 2048)
        if publish:
            modulus = base64url(self._key.public_key().public_numbers().n.to_bytes(256))
            self._jwk = {"kty": "RSA", "use": "sig", "kid": secrets.token_hex(4), "n": modulus, "e": "AQAB"}

    def _respond(self, route: str, fields: dict[str, str], authorization: str) -> tuple[int, Json]:
        match route:
            case "GET /.well-known/openid-configuration":
                return 200, self.discovery
            case "GET /keys":
                return 200, {"keys": [self._jwk]}
            case "GET /authorize" if fields["response_type"] == "code" and fields["code_challenge_method"] == "S256":
                code = secrets.token_hex(8)
                self._requests[code] = fields
                query = urlencode({"code": code, "state": fields["state"], "session_state": "1"})
                return 302, f"{fields['redirect_uri']}?{query}"
            case "POST /token":
                return self._redeem(fields, authorization)
            case "GET /userinfo" if authorization == "Bearer access":
                return 200, {"sub": self.claims["sub"], **self.user_info}
        return 404, {}

    def _redeem(self, form: dict[str, str], authorization: str) -> tuple[int, Json]:
        client = [form.get("client_id"), form.get("client_secret")]
        if "client_secret_basic" in self.discovery["token_endpoint_auth_methods_supported"]:
            client = [unquote_plus(part) for part in base64.b64decode(authorization[6:]).decode().split(":")]
        if client != [CLIENT_ID, CLIENT_SECRET]:
            return 401, {"error": "invalid_client"}
        request = self._requests.pop(form["code"], {})
        challenge = base64url(hashlib.sha256(form["code_verifier"].encode()).digest())
        if request.get("code_challenge") != challenge or request["redirect_uri"] != form["redirect_uri"]:
            return 400, {"error": "invalid_grant"}
        now = int(time.time())
        claims = {"iss": self.issuer, "aud": CLIENT_ID, "iat": now, "exp": now + 600, "nonce": request["nonce"]}
        parts = [{"alg": "RS256", "kid": self._jwk["kid"]}, claims | self.claims]
        content = ".".join(base64url(json.dumps(part).encode()) for part in parts)
        signature = base64url(self._key.sign(content.encode(), padding.PKCS1v15(), hashes.SHA256()))
        return 200, {
            "token_type": "Bearer",
            "access_token": "access",
            "id_token": self.alter_token(f"{content}.{signature}"),
        }
