"""OAuth client credentials."""

import time

from support.accounts import ApiClient
from support.api import Api, count_until_limited, refused
from support.instance import Instance
from support.waiting import TIMEOUT_SECONDS, until_equal


def status(api):
    return api.request("GET", "/queues").status_code


def test_a_token_has_the_clients_roles_and_divisions_in_both_planes(centre, other_centre):
    client = ApiClient(centre, roles=["integration", "supervisor"])
    response = client.post()
    assert response.json().items() >= {"token_type": "Bearer", "expires_in": 3600}.items()
    assert response.headers["Cache-Control"] == "no-store"
    api, greeting = client.api(), centre.id("greeting")

    api.post("/conversations", {"mediaType": "chat", "queue": centre.queue()})
    api.put(f"/standard-responses/{greeting}", {"name": "Hi", "text": "Hello", "division": centre.division})

    assert centre.admin.get("/configuration-changes", id=greeting)["items"][0]["user"] == f"client:{client.id}"
    refused(api.request("GET", f"/queues/{other_centre.queue()}"), 404)
    refused(api.request("GET", "/users"), 403)
    refused(client.api(scope="integration").request("GET", "/standard-responses"), 403)
    assert status(Api(centre.url, client.secret)) == status(Api(centre.url, client.token() + "A")) == 401
    centre.admin.put(client.path, {"name": "CRM", "roles": ["integration"]})
    refused(api.request("GET", "/standard-responses"), 403)


def test_errors_follow_rfc_6749(centre):
    client = ApiClient(centre, roles=["integration"])
    other = ApiClient(centre, "Other", roles=["admin"])
    api = Api(centre.url)
    form = {"grant_type": "client_credentials", "client_id": client.id, "client_secret": client.secret}

    def send(**fields):
        return api.request("POST", "/oauth/token", data=form | fields)

    assert send(unknown="ignored").status_code == 200
    for response, expected in [
        (send(client_id=other.id), (401, "invalid_client")),
        (send(client_secret=""), (401, "invalid_client")),
        (send(client_id="\0"), (400, "invalid_request")),
        (send(grant_type="password"), (400, "unsupported_grant_type")),
        (send(grant_type=""), (400, "invalid_request")),
        (send(scope="admin"), (400, "invalid_scope")),
        (send(scope=["integration"] * 2), (400, "invalid_request")),
        (client.post(client_secret=client.secret), (400, "invalid_request")),
        (client.post("revoke", token=other.token()), (400, "invalid_request")),
        (api.request("POST", "/oauth/token", form), (400, "invalid_request")),
    ]:
        assert (response.status_code, response.json()["error"]) == expected, response.request.content
    assert count_until_limited(lambda: send(client_secret="wrong"), 401, 200) >= 99
    assert send().status_code == 200


def test_rotation_and_each_kind_of_revocation(centre):
    client = ApiClient(centre, roles=["integration"])
    old, old_path = client.api(), client.secret_path
    client.add_secret()
    new, single = client.api(), client.token()
    listed = centre.admin.get(f"{client.path}/secrets")["items"]
    assert status(old) == status(new) == 200 and listed[1]["usedAt"]

    centre.admin.delete(old_path)
    client.post("revoke", token=single).raise_for_status()

    assert [status(api) for api in (old, new, Api(centre.url, single))] == [401, 200, 401]
    audit = centre.admin.get("/configuration-changes", kind="client-secrets", id=client.id)["items"]
    assert len(audit) == 3 and client.secret not in str([audit, listed])
    centre.admin.put(client.path, {"name": "CRM", "roles": ["integration"], "disabled": True})
    assert status(new) == client.post().status_code == 401
    centre.admin.delete(client.path)
    centre.admin.put(client.path, {"name": "CRM", "roles": ["integration"]})
    assert status(new) == client.post().status_code == 401


def test_revocation_ends_a_stream_at_another_instance(stack, centre):
    client = ApiClient(centre, roles=["integration"])
    with Instance(stack) as instance:
        api = Api(instance.url, client.token())
        with api.http.stream("GET", f"/api/v1/events?topics=queue:{centre.queue()}") as stream:
            assert stream.status_code == 200
            centre.admin.delete(client.secret_path)
            deadline = time.monotonic() + TIMEOUT_SECONDS
            assert all(time.monotonic() < deadline for _ in stream.iter_lines())
        until_equal(lambda: status(api), 401)
