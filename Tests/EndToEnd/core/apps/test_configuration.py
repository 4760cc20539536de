"""Configuration kinds and users: validation, concurrent changes, lists and the audit."""

from concurrent.futures import ThreadPoolExecutor

import jsonschema
import pytest

from support.api import pointers, refused
from support.users import PASSWORD


@pytest.fixture(params=["standard-responses", "web-deployments", "roles", "users"])
def kind(request):
    return request.param


@pytest.fixture
def document(centre, kind):
    topics = [{"id": "help", "label": "Help", "queue": centre.queue()}]
    return {
        "standard-responses": {"name": "First", "text": "Hello", "division": centre.division},
        "web-deployments": {"name": "First", "allowedOrigins": ["self"], "topics": topics, "division": centre.division},
        "roles": {"name": "First", "permissions": ["responses.read"]},
        "users": {"name": "First", "username": centre.id("user"), "roles": ["agent"], "password": PASSWORD},
    }[kind]


@pytest.fixture
def path(centre, kind):
    return f"/{kind}/{centre.id('document')}"


def test_entity_tags_keep_a_change_from_overwriting_another(centre, path, document):
    def put(name, headers):
        return centre.admin.request("PUT", path, document | {"name": name}, headers=headers)

    refused(put("Missing", {"If-Match": '"1"'}), 412)
    created = put("First", {"If-None-Match": "*"})
    assert created.status_code == 201
    refused(put("Again", {"If-None-Match": "*"}), 412)
    current = {"If-Match": centre.admin.request("GET", path).headers["ETag"]}
    assert current["If-Match"] == created.headers["ETag"]

    with ThreadPoolExecutor(4) as pool:
        responses = list(pool.map(lambda name: put(name, current), "ABCD"))

    assert sorted(response.status_code for response in responses) == [200, 412, 412, 412]
    winner = next(response for response in responses if response.is_success)
    assert centre.admin.get(path) == winner.json()
    refused(centre.admin.request("DELETE", path, headers=current), 412)
    assert centre.admin.request("DELETE", path, headers={"If-Match": winner.headers["ETag"]}).status_code == 204
    refused(centre.admin.request("GET", path), 404)
    refused(centre.admin.request("DELETE", path), 404)


def test_every_change_is_audited_without_passwords(centre, kind, path, document):
    ada = centre.user("Ada King", ["admin"])
    ada.api.put(path, document)
    assert pointers(ada.api.request("PUT", path, document | {"name": "", "colour": "red"})) == ["/colour", "/name"]
    ada.api.put(path, document | {"name": "Second"})
    ada.api.delete(path)

    changes = ada.api.get("/configuration-changes", kind=kind, limit=3)["items"]

    assert {(change["user"], f"/{change['kind']}/{change['id']}") for change in changes} == {(ada.id, path)}
    names = [[change.get(side, {}).get("name") for side in ("before", "after")] for change in changes]
    assert names == [["Second", None], ["First", "Second"], [None, "First"]]
    assert PASSWORD not in str(changes) and "argon2" not in str(changes)


@pytest.mark.parametrize("kind", ["standard-responses", "web-deployments", "roles"])
def test_a_document_that_was_read_can_be_saved_and_fits_the_forms_schema(centre, kind, path, document):
    view = centre.admin.put(path, document)
    assert centre.admin.put(path, view) == view
    assert pointers(centre.admin.request("PUT", path, view | {"id": "another"})) == ["/id"]

    [schema] = [item["schema"] for item in centre.admin.get("/configuration-kinds")["items"] if item["id"] == kind]
    jsonschema.validate({key: value for key, value in view.items() if key != "id"}, schema)


@pytest.mark.parametrize("kind", ["web-deployments"])
def test_a_deployment_is_checked_field_by_field(centre, other_centre, path, document):
    [topic] = document["topics"]
    levels = {"skill": centre.skill("Sales"), "minimumProficiency": 4, "maximumProficiency": 2}

    for change, pointer in [
        ({"allowedOrigins": []}, "/allowedOrigins"),
        ({"allowedOrigins": ["self", "https://shop.example/help"]}, "/allowedOrigins/1"),
        ({"allowedOrigins": ["*"]}, "/allowedOrigins/0"),
        ({"color": "red;x:y"}, "/color"),
        ({"idleSeconds": 1}, "/idleSeconds"),
        ({"mode": "voice"}, "/mode"),
        ({"hoursServiceLine": "unknown"}, "/hoursServiceLine"),
        ({"topics": []}, "/topics"),
        ({"topics": [topic | {"queue": "unknown"}]}, "/topics/0/queue"),
        ({"topics": [topic | {"queue": other_centre.queue()}]}, "/topics/0/queue"),
        ({"topics": [topic | {"queue": centre.queue("Calls", mediaTypes=["voice"])}]}, "/topics/0/queue"),
        ({"topics": [topic | {"skills": [levels]}]}, "/topics/0/skills/0/maximumProficiency"),
    ]:
        assert set(pointers(centre.admin.request("PUT", path, document | change))) == {pointer}
    refused(centre.admin.request("GET", path), 404)


def test_placeholders_roles_and_usernames_are_checked(centre):
    def put(kind, body, id=None):
        return centre.admin.request("PUT", f"/{kind}/{id or centre.id('new')}", {"name": "New", **body})

    taken = centre.user("Ann Lee", ["agent"]).username
    assert "{{customer.nmae}}" in refused(put("standard-responses", {"text": "Hi {{customer.nmae}}"}), 422)["detail"]
    assert pointers(put("standard-responses", {"text": "a\0b"})) == ["/text"]
    assert pointers(put("roles", {"permissions": ["everything"]})) == ["/permissions/0"]
    assert pointers(put("roles", {"permissions": ["users.manage"]})) == ["/permissions/0"]
    assert pointers(put("roles", {}, id="admin")) == ["/id"]
    assert pointers(put("users", {"username": taken.upper(), "roles": ["agent"]})) == ["/username"]
    assert pointers(put("users", {"username": centre.id("new"), "roles": ["unknown"]})) == ["/roles/0"]


def test_a_custom_role_grants_exactly_its_rights(centre):
    role = centre.create("roles", "Editor", clusterRoles=["reporting"], permissions=["responses.read"])
    editor = centre.user("Ed Moss", [role]).api

    statuses = [editor.request("GET", path).status_code for path in ("/queues", "/standard-responses", "/users")]
    assert statuses == [200, 200, 403]
    kinds = editor.get("/configuration-kinds")["items"]
    assert [(kind["id"], kind["canWrite"]) for kind in kinds] == [("standard-responses", False)]

    centre.admin.delete(f"/roles/{role}")
    refused(editor.request("GET", "/standard-responses"), 403)


def test_a_supervisor_cannot_write_outside_the_own_division(centre, other_centre):
    sue = centre.user("Sue Fox", ["supervisor"]).api
    path, response = f"/standard-responses/{centre.id('new')}", {"name": "New", "text": "Hello"}

    refused(sue.request("PUT", path, response), 403)
    refused(sue.request("PUT", path, response | {"division": other_centre.division}), 403)
    assert sue.request("PUT", path, response | {"division": centre.division}).status_code == 201


def test_lists_are_paged_and_searched(centre):
    ids = [centre.standard_response(f"Response {number}", f"Get {number}0% off") for number in range(5)]
    agent = centre.agent("Ann Lee").api

    pages = [agent.get("/standard-responses", q=centre.division, limit=2)]
    while "nextCursor" in pages[-1]:
        pages.append(agent.get("/standard-responses", q=centre.division, limit=2, cursor=pages[-1]["nextCursor"]))

    assert [[item["id"] for item in page["items"]] for page in pages] == [ids[:2], ids[2:4], ids[4:]]
    assert [item["id"] for item in agent.get("/standard-responses", q="OFF 30%")["items"]] == [ids[3]]
    assert agent.get("/standard-responses", q="G_t")["items"] == []
    for query in ({"limit": 0}, {"limit": 501}, {"sort": "name"}, {"q": "a\0b"}):
        refused(agent.request("GET", "/standard-responses", params=query), 400)
