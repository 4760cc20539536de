"""Acceptance checks of look-ups and classification."""

import json
import subprocess
from datetime import UTC, datetime, timedelta

import pytest
from playwright.sync_api import expect

from support.api import pointers
from support.desktop_page import DesktopPage
from support.postgres import PASSWORD, Postgres
from support.task_pages import TaskForm
from support.waiting import until


def test_BO04_check_1_the_vip_task_is_offered_first(capture, work, centre):
    capture.define_worktype(defaults={"priority": 5})
    capture.save(lookups=[capture.lookup()], tables=[capture.table("level", "addPriority", ["VIP", "50"])])

    standard, vip = capture.item(account=43), capture.item(account=42)
    centre.wait_for_state(standard["id"], "waiting")
    centre.wait_for_state(vip["id"], "waiting")

    assert (standard["priority"], vip["priority"]) == (5, 55)
    assert centre.accept(work.agent()) == vip["id"]


@pytest.mark.main_path
def test_BO04_check_2_the_offer_and_the_task_show_looked_up_case_data(capture, work, centre, people):
    capture.save(lookups=[capture.lookup()])
    desktop = DesktopPage(people.signed_in(centre.agent("Ann Lee", work.queue))).go_on_queue()

    capture.send(account="42")

    expect(desktop.offer()).to_contain_text("Level")
    expect(desktop.offer()).to_contain_text("VIP")
    desktop.accept_offer()
    expect(TaskForm(desktop.page).field("Level")).to_have_value("VIP")


def test_BO04_check_3_only_new_tasks_are_looked_up(capture, work, crm):
    capture.save(lookups=[capture.lookup()])
    first = capture.item(account="42", externalTag="T-1")

    capture.vip["level"] = "STD"
    work.source.call("PATCH", f"/workitems/{first['id']}", {"priority": 3})
    repeated = capture.post({"name": "Again", "account": "42", "externalTag": "T-1"})
    second = capture.item(account="42", externalTag="T-2")

    assert (repeated.status_code, repeated.json()["item"]) == (200, first["id"])
    assert len(crm.requests) == 2
    assert (work.read(first["id"])["attributes"]["level"], second["attributes"]["level"]) == ("VIP", "STD")


def test_BO04_check_4_rules_see_a_web_service_and_a_database(capture, centre, crm):
    with Postgres() as database:
        create = "CREATE TABLE surveys AS SELECT * FROM (VALUES ('42', 3), ('43', 2)) given(account, score)"
        subprocess.run(["psql", database.url, "-qc", create], check=True)
        address = {"baseUrl": "postgresql://" + database.url.partition("@")[2], "tls": "disable"}
        login = {"authentication": "basic", "username": "tandem", "secret": PASSWORD, "division": centre.division}
        survey = crm.action(
            integration=centre.create("integrations", "Surveys", **address | login),
            inputs=[{"name": "account"}],
            sql={"query": "SELECT score FROM surveys WHERE account = {{input.account}}"},
            outputs=[{"name": "nps", "type": "integer", "value": "rows[0].score"}],
        )
        capture.save(
            lookups=[capture.lookup(), capture.lookup(action=survey, outputs={"nps": "score"})],
            tables=[capture.table("level score", "category", ["VIP", "< 7", "Retention"], ["-", "-", "Routine"])],
        )

        vip, standard = capture.item(account="42"), capture.item(account="43")

    assert vip["attributes"] == {"account": "42", "level": "VIP", "score": 3}
    assert (vip["category"], standard["category"]) == ("Retention", "Routine")


def test_BO04_check_5_a_late_answer_leaves_the_task_to_its_own_attributes(capture, work, centre, crm):
    rules = capture.table("level amount", "priority", ["VIP", "-", "50"], ["-", "> 100", "7"])
    capture.save(lookups=[capture.lookup(timeoutSeconds=0.1)], tables=[rules])
    crm.fault = "slow"

    item = capture.item(account="42", amount=250)
    crm.fault = None

    assert (item["priority"], item["attributes"]) == (7, {"account": "42", "amount": 250})
    lookup, table = capture.steps(item)
    assert (lookup["outcome"], lookup["attempts"], table["rows"]) == ("failed", 2, [2])
    assert "time limit" in lookup["error"]
    assert centre.accept(work.agent()) == item["id"]


def test_BO04_check_6_an_unassigned_task_is_reprioritised(capture, work):
    capture.define_worktype(reprioritise={"intervalSeconds": 1, "rules": [{"waitingSeconds": 1, "addPriority": 10}]})
    capture.save(lookups=[capture.lookup()], tables=[capture.table("level", "priority", ["VIP", "50"])])
    sent = datetime.now(UTC)

    item = capture.item(account="42")

    work.wait_for(item["id"], priority=60, assignee=None)
    [entry] = until(lambda: [each for each in work.history(item["id"]) if each["type"] == "reprioritised"], "the entry")
    assert (entry["from"], entry["priority"]) == (50, 60)
    assert datetime.fromisoformat(entry["time"]) >= sent + timedelta(seconds=1)


def test_BO04_check_7_the_sla_runs_on_business_time(capture, centre):
    capture.save(lookups=[capture.lookup()], tables=[capture.table("level", "slaSeconds", ["VIP", "14400"])])
    start = datetime.fromisoformat(capture.item()["createdAt"]).replace(second=0, microsecond=0)
    opening, closing = start - timedelta(hours=7), start + timedelta(hours=1)
    day = {"start": f"{opening:%Y-%m-%dT%H:%M}", "end": f"{closing:%Y-%m-%dT%H:%M}", "recurrence": "FREQ=DAILY"}
    capture.define_worktype(calendar=centre.create("schedules", "Office", timeZone="UTC", openings=[day]))

    item = capture.item(account="42")

    # The task starts some seconds after the full minute that is an hour before closing.
    delay = datetime.fromisoformat(item["createdAt"]) - start
    expected = opening + timedelta(days=1, hours=3)
    assert expected <= datetime.fromisoformat(item["slaDeadline"]) <= expected + delay + timedelta(seconds=1)


def test_BO04_check_8_a_looked_up_language_requires_its_skill(capture, work, centre):
    french = centre.skill("French")
    capture.vip["level"] = "fr"
    rules = capture.table("language", "skill", ["fr", french])
    capture.save(lookups=[capture.lookup(outputs={"level": "language"})], tables=[rules])
    unskilled = work.agent("Ben Ortiz")

    item = capture.item(account="42")
    centre.wait_for_state(item["id"], "waiting")
    later = capture.item(account="43")

    assert centre.accept(unskilled) == later["id"]
    skilled = work.agent("Zoe Martin", skills=[{"skill": french, "proficiency": 3}])
    assert centre.accept(skilled) == item["id"]
    assert [agent for agent, _ in centre.offers_made(item["id"])] == [skilled.id]


def test_BO04_check_10_undeclared_attributes_and_malformed_answers(capture, centre, crm):
    undeclared = capture.document(lookups=[capture.lookup(outputs={"level": "tier"})])
    assert pointers(centre.admin.request("PUT", capture.path, undeclared)) == ["/lookups/0/outputs/level"]
    assert centre.admin.request("GET", capture.path).status_code == 404

    # Broken JSON, a value of the wrong type, and a value that only the cluster can refuse.
    for crm.fault, field in [("malformed", "language"), (None, "score"), (None, "status")]:
        capture.save(lookups=[capture.lookup(outputs={"level": "level", "name": field})])
        item = capture.item(account="42")
        [step] = capture.steps(item)
        assert (item["attributes"], step["outcome"], step["values"]) == ({"account": "42"}, "failed", [])
        assert "Lovelace" not in json.dumps([item, step])
