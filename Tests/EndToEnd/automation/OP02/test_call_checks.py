"""OP02, CRM collaboration: the checks that speak of a call, over a real one."""

from types import SimpleNamespace

import pytest
from playwright.sync_api import expect

from support.crm_host import CrmHost
from support.flow_runs import crm_flow
from support.scripts import create_pop
from support.telephony.tones import Tone
from support.waiting import until

pytestmark = pytest.mark.voice

BY_NAME, ANONYMOUS, QUESTION = Tone.PROMPT, Tone.PHONE, Tone.SUPERVISOR


@pytest.fixture
def shop(calls, centre, crm):
    calls.prompt("Hello Ada Lovelace.", BY_NAME)
    calls.prompt("Hello.", ANONYMOUS)
    gold, standard, fallback = map(calls.queue, ["Gold", "Standard", "Fallback"])
    ada = crm.add_contact("Ada Lovelace", phone=calls.outside_number(), account="4711", level="Gold")
    number = calls.number(queue=fallback, flow=crm_flow(centre, crm.find_action(), gold, standard))
    return SimpleNamespace(gold=gold, standard=standard, ada=ada, number=number)


def test_OP02_check_1_a_known_number_hears_its_name_and_the_record_opens(calls, centre, people, crm, shop):
    create_pop(centre, crm.origin, shop.gold)
    ann = calls.desk_phone(centre.agent("Ann Lee", shop.gold), Tone.AGENT)
    host = CrmHost(centre, crm, people.anonymous())
    host.open().sign_in(ann.user).go_on_queue()

    call = calls.call(shop.number, shop.ada["phone"])

    ann.answer()
    call.wait_heard(BY_NAME, Tone.AGENT)
    expect(host.record.get_by_role("heading")).to_have_text("Ada Lovelace")


def test_OP02_check_2_an_unknown_number_is_found_by_the_account_that_it_types(calls, crm, shop):
    calls.prompt("Your account number?", QUESTION, seconds=60)
    call = calls.call(shop.number)
    call.wait_heard(QUESTION)

    call.press("4711#")

    call.wait_heard(QUESTION, BY_NAME)
    assert calls.wait_queued(call)["attributes"]["crmId"] == shop.ada["id"]
    searches = [(request.query.get("phone"), request.query.get("account")) for request in crm.requests]
    assert searches == [(call.caller, None), (None, "4711")]


@pytest.mark.main_path
def test_OP02_check_3_a_gold_caller_enters_the_gold_queue(calls, crm, shop):
    calls.prompt("Hello Ben Okri.")
    ben = crm.add_contact("Ben Okri", phone=calls.outside_number())

    placed = [calls.call(shop.number, contact["phone"]) for contact in (shop.ada, ben)]

    assert [calls.wait_queued(call)["queue"] for call in placed] == [shop.gold, shop.standard]


def test_OP02_check_4_a_caller_gets_five_of_six_skills(calls, centre, shop):
    skills = shop.ada["skills"] = [centre.skill(name) for name in "ABCDEF"]

    conversation = calls.wait_queued(calls.call(shop.number, shop.ada["phone"]))

    assert [each["skill"] for each in conversation["skills"]] == skills[:5]
    assert conversation["attributes"]["skillsDropped"] == skills[5]


def test_OP02_check_5_a_callers_data_survives_a_transfer_and_is_in_the_interaction_view(calls, centre, people, shop):
    ann, bob = calls.agent("Ann", shop.gold), calls.agent("Bob", shop.standard, tone=Tone.COLLEAGUE)
    data = {"crmId": shop.ada["id"], "customerName": "Ada Lovelace", "tier": "Gold"}
    call, conversation = calls.connect(shop.number, ann, caller=shop.ada["phone"])

    ann.api.post(f"/conversations/{conversation}/transfer", {"queue": shop.standard})

    assert bob.answer() == conversation
    call.wait_hears({Tone.COLLEAGUE})
    assert bob.api.get(f"/conversations/{conversation}")["attributes"].items() >= data.items()
    view = f"/reports/interactions/{conversation}"
    until(lambda: centre.admin.request("GET", view).is_success, "the interaction's facts")
    page = people.signed_in(centre.user("Sue", ["supervisor"]), view)
    shown = page.locator("section", has=page.get_by_role("heading", name="Participant data"))
    for value in data.values():
        expect(shown).to_contain_text(value)


@pytest.mark.parametrize("fault", ["error", "slow"])
def test_OP02_check_7_a_call_continues_on_the_failure_path_when_the_crm_fails(calls, crm, shop, fault):
    crm.find_action(timeoutSeconds=0.5)
    crm.fault = fault

    call = calls.call(shop.number, shop.ada["phone"])

    # The slow CRM never responds, so only the time limit can have led here.
    call.wait_heard(ANONYMOUS)
    assert calls.wait_queued(call)["queue"] == shop.standard
    call.wait_audio()
