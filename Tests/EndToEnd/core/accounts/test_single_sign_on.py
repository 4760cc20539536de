"""Sign-in by OpenID Connect."""

import time

from support.api import Api, pointers, refused
from support.identity_provider import CLIENT_SECRET, base64url
from support.instance import Instance
from support.second_factors import FACTORS, SoftwarePasskey, by_name, named
from support.users import PASSWORD


def user_id(api):
    return api.get("/session")["user"]["id"]


def test_the_first_sign_in_creates_a_user_and_its_agent(centre, sso):
    session = sso.sign_in().get("/session")

    id = session["user"]["id"]
    assert (session["roles"], session["divisions"], session["provider"]) == (["agent"], [centre.division], sso.id)
    agent = centre.admin.get(f"/agents/{id}")
    assert (agent["name"], agent["division"]) == ("Ann Lee", centre.division)
    assert user_id(sso.sign_in(email=centre.email("married"))) == id
    [entry] = centre.admin.get("/configuration-changes", kind="users", id=id)["items"]
    assert (entry["user"], entry["after"]["issuers"]) == (f"sso:{sso.id}", [sso.provider.issuer])
    assert CLIENT_SECRET not in str([centre.admin.get(sso.path), centre.admin.get("/configuration-changes")])


def test_claims_choose_roles_divisions_and_agent_at_each_sign_in(centre, sso):
    skills = [{"skill": centre.skill("French"), "proficiency": 4}]
    agent = centre.create("agents", "A Lee", division="north", skills=skills)
    mappings = [
        {"claim": "realm_access.roles", "value": "staff", "roles": ["agent"]},
        {"claim": "urn:example.com:site", "value": "7", "divisions": ["north"]},
        {"value": "leads", "roles": ["supervisor"]},
    ]
    sso.configure(agentClaim="employee", mappings=mappings)
    sso.provider.user_info = {"urn:example.com:site": 7, "employee": agent}

    api = sso.sign_in(realm_access={"roles": ["staff"]})

    session = api.get("/session")
    assert (user_id(api), session["roles"], session["divisions"]) == (agent, ["agent"], ["north"])
    assert api.get(f"/agents/{agent}").items() >= {"name": "Ann Lee", "skills": skills}.items()
    assert sso.failure(sub="other", email=centre.email("bob"), groups="leads") == "notLinked"
    assert sso.failure() == "noRole"
    assert api.get("/session")["roles"] == []


def test_people_without_access_get_a_reason_and_no_user(centre, sso):
    assert sso.failure(groups=["staff"]) == "noRole"
    assert sso.failure(email=None) == "missingClaim"
    assert sso.failure(email_verified=False) == "unverifiedEmail"
    assert sso.failure(groups=None, _claim_names={"groups": "src1"}) == "tooManyGroups"
    sso.provider.user_info = {"email": centre.email("other"), "email_verified": True}
    assert sso.failure(email_verified=None) == "unverifiedEmail"
    sso.configure(createUsers=False)
    assert sso.failure() == "noAccount"
    assert centre.admin.get("/users", q=centre.division)["items"] == []


def test_entra_ids_proof_of_an_address_links_an_administrator_who_has_a_password(centre, sso):
    user = centre.user("Ann", ["admin"], username=centre.email("ann"))
    assert sso.failure(email_verified=None, xms_edov=False) == "unverifiedEmail"
    assert sso.failure(email_verified=False, xms_edov=True) == "unverifiedEmail"
    sso.provider.user_info = {"email": centre.email("ann")}
    assert sso.failure(email=None, email_verified=None, xms_edov=True) == "unverifiedEmail"

    assert user_id(sso.sign_in(email_verified=None, xms_edov=True)) == user.id


def test_an_existing_user_is_linked_only_on_evidence_and_only_once(centre, sso):
    user = centre.user("Ann", ["admin"], username=centre.email("ANN"))
    user.username = centre.email("ann")
    sso.configure(linkBy="never")
    assert sso.failure() == "notLinked"
    sso.configure(linkBy="username")
    assert sso.failure(email_verified=None) == "notLinked"
    sso.configure()

    api = sso.sign_in()

    assert (user_id(api), api.get("/session")["roles"]) == (user.id, ["admin", "agent"])
    assert user.api.get("/session")["roles"] == ["admin"]
    assert sso.failure(sub=centre.id("successor")) == "notLinked"
    centre.admin.delete(f"/users/{user.id}/identities")
    refused(api.request("GET", "/session"), 401)
    assert user_id(sso.sign_in(sub=centre.id("successor"))) == user.id


def test_bad_tokens_are_refused_and_new_keys_work_at_once(sso):
    now = int(time.time())
    faults = {
        "iss": [sso.provider.issuer + "/"],
        "aud": ["other", ["tandem", "other"]],
        "azp": ["other"],
        "nonce": ["other"],
        "exp": [now - 600],
        "iat": [now + 3600],
        "nbf": [now + 3600],
        "sub": ["", "a\0"],
    }
    for claim, values in faults.items():
        for value in values + [None] * (claim not in ("azp", "nbf")):
            assert sso.failure(**{claim: value}) == "invalidToken", (claim, value)
    sso.provider.user_info = {"sub": "other"}
    assert sso.failure(name=None) == "invalidToken"

    sso.sign_in(aud=["tandem", "other"], azp="tandem")
    sso.provider.rotate_key(publish=False)
    assert sso.failure() == "invalidToken"
    sso.provider.rotate_key()
    sso.sign_in()
    sso.provider.alter_token = lambda token: ".".join([base64url(b'{"alg":"none"}'), token.split(".")[1], ""])
    assert sso.failure() == "invalidToken"


def test_a_callback_works_once_and_only_in_the_browser_that_began_it(stack, sso):
    own, other = Api(stack.url), Api(stack.url)
    first, second = sso.authorize(own), sso.authorize(own, "/admin?q=a%20b")
    sso.authorize(other)

    for api, url, location in [
        (other, first, "/sign-in?error=expired"),
        (Api(stack.url), first, "/sign-in?error=expired"),
        (own, first.replace("&state=", "&state=A"), "/sign-in?error=expired"),
        (own, first + "&iss=other", "/sign-in?error=invalidToken"),
        (own, first + "&error=access_denied", "/sign-in?error=denied"),
        (own, second, "/admin?q=a%20b"),
        (own, first, "/desktop"),
        (own, first, "/sign-in?error=expired"),
    ]:
        assert api.http.get(url).headers["Location"] == location
    for start in ["http://", "//", "/\\", "/\t/"]:
        elsewhere = sso.provider.issuer.replace("http://", start)
        assert own.http.get(sso.authorize(own, elsewhere)).headers["Location"] == "/"


def test_passwords_can_be_turned_off_and_return_when_the_provider_is_disabled(stack, centre, sso):
    users = [centre.user(role, [role]) for role in ("admin", "agent")]
    session = sso.sign_in()

    for fields, statuses in [
        ({"passwords": "administrators"}, [200, 403]),
        ({"passwords": "none"}, [403, 403]),
        ({"passwords": "none", "disabled": True}, [200, 200]),
    ]:
        sso.configure(**fields)
        logins = [{"username": user.username, "password": PASSWORD} for user in users]
        assert [Api(stack.url).request("POST", "/session", login).status_code for login in logins] == statuses
    refused(session.request("GET", "/session"), 401)


def test_removing_a_mapping_withdraws_its_rights_at_once(sso):
    session = sso.sign_in()
    sso.configure(sessionHours=8)
    assert session.request("GET", "/session").status_code == 200
    sso.configure(mappings=[])
    refused(session.request("GET", "/session"), 401)


def test_a_change_of_issuer_discards_the_client_secret(centre, sso):
    sso.configure(issuer=sso.provider.issuer + "/other")
    document = sso.provider.document()
    del document["clientSecret"]
    centre.admin.put(sso.path, document)
    assert sso.failure() == "misconfigured"


def test_mistakes_in_the_settings_are_named(stack, centre, sso):
    provider = sso.provider
    for fields, pointer in [
        ({"issuer": provider.issuer + "/.well-known/openid-configuration"}, "/issuer"),
        ({"scope": "email"}, "/scope"),
        ({"mappings": [{"value": "a", "roles": ["agnet"]}]}, "/mappings/0/roles/0"),
    ]:
        assert pointers(centre.admin.request("PUT", sso.path, provider.document(**fields))) == [pointer]
    sso.configure(issuer=provider.issuer + "/")
    assert centre.admin.post(f"{sso.path}/test")["error"].endswith(f"states it: {provider.issuer}")
    sso.configure(clientSecret="wrong")
    assert sso.failure() == "misconfigured"
    assert "invalid_client" in (stack.directory / "apps.log").read_text()
    api = Api(stack.url)
    callback = sso.authorize(api)
    provider.stop()
    assert api.http.get(callback).headers["Location"] == "/sign-in?error=unavailable"


def test_another_instance_finishes_the_sign_in_under_the_public_url(stack, sso):
    public = stack.url.replace("http:", "https:")
    settings = {"publicUrl": public, "outbound": {"allowedNetworks": ["127.0.0.1"]}}
    sso.provider.discovery["token_endpoint_auth_methods_supported"] = ["client_secret_post"]
    with Instance(stack, **settings) as first, Instance(stack, **settings) as second:
        api = Api(first.url)
        callback = sso.authorize(api)
        assert callback.startswith(f"{public}/api/v1/sso/{sso.id}/callback?")
        cookie = {"Cookie": f"__Host-tandem_sso={api.http.cookies['__Host-tandem_sso']}"}

        response = Api(second.url).http.get(callback.removeprefix(public), headers=cookie)

    assert response.headers["Location"] == "/desktop"
    assert "Secure" in response.headers["Set-Cookie"]


def test_a_passkey_opens_no_disabled_account_and_does_not_bypass_single_sign_on(centre, sso):
    sue = centre.user("Sue", ["supervisor"])
    key, linked = SoftwarePasskey(by_name(centre.url)), SoftwarePasskey(by_name(centre.url))
    for api, passkey in ((named(sue.api), key), (named(sso.sign_in()), linked)):
        api.post(FACTORS, passkey.registration(api))

    def attempt(passkey):
        api = named(Api(centre.url))
        return api.request("POST", "/sign-in/passkey", passkey.proof(api.post("/sign-in/passkey/challenge")))

    refused(attempt(linked), 403, "passwords-disabled")
    sso.configure(passwords="none")
    refused(attempt(key), 403, "passwords-disabled")
    sso.configure()
    centre.admin.put(f"/users/{sue.id}", {"name": sue.name, "username": sue.username, "disabled": True})
    refused(attempt(key), 401)
