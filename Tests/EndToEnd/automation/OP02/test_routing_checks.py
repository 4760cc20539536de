"""OP02, CRM collaboration: the checks of look-up and routing, each in a chat and on a call that is made by API."""

import json
import uuid
from datetime import datetime
from types import SimpleNamespace

import pytest
from playwright.sync_api import expect

from support.api import pointers
from support.flow_runs import CONCEALED, Caller, Chatter, crm_flow, new_phone, publish_flow, step
from support.marker import traces
from support.waiting import until

on_both_channels = pytest.mark.parametrize("arrive", [Chatter, Caller])


@pytest.fixture
def shop(centre, crm):
    gold, standard, fallback = (centre.queue(name, alertSeconds={"chat": 600, "voice": 600}) for name in "GSF")
    ada = crm.add_contact("Ada Lovelace", phone=new_phone(), email=centre.email("ada"), account="4711", level="Gold")
    flow = crm_flow(centre, crm.find_action(), gold, standard)
    return SimpleNamespace(gold=gold, standard=standard, fallback=fallback, ada=ada, flow=flow)


@on_both_channels
def test_OP02_check_2_an_unknown_customer_is_found_by_the_typed_account(centre, crm, shop, arrive):
    customer = arrive(centre, shop.flow, shop.fallback, {"phone": new_phone(), "email": centre.email("new")})
    customer.answer("4711")

    assert customer.ended()["attributes"]["crmId"] == shop.ada["id"]
    assert customer.heard() == ["Your account number?", "Hello Ada Lovelace."]
    assert [request.query.get("account") for request in crm.requests] == [None, "4711"]


@on_both_channels
@pytest.mark.main_path
def test_OP02_check_3_the_level_gold_selects_the_gold_queue(centre, crm, shop, arrive):
    ben = crm.add_contact("Ben Okri", phone=new_phone(), email=centre.email("ben"))
    assert arrive(centre, shop.flow, shop.fallback, ben).ended()["queue"] == shop.standard

    conversation = arrive(centre, shop.flow, shop.fallback, shop.ada).ended()
    assert (conversation["queue"], conversation["priority"]) == (shop.gold, 9)
    assert conversation["decisions"] == [{"table": centre.id("Levels"), "version": 1, "rows": [1]}]


@on_both_channels
def test_OP02_check_4_five_of_six_skills_are_set_and_the_sixth_is_reported(centre, shop, arrive):
    skills = shop.ada["skills"] = [centre.skill(name) for name in "ABCDEF"]
    customer = arrive(centre, shop.flow, shop.fallback, shop.ada)

    conversation = customer.ended()
    assert [each["skill"] for each in conversation["skills"]] == skills[:5]
    assert conversation["attributes"]["skillsDropped"] == skills[5]
    assert "first 5 of 6 skills" in customer.run()["path"][-1]["detail"]


def test_OP02_check_5_participant_data_survives_a_transfer_and_is_in_the_interaction_view(centre, shop, people):
    page = people.signed_in(centre.user("Sue", ["supervisor"]), "/alerts")
    shown = page.locator("section", has=page.get_by_role("heading", name="Participant data"))
    data = {"crmId": shop.ada["id"], "customerName": "Ada Lovelace", "tier": "Gold"}
    for arrive in (Chatter, Caller):
        first, second = (centre.agent(f"{arrive.__name__} {queue}", queue) for queue in (shop.gold, shop.standard))
        for agent in (first, second):
            centre.connect(agent)
            agent.go_on_queue()
        id = arrive(centre, shop.flow, shop.fallback, shop.ada).conversation
        assert centre.accept(first) == id
        first.api.post(f"/conversations/{id}/transfer", {"queue": shop.standard})
        assert centre.accept(second) == id

        assert second.api.get(f"/conversations/{id}")["attributes"].items() >= data.items()
        assert second.api.get(f"/conversations/{id}/messages")["items"][0]["text"] == "Hello Ada Lovelace."
        view = f"/reports/interactions/{id}"
        until(lambda view=view: centre.admin.request("GET", view).is_success, "the interaction's facts")
        page.goto(view)
        for value in data.values():
            expect(shown).to_contain_text(value)
        for agent in (first, second):
            agent.api.put(f"/agents/{agent.id}/presence", {"presence": "away", "onQueue": False})


@pytest.mark.parametrize("fault", ["error", "slow"])
def test_OP02_check_7_a_failing_or_slow_crm_leads_to_the_failure_path_in_time(centre, crm, shop, fault):
    crm.find_action(timeoutSeconds=0.5)
    crm.fault = fault

    for customer in [arrive(centre, shop.flow, shop.fallback, shop.ada) for arrive in (Chatter, Caller)]:
        assert customer.ended()["queue"] == shop.standard
        assert customer.heard() == ["Hello."]
        search, greeting, _ = customer.run()["path"]
        assert search["exit"] == "failure" and (fault == "error" or "time limit" in search["detail"])
        # The slow CRM never responds. The bound leaves room for a busy machine.
        assert (datetime.fromisoformat(greeting["time"]) - datetime.fromisoformat(search["time"])).seconds < 20


def test_OP02_check_11_sensitive_values_are_neither_routed_on_nor_written_down(stack, centre, crm, shop):
    marker = uuid.uuid4().hex
    card, pin = f"card {marker}", f"PIN {marker}"
    shop.ada["cardNumber"] = card
    find = step("find", "dataAction", action=crm.find_action(), inputs={"account": "4711"}, saveAs="crm", failure="x")
    leaks = step("keep", "set", attributes={"card": "{{crm.cardNumber}}"})
    steps = [find, leaks, step("x", "transfer", queue="{{crm.cardNumber}}")]
    leaky = centre.create("flows", "Leaky", division=centre.division, steps=steps)
    refusal = centre.admin.request("POST", f"/flows/{leaky}/publish", {})
    assert pointers(refusal) == ["/steps/1/attributes/card", "/steps/2/queue"]

    secrets = {"contactId": "{{crm.cardNumber}}", "subject": "{{pin}}"}
    flow = publish_flow(
        centre,
        find,
        step("pin", "ask", text="Your PIN?", sensitive=True, saveAs="pin", invalid="x"),
        step("verify", "dataAction", action=crm.case_action(), inputs=secrets, failure="x"),
        step("more", "ask", text="Anything else?", saveAs="more", invalid="x"),
        step("x", "transfer", queue=shop.gold),
    )
    customers = [arrive(centre, flow, shop.fallback) for arrive in (Chatter, Caller)]
    for customer in customers:
        customer.answer(pin)
        customer.question()
    assert [(case["contactId"], case["subject"]) for case in crm.cases] == [(card, pin)] * 2
    assert traces(stack, marker) == []

    for customer in customers:
        customer.answer("No")
        assert marker not in json.dumps([customer.ended(), customer.run()])
        texts = [text for _, text in centre.transcript(customer.conversation)]
        assert texts[-4:] == ["Your PIN?", CONCEALED, "Anything else?", "No"]
