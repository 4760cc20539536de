"""Worktypes and workbins through the API."""

from support.api import pointers, refused
from support.nodes import Nodes
from support.waiting import until

DAILY = {"start": "2020-01-01T00:00", "end": "2020-01-02T00:00", "recurrence": "FREQ=DAILY"}


def put(centre, kind="worktypes", name="Claim", **fields):
    body = {"name": name, "division": centre.division} | fields
    return centre.admin.request("PUT", f"/{kind}/{centre.id(name)}", body)


def test_agents_read_the_defaults_of_their_division_only(centre, other_centre, work):
    worktype, workbin = work.worktype(), work.workbin()
    agent, stranger = centre.agent("Ann Lee").api, other_centre.agent("Bo Berg").api

    statuses = agent.get(f"/worktypes/{worktype}")["statuses"]
    assert [status["name"] for status in statuses] == ["Open", "In progress", "Waiting", "Closed"]
    assert agent.get(f"/workbins/{workbin}")["owner"] == {"kind": "general"}
    for kind, name in [("worktypes", worktype), ("workbins", workbin)]:
        assert name in [each["id"] for each in agent.get(f"/{kind}")["items"]]
        assert name not in [each["id"] for each in stranger.get(f"/{kind}")["items"]]
        refused(stranger.request("GET", f"/{kind}/{name}"), 404)
        refused(agent.request("PUT", f"/{kind}/{name}", {"name": "Mine"}), 403)


def test_contradictions_are_reported_together(centre):
    conditions = [{"attribute": "colour", "values": ["red"]}, {"attribute": "count", "values": [1, "many"]}]
    response = put(
        centre,
        statuses=[{"name": "New", "category": "open", "next": ["Done"]}],
        attributes=[{"name": "count", "type": "integer", "default": 1.5}, {"name": "tier", "type": "choice"}],
        defaults={"dueSeconds": 20, "expirationSeconds": 10},
        distribution="pull",
        escalations=[{"atPercentOfSla": 50, "afterSeconds": 5, "action": "moveToQueue", "priority": 1}],
        reprioritise={"rules": [{"addPriority": 1, "everySeconds": 5, "when": conditions}]},
        completion={"webhook": "https://user:secret@crm.example", "attributes": ["colour"]},
    )

    assert set(pointers(response)) == {
        *("/statuses", "/statuses/0/next/0", "/attributes/0/default", "/attributes/1/choices"),
        *("/defaults/dueSeconds", "/defaults/workbin", "/completion/webhook", "/completion/attributes/0"),
        *(f"/escalations/0/{field}" for field in ["afterSeconds", "priority", "queue"]),
        *(f"/reprioritise/rules/0{field}" for field in ["", "/maximum", "/when/0/attribute", "/when/1/values/1"]),
    }
    assert pointers(put(centre, "workbins", owner={"kind": "group"})) == ["/owner/id"]


def test_references_hold_in_both_directions(centre, other_centre, work):
    missing = put(
        centre, defaults={"queue": other_centre.queue(), "workbin": "x"}, skills=[{"skill": "x"}], holidays="x"
    )
    assert set(pointers(missing)) == {"/defaults/queue", "/defaults/workbin", "/skills/0/skill", "/holidays"}

    group, skill = centre.create("groups", "Seniors", members=[]), centre.skill("Tax")
    hours = centre.create("schedules", "Hours", timeZone="UTC", openings=[DAILY])
    workbin = work.workbin("Late", owner={"kind": "group", "id": group})
    move = {"action": "moveToWorkbin", "workbin": workbin}
    worktype = work.worktype(skills=[{"skill": skill}], calendar=hours, escalations=[move])

    for path in [f"/queues/{work.queue}", f"/skills/{skill}", f"/schedules/{hours}", f"/workbins/{workbin}"]:
        assert f"worktype {worktype}" in refused(centre.admin.request("DELETE", path), 409)["detail"]
    assert f"workbin {workbin}" in refused(centre.admin.request("DELETE", f"/groups/{group}"), 409)["detail"]
    assert pointers(put(centre, "workbins", "Late", division=other_centre.division)) == ["/division"]


def test_the_queues_of_a_worktype_must_take_work_items(centre, work):
    work.worktype()
    overflow = {"maxWaitSeconds": 5, "queue": centre.queue("Calls", mediaTypes=["voice"])}

    assert pointers(put(centre, overflow=overflow)) == ["/overflow/queue"]
    assert pointers(put(centre, "queues", "Back office", mediaTypes=["chat"])) == ["/mediaTypes"]


def test_a_calendar_must_stay_open_long_enough(centre, work):
    hours = centre.create("schedules", "Hours", timeZone="Europe/Berlin", openings=[DAILY])
    work.worktype(slaSeconds=60, calendar=hours)
    ended = {"name": "Hours", "timeZone": "UTC", "openings": [DAILY | {"recurrence": "FREQ=DAILY;COUNT=3"}]}

    assert pointers(put(centre, slaSeconds=60, calendar=hours, holidays=hours)) == ["/calendar"]
    assert pointers(centre.admin.request("PUT", f"/schedules/{hours}", ended)) == ["/openings"]


def test_attributes_keep_their_types(work):
    values = {
        "text": ("007", 7),
        "integer": (-3, 2**53),
        "number": (0.1, "0.1"),
        "boolean": (False, "no"),
        "date": ("2028-02-29", "2027-02-29"),
        "dateTime": ("2027-01-31T12:00:00.000Z", "2027-01-31T12:00"),
        "choice": ("gold", "Gold"),
        "url": ("https://crm.example/?a=1", "crm.example"),
    }
    declared = [{"name": kind, "type": kind, "choices": ["gold"] if kind == "choice" else []} for kind in values]
    declared += [{"name": "order", "type": "text", "required": True}, {"name": "n", "type": "integer", "default": 1}]
    worktype = work.worktype(attributes=declared)
    good = {name: pair[0] for name, pair in values.items()} | {"order": "A"}
    bad = {name: pair[1] for name, pair in values.items()} | {"other": "x"}

    assert work.read(work.item(worktype, attributes=good))["attributes"] == good | {"n": 1}
    response = work.source.request("POST", "/workitems", {"worktype": worktype, "name": "X", "attributes": bad})
    assert set(pointers(response)) == {f"/attributes/{name}" for name in [*bad, "order"]}


def test_an_open_item_survives_an_edit_and_prevents_deletion(centre, work):
    workbin = work.workbin()
    worktype = work.worktype(defaults={"workbin": workbin}, distribution="pull", slaSeconds=3600)
    item = work.item(worktype, attributes={"count": "many"})
    before = work.read(item)
    statuses = [{"name": "New", "category": "open", "next": []}, {"name": "Done", "category": "closed"}]
    work.worktype(slaSeconds=60, statuses=statuses, attributes=[{"name": "count", "type": "integer"}])
    paths = [f"/worktypes/{worktype}", f"/workbins/{workbin}"]

    work.wait_for(item, status="Open", attributes={"count": "many"})
    work.source.call("PATCH", f"/workitems/{item}", {"attributes": {"count": 2}})
    work.wait_for(item, slaDeadline=before["slaDeadline"], attributes={"count": 2})
    for path in paths:
        assert "1 open work item" in refused(centre.admin.request("DELETE", path), 409)["detail"]

    work.source.call("PATCH", f"/workitems/{item}", {"status": "Done"})
    until(lambda: not work.listed(), "the item to end")
    for path in paths:
        centre.admin.delete(path)
    assert work.read(item)["status"] == "Done"


def test_a_backup_restores_a_worktype_that_is_older_than_its_references(tmp_path):
    with Nodes(1, shards=1) as old, Nodes(1, shards=1) as new:
        admin = old.apis["n1"]
        admin.put("/groups/g", {"name": "G", "members": []})
        admin.put("/workbins/b", {"name": "B"})
        worktype = admin.put("/worktypes/t", {"name": "T", "defaults": {"workbin": "b"}, "slaSeconds": 60})
        workbin = admin.put("/workbins/b", {"name": "B", "owner": {"kind": "group", "id": "g"}})
        admin.put("/groups/g", {"name": "Renamed", "members": []})

        old.backup("create", tmp_path)
        new.backup("restore", tmp_path, "--yes")

        assert (new.apis["n1"].get("/worktypes/t"), new.apis["n1"].get("/workbins/b")) == (worktype, workbin)


def test_agents_do_not_see_the_completion_call(centre, work):
    path = f"/worktypes/{work.worktype(completion={'webhook': 'order-sync'})}"
    agent = centre.agent("Ann Lee").api

    assert work.source.get(path)["completion"]["webhook"] == "order-sync"
    assert not any("completion" in each for each in [agent.get(path), *agent.get("/worktypes")["items"]])


def test_the_target_of_a_removed_escalation_stays_until_the_older_tasks_end(centre, work):
    queue, workbin = centre.queue("Late"), work.workbin("Later")
    moves = [{"action": "moveToQueue", "queue": queue}, {"action": "moveToWorkbin", "workbin": workbin}]
    item = work.item(work.worktype(escalations=[move | {"afterSeconds": 86_400} for move in moves]))
    work.worktype()
    paths = [f"/queues/{queue}", f"/workbins/{workbin}"]
    until(work.listed, "the task to be listed")

    for path in [*paths, f"/queues/{queue}?drainTo={work.queue}"]:
        assert "can still move 1 open work item" in refused(centre.admin.request("DELETE", path), 409)["detail"]

    work.source.post(f"/workitems/{item}/cancel", {})
    until(lambda: not work.listed(), "the task to end")
    for path in paths:
        centre.admin.delete(path)
