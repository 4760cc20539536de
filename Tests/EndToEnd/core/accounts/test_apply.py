"""Identity providers, group mappings and API clients as configuration files."""

import json

from support.accounts import ApiClient
from support.tandemctl import Tandemctl


def test_one_file_defines_a_role_and_everything_that_grants_it(centre, sso, directory, tmp_path):
    tandemctl = Tandemctl(tmp_path, centre.url, ApiClient(centre, "Deploy", roles=["admin"]).token())
    id = centre.id("viewers")
    user = directory.user(centre.email("bob"))
    directory.group(id, user)
    provider = sso.provider.document(id=sso.id, createUsers=True, mappings=[{"value": "staff", "roles": [id]}])
    granting = {"id": id, "name": id, "roles": [id]}
    kinds = {"identityProviders": [provider], "groupMappings": [granting], "oauthClients": [granting]}

    tandemctl.apply(json.dumps(kinds | {"roles": [{"id": id, "name": id, "clusterRoles": ["reporting"]}]}))

    assert sso.sign_in().get("/session")["clusterRoles"] == ["reporting"]
    assert centre.admin.get(f"/users/{user}")["grants"] == [{"source": "scim", "roles": [id], "divisions": []}]
    assert tandemctl.get("oauthClients", id)["roles"] == [id]
    assert "clientSecret" not in tandemctl.get("identityProviders", sso.id)
