"""Access tokens of identity providers, in each provider's layout, at a node and through the applications."""

import re
import time
import uuid

import jwt
import pytest
import yaml

from support.api import Api, pointers, refused
from support.instance import Instance
from support.operated_nodes import OperatedNodes
from support.processes import ROOT
from support.token_provider import SigningKey, key_set

ALGORITHMS = ["RS256", "PS256", "ES256", "EdDSA", "Ed25519"]
ISSUER = "https://login.example.com"
PARTNER = "https://partner.example.com"
KEYCLOAK = {"iss": "https://sso.example.com/realms/company", "aud": ["account", "tandem"], "typ": "Bearer"}
ENTRA = {"iss": "https://login.microsoftonline.com/TENANT-ID/v2.0", "aud": "APPLICATION-ID", "oid": "5e1f"}
OKTA = {"iss": "https://company.okta.com/oauth2/default", "aud": "api://tandem", "sub": "amy@example.com"}
AUTH0 = {"iss": "https://company.eu.auth0.com/", "aud": ["https://tandem.example.com"], "sub": "auth0|64f1"}


@pytest.fixture(scope="module")
def keys():
    return {name: SigningKey(name) for name in ALGORITHMS} | {"partner": SigningKey()}


@pytest.fixture(scope="module")
def node(keys):
    """Trusts the examples of the operator's page, with key files in place of discovery, and two more providers."""
    page = (ROOT / "docs/operator/identity-providers.md").read_text()
    examples = yaml.safe_load(re.search(r"## Examples.*?```yaml(.*?)```", page, re.S)[1])["tokens"]["providers"]
    providers = [{**each, "jwks": "provider.json"} for each in [*examples, {"issuer": ISSUER, "audience": "tandem"}]]
    partner = {"issuer": PARTNER, "audience": "tandem", "jwks": "partner.json", "subjectPrefix": "partner:"}
    with OperatedNodes() as node:
        (node.directory / "provider.json").write_text(key_set(*(keys[name] for name in ALGORITHMS)))
        (node.directory / "partner.json").write_text(key_set(keys["partner"]))
        node.configure(tokens={"providers": [*providers, partner | {"claims": {"subject": "email", "roles": "scope"}}]})
        node.start("n1")
        yield node


@pytest.fixture
def caller(node, keys):
    def make(key="RS256", header=None, url=node.api.url, **claims):
        return Api(url, keys[key].sign({"iss": ISSUER, "aud": "tandem", "roles": ["admin"], **claims}, **header or {}))

    return make


def identity(api):
    me = api.get("/whoami")
    return me["subject"], me["roles"], me["divisions"]


def assert_invalid(api, reason, path="/whoami"):
    response = api.request("GET", path)
    assert reason in refused(response, 401)["detail"]
    assert response.headers["WWW-Authenticate"] == 'Bearer realm="tandem", error="invalid_token"'


def assert_forbidden(api, reason, path="/whoami"):
    response = api.request("GET", path)
    assert reason in refused(response, 403)["detail"]
    assert response.headers["WWW-Authenticate"] == 'Bearer realm="tandem", error="insufficient_scope"'


@pytest.mark.parametrize("algorithm", ALGORITHMS)
def test_each_algorithm_is_verified(caller, keys, algorithm):
    assert caller(algorithm).request("PUT", f"/skills/{algorithm}", {"name": algorithm}).status_code == 201
    stranger = caller()
    stranger.use_token(SigningKey(algorithm).sign({"iss": ISSUER, "aud": "tandem"}, kid=keys[algorithm].id))
    assert_invalid(stranger, "signature is wrong")


def test_the_key_decides_the_algorithm(node, caller, keys):
    assert_invalid(caller("RS256", {"alg": "PS256"}), "algorithm 'PS256'")
    assert_invalid(caller("ES256", {"kid": keys["RS256"].id}), "algorithm 'ES256'")
    for algorithm, secret in [("none", None), ("HS256", keys["RS256"].jwk["n"])]:
        token = jwt.encode({"iss": ISSUER}, secret, algorithm, {"kid": keys["RS256"].id})
        assert_invalid(Api(node.api.url, token), f"algorithm '{algorithm}'")


def test_a_token_without_a_key_id_needs_exactly_one_fitting_key(caller):
    assert identity(caller("ES256", {"kid": None})) == ("ann", ["admin"], ["*"])
    assert_invalid(caller("EdDSA", {"kid": None}), "key 'none'")


@pytest.mark.parametrize(
    ("claims", "reason"),
    [
        ({"aud": "payroll"}, "audience 'payroll'"),
        ({"aud": None}, "audience"),
        ({"iss": "https://other.example"}, "issuer 'https://other.example'"),
        ({"iss": f"{ISSUER}/"}, "issuer"),
        ({"iss": None, "aud": None}, "not trusted"),
        ({"key": "partner"}, "not trusted"),
        ({"exp": None}, "exp is missing"),
        ({"sub": "apps:web-chat"}, "reserved"),
        ({"sub": "a" * 256}, "255 bytes"),
        ({"roles": {"admin": True}}, "roles must be"),
        ({"header": {"typ": "logout+jwt"}}, "access token"),
        ({"padding": "x" * 25_000}, "limit is 32768"),
    ],
)
def test_a_refusal_names_its_cause(caller, claims, reason):
    assert_invalid(caller(**claims), reason)


def test_own_keys_do_not_vouch_for_another_audience(node):
    claims = {"sub": "ann", "roles": ["admin"], "exp": time.time() + 3600, "iss": "https://other.example"}
    key = (node.directory / "tokens.key").read_text()
    assert identity(Api(node.api.url, jwt.encode(claims, key, "EdDSA")))[0] == "ann"
    assert_invalid(Api(node.api.url, jwt.encode(claims | {"aud": "payroll"}, key, "EdDSA")), "issuer")


def test_clocks_get_leeway(caller):
    now = time.time()
    assert identity(caller(nbf=now + 50)) == identity(caller(exp=now - 2))
    assert_invalid(caller(nbf=now + 200), "not valid yet")
    assert_invalid(caller(exp=now - 62), "expired")


def test_a_missing_token_gets_a_plain_challenge(node):
    assert Api(node.api.url).request("GET", "/whoami").headers["WWW-Authenticate"] == 'Bearer realm="tandem"'


def test_keycloak_has_realm_and_client_roles(caller):
    clients = {"tandem": {"roles": ["supervisor"]}, "payroll": {"roles": ["tandem-admin"]}}
    api = caller(
        **KEYCLOAK, realm_access={"roles": ["admin", "analyst"]}, resource_access=clients, groups=["/Sales", "/Other"]
    )
    assert identity(api) == ("ann", ["reporting", "supervisor"], ["sales"])


def test_entra_lists_200_groups_and_leaves_out_empty_roles(caller):
    groups = [*(str(uuid.uuid4()) for _ in range(199)), "SALES-GROUP-ID"]
    assert identity(caller(**ENTRA, roles=["supervisor"], groups=groups)) == ("5e1f", ["supervisor"], ["sales"])
    assert_forbidden(caller(**ENTRA, roles=None), "roles")


def test_auth0_has_permissions_and_namespaced_claims(caller):
    api = caller(**AUTH0, permissions=["read:reports"], **{"https://example.com/divisions": ["north"]})
    assert identity(api) == ("auth0|64f1", ["reporting"], ["north"])


def test_an_okta_login_acts_as_the_agent_with_that_subject(node, caller):
    amy = caller(**OKTA, groups=["Everyone", "Contact Centre"])
    assert_forbidden(amy, "No agent has the id or subject 'amy@example.com'")
    assert node.api.put("/agents/amy", {"name": "Amy", "subject": OKTA["sub"]})["subject"] == OKTA["sub"]
    node.api.put("/agents/bob", {"name": "Bob"})

    assert identity(amy) == ("amy", ["agent"], ["*"])
    assert amy.get("/agents/amy")["name"] == "Amy"
    refused(amy.request("GET", "/agents/bob/offers"), 403)
    assert identity(caller(sub="bob", roles="agent")) == ("bob", ["agent"], [])
    assert_forbidden(caller(sub="amy", roles="agent"), "linked to another subject")
    assert pointers(node.api.request("PUT", "/agents/bob", {"name": "Bob", "subject": OKTA["sub"]})) == ["/subject"]


def test_only_scopes_are_split_at_spaces(caller):
    assert_forbidden(caller(roles="former admin"), "roles")
    claims = {"iss": PARTNER, "email": "pat@example.com", "scope": "openid reporting agent"}
    assert identity(caller("partner", **claims)) == ("partner:pat@example.com", ["reporting"], [])
    assert_invalid(caller("partner", **claims, email_verified=False), "not verified")


def test_tokens_work_at_the_address_of_the_applications(stack, node, caller):
    files = {"signing": "tokens.key", "jwks": "jwks.json", "secret": "secret.key"}
    with Instance(
        stack,
        cluster={"nodes": [node.api.url]},
        keys={name: str(node.directory / file) for name, file in files.items()},
        database={"directory": str(node.directory / "postgres")},
        files={"directory": str(node.directory / "files")},
    ) as apps:
        admin = caller(url=apps.url, **ENTRA, groups=[str(uuid.uuid4()) for _ in range(200)])
        assert admin.put("/skills/forwarded", {"name": "Forwarded"})["id"] == "forwarded"
        assert admin.get("/users")["items"] == []
        for path in ["/users", "/cluster/health"]:
            assert_invalid(caller(url=apps.url, aud="payroll"), "audience 'payroll'", path)
            assert_invalid(Api(apps.url, "nonsense"), "malformed", path)
            assert_forbidden(caller(url=apps.url, roles="reporting"), "roles", path)
            assert_forbidden(caller(url=apps.url, roles=None), "roles", path)


@pytest.mark.parametrize("claim", ["groups", "cognito:groups", "realm_access.roles"])
def test_a_company_wide_claim_grants_no_role_by_its_name_alone(claim):
    provider = {"issuer": ISSUER, "audience": "tandem", "claims": {"roles": claim}}
    with OperatedNodes() as node:
        node.configure(tokens={"providers": [provider]})
        status, output = node.check()
        assert status == 2 and f"tokens.providers[0].roles: is missing; list the values of {claim}" in output

        node.configure(tokens={"providers": [provider | {"roles": {"admin": "tandem-admins"}}]})
        assert node.check()[0] == 0
