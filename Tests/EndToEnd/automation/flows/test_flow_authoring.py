"""Drafts, versions, checks against the real configuration, and configuration files."""

import json
from concurrent.futures import ThreadPoolExecutor

import pytest

from support.api import pointers, refused
from support.decision_tables import ATTRIBUTES, Table
from support.flow_authors import Author, call, decide, say
from support.flow_runs import step
from support.tandemctl import Tandemctl


@pytest.fixture
def author(centre):
    return Author(centre)


def test_versions_rollback_and_copy(centre, author):
    api, flow = author.api, author.publish(say("One"))
    Author(centre, "sam").publish(say("Two"))
    assert api.post(f"{flow}/publish", {})["publishedVersion"] == 2
    author.save(say("{{"), step("go", "transfer", queue="missing"))
    assert pointers(api.request("POST", f"{flow}/publish", {})) == ["/steps/0/text", "/steps/1/queue", "/steps/2"]

    rolled = api.post(f"{flow}/rollback", {"version": 1, "note": "Too short"})

    assert (rolled["state"], rolled["document"]["steps"][0]) == ("changed", say("{{"))
    history = [(v["version"], v["author"], v.get("rolledBackFrom")) for v in api.get(f"{flow}/versions")["items"]]
    assert history == [(3, "rita", 1), (2, "sam", None), (1, "rita", None)]
    assert api.delete(f"{flow}/draft")["document"] == api.get(f"{flow}/versions/1")["document"]
    copy = api.post(f"{flow}/copy", {"id": centre.id("copy"), "name": "Zweite Fähre", "version": 2})
    assert (copy["state"], copy["document"]["steps"][0]) == ("draft", say("Two"))
    assert [item["id"] for item in api.get("/flows", q="fähre ZWEITE")["items"]] == [copy["id"]]
    assert pointers(api.request("POST", f"{flow}/copy", {"id": copy["id"]})) == ["/id"]
    [audited, _] = centre.admin.get("/configuration-changes", kind="flows", id=rolled["id"], user="sam")["items"]
    assert (audited["before"]["steps"][0], audited["after"]["steps"][0]) == (say("One"), say("Two"))


def test_only_one_of_several_editors_saves(author):
    flow = author.save()
    headers = {"If-Match": author.api.request("GET", flow).headers["ETag"]}

    def save(text):
        return author.api.request("PUT", f"{flow}/draft", author.document(say(text)), headers=headers).status_code

    with ThreadPoolExecutor() as pool:
        assert sorted(pool.map(save, "abcd")) == [200, 412, 412, 412]
    refused(author.api.request("POST", f"{flow}/publish", {}, headers=headers), 412)
    refused(author.api.request("PUT", f"{flow}/draft", author.document()), 428)


def test_a_flow_in_use_is_not_deleted_and_its_numbers_are_not_reused(centre, author, crm):
    action = crm.find_action()
    inner = author.publish(step("find", "dataAction", action=action, failure="done"), name="Inner")
    outer = author.publish(call(inner), name="Outer")

    assert centre.id("Outer") in refused(author.api.request("DELETE", inner), 409)["detail"]
    assert centre.id("Inner") in refused(centre.admin.request("DELETE", f"/data-actions/{action}"), 409)["detail"]
    author.save(call(outer), name="Inner")
    assert "leads back" in refused(author.api.request("POST", f"{inner}/publish", {}), 422)["detail"]

    author.api.delete(outer)
    assert author.findings(call(outer, version=1)) == ["unknownReference /steps/0/flow"]
    author.publish(name="Outer")
    assert [version["version"] for version in author.api.get(f"{outer}/versions")["items"]] == [2]


def test_divisions_bound_references_and_changes(centre, other_centre, author):
    table = Table(other_centre.admin, other_centre.division)
    table.publish()
    steps = [call(Author(other_centre).publish()), decide(table.id, inputs={"amount": 1})]
    steps.append(step("go", "transfer", queue=other_centre.queue()))
    places = ["/steps/0/flow", "/steps/1/table", "/steps/2/queue"]

    assert author.findings(*steps) == [f"unknownReference {place}" for place in places]
    assert author.simulate(*steps)["status"] == "failed"
    flow, moved = author.publish(), author.document(division=other_centre.division)
    refused(author.api.request("PUT", flow, moved), 403)
    refused(author.api.request("PUT", f"{flow}-shared", author.document(division=None)), 403)

    author.api = centre.admin
    assert author.findings(*steps) == [f"division {place}" for place in places]
    assert author.simulate(steps[1])["variables"]["route"] is None
    assert pointers(author.api.request("PUT", flow, moved)) == ["/division"]


def test_checks_use_the_real_contracts_and_members(centre, author, crm):
    table, queue, skills = Table(author.api, centre.division), centre.queue(), [centre.skill("A"), centre.skill("B")]
    table.publish()
    agent = centre.create("agents", "Ann", division=centre.division, skills=[{"skill": skills[0]}])
    centre.admin.put(f"/queues/{queue}/members/{agent}", {})

    assert author.findings(
        step("find", "dataAction", action=crm.find_action(), inputs={"mail": "a"}, saveAs="crm", failure="done"),
        decide(table.id, inputs={"tier": "{{crm.cardNumber}}"}),
        decide(table.id, id="pinned", version=2),
        step("open", "hours", serviceLine="missing", closed="done", failure="done"),
        call(author.save(name="Draft")),
        step("go", "transfer", queue=queue, skills=skills),
    ) == [
        "contract /steps/0/inputs/mail",
        "sensitive /steps/1/inputs/tier",
        "contract /steps/1/inputs",
        "unpublished /steps/2/version",
        "unknownReference /steps/3/serviceLine",
        "unpublished /steps/4/flow",
        "unstaffedSkill /steps/5/skills/1",
    ]


def test_a_failing_test_prevents_publishing_but_not_a_rollback(centre, author):
    table = Table(author.api, centre.division)
    table.publish()
    lookup, tests = decide(table.id, inputs={"amount": 150}), [{"name": "Large", "expect": {"says": ["Gold"]}}]
    flow = author.publish(lookup, say("{{route.tier}}"), tests=tests)
    table.publish([["> 100", "Platinum"]])
    author.save(lookup, say("{{route.tier}}!"), tests=tests)

    assert pointers(author.api.request("POST", f"{flow}/publish", {})) == ["/tests/0/expect/says/0"]
    assert author.api.post(f"{flow}/rollback", {"version": 1})["publishedVersion"] == 2


def test_yaml_in_and_out(author):
    text = "\ufeffname: 007\r\nsteps:\r\n  - id: 1\r\n    type: say\r\n    text: Hi {{nmae}}\r\n  - {id: 2, type: end}"

    def check(**body):
        return author.api.post("/flow-checks", body)

    read = check(yaml=text)
    assert [(f["step"], f["yamlLine"], f["line"], f["column"]) for f in read["findings"]] == [("1", 5, 1, 6)]
    assert read["document"]["name"] == "007" and "customer.email" in read["variables"]
    assert check(yaml=check(document=read["document"])["yaml"])["document"] == read["document"]
    [unquoted] = check(yaml=text.replace("Hi ", ""))["findings"]
    assert (unquoted["code"], unquoted["yamlLine"]) == ("yaml", 5) and "quote" in unquoted["detail"]
    for pasted, line, cause in [("```yaml\nname: A\n```", 1, "Markdown"), ("name: A\nsteps:\n\t- id: a", 3, "a tab")]:
        [finding] = check(yaml=pasted)["findings"]
        assert (finding["code"], finding["yamlLine"]) == ("yaml", line) and cause in finding["detail"]


@pytest.mark.parametrize("fields", [{"division": 1}, {"name": "\0"}, {"steps": json.loads("[" * 25 + "]" * 25)}])
def test_a_draft_must_be_storable(centre, author, fields):
    refused(author.api.request("PUT", f"/flows/{centre.id('odd')}", author.document(**fields)), 422)


def test_one_file_has_flows_and_all_that_they_use(stack, centre, author, crm, tmp_path):
    ctl, id = Tandemctl(tmp_path, stack.url, stack.token("admin")), centre.id("new")
    named = {"id": id, "name": "New", "division": centre.division}
    steps = [
        decide(id, inputs={"amount": "many"}),
        step("find", "dataAction", action=id, failure="done"),
        step("go", "transfer", queue=id, skills=[id]),
    ]
    tests = [{"name": "Gold", "results": [{"step": "find"}], "expect": {"queue": id}}]
    flows = [author.document(call(f"{id}{n + 1}"), id=f"{id}{n}") for n in range(3)]
    flows.append(author.document(*steps, id=f"{id}3", tests=tests))
    file = {
        "flows": flows,
        "queues": [named],
        "skills": [{"id": id, "name": "New"}],
        "agents": [named | {"skills": [{"skill": id}]}],
        "members": [{"queue": id, "agents": [id]}],
        "rulesSchemas": [named | {"attributes": ATTRIBUTES}],
        "decisionTables": [Table(author.api, centre.division).document(id=id, schema=id)],
        "dataActions": [named | {"integration": crm.integration, "rest": {"method": "GET"}}],
    }

    assert "/steps/0/inputs/amount: must be a number" in ctl.apply(json.dumps(file), status=1)
    refused(centre.admin.request("GET", f"/queues/{id}"), 404)
    steps[0]["inputs"]["amount"] = 150
    plan = ctl.apply(json.dumps(file), "-o", "json")

    assert "the test was not run" in plan and "no member" not in plan
    assert author.findings(*steps, tests=tests) == []
    assert ctl.get("flows", f"{id}3") == flows[3]
    assert ctl.apply(json.dumps(file)).startswith("unchanged")
    removal = {"entries": [{"kind": "decision-tables", "id": id, "delete": True}]}
    [table] = centre.admin.post("/app-configuration/apply", removal)["items"]
    assert f"the flow {id}3" in table["errors"][0]["detail"]
