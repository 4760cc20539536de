import json

from support.api import pointers
from support.decision_tables import Table
from support.flow_authors import Author, call, decide, events, say
from support.flow_runs import step


def test_safe_actions_are_called_and_sensitive_values_are_masked(centre, crm):
    author, queue = Author(centre), centre.queue()
    crm.add_contact("Ada", account="73914682", cardNumber="4111111111111111")
    case = {"contactId": "{{crm.id}}", "subject": "{{crm.cardNumber}}"}
    steps = [
        step("ask", "ask", text="Account?", saveAs="pin", sensitive=True, invalid="done"),
        step("find", "dataAction", action=crm.find_action(), inputs={"account": "{{pin}}"}, saveAs="crm"),
        step("case", "dataAction", action=crm.case_action(), inputs=case, saveAs="case"),
        say("{{crm.name}}: {{case.caseId}}"),
        step("go", "transfer", queue=queue),
    ]

    asked = author.simulate(*steps)
    waiting = author.simulate(*steps, state=asked["state"], message="73914682")
    done = author.simulate(*steps, state=waiting["state"], results=[{"step": "case", "value": {"caseId": "7"}}])

    assert asked["sensitive"] and (waiting["status"], waiting["step"]) == ("result", "case")
    assert events(done, "say") == ["Ada: 7"] and events(done, "transfer", "value") == [{"queue": queue}]
    assert not any(secret in json.dumps([waiting, done]) for secret in ("73914682", "4111111111111111"))
    assert not crm.cases and not centre.admin.get("/conversations", queue=queue)["items"]
    foreign = {"document": author.document(*steps), "state": waiting["state"]}
    assert pointers(Author(centre, "sam").api.request("POST", "/flow-simulations", foreign)) == ["/state"]


def test_a_transfer_names_the_decision_that_it_uses(centre):
    author, table = Author(centre), Table(centre.admin, centre.division)
    table.publish()
    table.publish([["> 50", "Bronze"]])
    pinned = decide(table.id, inputs={"amount": 60}, version=1)
    latest = decide(table.id, inputs={"amount": 60}, id="latest", saveAs="other")

    run = author.simulate(pinned, latest, step("go", "transfer", queue="{{route.tier}}"))

    decision = {"table": table.id, "version": 1, "rows": [2]}
    assert events(run, "transfer", "value") == [{"queue": "Silver", "decision": decision}]
    assert run["variables"]["other"] == {"tier": "Bronze", "results": [{"tier": "Bronze"}]}
    assert events(author.simulate(decide(table.id, inputs={"amount": 1})), "left", "exit") == ["noMatch"]
    invalid = author.simulate(decide(table.id, inputs={"amount": "ada@example.com"}))
    assert events(invalid, "warning") == ["Missing or invalid inputs: amount."]


def test_hours_are_evaluated_at_the_given_time(centre):
    opening = {"start": "2026-01-05T08:00", "end": "2026-01-05T17:00"}
    schedule = centre.create("schedules", "Office", timeZone="UTC", openings=[opening])
    party = opening | {"name": "Party", "start": "2026-01-05T15:00", "action": {"kind": "message", "text": "Cheers"}}
    fields = {"division": centre.division, "queue": centre.queue(), "schedule": schedule, "specialDays": [party]}
    line = centre.create("service-lines", "Help", **fields)
    hours = step("open", "hours", serviceLine=line, saveAs="hours", closed="done", holiday="done")

    runs = [Author(centre).simulate(hours, context={"now": f"2026-01-05T{hour:02}:00:00Z"}) for hour in (7, 9, 16)]

    assert [events(run, "left", "exit") for run in runs] == [["closed"], ["next"], ["holiday"]]
    assert runs[2]["variables"]["hours"]["message"] == "Cheers"


def test_a_run_keeps_the_version_of_a_flow_that_it_has_yet_to_call(centre):
    author = Author(centre)
    inner = author.publish(say("One"))
    steps = [step("pause", "wait", seconds=5), call(inner)]
    state = author.simulate(*steps)["state"]

    author.publish(say("Two"))
    assert events(author.simulate(*steps, state=state, timeout=True), "say") == ["One"]
    assert events(author.simulate(call(inner), call(inner, id="old", version=1)), "say") == ["Two", "One"]
    author.api.delete(inner)
    assert events(author.simulate(*steps, state=state, timeout=True), "say") == ["One"]
