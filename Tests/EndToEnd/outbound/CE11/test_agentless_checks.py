"""CE11's checks of agentless campaigns: lines, keys and answering machines."""

import pytest

from support.dialer import GREETING, OPT_OUT_OFFER
from support.outbound import CALLER_ID
from support.telephony import tones
from support.telephony.carrier import RING
from support.telephony.tones import Tone
from support.waiting import until

pytestmark = pytest.mark.voice

MESSAGE, TRANSFER, OPT_OUT, GOODBYE = Tone.PROMPT, Tone.PHONE, Tone.MUSIC, Tone.SUPERVISOR


@pytest.fixture(autouse=True)
def prompts(calls):
    calls.prompt("Hello.", MESSAGE)
    calls.prompt("Press 2 to connect to a live agent.", TRANSFER)
    calls.prompt(OPT_OUT_OFFER, OPT_OUT)
    calls.prompt("You will get no more of these calls. Goodbye.", GOODBYE)


def test_CE11_check_7_three_lines_carry_at_most_three_calls(dialer):
    numbers = dialer.numbers(5, RING)
    campaign = dialer.campaign(numbers, dialing={"lines": 3}).start()

    answered, refused, _ = dialer.wait_open(3)
    answered.answer().wait_heard(MESSAGE)
    refused.reject()
    dialer.call_to(numbers[3])
    answered.hang_up()
    dialer.call_to(numbers[4])
    for call in dialer.open_calls():
        call.reject()

    campaign.wait_results(live=1, busy=4)
    assert dialer.peak == 3
    assert sorted(dialer.dialled()) == numbers


def test_CE11_check_8_key_9_opts_out_of_every_campaign_with_the_list(dialer, outbound):
    [number] = dialer.numbers(1, 200)
    opt_outs = outbound.do_not_contact("Opt-outs")
    campaign = dialer.campaign([number], optOutList=opt_outs).start()
    other = dialer.campaign([number], name="Surveys", doNotContactLists=[opt_outs])
    call = dialer.call_to(number)
    call.wait_heard(MESSAGE, OPT_OUT)

    call.press("9")

    call.wait_heard(MESSAGE, OPT_OUT, GOODBYE)
    assert outbound.entries(opt_outs) == [number]
    other.start().wait_results(doNotContact=1)
    campaign.wait_results(optOut=1)
    assert (dialer.dialled(), call.wait_ended(), call.ended_by) == ([number], 200, "server")


def test_CE11_check_9_key_2_transfers_and_no_key_disconnects(dialer):
    interested, silent = dialer.numbers(2, 200)
    [target] = dialer.numbers(1, RING)
    campaign = dialer.campaign([interested, silent], dialing={"transferNumber": target}).start()
    call = dialer.call_to(interested)
    call.wait_heard(MESSAGE, TRANSFER)
    dialer.carrier.tone = Tone.OUTSIDE

    call.press("2")

    guest = dialer.call_to(target).answer()
    assert guest.caller == CALLER_ID
    call.wait_hears({Tone.OUTSIDE})
    guest.wait_hears({Tone.CALLER})
    call.hang_up()
    guest.wait_ended()

    listener = dialer.call_to(silent)
    listener.wait_ended()
    assert (tones.sequence_in(listener.audio()), listener.ended_by) == ([MESSAGE, TRANSFER, OPT_OUT], "server")
    campaign.wait_complete()
    assert campaign.reasons() == {interested: "transferred", silent: "live"}
    assert dialer.dialled().count(target) == 1


def test_CE11_check_10_a_machine_gets_the_message_after_its_greeting(dialer, calls):
    calls.prompt("Please call us back.", Tone.OUTSIDE, seconds=1)
    machine, person = dialer.numbers(2, RING)
    dialer.carrier.tone = None
    dialing = {"lines": 1, "detectsMachines": True, "onMachine": "message", "machineMessage": "Please call us back."}
    campaign = dialer.campaign([machine, person], dialing=dialing).start()

    call = dialer.answer_with(machine, GREETING)

    until(lambda: not call.is_speaking(), "the greeting to end")
    assert not call.heard_audio()
    call.wait_ended()
    assert (tones.sequence_in(call.audio()), call.ended_by) == ([Tone.OUTSIDE], "server")
    assert tones.tones_in(call.audio(), seconds=0.8) == {Tone.OUTSIDE}

    call = dialer.answer_with(person, "Hello?")
    call.wait_heard(MESSAGE, OPT_OUT)
    call.hang_up()
    campaign.wait_complete()
    assert [(one["address"], one["result"]) for one in campaign.attempts()] == [(machine, "machine"), (person, "live")]
