"""Action maps that run a flow."""

import pytest
from playwright.sync_api import expect

from support.api import pointers
from support.browser import assert_accessible
from support.engagement import condition, event, on
from support.flow_editor_page import FlowEditorPage
from support.flow_runs import new_phone, publish_flow, step
from support.marker import new_marker
from support.report_api import wait_for_totals
from support.waiting import until, until_equal

DONE = step("done", "end")


@pytest.fixture
def case(centre, crm):
    """A step that creates a case about the page."""
    inputs = {"contactId": "{{visitor.id}}", "subject": "{{visit.page}}"}
    return step("case", "dataAction", action=crm.case_action(), inputs=inputs, failure="done")


def test_CE37_check_16_an_action_map_runs_a_flow_without_opening_a_chat(centre, engagement, crm):
    email, phone, segment = centre.email("robin"), new_phone(), engagement.segment()
    customer = centre.customer("Robin Private", emails=[email], segment="gold")
    callbacks = centre.queue("Callbacks", callback={"enabled": True})
    worktype = centre.create("worktypes", "Lead", division=centre.division, defaults={"queue": centre.queue("Leads")})
    subject = "{{visitor.name}}, {{customer.segment}}, {{visit.segments.join()}}, {{visit.page}}"
    inputs = {"contactId": "{{visitor.email}}", "subject": subject}
    flow = engagement.flow(
        step("case", "dataAction", action=crm.case_action(), inputs=inputs, saveAs="case", failure="done"),
        step("task", "createTask", worktype=worktype, name="See {{case.caseId}}", failure="done"),
        step("call", "callback", number="{{visit.eventAttributes.phone}}", queue=callbacks, failure="done"),
    )
    trigger = {"segments": [segment], "events": [on("callMe")]}
    action_map = engagement.action_map("Follow up", "flow", flow=flow, trigger=trigger, routeByClaim=True)
    visitor = engagement.visitor()
    visitor.view("/cart")
    visitor.send(event("addToCart"))
    visitor.identify(email)

    body = visitor.body(event("callMe", phone=phone))
    receipts = [visitor.api.post(f"{visitor.path}/events", body) for _ in range(2)]

    assert not any("offer" in receipt for receipt in receipts)
    (run,) = engagement.flow_runs(1)
    assert (run["state"], run["path"]) == ("succeeded", [{"step": id} for id in ("case", "task", "call", "done")])
    assert crm.cases == [{"id": "case-1", "contactId": email, "subject": f"Robin Visitor, gold, {segment}, /cart"}]
    (task,) = until(lambda: centre.admin.get("/workitems", worktype=worktype)["items"], "the task")
    assert task["name"] == "See case-1"
    for id in (task["id"], *centre.conversations(callbacks, 1)):
        created = centre.conversation(id)
        assert (created["customerId"], created["customerUnverified"]) == (customer, True)
    assert centre.conversations(engagement.queue, 0) == []
    funnel = engagement.funnel(action_map)
    assert [funnel[stage] for stage in ("qualified", "offered", "engaged", "failed")] == [1, 0, 1, 0]


def test_a_flow_runs_once_for_each_qualification_within_the_limits(centre, engagement, crm, case):
    trigger = {"conditions": [condition("page", "/cart", "startsWith")]}
    flow = engagement.flow(case)
    engagement.action_map("Twice", "flow", flow=flow, trigger=trigger, offersPerVisit=2, coolingMinutes=0)

    engagement.visitor().view("/cart/1", "/cart/2", "/", "/cart/3", "/", "/cart/4")

    engagement.flow_runs(2)
    assert sorted(each["subject"] for each in crm.cases) == ["/cart/1", "/cart/3"]


def test_the_pause_the_hourly_limit_and_consent_hold_runs_back(centre, engagement, crm, case):
    action_map = engagement.action_map("Rare", "flow", flow=engagement.flow(case), offersPerVisit=5, maxRunsPerHour=1)
    engagement.visitor(consent=False).request(event("pageView", path="/cart"))
    engagement.visitor().view("/cart", "/cart")
    assert [run["state"] for run in engagement.flow_runs(1)] == ["succeeded"]

    engagement.visitor().view("/cart")

    assert "limit of 1 runs" in engagement.flow_runs(1)[0]["result"]
    assert len(crm.cases) == 1
    assert engagement.funnel(action_map)["qualified"] == 2


def test_a_failure_shows_in_an_alert_the_visit_and_the_funnel(centre, engagement, people):
    flow = engagement.flow(step("total", "set", variables={"total": "{{int(visit.eventAttributes.total)}}"}))
    action_map = engagement.action_map("Totals", "flow", flow=flow)
    visitor = engagement.visitor()
    visitor.view("/cart")
    engagement.flow_runs(1)

    (alert,) = [each for each in centre.admin.get("/alerts")["items"] if engagement.visits()[0]["id"] in str(each)]
    page = people.signed_in(centre.user("Ada", ["admin"]), alert["link"])
    expect(page.get_by_text("The flow failed at total:")).to_be_visible()
    assert_accessible(page)
    page.goto(f"{centre.url}/engagement/offers?site={engagement.site}")
    expect(page.get_by_role("region", name="Totals")).to_contain_text("Failed: 1")

    visitor.forget()
    until_equal(engagement.visits, [])
    assert engagement.funnel(action_map)["failed"] == 1
    sue = centre.user("Sue", ["supervisor"]).api
    wait_for_totals(sue, "actionMaps", qualified=1, engaged=0, actionsFailed=1)


def test_an_erasure_stops_a_run(centre, engagement, crm, case):
    second = case | {"id": "second"}
    engagement.action_map("Slow", "flow", flow=engagement.flow(case | {"failure": "second"}, second))
    crm.fault = "slow"
    erased = engagement.visitor()
    erased.view("/cart")
    until(lambda: crm.requests, "the first request")

    erased.forget()
    crm.fault = None

    engagement.visitor().view("/cart")
    engagement.flow_runs(1)
    assert len(crm.requests) == 3


@pytest.fixture
def leave_number(centre, engagement):
    """Returns a function by which a visitor gets a task with a note and a callback, and which returns their ids."""
    callbacks = centre.queue("Callbacks", callback={"enabled": True})
    worktype = centre.create("worktypes", "Lead", division=centre.division, defaults={"queue": centre.queue("Leads")})
    flow = engagement.flow(
        step("task", "createTask", worktype=worktype, name="{{visit.eventAttributes.note}}", failure="done"),
        step("call", "callback", number="{{visit.eventAttributes.phone}}", queue=callbacks, failure="done"),
    )
    engagement.action_map("Follow up", "flow", flow=flow, trigger={"events": [on("callMe")]})

    def leave(visitor, note, phone):
        visitor.send(event("callMe", note=note, phone=phone))
        engagement.flow_runs(1)

        def created():
            tasks = centre.admin.get("/workitems", worktype=worktype)["items"]
            calls = centre.admin.get("/conversations", queue=callbacks)["items"]
            ids = [each["id"] for each in tasks if each["name"] == note]
            ids += [each["id"] for each in calls if each["callback"]["number"] == phone]
            return len(ids) == 2 and ids

        return until(created, "the task and the callback")

    return leave


def expect_erased(centre, ids, *texts):
    until_equal(lambda: [centre.conversation(id)["identification"] for id in ids], ["forgotten"] * len(ids))
    shown = str([centre.conversation(id) for id in ids]) + centre.admin.request("GET", f"/workitems/{ids[0]}").text
    assert not any(text in shown for text in texts)


def test_an_anonymous_visitors_erasure_takes_its_task_its_callback_and_its_number(centre, engagement, leave_number):
    note, phone, visitor = new_marker(), new_phone(), engagement.visitor()
    others = leave_number(engagement.visitor(), "Another", new_phone())
    work = leave_number(visitor, note, phone)

    visitor.forget()

    expect_erased(centre, work, note, phone)
    until_equal(lambda: centre.admin.get("/customers", phone=phone)["items"], [])
    assert [centre.conversation(id)["state"] for id in others] == ["waiting"] * 2


def test_a_visitors_erasure_leaves_the_customer_and_work_that_is_confirmed_as_theirs(centre, engagement, leave_number):
    email, note, visitor = centre.email("robin"), new_marker(), engagement.visitor()
    customer = centre.customer("Robin", emails=[email])
    until(lambda: centre.admin.get("/customers", email=email)["items"], "the address to be known")
    visitor.identify(email)
    task, callback = leave_number(visitor, note, new_phone())
    centre.admin.put(f"/conversations/{callback}/customer", {"customer": customer, "unverified": False})

    visitor.forget()

    expect_erased(centre, [task], note)
    kept = centre.conversation(callback)
    assert (kept["state"], kept["customerId"]) == ("waiting", customer)
    assert centre.admin.get(f"/customers/{customer}")["emails"] == [email]


def test_a_customers_erasure_takes_the_work_from_before_the_visitor_gave_the_address(centre, engagement, leave_number):
    email, note, phone, visitor = centre.email("robin"), new_marker(), new_phone(), engagement.visitor()
    work = leave_number(visitor, note, phone)
    visitor.identify(email)
    [customer] = until(lambda: centre.admin.get("/customers", email=email)["items"], "the customer")

    centre.stack.admin.delete(f"/customers/{customer['id']}")

    expect_erased(centre, work, note, phone)


def test_only_a_flow_for_visits_fits_and_it_cannot_talk(centre, engagement):
    document = {"name": "Bad", "site": engagement.site, "division": centre.division, "action": "flow"}
    document |= {"trigger": {"events": [on("idle")]}}
    for fields in ({}, {"flow": publish_flow(centre, DONE)}):
        assert pointers(centre.admin.request("PUT", f"/action-maps/{centre.id('Bad')}", document | fields)) == ["/flow"]

    talking = {"name": "Talks", "kind": "visit", "steps": [step("hello", "say", text="Hello"), DONE]}
    (finding,) = centre.admin.post("/flow-checks", {"document": talking})["findings"]
    assert finding["detail"] == "cannot be used in a flow for site visits"


def test_an_author_starts_simulates_and_assigns_a_flow_for_visits(centre, engagement, people):
    callbacks = centre.queue("Callbacks", callback={"enabled": True})
    action_map = engagement.action_map("Call me")
    editor = FlowEditorPage(people.signed_in(centre.user("Ada", ["admin"]), "/automation/flows"))
    editor.button("New flow").first.click()
    editor.field("Name").fill(centre.id("Call back"))
    editor.page.get_by_role("radio", name="Site visit").check()
    editor.field("Queue").select_option(callbacks)
    editor.confirm("Create")
    editor.tab("Simulate")
    expect(editor.visited).to_have_text(["Start", "has-number", "call-back", "done"])
    editor.publish(1)

    editor.page.goto(f"{centre.url}/engagement/action-maps/{action_map}")
    editor.field("Action").select_option("flow")
    editor.field("Flow").select_option(label=centre.id("Call back"))
    assert_accessible(editor.page)
    editor.button("Save").click()

    until_equal(lambda: centre.admin.get(f"/action-maps/{action_map}")["action"], "flow")
