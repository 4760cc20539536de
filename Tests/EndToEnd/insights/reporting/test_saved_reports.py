"""The API of saved views and dashboards."""

import pytest

from support.api import pointers, refused

QUERY = {"view": "agents", "period": "lastWeek", "columns": ["handled"]}
WIDGET = {"id": "a", "title": "Handled", "display": "figure", "query": QUERY}
DOCUMENTS = {"saved-views": {"name": "Weekly", "query": QUERY}, "dashboards": {"name": "Weekly", "widgets": [WIDGET]}}


def test_only_shared_documents_are_seen_and_only_in_their_divisions(centre, other_centre):
    owner, colleague = (centre.user(name, ["supervisor"]).api for name in ("Sue", "Cal"))
    agent, outsider = centre.agent("Ann").api, other_centre.user("Oz", ["supervisor"]).api
    id = centre.id("weekly")

    def assert_hidden(api, kind):
        assert id not in [item["id"] for item in api.get(f"/{kind}")["items"]]
        for method, body in [("GET", None), ("PUT", DOCUMENTS[kind]), ("DELETE", None)]:
            refused(api.request(method, f"/{kind}/{id}", body), 404)

    for kind, private in DOCUMENTS.items():
        path, shared = f"/{kind}/{id}", private | {"sharedWith": [centre.division]}
        assert owner.request("PUT", path, private).status_code == 201
        assert_hidden(colleague, kind)
        assert_hidden(centre.admin, kind)
        for division in ("*", other_centre.division):
            refused(owner.request("PUT", path, private | {"sharedWith": [division]}), 403)
        refused(agent.request("PUT", f"{path}-2", shared), 403)

        owner.put(path, shared)
        assert colleague.get(path) == {"id": id, "ownerName": "Sue", "canEdit": False, "version": 2, "document": shared}
        refused(colleague.request("PUT", path, shared), 403)
        refused(colleague.request("DELETE", path), 403)
        assert_hidden(agent, kind)
        assert_hidden(outsider, kind)

        assert centre.admin.put(path, shared | {"name": "Monday"})["ownerName"] == "Sue"
        refused(owner.request("PUT", path, shared, headers={"If-Match": '"2"'}), 412)
        owner.delete(path)
        refused(owner.request("GET", path), 404)
        changes = centre.admin.get("/configuration-changes", kind=kind, id=id)["items"]
        assert [(change.get("after") or {}).get("name") for change in changes] == [None, "Monday", "Weekly"]


def test_a_deleted_user_leaves_only_shared_documents(centre):
    sue, view = centre.user("Sue", ["supervisor"]), DOCUMENTS["saved-views"]
    private, shared = (f"/saved-views/{centre.id(name)}" for name in ("private", "shared"))
    sue.api.put(private, view)
    sue.api.put(shared, view | {"sharedWith": [centre.division]})

    centre.admin.delete(f"/users/{sue.id}")

    namesake = centre.user("Sue", ["supervisor"]).api
    assert namesake.request("PUT", private, view).status_code == 201
    assert not namesake.get(shared)["canEdit"]
    centre.admin.put(shared, view)
    assert centre.admin.get(shared)["ownerName"] != "Sue"
    centre.admin.delete(shared)


@pytest.mark.parametrize(
    ("change", "pointer"),
    [
        ({"query": QUERY | {"columns": ["luck"]}}, "query/columns/0"),
        ({"query": QUERY | {"columns": ["handled", "accepted"]}}, "query/columns"),
        ({"query": QUERY | {"timeZone": "Mars/Olympus"}}, "query/timeZone"),
        ({"query": {"view": "interactions", "columns": ["queue"]}}, "query"),
        ({"thresholds": {"direction": "below", "warning": 5, "critical": 9}}, "thresholds/critical"),
    ],
)
def test_an_invalid_widget_is_refused_at_its_field(centre, change, pointer):
    response = centre.admin.request("PUT", "/dashboards/invalid", {"name": "Invalid", "widgets": [WIDGET | change]})
    assert pointers(response) == [f"/widgets/0/{pointer}"]


def test_a_user_has_at_most_a_hundred_documents_of_a_kind(centre):
    owner, empty = centre.user("Sue", ["supervisor"]).api, {"name": "Empty", "widgets": []}
    for number in range(100):
        owner.put(f"/dashboards/{centre.division}-{number}", empty)
    assert "at most 100" in refused(owner.request("PUT", f"/dashboards/{centre.division}", empty), 409)["detail"]
    assert owner.put(f"/dashboards/{centre.division}-0", empty)["version"] == 2
