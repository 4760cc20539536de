"""Flows on real conversations: impatient and returning customers, failures, the API and statistics."""

import pytest

from support.api import pointers, refused
from support.flow_runs import CONCEALED, Caller, Chatter, Customer, new_phone, publish_flow, step
from support.visitor import message
from support.waiting import until_equal

END = step("end", "end")


def ask(id, **fields):
    return step(id, "ask", **{"text": f"{id}?", "saveAs": id, "invalid": "end", **fields})


def test_messages_before_a_question_and_old_buttons_are_no_answers(centre, crm):
    flow = publish_flow(
        centre,
        step("find", "dataAction", action=crm.find_action(), failure="end"),
        ask("first", answer="yesNo", retries=0),
        ask("second", answer="yesNo", retries=0),
        step("summary", "say", text="{{message}} {{topic}} {{first}} {{second}}"),
        END,
        inputs=["message", "topic"],
    )
    crm.fault = "slow"
    chat = Chatter(centre, flow, centre.queue())
    for text in ("No", "parcel has arrived"):
        chat.send(text)
    crm.fault = None

    button = {"choice": {"message": f"{chat.conversation}:{chat.question()}", "payload": "Yes"}}
    chat.visitor.api.post("/widget/messages", message("Yes") | button)
    until_equal(chat.heard, ["first?", "second?"])
    chat.visitor.api.post("/widget/messages", message("Yes") | button)
    until_equal(chat.heard, ["first?", "second?", "second?"])
    chat.send("no")

    assert chat.ended("completed")["endReason"] == "completed"
    assert chat.heard()[3:] == ["Hi help true false"]


def test_a_returning_customer_starts_the_latest_version_and_a_running_flow_keeps_its_own(centre):
    flow = publish_flow(centre, ask("name"), step("bye", "say", text="Bye, {{name}}"), END)
    chat = Chatter(centre, flow, centre.queue(), mode="messaging")
    publish_flow(centre, step("hello", "say", text="Version 2"), END)
    chat.answer("Ada")
    chat.ended("completed")

    again = Customer(centre, chat.visitor.say("One more thing"))
    again.ended("completed")
    assert chat.visitor.texts() == ["Hi", "name?", "Ada", "Bye, Ada", "One more thing", "Version 2"]
    assert (chat.run()["version"], again.run()["version"]) == (1, 2)


def test_a_failed_flow_ends_in_the_fallback_queue_and_raises_an_alert(stack, centre, other_centre):
    fallback = centre.queue()
    flow = publish_flow(centre, step("go", "transfer", queue="{{to}}", priority="{{int(n)}}"), inputs=["to", "n"])

    for inputs, cause in [({"to": other_centre.queue(), "n": "1"}, "queue"), ({"to": fallback, "n": "x"}, "priority")]:
        call = Caller(centre, flow, fallback, inputs=inputs)
        assert call.ended("failed")["queue"] == call.run()["queue"] == fallback
        centre.wait_for_state(call.conversation, "waiting")
        assert cause in call.run()["error"] and other_centre.division not in call.run()["error"]
    alerts = stack.api("rulesAuthor", divisions=[centre.division]).get("/alerts")["items"]
    assert [alert["title"] for alert in alerts] == [f"The flow {flow} is failing"]


def test_a_run_ends_even_if_its_error_quotes_a_nul_character(centre):
    flow = publish_flow(centre, step("say", "say", text=r"{{conversation.attributes['a\x00b']}}"), END)
    call = Caller(centre, flow, centre.queue())

    call.ended("failed")
    assert "there is no field 'ab'" in call.run()["error"]


def test_identify_links_the_conversation_and_its_callback_to_the_customer(centre):
    queue, ada = centre.queue(callback={"enabled": True}), centre.customer("Ada", emails=[centre.email("ada")])
    until_equal(lambda: len(centre.admin.get("/customers", email=centre.email("ada"))["items"]), 1)
    flow = publish_flow(
        centre,
        step("who", "identify", email=centre.email("ada"), verified=True, failure="end"),
        ask("number", text="Your number, {{customer.name}}?"),
        step("book", "callback", number="{{number}}", queue=queue, failure="number"),
        END,
    )
    chat, number = Chatter(centre, flow, queue), new_phone()
    chat.answer("my desk", number)

    assert chat.ended("completed")["customerId"] == ada
    assert chat.heard() == ["Your number, Ada?"] * 2
    callback = centre.conversation(centre.conversations(queue, 2)[1])
    assert (callback["customerId"], callback["callback"]["number"]) == (ada, number)


def test_repeated_requests_have_one_effect(centre):
    flow, queue = publish_flow(centre, ask("plain"), ask("pin", sensitive=True), ask("last"), END), centre.queue()
    call = Caller(centre, flow, queue, externalId="call-1")
    assert Caller(centre, flow, queue, externalId="call-1").run_id == call.run_id
    path = f"/flow-runs/{call.run_id}/input"

    for number, sensitive in [(1, False), (3, True), (5, False)]:
        until_equal(lambda: call.run().get("question"), {"message": number, "sensitive": sensitive})
        for each in range(1, min(number, 3) + 1, 2):
            assert centre.integration.post(path, {"id": f"m{each}", "text": "1234"}) == {"message": each + 1}
    centre.integration.post(path, {"id": "late", "text": "1234", "sensitive": True})
    centre.integration.post(f"/conversations/{call.conversation}/messages", {"text": "Directly"})

    call.ended("completed")
    texts = [text for _, text in centre.transcript(call.conversation)]
    assert texts == ["plain?", "1234", "pin?", CONCEALED, "last?", CONCEALED, "Directly"]


def test_bad_requests_name_their_cause(centre, other_centre):
    flow, queue = publish_flow(centre, END), centre.queue()
    draft = centre.create("flows", "Draft", division=centre.division, steps=[END])

    def start(id, **fields):
        return centre.admin.request("POST", f"/flows/{id}/runs", {"mediaType": "voice", "queue": queue, **fields})

    refused(start("missing"), 404)
    refused(start(draft), 409, "not-published")
    assert pointers(start(flow, queue=other_centre.queue(), inputs={"x": ""})) == ["/inputs/x", "/queue"]
    assert pointers(start(flow, mediaType="workitem")) == ["/mediaType"]
    for query in ({"timeZone": "Mars/Olympus"}, {"from": "2030-01-01T00:00:00Z", "to": "2020-01-01T00:00:00Z"}):
        refused(centre.admin.request("GET", f"/flows/{flow}/statistics", params=query), 400)
    for unusable in (draft, publish_flow(other_centre, END)):
        with pytest.raises(AssertionError, match="422.*must be a published conversation flow"):
            centre.deployment(queue, flow=unusable)
    deployment = centre.deployment(queue, flow=flow)
    assert deployment in refused(centre.admin.request("DELETE", f"/flows/{flow}"), 409)["detail"]


def test_statistics_count_runs_steps_outcomes_and_scores(centre):
    queue = centre.queue()
    rating = publish_flow(centre, step("rate", "survey", name="csat", text="Rate us"), END, name="Rating")
    options = [{"label": "Solved"}, {"label": "Agent", "next": "agent"}]
    flow = publish_flow(
        centre,
        step("try", "outcome", name="solved", result="failure"),
        step("menu", "menu", text="Well?", options=options, invalid="agent"),
        step("solved", "outcome", name="solved", result="success"),
        step("rating", "callFlow", flow=rating),
        END,
        step("agent", "transfer", queue=queue),
    )
    for answers, state in [(["1", "5"], "completed"), (["1", "2"], "completed"), (["what?", "2"], "transferred")]:
        call = Caller(centre, flow, queue)
        call.answer(*answers)
        call.ended(state)
    leaver = Chatter(centre, flow, queue)
    leaver.answer("Solved")
    leaver.question()
    leaver.visitor.api.post("/widget/end")
    leaver.ended("abandoned")
    Caller(centre, flow, queue)

    api = centre.integration
    result = api.get(f"/flows/{flow}/statistics", timeZone="Europe/Berlin")
    totals = {"runs": 5, "running": 1, "transferred": 1, "completed": 2, "abandoned": 1, "failed": 0, "expired": 0}
    assert result["totals"].items() > totals.items()
    assert result["versions"] == [{"version": 1, "totals": result["totals"]}]
    assert api.get("/flow-statistics")["items"] == [{"flow": flow, "totals": result["totals"]}]
    assert sum(day["totals"]["runs"] for day in result["days"]) == 5
    steps = {each["step"]: (each["entered"], each["abandoned"], each["exits"]) for each in result["steps"]}
    assert steps["menu"] == (5, 0, {"options/0/next": 3, "options/1/next": 1})
    assert steps["rating"] == (3, 1, {"next": 2})
    assert result["outcomes"][0].pop("averageSeconds") >= 0
    assert result["outcomes"] == [{"name": "solved", "success": 3, "failure": 2}]
    assert result["queues"] == [{"queue": queue, "count": 1}]
    scores = {"name": "csat", "responses": 2, "average": 3.5, "scores": {"2": 1, "5": 1}}
    assert api.get(f"/flows/{rating}/statistics")["surveys"] == [scores]
    for query in ({"version": 2}, {"to": "2020-01-01T00:00:00Z"}):
        empty = api.get(f"/flows/{flow}/statistics", **query)
        assert (empty["totals"], empty["steps"]) == (dict.fromkeys([*totals, "connected"], 0), [])

    assert [run["id"] for run in api.get("/flow-runs", state="abandoned", step="rating")["items"]] == [leaver.run_id]
    first = api.get("/flow-runs", flow=flow, limit=3)
    runs = first["items"] + api.get("/flow-runs", flow=flow, cursor=first["nextCursor"])["items"]
    assert [run["state"] for run in runs] == ["running", "abandoned", "transferred", "completed", "completed"]
