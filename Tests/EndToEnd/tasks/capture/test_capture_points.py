"""Configuration, classification, held tasks and erasure."""

import json
import uuid

from support.api import pointers, refused
from support.feed import postgres_client
from support.json_server import Reply
from support.marker import traces
from support.waiting import until, until_equal


def alerts(capture):
    supervisor = capture.centre.stack.api("supervisor", divisions=[capture.centre.division])
    found = [each for each in supervisor.get("/alerts")["items"] if capture.id in each["title"]]
    return [each for each in found if "resolvedAt" not in each]


def test_all_mistakes_are_reported_and_used_documents_stay(capture, centre, crm):
    lookups = [
        capture.lookup(
            inputs={"account": "{{account}}", "x": "1"}, outputs={"cardNumber": "level", "id": "externalTag"}
        ),
        {"action": crm.case_action(), "inputs": {"subject": "{{"}},
    ]
    tables = [{"table": "missing"}, capture.table("level", "unknown", ["VIP", "x"])]
    document = capture.document(
        timeZone="Mars", columns=[{"column": "A", "field": "b"}], lookups=lookups, tables=tables
    )

    assert set(pointers(centre.admin.request("PUT", capture.path, document))) == {
        "/timeZone",
        "/columns/0/field",
        *(f"/lookups/0/{each}" for each in ["inputs/account", "inputs/x", "outputs/cardNumber", "outputs/id"]),
        *(f"/lookups/1/{each}" for each in ["action", "inputs/contactId", "inputs/subject"]),
        "/tables/0/table",
        "/tables/1/table",
    }
    assert pointers(centre.admin.request("PUT", capture.path, capture.document(division="other"))) == ["/worktype"]
    [saved] = capture.save(lookups=[{"action": capture.action}])["lookups"]
    assert (saved["timeoutSeconds"], saved["retries"], saved["onFailure"]) == (2, 1, "continue")
    assert capture.id in refused(centre.admin.request("DELETE", f"/data-actions/{capture.action}"), 409)["detail"]


def test_tables_apply_in_order_and_a_bad_result_fails_only_its_table(capture, work, centre, crm):
    queue, workbin = centre.queue("Experts"), work.workbin()
    first = capture.table("level", "priority segment businessValue queue", ["VIP", "10", "Gold", "99.5", queue])
    broken = capture.table("level", "category workbin", ["-", "Lost", "missing"], name="broken")
    rows = [["Gold", "-", "5", workbin], ["-", "10", "2", ""]]
    last = capture.table("segment priority", "addPriority workbin", *rows, name="last", hitPolicy="all")
    capture.save(lookups=[capture.lookup()], tables=[first, broken, last])
    crm.replies = [Reply({}, 503)]

    item = capture.item(account="42", priority=1)

    expected = {"priority": 17, "segment": "Gold", "businessValue": 99.5, "queue": queue, "workbin": workbin}
    assert item.items() >= (expected | {"source": capture.id}).items() and "category" not in item
    assert [step["outcome"] for step in capture.steps(item)] == ["applied", "applied", "failed", "applied"]
    assert [task["item"] for task in work.source.get("/captured-tasks", degraded="true")["items"]] == [item["id"]]


def test_tasks_that_lack_a_failed_steps_results_are_counted_in_an_alert(capture, centre, crm):
    capture.save(lookups=[capture.lookup(retries=0)])
    capture.item(account="42")
    crm.replies = [Reply({}, 404), Reply({}, 503)]

    for _ in range(2):
        capture.item(account="42")

    alerts = centre.admin.get("/alerts", state="open", limit=500)["items"]
    [alert] = [each for each in alerts if f"capturePoint={capture.id}&state=degraded" in each.get("link", "")]
    assert "without its results: 2." in alert["detail"]


def test_invalid_and_known_tasks_make_no_lookup(capture, work, other_centre, crm):
    capture.save(lookups=[capture.lookup()])
    direct = work.item(capture.worktype, externalTag="known")

    invalid = capture.post({"account": "42", "amount": "much", "queue": other_centre.queue(), "name": "A"})
    assert sorted(pointers(invalid)) == ["/attributes/amount", "/queue"]
    assert pointers(capture.post({"account": "42"})) == ["/name"]
    assert pointers(capture.post({"name": "A", "attributes": {"colour": "red"}})) == ["/attributes/colour"]
    assert capture.send(account="42", externalTag="known")["item"] == direct
    assert capture.send()["steps"][0]["outcome"] == "skipped"
    assert not crm.requests


def test_held_tasks_are_retried_released_or_discarded(capture, work, centre, crm):
    rules = capture.table("level", "priority", ["VIP", "50"], ["-", "1"])
    capture.save(lookups=[capture.lookup(onFailure="hold", retries=0)], tables=[rules])

    crm.fault = "error"
    retried, released, discarded = (capture.send(account="42", externalTag=tag) for tag in "abc")
    assert (work.listed(), len(alerts(capture))) == ([], 1)
    refused(centre.admin.request("DELETE", capture.path), 409)

    crm.fault = None
    assert work.read(capture.resolve("release", released)["item"])["priority"] == 1
    assert capture.resolve("discard", discarded).items() >= {"state": "discarded", "input": []}.items()
    assert len(crm.requests) == 3
    assert work.read(capture.resolve("retry", retried)["item"])["priority"] == 50
    assert alerts(capture) == []

    crm.fault = "error"
    outdated = capture.send(account="42")
    capture.save(tables=[rules])
    assert work.read(capture.resolve("release", outdated)["item"])["priority"] == 1
    centre.admin.delete(capture.path)


def test_a_valid_resend_replaces_a_held_task(capture, crm):
    capture.save(lookups=[capture.lookup(onFailure="hold", retries=0)])
    crm.fault = "error"
    first, repeated = capture.batch("name,account,externalTag\nA,41,a\nB,41,a")
    refused(capture.post({"name": "Invalid", "externalTag": "a", "amount": "much"}), 422)
    assert (capture.settled(first)["state"], repeated["state"]) == ("held", "duplicate")

    second = capture.send(account="43", externalTag="a")
    assert (capture.settled(first)["state"], second["state"], len(alerts(capture))) == ("discarded", "held", 1)

    crm.fault = None
    assert capture.item(account="42", externalTag="a")["attributes"] == {"account": "42", "level": "VIP"}
    assert capture.settled(second).items() >= {"state": "discarded", "input": []}.items()
    assert alerts(capture) == []


def test_a_task_is_held_if_a_failure_leaves_it_incomplete_or_its_worktype_is_gone(capture, centre, crm):
    attributes = [{"name": "account", "type": "text"}, {"name": "level", "type": "text", "required": True}]
    capture.define_worktype(attributes=attributes)
    capture.save(lookups=[capture.lookup(retries=0)])
    crm.fault = "error"

    task = capture.send(account="42")
    assert (task["state"], task["errors"][0]["field"]) == ("held", "attributes.level")

    crm.fault = None
    centre.admin.force("DELETE", f"/worktypes/{capture.worktype}")
    assert "task type is gone" in capture.resolve("retry", task)["errors"][0]["detail"]
    capture.define_worktype(attributes=attributes)
    assert capture.resolve("retry", task)["state"] == "created"


def test_an_erasure_reaches_tasks_with_and_without_an_item(capture, centre, crm, stack):
    marker = capture.vip["level"] = uuid.uuid4().hex
    contact = {"email": centre.email(marker)}
    customer = f"/customers/{centre.customer('Ada', emails=[contact['email']])}"
    until(lambda: centre.admin.get("/customers", **contact)["items"], "the address to be known")
    capture.save(lookups=[capture.lookup(onFailure="hold", retries=0)])
    refused(capture.post({"name": marker, "externalTag": "a", "amount": "much"}), 422)
    item = capture.item(marker, account="42", externalTag="a", customer=contact)
    centre.admin.post(f"/workitems/{item['id']}/complete")
    crm.fault = "error"
    assert capture.send(marker, account="42", customer=contact)["state"] == "held"

    def exported():
        lists = centre.admin.get(f"{customer}/export")["applications"]
        return [marker in json.dumps(lists[name]) for name in ("capturedTasks", "tasksWithoutItem")]

    until_equal(exported, [True, True])
    centre.admin.delete(customer)

    until_equal(lambda: traces(stack, marker), [])


def test_an_erasure_reaches_pending_tasks_and_those_older_than_their_customer(capture, centre, crm, stack):
    marker = uuid.uuid4().hex
    email, number = centre.email(marker), f"{int(marker, 16) % 10**4:04}"
    capture.save(lookups=[capture.lookup(onFailure="hold", retries=0)])
    crm.fault = "error"
    capture.send(marker, account="42", customer={"email": email.upper()})
    refused(capture.post({"name": marker, "amount": "much", "customer": {"phone": f"+44 (0)20 7946 {number}"}}), 422)
    stranger = capture.batch(f"name,amount,customer.email\nA,much,{centre.email('other')}")[0]
    until_equal(lambda: "capture.match" in postgres_client(stack, "psql", "-c", "SELECT kind FROM jobs"), False)
    customer = f"/customers/{centre.customer('Ada', emails=[email], phones=[f'+44207946{number}'])}"

    def states():
        return [task["state"] for task in centre.admin.get(f"{customer}/export")["applications"]["tasksWithoutItem"]]

    until_equal(states, ["held", "failed"])
    crm.fault = "slow"
    capture.post({"name": marker, "account": "42", "customer": {"email": email}}, waitSeconds=0)
    until_equal(states, ["held", "failed", "pending"])
    centre.admin.delete(customer)

    until_equal(lambda: traces(stack, marker), [])
    assert (alerts(capture), capture.settled(stranger)["state"]) == ([], "failed")
