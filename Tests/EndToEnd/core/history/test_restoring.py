"""Earlier versions and deleted objects come back whole, through the checks of an ordinary change."""

from itertools import takewhile

import pytest

from support.api import Api, pointers, refused
from support.change_history import attempt, deletion, entries, restore, undelete, undo
from support.decision_tables import ATTRIBUTES, Table
from support.feed import refusing, sql
from support.flow_runs import publish_flow, step
from support.telephony import tones
from support.waiting import until_equal


@pytest.fixture
def admin(centre):
    return centre.admin


def members(admin, queue):
    return {item["agent"]: item["ring"] for item in admin.get(f"/queues/{queue}/members")["items"]}


def test_an_edit_is_listed_with_names_and_differences_and_can_be_undone_and_redone(centre, admin):
    rita, queue = centre.user("Rita Holm", ["admin"]), centre.queue("Sales")
    path = f"/queues/{queue}"
    original = admin.get(path)
    rita.api.put(path, original | {"name": "Sails"})

    edit, created = entries(admin, "queues", queue)
    assert (edit["authorName"], edit["name"], edit["action"], edit["fields"]) == (
        "Rita Holm",
        "Sails",
        "updated",
        ["name"],
    )
    assert (edit["restorable"], created["restorable"]) == (["before", "after"], ["after"])
    detail = admin.get(f"/history/{edit['id']}")
    assert (detail["before"]["name"], detail["after"]["name"]) == ("Sales", "Sails")

    plan = attempt(admin, edit, dryRun=True)
    assert [(each["before"]["name"], each["after"]["name"]) for each in plan["changes"]] == [("Sails", "Sales")]
    assert (plan["applied"], admin.get(path)["name"]) == (False, "Sails")
    restore(admin, edit, basis=plan["basis"])
    assert admin.get(path) == original
    refused(admin.request("POST", f"/history/{edit['id']}/restore", {"state": "after", "basis": plan["basis"]}), 412)
    restore(admin, edit, state="after")
    assert admin.get(path)["name"] == "Sails"

    centre.user("Other Admin", ["admin"])
    admin.delete(f"/users/{rita.id}")
    assert admin.get(f"/history/{edit['id']}")["authorName"] == "Rita Holm"


def test_a_member_list_goes_back_over_several_changes(centre, admin):
    queue = centre.queue()
    ann, ben, cleo = (centre.create("agents", name, division=centre.division) for name in ("Ann", "Ben", "Cleo"))
    for items in ([{"agent": ann}, {"agent": ben, "ring": 2}], [{"agent": ben, "ring": 3}], [{"agent": cleo}]):
        admin.put(f"/queues/{queue}/members", {"items": items})
    *_, second, first = entries(admin, "members", queue)

    assert admin.get(f"/history/{first['id']}")["names"] == {f"agent/{ann}": "Ann", f"agent/{ben}": "Ben"}
    restore(admin, first, state="after")
    assert members(admin, queue) == {ann: 1, ben: 2}
    restore(admin, second, state="after")
    assert members(admin, queue) == {ben: 3}


def test_a_queue_that_was_deleted_on_a_node_comes_back_with_the_members_that_remain(stack, centre, admin):
    queue = centre.queue()
    ann, ben = (centre.create("agents", name, division=centre.division) for name in ("Ann", "Ben"))
    admin.put(f"/queues/{queue}/members", {"items": [{"agent": ann, "ring": 2}, {"agent": ben}]})
    Api(stack.node_urls["n1"], stack.token("admin")).force("DELETE", f"/queues/{queue}")
    admin.delete(f"/agents/{ben}")
    entry = deletion(admin, "queues", queue)

    assert "Ben" in restore(admin, entry)["notes"][0]
    assert members(admin, queue) == {ann: 2}
    assert queue not in [item["objectId"] for item in admin.get("/deleted-objects", q=centre.division)["items"]]
    assert "restored already" in refused(admin.request("POST", f"/history/{entry['id']}/restore", {}), 409)["detail"]


def test_an_agent_comes_back_into_its_queues_and_groups(centre, admin):
    queue, ann = centre.queue(), centre.create("agents", "Ann", division=centre.division)
    group = centre.create("groups", "Seniors", members=[ann])
    admin.put(f"/queues/{queue}/members/{ann}", {"ring": 2})
    admin.delete(f"/agents/{ann}")
    ben = centre.agent("Ben", queue).id

    undelete(admin, "agents", ann)

    assert members(admin, queue) == {ann: 2, ben: 1}
    assert admin.get(f"/groups/{group}")["members"] == [ann]


@pytest.mark.parametrize("way", ["route", "batch", "cluster batch", "node"])
def test_a_table_comes_back_with_its_rows_versions_and_draft(stack, centre, admin, way):
    table = Table(admin, centre.division)
    table.publish([["-", "Gold"]])
    table.publish([["-", "Silver"]])
    draft = table.save([["-", "Tin"]])["document"]
    batch = {"entries": [{"kind": "decision-tables", "id": table.id, "delete": True}]}
    if way == "node":
        tier = "substring(encode(document, 'escape') FROM 'Gold|Silver|Tin')"
        copies = f"SELECT count(DISTINCT {tier}) FROM rule_copies WHERE id = '{table.id}'"
        until_equal(lambda: sql(stack, copies), ["3"])
        Api(stack.node_urls["n1"], stack.token("admin")).force("DELETE", table.path)
    elif way == "route":
        admin.delete(table.path)
    else:
        assert admin.post("/app-configuration/apply" if way == "batch" else "/configuration/apply", batch)["applied"]

    undelete(admin, "decision-tables", table.id)

    assert [table.evaluate({"amount": 1}, version=number)["outputs"]["tier"] for number in (1, 2)] == ["Gold", "Silver"]
    status = admin.get(table.path)
    assert (status["publishedVersion"], status["state"], status["document"]) == (2, "changed", draft)


def test_a_table_is_not_deleted_while_its_versions_cannot_be_copied(stack, centre, admin):
    table = Table(admin, centre.division)
    batch = {"entries": [{"kind": "decision-tables", "id": table.id, "delete": True}]}

    with refusing(stack, "INSERT ON rule_copies", f"NEW.id = '{table.id}'", "53200"):
        table.publish([["-", "Gold"]])
        assert "Nothing was deleted" in refused(admin.request("DELETE", table.path), 503)["detail"]
        for path in ("/configuration/apply", "/app-configuration/apply"):
            refused(admin.request("POST", path, batch), 503)

    admin.delete(table.path)
    undelete(admin, "decision-tables", table.id)
    assert table.evaluate({"amount": 1})["outputs"]["tier"] == "Gold"


def test_a_restored_table_keeps_its_version_numbers_and_no_earlier_version_is_live(centre, admin):
    table, gone = Table(admin, centre.division), centre.queue("Gone")
    table.publish_schema([*ATTRIBUTES, {"name": "target", "type": "queue"}])
    table.publish([["-", gone]], then="target")
    table.publish([["-", "Gold"]])
    table.publish([["-", "Silver"]])
    admin.delete(table.path)
    admin.delete(f"/queues/{gone}")

    assert undelete(admin, "decision-tables", table.id)["notes"] == [
        "Left out, because they are no longer valid: version 1."
    ]

    audit = admin.get("/audit", changes="configuration", kind="decisionTable", id=table.id, limit=500)["items"]
    since = takewhile(lambda change: change["action"] != "deleted", (entry["change"] for entry in audit))
    assert {change["after"]["publishedVersion"] for change in since} == {3}
    admin.delete(table.path)
    undelete(admin, "decision-tables", table.id)
    assert [table.evaluate({"amount": 1}, version=number)["outputs"]["tier"] for number in (2, 3)] == ["Gold", "Silver"]


def test_a_table_takes_back_only_a_missing_earlier_version(centre, admin):
    table = Table(admin, centre.division)

    def insert(number, api=admin, **fields):
        return api.request("PUT", f"{table.path}/versions/{number}", {"document": table.document(**fields)})

    assert [insert(number).status_code for number in (5, 2, 2, 5, 6)] == [201, 200, 409, 409, 409]
    assert pointers(insert("latest")) == ["/version"]
    assert pointers(insert(1, division="elsewhere")) == ["/document/division"]
    refused(insert(1, centre.user("Sue Park", ["supervisor"]).api), 403)
    assert [each["version"] for each in admin.get(f"{table.path}/versions")["items"]] == [5, 2]


def test_a_publication_of_a_table_shows_its_rows_and_can_be_undone(centre, admin):
    table = Table(admin, centre.division)
    table.publish([["-", "Gold"]])
    table.publish([["-", "Silver"]])

    detail = admin.get(f"/history/{entries(admin, 'decision-tables', table.id)[0]['id']}")
    assert [detail[state]["rows"][0]["then"] for state in ("before", "after")] == [["Gold"], ["Silver"]]
    undo(admin, "decision-tables", table.id)
    assert table.evaluate({"amount": 1})["outputs"] == {"tier": "Gold"}


def test_a_table_that_was_never_published_comes_back_as_a_draft(centre, admin):
    table = Table(admin, centre.division)
    draft = table.save()["document"]
    admin.delete(table.path)

    undelete(admin, "decision-tables", table.id)

    assert (admin.get(table.path)["state"], admin.get(table.path)["document"]) == ("draft", draft)


@pytest.mark.parametrize("is_taken", [False, True])
def test_a_flow_comes_back_with_its_versions_and_draft(centre, admin, is_taken):
    for text in ("One", "Two"):
        flow = publish_flow(centre, step("hello", "say", text=text), step("end", "end"))
    admin.put(f"/flows/{flow}", admin.get(f"/flows/{flow}/draft") | {"description": "Unpublished"})
    versions = admin.get(f"/flows/{flow}/versions")
    admin.delete(f"/flows/{flow}")
    entry, id = deletion(admin, "flows", flow), f"{flow}-2" if is_taken else flow
    if is_taken:
        admin.put(f"/flows/{flow}", {"name": "Other", "division": centre.division, "steps": [step("end", "end")]})
        assert attempt(admin, entry)["isIdTaken"]

    restore(admin, entry, id=id)

    status = admin.get(f"/flows/{id}")
    assert (status["publishedVersion"], status["document"]["description"]) == (2, "Unpublished")
    assert admin.get(f"/flows/{id}/versions") == versions
    assert admin.get(f"/flows/{id}/versions/1")["document"]["steps"][0]["text"] == "One"


def test_a_bot_comes_back_with_its_draft(knowledge, admin):
    path = f"/bots/{(bot := knowledge.bot())}"
    admin.put(f"{path}/draft", admin.get(path) | {"name": "Unpublished"})
    admin.delete(path)

    undelete(admin, "bots", bot)

    assert (admin.get(path)["name"], admin.get(f"{path}/draft")["name"]) == ("Helper", "Unpublished")


def test_a_draft_does_not_publish_again_what_a_restore_has_undone(knowledge, admin):
    path = f"/bots/{(bot := knowledge.bot())}"
    admin.put(path, admin.get(path) | {"retries": 4})
    admin.put(f"{path}/draft", admin.get(path) | {"threshold": 0.55})

    undo(admin, "bots", bot)
    admin.post(f"{path}/publish")

    assert (admin.get(path)["retries"], admin.get(path)["threshold"]) == (1, 0.55)


def test_an_article_comes_back_with_its_versions_and_is_found_again(knowledge, admin):
    base = knowledge.base(articles={"tuba": ("Tuba", "We repair tubas.")})
    knowledge.article(base, "tuba", "Tuba", "We sell trombones.", state="draft")
    path = f"/knowledge-bases/{base}/articles/tuba"
    versions = admin.get(f"{path}/versions")
    admin.delete(path)
    admin.delete(f"/knowledge-bases/{base}")
    article = deletion(admin, "articles", f"{base}/tuba")

    [missing] = attempt(admin, article)["missing"]
    restore(admin, missing)
    restore(admin, article)

    assert admin.get(f"{path}/versions") == versions
    until_equal(lambda: knowledge.found(base, "repair tubas"), ["tuba"])
    restore(admin, entries(admin, "articles", f"{base}/tuba")[-1], state="after")
    assert admin.get(path)["content"]["text"] == "We repair tubas."


def test_a_prompt_comes_back_with_its_audio(centre, admin):
    path = f"/voice-prompts/{(prompt := centre.create('voice-prompts', 'Welcome', division=centre.division))}"
    admin.call("PUT", f"{path}/audio", content=tones.wav_of(tones.tone(tones.Tone.PROMPT, 0.1)))
    audio = admin.request("GET", f"{path}/audio").content
    admin.delete(path)

    undelete(admin, "voice-prompts", prompt)

    assert admin.request("GET", f"{path}/audio").content == audio


def test_a_taken_id_and_a_missing_reference_are_explained(centre, admin):
    queue = centre.queue("Sales")
    line = centre.create("service-lines", "Help", division=centre.division, queue=queue)
    admin.delete(f"/service-lines/{line}")
    admin.delete(f"/queues/{queue}")
    entry = deletion(admin, "service-lines", line)

    result = attempt(admin, entry)
    assert (result["applied"], [error["pointer"] for error in result["errors"]]) == (False, ["/queue"])
    assert [(each["kind"], each["name"]) for each in result["missing"]] == [("queues", "Sales")]

    restore(admin, result["missing"][0])
    admin.put(f"/service-lines/{line}", {"name": "Other", "division": centre.division, "queue": queue})
    assert attempt(admin, entry)["isIdTaken"]
    restore(admin, entry, id=f"{line}-2")
    assert [admin.get(f"/service-lines/{id}")["name"] for id in (line, f"{line}-2")] == ["Other", "Help"]


def test_queues_that_refer_to_each_other_come_back_together(centre, admin):
    east, west = centre.queue("East"), centre.queue("West")
    for name, backup in (("East", west), ("West", east)):
        centre.queue(name, routing={"stages": {"direct": {"backupQueue": backup}}})
    ann = centre.agent("Ann", west).id
    batch = [{"kind": "queues", "id": queue, "delete": True} for queue in (east, west)]
    assert admin.post("/app-configuration/apply", {"entries": batch})["applied"]

    assert "refer to each other: West" in undelete(admin, "queues", east)["notes"][0]
    assert members(admin, west) == {ann: 1}
    assert admin.get("/deleted-objects", q=centre.division)["items"] == []


def test_history_and_restore_follow_roles_and_divisions(centre, other_centre, admin):
    queue, response = centre.queue(), centre.standard_response("Refund", "First")
    centre.standard_response("Refund", "Second")
    ann, sue = centre.agent("Ann", queue), centre.user("Sue", ["supervisor"])
    outsider, cora = other_centre.user("Otto", ["supervisor"]), centre.user("Cora", ["compliance"])
    objects = f"standard-responses/{response},members/{queue},queues/{queue},users/{ann.id}"

    def kinds(user):
        return {item["kind"] for item in user.api.get("/history", objects=objects)["items"]}

    assert (kinds(ann), kinds(outsider)) == (set(), set())
    assert (kinds(sue), kinds(cora)) == ({"standard-responses", "members"}, {"queues", "members"})
    edit, added = entries(admin, "standard-responses", response)[0], entries(admin, "members", queue)[0]
    for user, entry, status in ((ann, edit, 404), (outsider, edit, 404), (outsider, added, 404), (cora, added, 403)):
        refused(user.api.request("POST", f"/history/{entry['id']}/restore", {}), status)
    restore(sue.api, edit)
    restore(sue.api, added)
    assert (admin.get(f"/standard-responses/{response}")["text"], members(admin, queue)) == ("First", {})
    assert entries(admin, "members", queue)[0]["authorName"] == "Sue"

    table = Table(admin, centre.division)
    table.publish()
    admin.delete(table.path)
    deleted = deletion(sue.api, "decision-tables", table.id)
    refused(sue.api.request("POST", f"/history/{deleted['id']}/restore", {}), 403)


def test_restore_is_offered_only_to_those_who_may_write_the_whole_object(centre, admin):
    queue, table = centre.queue(), Table(admin, centre.division)
    ann, sue, rob = centre.agent("Ann", queue), centre.user("Sue", ["supervisor"]), centre.user("Rob", ["rulesAuthor"])
    table.publish()
    table.publish(name="Levels")

    def is_offered(api, kind, id):
        return bool(entries(api, kind, id)[0]["restorable"])

    objects = [("agents", ann.id), ("decision-tables", table.id), ("members", queue)]
    assert [is_offered(sue.api, *each) for each in objects] == [False, False, True]
    assert [is_offered(admin, *each) for each in objects] == [True, True, True]
    assert is_offered(rob.api, "decision-tables", table.id)
    undo(rob.api, "decision-tables", table.id)


def test_one_log_has_both_planes_in_order_and_pages_without_gaps(centre, admin):
    rita = centre.user("Rita Holm", ["admin"])
    for number in range(3):
        for kind, fields in (("queues", {}), ("standard-responses", {"text": "Hello"})):
            rita.api.put(
                f"/{kind}/{centre.id(f'n{number}')}", {"name": f"N{number}", "division": centre.division} | fields
            )
    listed, cursor = [], {}
    while cursor is not None:
        page = admin.get("/history", author=rita.id, limit=4, **cursor)
        listed += [(item["kind"], item["name"]) for item in page["items"]]
        cursor = {"cursor": page["nextCursor"]} if "nextCursor" in page else None

    assert listed == [(kind, f"N{number}") for number in (2, 1, 0) for kind in ("standard-responses", "queues")]
    assert len(admin.get("/history", q=f"holm n1 {centre.division}")["items"]) == 2
    assert {"id": rita.id, "name": "Rita Holm"} in admin.get("/history-filters")["authors"]


def test_bad_requests_name_their_cause(centre, admin):
    response = centre.standard_response("Refund", "First")
    path = f"/history/{entries(admin, 'standard-responses', response)[0]['id']}/restore"

    assert "no version from before" in refused(admin.request("POST", path, {}), 409)["detail"]
    assert pointers(admin.request("POST", path, {"state": "after", "id": "other"})) == ["/id"]
    assert pointers(admin.request("POST", path, {"state": "after", "secrets": {"text": "x"}})) == ["/secrets"]
    admin.delete(f"/standard-responses/{response}")
    assert "Recently deleted" in refused(admin.request("POST", path, {"state": "after"}), 409)["detail"]
    for id in ("a0", "x1", "a99999999999999999999", "a"):
        refused(admin.request("GET", f"/history/{id}"), 404)
    for query in ("cursor=nowhere", "from=yesterday"):
        refused(admin.request("GET", f"/history?{query}"), 400)
