"""Key sets that change while a node runs, from files and URLs, and mistakes in their settings."""

import json
import os
import signal
import ssl

import pytest

from support.api import Api, refused
from support.certificates import Certificate
from support.operated_nodes import gauge
from support.token_provider import SigningKey, TokenProvider, key_set
from support.waiting import until, until_equal

FAILING = "tandem_credential_reload_failing"


def status(node, token):
    return Api(node.api.url, token).request("GET", "/whoami").status_code


def test_a_key_file_is_reloaded_and_cached_tokens_are_dropped(node):
    old, new = SigningKey(), SigningKey()
    old_token, new_token = (key.sign({"roles": ["admin"]}) for key in (old, new))
    file = node.directory / "jwks.json"
    file.write_text("\ufeff" + key_set(old))
    node.start("n1")
    assert (status(node, old_token), status(node, new_token)) == (200, 401)

    file.write_text('{"keys": [')
    until_equal(lambda: gauge(node.api, FAILING), 1)
    assert status(node, old_token) == 200

    file.write_text(key_set(new))
    until_equal(lambda: status(node, new_token), 200)
    assert (status(node, old_token), gauge(node.api, FAILING)) == (401, 0)


def test_unusable_keys_are_skipped(node):
    good = SigningKey("RS256").jwk
    curve = SigningKey().jwk
    unusable = [
        *(good | change for change in [{"use": "enc"}, {"key_ops": ["encrypt"]}, {"alg": "RS512"}, {"e": "AQ"}]),
        *[SigningKey("RS256", bits=1024).jwk, curve | {"y": curve["x"]}, good | {"n": ""}, {"kty": "oct"}, 7, None],
    ]
    (node.directory / "jwks.json").write_text(json.dumps({"keys": unusable}))
    assert "has no signing key" in node.check()[1]
    (node.directory / "jwks.json").write_text(json.dumps({"keys": [*unusable, good | {"kid": None, "alg": None}]}))
    assert node.check()[0] == 0


def test_an_unknown_key_causes_a_fetch_at_a_bounded_rate(node):
    certificate = Certificate(node="provider").write(node.directory / "provider")
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(*certificate.values())
    tls.maximum_version = ssl.TLSVersion.TLSv1_2
    with TokenProvider(tls=tls) as provider, TokenProvider(tls=tls) as untrusted:
        node.configure(tokens={"providers": [provider.settings(authority="provider.pem"), untrusted.settings()]})
        node.start("n1")
        old = provider.token()
        assert (status(node, old), status(node, untrusted.token())) == (200, 503)

        provider.keys = [SigningKey()]
        until_equal(lambda: status(node, provider.token()), 200)
        assert status(node, old) == 401

        assert {status(node, provider.token(SigningKey())) for _ in range(30)} == {401}
        assert provider.fetches < 10


def test_an_outage_of_the_provider_keeps_the_last_keys(node):
    with TokenProvider() as provider:
        provider.status = 500
        node.configure(tokens={"providers": [provider.settings()]})
        node.start("n1")
        refused(Api(node.api.url, provider.token()).request("GET", "/whoami"), 503, "keys-unavailable")

        provider.status = 200
        os.kill(node.pid("n1"), signal.SIGHUP)
        until_equal(lambda: status(node, provider.token()), 200)

        provider.status = 502
        os.kill(node.pid("n1"), signal.SIGHUP)
        until(lambda: "returned status 502" in node.doctor(), "doctor to report the outage")
        assert status(node, provider.token(sub="bob")) == 200


def test_a_withdrawn_key_ends_with_the_next_refresh(node):
    with TokenProvider() as provider:
        node.configure(tokens=provider.settings(jwks=provider.jwks, refreshSeconds=1))
        node.start("n1")
        token = provider.token()
        assert status(node, token) == 200
        provider.keys = [SigningKey()]
        until_equal(lambda: status(node, token), 401)


PROVIDER = {"issuer": "https://login.example.com", "audience": "tandem", "jwks": "jwks.json"}


@pytest.mark.parametrize(
    ("tokens", "message"),
    [
        ({"jwks": "https://login.example.com/keys"}, "also need issuer and audience"),
        ({"issuer": "company"}, "tokens.audience: is missing"),
        ({"leewaySeconds": 301}, "tokens.leewaySeconds: is 301"),
        ({"providers": [PROVIDER, PROVIDER]}, "list each issuer once"),
        ({"providers": [PROVIDER | {"audience": []}]}, "providers[0].audience: must be"),
        ({"providers": [PROVIDER | {"jwks": "http://login.example.com/keys"}]}, "expected an https URL"),
        ({"providers": [PROVIDER | {"jwks": "absent.json"}]}, "providers[0].jwks: cannot read 'absent.json'"),
        ({"providers": [PROVIDER | {"authority": "absent.pem"}]}, "No such file"),
        ({"providers": [PROVIDER | {"roles": {"Admins": "admin"}}]}, "'Admins' is not a role"),
        ({"providers": [PROVIDER | {"roles": ["admin"]}]}, "providers[0].roles: must be a mapping"),
    ],
)
def test_check_names_a_wrong_setting(node, tokens, message):
    node.configure(tokens=tokens)
    code, output = node.check()
    assert code == 2 and message in output, output
