"""Campaigns while the applications or PostgreSQL are down."""

import signal

from support.dialer import AT_ONCE, OPT_OUT_OFFER
from support.fixtures import own_stack
from support.postgres import frozen
from support.telephony.carrier import RING
from support.telephony.tones import Tone
from support.waiting import until

stack = own_stack(voice=True)


def postgres_of(stack):
    [server] = [child for child in stack.process("apps").children() if child.name() == "postgres"]
    return server


def test_calls_with_agents_outlive_a_kill_and_are_not_repeated(stack, dialer, centre):
    agents = [dialer.agent("Ann"), dialer.agent("Bob")]
    numbers = dialer.numbers(2, RING) + dialer.numbers(2)
    campaign = dialer.campaign(numbers, "progressive", {"ringSeconds": 120}).start()
    talking, ringing = dialer.wait_open(2)
    talking.answer().wait_hears({Tone.AGENT})

    with stack.without("apps"):
        talking.wait_hears({Tone.AGENT})
        ringing.reject()
    for agent in agents:
        centre.connect(agent.user)
    dialer.talk(talking)

    campaign.wait_results(live=1, busy=2, unknown=1)
    assert sorted(dialer.dialled()) == numbers


def test_nothing_is_dialled_and_no_opt_out_is_lost_while_postgresql_hangs(stack, dialer, outbound, calls):
    calls.prompt("Hello.")
    calls.prompt(OPT_OUT_OFFER, Tone.MUSIC, seconds=30)
    numbers = dialer.numbers(2, RING) + dialer.numbers(3)
    opt_outs = outbound.do_not_contact("Opt-outs")
    campaign = dialer.campaign(numbers, dialing={"lines": 2}, optOutList=opt_outs).start()
    leaving, refusing = dialer.wait_open(2)
    leaving.answer().wait_hears({Tone.MUSIC})

    with frozen(postgres_of(stack)):
        refusing.reject()
        leaving.press("9")
        leaving.wait_ended()
        assert len(dialer.dialled()) == 2

    campaign.wait_results(optOut=1, busy=4)
    assert outbound.entries(opt_outs) == [leaving.called]
    assert sorted(dialer.dialled()) == numbers


def test_a_crash_of_postgresql_doubles_and_skips_no_attempt(stack, dialer):
    numbers = dialer.numbers(12)
    campaign = dialer.campaign(numbers, dialing=AT_ONCE | {"lines": 3}, limits={"perContact": 2}).start()
    dialer.call_to(numbers[3])

    postgres_of(stack).send_signal(signal.SIGQUIT)

    until(lambda: len(set(dialer.dialled())) == len(numbers), "the campaign to resume")
    stack.wait_until_ready()
    campaign.wait_complete()
    dialer.assert_each_attempt_was_dialled_once(campaign, numbers, attempts=2)
