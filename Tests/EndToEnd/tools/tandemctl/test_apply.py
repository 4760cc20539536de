"""tandemctl apply: the plan is complete, and a batch is applied whole or not at all."""

import json
from concurrent.futures import ThreadPoolExecutor

import pytest

from support.released import ReleaseNodes
from support.tandemctl import Tandemctl

DEPLOYMENT = "webDeployments: [{id: d, name: D, allowedOrigins: [self], topics: [{id: t, label: T, queue: %s}]}]\n"
CIRCLE = """queues:
- {id: a, name: A, routing: {stages: {direct: {backupQueue: b}}}}
- {id: b, name: B, routing: {stages: {direct: {backupQueue: a}}}}
"""


def test_a_rename_changes_only_the_name(ctl, stack):
    before = stack.admin.get("/agents/anna")

    plan = ctl("apply", "-f", "inputs/rename.yaml", "--dry-run")
    assert plan.splitlines()[:-1] == ["~ agents anna would change", "    name: Anna Adler → Anna Berg"]
    assert stack.admin.get("/agents/anna") == before

    report = json.loads(ctl("apply", "--file", "inputs/rename.yaml", "--output", "json"))
    difference = {"field": "name", "before": "Anna Adler", "after": "Anna Berg"}
    assert report["entries"] == [
        {"kind": "agents", "id": "anna", "place": "agents[0]", "outcome": "changed", "differences": [difference]}
    ]
    assert [report[count] for count in ("created", "changed", "unchanged", "refused", "skipped")] == [0, 1, 0, 0, 0]
    assert stack.admin.get("/agents/anna") == before | {"name": "Anna Berg"}
    assert ctl("apply", "-f", "inputs/rename.yaml").startswith("unchanged: all 1 entries")


def test_nested_fields_and_memberships_keep_their_values_in_both_planes(ctl):
    ctl.apply("""
        members: [{queue: support, agents: [{agent: anna, queueOrder: 3}]}]
        standardResponses: [{id: hi, name: Hi, text: Hello, division: north}]""")
    ctl.apply("""
        queues: [{id: support, callback: {allowedNumbers: [+41]}}]
        agents: [{id: ben, name: Ben}]
        members: [{queue: support, agents: [ben, anna]}]
        standardResponses: [{id: hi, text: 42}]""")

    assert ctl.get("queues", "support")["callback"].items() >= {"enabled": True, "allowedNumbers": ["+41"]}.items()
    assert [member["queueOrder"] for member in ctl.get("members", "support")["agents"]] == [3, 0]
    assert ctl.get("standardResponses", "hi").items() >= {"text": "42", "division": "north"}.items()


def test_every_lost_field_is_in_the_plan(ctl):
    assert "division: north → \N{EN DASH}" in ctl.apply("agents: [{id: anna, division: null}]")
    assert "skills[german]: {" in ctl("apply", "-f", "inputs/rename.yaml", "--replace")
    ctl.apply("serviceLines: [{id: l, name: L, queue: support, closedAction: {kind: message, text: Closed}}]")
    assert "closedAction.text: Closed → \N{EN DASH}" in ctl.apply("serviceLines: [{id: l, closedAction: {kind: end}}]")


def test_a_plain_scalar_is_text_where_text_is_expected(ctl, stack):
    ctl("apply", "-f", "inputs/staff-numbers.yaml")

    assert [member["agent"] for member in stack.admin.get("/queues/support/members")["items"]] == ["007"]
    assert stack.admin.get("/service-lines/hotline")["addresses"] == ["+41445550100"]
    assert ctl.apply("members: [{queue: support, agents: [{agent: 007}]}]").startswith("unchanged")


@pytest.mark.parametrize("options", [["--dry-run"], []])
def test_all_mistakes_are_listed_with_file_and_line(ctl, options):
    *errors, last = ctl("apply", "-f", "inputs/mistakes.yaml", *options, status=1).splitlines()

    expected = [(2, "/id"), (2, '"germna"'), (4, "/mediaTypes/0"), (4, "/alertSecond"), (6, '"nobody"')]
    for error, (line, cause) in zip(errors, expected, strict=True):
        assert error.startswith(f"inputs/mistakes.yaml:{line}: ") and cause in error
    assert last == "5 errors. Nothing was changed."


def test_mistakes_of_form_and_of_content_are_listed_together(ctl):
    text = "rooms: []\nskills:\n- {name: X}\n- {id: a, name: A}\n- {id: a}\n- id: b\n  name: B\n  kind: no\nagents: {}"
    report = json.loads(ctl.run("apply", "-f", "-", "-o", "json", stdin=text, status=1).stdout)

    assert sorted(error["line"] for error in report["errors"]) == [1, 3, 5, 8, 9]
    assert (report["applied"], report["created"], report["skipped"]) == (False, 0, 1)
    assert ctl("get", "skills", "-o", "name") == "skills/german\n"


def test_unreadable_files_are_refused_with_their_causes(ctl):
    errors = ctl("apply", "-f", "inputs/windows-1252.yaml", "-f", "inputs/aliases.yaml", status=1)

    assert "windows-1252.yaml:2: this is not UTF-8" in errors
    assert "aliases.yaml:10: the aliases expand too far" in errors
    assert "no configuration" in ctl.apply("", "--prune", status=1)


def test_a_folder_with_merge_keys_tags_documents_and_encodings(ctl):
    folder = ctl.folder / "centre"
    (folder / "more").mkdir(parents=True)
    (folder / "notes.txt").write_text("[")
    (folder / "a.yaml").write_text(
        "x-line: &line {queue: q, priority: 0x10}\r\nserviceLines: [{<<: *line, id: l, name: !!str 2024}]\r\n---\r\n"
        "agents: [{id: jana, name: Müller}]\r\n---\r\n",
        "utf-16",
    )
    (folder / "more/b.json").write_text(json.dumps({"queues": [{"id": "q", "name": "Q 😀"}]}, indent="\t"), "utf-8-sig")

    assert 'there is no queue "q"' in ctl("apply", "-f", "centre", status=1)
    assert ctl("apply", "-R", "-f", "centre", "-o", "name").split() == ["agents/jana", "queues/q", "service-lines/l"]
    assert ctl.get("serviceLines", "l").items() >= {"name": "2024", "priority": 16}.items()
    assert (ctl.get("agents", "jana")["name"], ctl.get("queues", "q")["name"]) == ("Müller", "Q 😀")


def test_a_mistake_in_either_plane_changes_neither(ctl, stack):
    valid = "queues: [{id: new, name: New}]\nroles: [{id: r, name: R}]\n" + DEPLOYMENT % "new"
    twins = "users: [{id: a, username: x, name: A, roles: [r]}, {id: b, username: X, name: B, roles: [r]}]"
    before = ctl("export"), stack.admin.get("/configuration-changes")

    assert "3 to create" in ctl.apply(valid, "--dry-run")
    assert "belongs to another user\n1 error" in ctl.apply(valid + twins, status=1)
    assert "1 error" in ctl.apply(valid + "members: [{queue: new, agents: [missing]}]", status=1)
    assert "does not exist" in ctl.apply("queues: []\n" + DEPLOYMENT % "support", "--prune", status=1)
    assert (ctl("export"), stack.admin.get("/configuration-changes")) == before
    assert "3 created" in ctl.apply(valid)


def test_prune_deletes_only_in_the_listed_kinds_and_shows_side_effects(ctl):
    ctl("apply", "-f", "inputs/staff-numbers.yaml")
    ctl.apply("groups: [{id: g, name: G, members: [007, anna]}]")

    plan = ctl.apply("agents: [{id: anna}]\ngroups: [{id: g, name: H}]", "--prune")

    assert (
        "- agents 007 deleted" in plan
        and "~ members support changed" in plan
        and "members[007]: 007 → \N{EN DASH}" in plan
    )
    assert ctl("get", "agents,service-lines", "-o", "name").split() == ["agents/anna", "service-lines/hotline"]


def test_a_role_changes_only_what_its_own_routes_allow(ctl, stack):
    north, south = (
        Tandemctl(ctl.folder, stack.url, stack.token("supervisor", divisions=[name])) for name in ("north", "south")
    )
    ctl.apply("standardResponses: [{id: s, name: S, text: Private, division: north}]")
    members = "members: [{queue: support, agents: [anna]}]\nstandardResponses: [{id: s, name: T}]"

    assert "2 errors" in south.apply(members, status=1)
    assert "north" not in south("export")
    assert "Adler" not in south.run("apply", "-f", "inputs/rename.yaml", "-o", "json", status=1).stdout
    assert "roles admin" in north("apply", "-f", "inputs/rename.yaml", status=1)
    assert "2 changed, 3 unchanged" in north.apply(members, "-f", "inputs/base.yaml")
    supervisor = stack.api("supervisor")
    entries = [
        {"kind": "roles", "id": "r", "document": {"name": "R"}},
        {"kind": "agents", "id": "anna", "delete": True},
    ]
    report = supervisor.post("/app-configuration/apply", {"entries": entries})
    assert [item["outcome"] for item in report["items"]] == ["refused", "refused"]


def test_concurrent_batches_do_not_undo_each_other(ctl):
    fields = {"name": "Berg", "division": "south", "reconnectSeconds": 7, "managedBy": "pbx"}
    files = [f"agents: [{{id: anna, {key}: {value}}}, {{id: {key}, name: X}}]" for key, value in fields.items()]
    with ThreadPoolExecutor() as pool:
        list(pool.map(ctl.apply, files))

    assert ctl.get("agents", "anna").items() >= fields.items()


def test_more_changes_than_one_commit_holds_are_written_in_a_valid_order(ctl):
    skills = json.dumps({"skills": [{"id": f"s{number}", "name": "S"} for number in range(1_100)]})

    report = json.loads(ctl.apply(f"{skills}\n---\n{CIRCLE}", "-o", "json"))

    assert (report["created"], report["applied"], report["atomic"]) == (1_102, True, False)
    assert len(set(ctl("get", "skills", "-o", "name").split())) == 1_101


def test_an_undefined_wrap_up_code_is_a_warning_until_codes_exist(ctl):
    first = "wrapUpCodes: [{id: sold, name: Sold}]\nqueues: [{id: support, wrapUpCodes: [old]}]"

    assert "? queues support /wrapUpCodes/0" in ctl.run("apply", "-f", "-", stdin=first).stderr
    assert 'no wrap-up code "new"' in ctl.apply("queues: [{id: support, wrapUpCodes: [old, new]}]", status=1)


def test_at_floor_1_a_batch_is_validated_whole_and_written_in_steps():
    chain = "queues: [{id: a, name: A, overflow: {maxWaiting: 1, action: queue, queue: b}}, {id: b, name: B}]\n"
    with ReleaseNodes(stored=True) as nodes:
        token = json.loads((nodes.directory / "tokens.json").read_text())["admin"]
        ctl = Tandemctl(nodes.directory, nodes.apis["n1"].url, token)
        before = ctl("export")

        assert "version floor" in ctl.apply(chain + "organization: {country: DE}", status=1)
        assert "version floor 2" in ctl.apply(CIRCLE, status=1)
        assert ctl.apply(before, "--replace", "--prune").startswith("unchanged")
        report = json.loads(ctl.apply(chain, "-o", "json"))
        assert (report["created"], report["atomic"]) == (2, False)
        assert "2 deleted" in ctl.apply(before, "--prune")
        assert ctl("export") == before and nodes.formats() == {23}
