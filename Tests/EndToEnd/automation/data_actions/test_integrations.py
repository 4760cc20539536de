"""Credentials and addresses of integrations."""

import json
from concurrent.futures import ThreadPoolExecutor

import pytest

from support.api import pointers, refused
from support.centre import Centre
from support.crm import try_action
from support.instance import Instance


def test_a_secret_is_write_only_and_bound_to_its_destination(centre, crm):
    action, path = crm.find_action(), f"/integrations/{crm.integration}"
    document = centre.admin.get(path)
    audit = centre.admin.get("/configuration-changes", id=crm.integration)
    assert audit["items"] and crm.secret not in json.dumps([document, audit])

    centre.admin.put(path, document | {"name": "Renamed", "baseUrl": f"{crm.url}/api/"})
    assert "failure" not in try_action(centre, action)

    for change in [{"baseUrl": f"{crm.origin}/api"}, {"tokenUrl": f"{crm.origin}/token"}, {"authentication": "oauth"}]:
        assert pointers(centre.admin.request("PUT", path, document | change)) == ["/secret"]
        entry = {"kind": "integrations", "id": crm.integration, "document": change}
        batch = centre.admin.request("POST", "/app-configuration/apply", {"entries": [entry]})
        assert "must be entered again" in batch.text

    centre.admin.put(path, document | {"authentication": "none"})
    assert pointers(centre.admin.request("PUT", path, document)) == ["/secret"]


def test_an_integration_in_use_cannot_be_deleted(centre, crm):
    action, path = crm.find_action(), f"/integrations/{crm.integration}"

    assert action in refused(centre.admin.request("DELETE", path), 409)["detail"]

    centre.admin.delete(f"/data-actions/{action}")
    centre.admin.delete(path)


@pytest.mark.parametrize("method", ["body", "basic"])
def test_a_token_is_shared_and_renewed(centre, crm, method):
    crm.connect(authentication="oauth", clientAuthentication=method)
    action = crm.find_action(retries=0)

    def paths_of(calls):
        crm.requests.clear()
        with ThreadPoolExecutor() as pool:
            assert all("failure" not in each for each in pool.map(lambda _: try_action(centre, action), range(calls)))
        return [request.path for request in crm.requests]

    assert paths_of(3) == ["/token", *["/api/contacts"] * 3]
    crm.tokens, crm.token_seconds = [], 0
    assert paths_of(1) == ["/api/contacts", "/token", "/api/contacts"]
    assert paths_of(1) == ["/token", "/api/contacts"]


def test_an_echoed_secret_does_not_reach_the_mapping(centre, crm):
    value = "(body.headers['x-api-key'] + headers['x-key']).upperAscii()"
    action = crm.action(rest={"path": "/echo"}, outputs=[{"name": "key", "value": value}])

    assert try_action(centre, action)["values"] == {"key": "••••••••"}


def test_private_addresses_are_refused_unless_allowed(stack, centre, crm):
    with Instance(stack, parts=["dataActions"]) as strict, Centre(stack, centre.origin, strict.url) as there:
        for url, request in [
            (f"http://localhost:{crm.port}/api", {"rest": {}}),
            (f"postgresql://localhost:{crm.port}/crm", {"sql": {"query": "SELECT 1"}}),
        ]:
            literal = crm.integration_document(baseUrl=url.replace("localhost", "127.0.0.1"), authentication="basic")
            assert pointers(there.admin.request("PUT", "/integrations/private", literal)) == ["/baseUrl"]

            crm.connect(name=url[:4], baseUrl=url, authentication="basic")
            failure = try_action(there, crm.action(url[:4], retries=0, **request))["failure"]
            assert "outbound.allowedNetworks" in failure["message"] and not failure["mayHaveRun"]
    assert crm.requests == []
