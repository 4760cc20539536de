"""No way of changing the configuration breaks a document unasked."""

import pytest

from support.api import Api, refused
from support.decision_tables import ATTRIBUTES, Table
from support.references import Routing, changed, would_break
from support.tandemctl import Tandemctl
from support.waiting import until

ADVICE = "Send the change to the address of tandem-apps"


@pytest.fixture
def node(stack):
    node = Api(stack.node_urls["n1"], stack.token("admin"))
    until(lambda: "tandem-apps" in str(node.get("/erasure-participants")), "the applications to register")
    return node


def test_a_node_refuses_what_could_break_a_widget(centre, node):
    routing = Routing(centre)
    queue, table = f"/queues/{routing.general}", f"/decision-tables/{routing.table}"
    before = node.get(queue), node.get(table)
    changes = [
        ("DELETE", queue, None),
        ("PUT", queue, changed(centre, "queues", routing.general, mediaTypes=["voice"])),
        ("PUT", queue, changed(centre, "queues", routing.general, division="elsewhere")),
        ("DELETE", table, None),
    ]

    for change in changes:
        assert ADVICE in refused(node.request(*change), 409)["detail"]

    assert (node.get(queue), node.get(table)) == before
    assert node.put(queue, changed(centre, "queues", routing.general, name="Renamed"))["name"] == "Renamed"


def test_a_node_publishes_new_rows_but_no_new_type_of_an_output(centre, node):
    table = Table(node, centre.division)
    table.publish([["-", "Gold"]])
    table.publish([["-", "Silver"]])
    table.publish_schema([each | {"type": "integer"} if each["name"] == "tier" else each for each in ATTRIBUTES])
    table.save([["-", "1"]])

    assert ADVICE in refused(node.request("POST", f"{table.path}/publish"), 409)["detail"]
    assert table.evaluate({"amount": 1})["outputs"] == {"tier": "Silver"}

    centre.admin.post(f"{table.path}/publish")
    assert table.evaluate({"amount": 1})["outputs"] == {"tier": 1}


def test_a_node_adds_an_attribute_to_a_worktype_but_removes_none(centre, node):
    def worktype(*names):
        attributes = [{"name": name, "type": "text"} for name in names]
        return {"name": "Claim", "division": centre.division, "attributes": attributes}

    path = f"/worktypes/{centre.id('claim')}"
    node.put(path, worktype("policy"))
    node.put(path, worktype("policy", "region"))

    assert ADVICE in refused(node.request("PUT", path, worktype("region")), 409)["detail"]
    assert [each["name"] for each in node.get(path)["attributes"]] == ["policy", "region"]


def test_tandemctl_needs_force_on_a_node(stack, centre, node, tmp_path):
    queue = centre.queue()
    centre.deployment(queue)
    ctl = Tandemctl(tmp_path, node.url, stack.token("admin"))

    assert ADVICE in ctl("delete", "queues", queue, status=1)
    assert ADVICE in ctl.apply(f"queues: [{{id: {queue}, mediaTypes: [email]}}]", "--dry-run", status=1)
    assert "chat" in node.get(f"/queues/{queue}")["mediaTypes"]

    ctl("delete", "--force", "queues", queue)
    refused(node.request("GET", f"/queues/{queue}"), 404)


def test_a_change_is_checked_against_more_than_500_users(centre):
    queue = centre.queue()
    widget = centre.admin.get(f"/web-deployments/{centre.deployment(queue)}")
    copy = {field: widget[field] for field in ("name", "topics", "division", "allowedOrigins")}
    entries = [{"kind": "web-deployments", "id": centre.id(f"w{number}"), "document": copy} for number in range(501)]
    assert centre.admin.post("/app-configuration/apply", {"entries": entries})["applied"]

    response = centre.admin.request("PUT", f"/queues/{queue}", changed(centre, "queues", queue, mediaTypes=["voice"]))

    deletions = [{"kind": entry["kind"], "id": entry["id"], "delete": True} for entry in entries]
    assert centre.admin.post("/app-configuration/apply", {"entries": deletions})["applied"]
    assert (list(would_break(response)), response.json()["count"]) == (["Shop"], 502)
