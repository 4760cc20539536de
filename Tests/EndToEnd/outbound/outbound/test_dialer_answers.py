"""Answered calls of a campaign with agents: machines, and people who get no agent."""

from datetime import datetime

import pytest
from playwright.sync_api import expect

from support.action_flow import open_alerts
from support.dialer import GREETING, OPT_OUT_OFFER
from support.feed import sql
from support.report_api import figures
from support.telephony.carrier import RING
from support.telephony.tones import Tone
from support.waiting import until, until_equal

pytestmark = pytest.mark.voice
DETECTING = {"detectsMachines": True, "machineErrorPercent": 2}


def test_a_machine_is_hung_up_on_and_a_person_gets_the_agent(dialer):
    ann = dialer.agent("Ann")
    dialer.carrier.tone = None
    machine, person = dialer.numbers(2, RING)
    campaign = dialer.campaign([machine, person], "progressive", DETECTING).start()

    mailbox = dialer.answer_with(machine, GREETING)
    mailbox.wait_ended()
    dialer.talk(dialer.answer_with(person, "Hello?"))

    campaign.wait_complete()
    assert not mailbox.heard_audio()
    assert [(one["result"], one.get("agent")) for one in campaign.attempts()] == [("machine", None), ("live", ann.id)]


def test_by_default_a_long_greeting_gets_the_agent(dialer):
    ann = dialer.agent("Ann")
    dialer.carrier.tone = None
    [number] = dialer.numbers(1, RING)
    campaign = dialer.campaign([number], "progressive", {"detectsMachines": None}).start()

    dialer.answer_with(number, GREETING)

    [attempt] = until(lambda: [one for one in campaign.attempts() if one.get("result")], "a result")
    assert (attempt["result"], attempt.get("agent")) == ("live", ann.id)


def test_a_person_who_hangs_up_during_the_detection_is_abandoned(dialer):
    dialer.agent("Ann")
    dialer.carrier.tone = None
    [number] = dialer.numbers(1, 200)
    campaign = dialer.campaign([number], "progressive", DETECTING).start()

    dialer.call_to(number).wait_connected().hang_up()

    assert campaign.wait_complete()["today"]["results"] == {"abandoned": 1}


@pytest.mark.parametrize(("greeting", "silence"), [("Hello?", 0.7), (None, 2)])
def test_the_wait_for_an_agent_starts_when_the_line_falls_silent(stack, dialer, centre, greeting, silence):
    dialer.agent("Ann")
    dialer.carrier.tone = None
    [number] = dialer.numbers(1, RING)
    campaign = dialer.campaign([number], "progressive", DETECTING).start()

    dialer.talk(dialer.answer_with(number, greeting) if greeting else dialer.call_to(number).answer())

    campaign.wait_complete()
    [attempt] = campaign.attempts()
    [start] = sql(stack, f"SELECT extract(epoch FROM waiting_at) FROM campaign_attempts WHERE id = '{attempt['id']}'")
    queued = datetime.fromisoformat(centre.conversation(attempt["conversation"])["createdAt"])
    assert queued.timestamp() - float(start) >= silence - 0.01


def test_the_estimate_of_people_among_machines_counts_as_abandoned(dialer, centre, people):
    dialer.agent("Ann")
    dialer.carrier.tone = None
    [machine] = dialer.numbers(1, RING)
    campaign = dialer.campaign([machine], "progressive", {"detectsMachines": True, "machineErrorPercent": 60}).start()

    dialer.answer_with(machine, GREETING).wait_ended()

    today = campaign.wait_complete()["today"]
    assert (today["abandoned"], today["takenForMachines"]) == (0, 1)
    until_equal(lambda: figures(centre.admin, "campaignCalls", "abandons", groupBy=["campaign"]).get(campaign.id), 1)
    page = people.signed_in(centre.user("Ada", ["admin"]), f"/outbound/campaigns/{campaign.id}")
    expect(page.get_by_role("figure", name="Abandon rate")).to_contain_text("100")


def test_a_machine_can_go_to_an_agent_and_is_no_live_answer(dialer):
    dialer.agent("Ann")
    dialer.carrier.tone = None
    [machine] = dialer.numbers(1, RING)
    campaign = dialer.campaign([machine], "progressive", {"detectsMachines": True, "onMachine": "agent"}).start()

    dialer.talk(dialer.answer_with(machine, GREETING))

    today = campaign.wait_complete()["today"]
    assert (today["results"], today["liveAnswers"]) == ({"machine": 1}, 0)


def test_a_person_whose_agent_does_not_pick_up_is_abandoned_and_can_opt_out(dialer, calls, outbound):
    calls.prompt("Sorry, Ben.")
    calls.prompt(OPT_OUT_OFFER, Tone.MUSIC, seconds=30)
    ann = dialer.agent("Ann", auto_answer=False)
    [number] = dialer.numbers(1, 200)
    dialing = {"abandonSeconds": 2, "abandonMessage": "Sorry, {{name}}."}
    opt_outs = outbound.do_not_contact("Opt-outs")
    campaign = dialer.campaign([{"phone": number, "name": "Ben"}], "progressive", dialing, optOutList=opt_outs).start()
    call = dialer.call_to(number)

    call.wait_heard(Tone.PROMPT, Tone.MUSIC)
    assert not ann.phone.is_ringing()
    call.press("9")

    call.wait_ended()
    campaign.wait_complete()
    assert (campaign.results(), outbound.entries(opt_outs)) == ({"abandoned": 1}, [number])


def test_three_abandons_in_a_row_pause_a_campaign_until_it_is_started_again(dialer, centre):
    ann = dialer.agent("Ann", auto_answer=False)
    impatient = dialer.numbers(3, 200)
    campaign = dialer.campaign(impatient + dialer.numbers(1), "progressive").start()

    for number in impatient:
        call = dialer.call_to(number)
        until_equal(ann.phone.wait_ringing, number)
        call.hang_up()

    problem = until(lambda: campaign.status().get("problem"), "a problem")
    assert [alert["detail"] for alert in open_alerts(centre)] == [problem]
    dialer.wait_round()
    assert [one["result"] for one in campaign.attempts()] == 3 * ["abandoned"]
    campaign.start().wait_results(abandoned=3, busy=1)
