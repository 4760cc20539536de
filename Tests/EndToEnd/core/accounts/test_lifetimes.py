"""The expiry of sign-in attempts, sessions, tokens and secrets."""

import pytest

from support.accounts import ApiClient
from support.api import Api, refused

pytestmark = pytest.mark.moves_clock


def test_credentials_expire(stack, centre, sso):
    sso.configure(sessionHours=1)
    client = ApiClient(centre, roles=["integration"], tokenMinutes=10)
    client.add_secret(expiresInDays=1)
    # The provider does not follow the test clock.
    session, program, slow = sso.sign_in(exp=2**40), client.api(), Api(stack.url)
    callback = sso.authorize(slow)

    stack.advance(minutes=16)
    assert slow.http.get(callback).headers["Location"] == "/sign-in?error=expired"
    assert "expired" in refused(program.request("GET", "/queues"), 401)["detail"]
    session.get("/session")
    stack.advance(minutes=45)
    refused(session.request("GET", "/session"), 401)
    client.api().get("/queues")
    stack.advance(hours=23, renew=False)
    assert client.post().json()["error"] == "invalid_client"
