"""Bearer tokens, signed with the key of a test stack as an identity provider would sign them."""

import base64
import json
import time
from collections.abc import Sequence
from pathlib import Path

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from cryptography.hazmat.primitives.serialization import load_pem_private_key

# Tokens outlast every advance of the test clock, so they need no renewal.
LIFETIME_SECONDS = 10 * 365 * 86_400


def _encode(data: bytes) -> str:
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def sign_token(
    certs: Path, subject: str, roles: Sequence[str], divisions: Sequence[str], seconds: int = LIFETIME_SECONDS
) -> str:
    key = load_pem_private_key((certs / "tokens.key").read_bytes(), password=None)
    assert isinstance(key, Ed25519PrivateKey)
    header = {"alg": "EdDSA", "typ": "JWT", "kid": json.loads((certs / "jwks.json").read_text())["keys"][0]["kid"]}
    claims = {"sub": subject, "roles": list(roles), "divisions": list(divisions), "exp": int(time.time()) + seconds}
    signed = ".".join(_encode(json.dumps(part).encode()) for part in (header, claims))
    return f"{signed}.{_encode(key.sign(signed.encode()))}"
