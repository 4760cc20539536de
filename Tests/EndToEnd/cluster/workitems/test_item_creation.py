"""Creating work items: defaults, tags, keys, batches and rights."""

import json
from concurrent.futures import ThreadPoolExecutor

from support.api import pointers, refused
from support.nodes import Nodes
from support.work import Work


def batch(api, lines, key=None, **query):
    headers = {"Content-Type": "application/x-ndjson"} | ({"Idempotency-Key": key} if key else {})
    content = "\n".join(map(json.dumps, lines))
    response = api.request("POST", "/workitems/batch", content=content, headers=headers, params=query)
    assert response.status_code == 200, response.text
    return [json.loads(line) for line in response.text.splitlines()]


def test_an_item_has_its_own_fields_and_the_defaults_of_its_worktype(centre, work):
    skills = [{"skill": centre.skill(name)} for name in ("French", "Claims")]
    urgent = {"name": "urgent", "type": "boolean", "default": False}
    worktype = work.worktype(defaults={"priority": 7, "dueSeconds": 3600}, skills=skills[1:], attributes=[urgent])
    own = {"name": "Refund", "worktype": worktype, "description": "<b>Ü</b>", "businessValue": 9.5, "slaSeconds": 900}
    own |= {"links": [{"name": "Order", "url": "https://shop.example/4711"}], "segment": "VIP", "source": "erp"}
    body = own | {"skills": skills[:1]}

    preview = work.source.call("POST", "/workitems", body, params={"dryRun": "true"})
    assert preview["version"] == 0 and work.listed() == []
    response = work.source.request("POST", "/workitems", body)

    item = response.json()["id"]
    assert (response.status_code, response.headers["ETag"]) == (201, '"1"')
    assert response.headers["Location"] == f"/api/v1/workitems/{item}"
    expected = own | {"priority": 7, "skills": skills, "attributes": {"urgent": False}, "status": "Open"}
    for shown in preview, response.json(), work.read(item):
        assert {name: shown[name] for name in expected} == expected
        assert shown["createdAt"] < shown["slaDeadline"] < shown["dueDate"]


def test_all_mistakes_are_reported_at_once(centre, other_centre, work):
    body = {
        "name": "Refund",
        "worktype": work.worktype(attributes=[{"name": "order", "type": "text", "required": True}]),
        "attributes": {"colour": "red"},
        "dueDate": "tomorrow",
        "links": [{"name": "Order", "url": "ftp://shop.example"}],
        "skills": [{"skill": "unknown"}],
        "status": "Closed",
        "workbin": Work(other_centre).workbin(),
    }
    expected = [
        "/attributes/colour",
        "/attributes/order",
        "/dueDate",
        "/links/0/url",
        "/skills/0/skill",
        "/status",
        "/workbin",
    ]

    assert pointers(work.source.request("POST", "/workitems", body)) == expected
    response = centre.admin.request("POST", "/workitems", body | {"queue": other_centre.queue()})
    assert pointers(response) == sorted([*expected, "/queue"])


def test_a_tag_is_unique_for_its_worktype_whichever_client_sends_it(centre, other_centre, work):
    body = {"name": "Refund", "worktype": work.worktype(), "externalTag": "4711"}

    with ThreadPoolExecutor(4) as pool:
        responses = list(pool.map(lambda api: api.request("POST", "/workitems", body), [work.source, centre.admin] * 2))

    assert sorted(response.status_code for response in responses) == [200, 200, 200, 201]
    [item] = {response.json()["id"] for response in responses}
    assert work.item(work.worktype("Letter"), externalTag="4711") != item
    assert pointers(other_centre.integration.request("POST", "/workitems", body)) == ["/worktype"]


def test_a_retry_gets_the_first_item_even_if_the_worktype_would_refuse_it_now(work):
    body, key = {"name": "Refund", "worktype": work.worktype()}, {"Idempotency-Key": "once"}
    first = work.source.call("POST", "/workitems", body, headers=key)
    work.worktype(attributes=[{"name": "order", "type": "text", "required": True}])

    again = work.source.request("POST", "/workitems", body, headers=key)

    assert (again.status_code, again.json()) == (201, first)
    other = body | {"externalTag": "4711", "attributes": {"order": "4711"}}
    refused(work.source.request("POST", "/workitems", other, headers=key), 422, "idempotency-key-reused")


def test_a_batch_mixes_typed_untyped_and_bad_lines(work):
    typed = {"name": "Refund", "worktype": work.worktype()}
    lines = [typed, typed | {"status": "Lost"}, {"name": "Letter", "queue": work.queue}, typed | {"externalTag": "7"}]
    assert [result["status"] for result in batch(work.source, lines, dryRun="true")] == [200, 422, 422, 200]
    assert work.listed() == []

    results = batch(work.source, lines, "load", view="ids")

    assert [result["status"] for result in results] == [201, 422, 201, 201]
    assert batch(work.source, lines, "load", view="ids") == results
    assert {item["id"] for item in work.listed()} == {result["id"] for result in results if "id" in result}
    [known] = batch(work.source, lines[3:])
    assert (known["status"], known["item"]["id"]) == (200, results[3]["id"])


def test_supervisors_and_agents_create_typed_items_in_their_divisions(centre, other_centre, work):
    own, foreign = work.worktype(), Work(other_centre).worktype()

    for user in centre.user("Sue Park", ["supervisor"]), centre.agent("Ann Lee"):
        item = user.api.post("/workitems", {"name": "Call back", "worktype": own})["id"]
        assert work.history(item)[0]["by"] == user.id
        assert pointers(user.api.request("POST", "/workitems", {"name": "No", "worktype": foreign})) == ["/worktype"]
        refused(user.api.request("POST", "/workitems", {"name": "No", "queue": work.queue}), 403)


def test_an_item_without_a_worktype_keeps_its_own_rules(centre, work):
    body = {"name": "Letter", "queue": work.queue, "externalTag": centre.division, "attributes": {"a": "1"}}
    item = work.source.post("/workitems", body)["id"]
    path = f"/workitems/{item}"

    assert item.startswith("c-") and not {"worktype", "status", "version"} & work.read(item).keys()
    assert work.source.call("PATCH", path, {"attributes": {"b": "2"}})["attributes"] == {"b": "2"}
    for method, target in ("POST", "/workitems"), ("PATCH", path):
        typed = (body if method == "POST" else {}) | {"status": "Open", "attributes": {"a": 1}}
        assert pointers(work.source.request(method, target, typed)) == ["/attributes/a", "/status"]
    assert pointers(work.source.request("POST", f"{path}/move", {"workbin": work.workbin()})) == ["/workbin"]
    refused(work.source.request("POST", f"{path}/pause"), 409)
    ann = work.agent()
    assert centre.accept(ann) == item
    assert ann.api.post(f"{path}/pause")["routingState"] == "held"
    refused(ann.api.request("PATCH", path, {"attributes": {}}), 403)
    refused(work.source.request("PATCH", path, {"priority": 1}), 409)
    assert work.history(item) == []
    # Each client has its own tags.
    assert centre.admin.post("/workitems", body)["id"] != item


def test_a_worktype_with_only_a_workbin_borrows_a_queue_and_keeps_its_division():
    with Nodes(1, shards=1) as nodes:
        api = nodes.apis["n1"]
        api.put("/workbins/pool", {"name": "Pool"})

        def create(**fields):
            api.put("/worktypes/claim", {"name": "Claim", "defaults": {"workbin": "pool"}} | fields)
            return api.request("POST", "/workitems", {"name": "Refund", "worktype": "claim"})

        api.put("/queues/a", {"name": "South", "division": "south"})
        assert create().json().items() >= {"queue": "a", "division": ""}.items()
        assert pointers(create(division="north")) == ["/queue"]
        for queue, fields in ("b", {}), ("c", {"division": "north"}):
            api.put(f"/queues/{queue}", {"name": queue} | fields)
            assert create(division="north").json().items() >= {"queue": queue, "division": "north"}.items()


def test_the_default_expiry_counts_from_a_later_due_date(work):
    worktype = work.worktype(defaults={"expirationSeconds": 2 * 86_400}, reprioritise={})

    for due, expiry in ("2090-01-01", "2090-01-03T00:00:00.000Z"), ("9999-12-31", "9999-12-31T23:59:59.999Z"):
        assert work.read(work.item(worktype, dueDate=f"{due}T00:00:00Z"))["expirationDate"] == expiry


def test_an_agent_sets_neither_the_priority_nor_a_private_workbin(centre, work):
    ann, private = centre.agent("Ann Lee").api, work.workbin("Escalations", owner={"kind": "supervisor"})
    body = {"name": "Call back", "worktype": work.worktype()}

    for fields in {"priority": 9}, {"slaSeconds": 1}, {"source": "erp"}:
        refused(ann.request("POST", "/workitems", body | fields), 403)
    assert pointers(ann.request("POST", "/workitems", body | {"workbin": private})) == ["/workbin"]
    ann.post("/workitems", body | {"workbin": work.workbin()})
    approval = work.worktype("Approval", defaults={"workbin": private}, distribution="pull")
    assert ann.post("/workitems", body | {"worktype": approval})["workbin"] == private
