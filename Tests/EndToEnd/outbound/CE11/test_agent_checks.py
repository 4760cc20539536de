"""CE11's checks of campaigns with agents, and of their report."""

from datetime import datetime

import pytest

from support.api import refused
from support.dialer import NOT_FOUND, OPT_OUT_OFFER
from support.report_api import all_rows
from support.telephony.carrier import RING
from support.telephony.tones import Tone
from support.waiting import until, until_equal

pytestmark = pytest.mark.voice


@pytest.mark.main_path
def test_CE11_check_6_progressive_places_one_call_for_each_free_agent(dialer):
    for name in ("Ann", "Bob"):
        dialer.agent(name)
    numbers = dialer.numbers(4, RING)
    campaign = dialer.campaign(numbers, "progressive").start()

    answered, ringing = dialer.wait_open(2)
    answered.answer().wait_hears({Tone.AGENT})
    ringing.reject()
    dialer.call_to(numbers[2]).reject()
    dialer.call_to(numbers[3]).reject()
    answered.hang_up()

    campaign.wait_results(live=1, busy=3)
    # The call that has an agent is one of the two, so only one call was unassigned beside it.
    assert dialer.peak == 2


def test_CE11_check_11_a_preview_is_dialled_after_ten_seconds(dialer):
    ann = dialer.agent("Ann")
    [number] = dialer.numbers(1, 200)
    campaign = dialer.campaign([number], "preview", {"previewSeconds": 10}).start()

    view = dialer.preview(ann).view

    shown = datetime.fromisoformat(view["attempt"]["startedAt"]).timestamp()
    assert datetime.fromisoformat(view["dialsAt"]).timestamp() == pytest.approx(shown + 10, abs=0.01)
    dialer.talk(dialer.call_to(number))
    # The agent's phone is called first.
    assert 10 <= dialer.dialled_at[number] - shown < 13
    campaign.wait_results(live=1)


def test_CE11_check_12_an_owned_record_goes_only_to_its_owner(dialer, outbound):
    ann, bob = dialer.agent("Ann", on_queue=False), dialer.agent("Bob")
    anns, bobs, anyones = dialer.numbers(3)
    contacts = [{"phone": anns, "agent": ann.id}, {"phone": bobs, "agent": bob.id}, anyones]
    campaign = dialer.campaign(outbound.contact_list(contacts, types={"agent": "owner"}), "preview").start()

    for count, number in enumerate([bobs, anyones], 1):
        assert dialer.preview(bob).dial().number == number
        campaign.wait_results(busy=count)
    until_equal(lambda: campaign.status()["idleAgents"], 1)
    dialer.wait_round()
    assert [one["address"] for one in campaign.attempts()] == [bobs, anyones]

    ann.go_on_queue()
    preview = dialer.preview(ann)
    refused(bob.api.request("POST", "/phone/calls", {"conversation": preview.conversation}), 403)
    preview.dial()
    campaign.wait_complete()
    assert {one["address"]: one["agent"] for one in campaign.attempts()} == {
        anns: ann.id,
        bobs: bob.id,
        anyones: bob.id,
    }


def test_CE11_check_13_predictive_stops_and_abandons_when_all_agents_leave(dialer, calls, outbound):
    calls.prompt("Sorry.")
    calls.prompt(OPT_OUT_OFFER, Tone.MUSIC)
    agents = [dialer.agent("Ann"), dialer.agent("Bob")]
    # The least history for dialing ahead: 50 attempts, and a budget of one abandoned call.
    contacts = outbound.contact_list(dialer.numbers(6, 200) + dialer.numbers(44))
    dialing = {"abandonPercent": 20, "minimumAgents": 2, "abandonMessage": "Sorry."}
    campaign = dialer.campaign(contacts, "predictive", dialing).start()
    until_equal(lambda: campaign.status().get("pacing"), "littleHistory")
    dialer.talk_until(lambda: campaign.status()["state"] == "complete", "the first 50 attempts")
    assert (campaign.results(), dialer.peak) == ({"live": 6, "busy": 44}, 2)
    outbound.add(contacts, [{"phone": number} for number in dialer.numbers(6, RING)])
    dialer.campaign(contacts, "predictive", dialing | {"abandonSeconds": 2, "ringSeconds": 120}).start()
    *answered, unanswered = dialer.wait_open(3)

    for agent in agents:
        agent.user.go_off_queue()
    for call in answered:
        call.answer()

    for call in answered:
        call.wait_heard(Tone.PROMPT, Tone.MUSIC)
        call.hang_up()
    assert unanswered.wait_ended() == 487
    campaign.wait_results(live=6, busy=44, abandoned=2, cancelled=1)
    status = campaign.status()
    assert (status["agents"], status["today"]["abandoned"], status["today"]["liveAnswers"]) == (0, 2, 8)
    assert (len(dialer.dialled()), status["contacts"]["states"]["ready"]) == (53, 3)

    # The budget is spent, so the agents who return get one call each.
    for agent in agents:
        agent.go_on_queue()
    dialer.wait_open(2)
    dialer.wait_round()
    assert (campaign.status()["pacing"], len(dialer.dialled())) == ("abandonCap", 55)


def test_CE11_check_14_the_reports_percentages_match_a_hand_calculation(dialer, outbound, centre):
    ann = dialer.agent("Ann", auto_answer=False)
    served, impatient = dialer.numbers(2, 200)
    [blocked] = dialer.numbers(1)
    numbers = [served, impatient, blocked, *dialer.numbers(2), *dialer.numbers(1, NOT_FOUND)]
    lists = [outbound.do_not_contact("Internal", blocked)]
    campaign = dialer.campaign(numbers, "progressive", doNotContactLists=lists).start()

    ann.answer()
    dialer.talk(dialer.call_to(served))
    call = dialer.call_to(impatient)
    until(ann.phone.is_ringing, "the agent's phone to ring")
    call.hang_up()
    campaign.wait_results(live=1, abandoned=1, doNotContact=1, busy=2, badNumber=1)

    counts = {"dials": 5, "contacts": 2, "abandons": 1}
    expected = counts | {"contactRate": 2 / 5, "abandonsPerDial": 1 / 5, "abandonsPerContact": 1 / 2}
    query = {"columns": list(expected), "filters": {"campaign": [campaign.id]}, "groupBy": ["campaign"]}
    until_equal(lambda: [row["numbers"] for row in all_rows(centre.admin, "campaignCalls", **query)], [expected])
