"""OP07, unified communications integration: transfers by SIP REFER."""

import pytest

from support.calls import PHONE_PASSWORD
from support.telephony.carrier import Carrier
from support.telephony.tones import Tone

pytestmark = pytest.mark.voice

UNROUTED = "+4989123456789"


@pytest.fixture
def outside(calls):
    carrier = calls.trunk("Outside", tone=Tone.OUTSIDE)
    calls.route(carrier)
    return carrier


def test_OP07_check_11_a_desk_phone_transfers_a_queues_call_to_a_queue_and_an_outside_number(calls, centre, outside):
    sales, billing = calls.queue("Sales"), calls.queue("Billing")
    ann = calls.agent("Ann", sales, transfers=True)
    bob = calls.agent("Bob", billing, tone=Tone.COLLEAGUE, transfers=True)
    billing_number, expert = calls.number("Billing", queue=billing), calls.outside_number()
    call, conversation = calls.connect(calls.number(queue=sales), ann)

    ann.phone.transfer(billing_number)
    assert bob.answer() == conversation
    call.wait_hears({Tone.COLLEAGUE})
    ann.phone.wait_ended()

    bob.phone.transfer(expert)
    call.wait_hears({Tone.OUTSIDE})
    outside.wait_call().wait_hears({Tone.CALLER})
    bob.phone.wait_ended()
    assert [one.called for one in outside.received] == [expert]


def test_OP07_check_11_a_desk_phone_completes_an_attended_transfer(calls, centre, stack, outside):
    bob = calls.desk_phone(centre.agent("Bob"), Tone.COLLEAGUE, auto_answer=True)
    account = calls.phone_account(centre.agent("Ann"), acceptsTransfers=True)
    # SIPp stands for Ann's phone, because baresip has no attended transfer.
    phone = calls.enter(Carrier(stack.sip_port, tone=Tone.AGENT))
    first, second = (
        phone.call(account, number, credentials=(account, PHONE_PASSWORD)).wait_connected()
        for number in (calls.extension(bob), calls.outside_number())
    )
    expert = outside.wait_call()
    expert.wait_hears({Tone.AGENT})
    first.wait_hears({Tone.COLLEAGUE})

    assert first.transfer(expert.called, replacing=second) == 200

    bob.phone.wait_hears({Tone.OUTSIDE})
    expert.wait_hears({Tone.COLLEAGUE})
    assert (first.wait_ended(), second.wait_ended(), len(outside.received)) == (200, 200, 1)


def test_OP07_check_11_another_phone_system_transfers_only_within_the_outbound_routes(calls, centre, outside):
    system = calls.trunk("Head office", tone=Tone.PHONE, acceptsTransfers=True)
    bob = calls.desk_phone(centre.agent("Bob"), Tone.COLLEAGUE, auto_answer=True)
    number, expert = calls.number(user=bob.id), calls.outside_number()

    for peer, target in [(outside, expert), (system, UNROUTED)]:
        call = peer.call(calls.outside_number(), number)
        call.wait_hears({Tone.COLLEAGUE})
        assert call.transfer(target) == 603
        call.wait_hears({Tone.COLLEAGUE})
        call.hang_up()
        bob.phone.wait_ended()

    call = system.call(calls.outside_number(), number)
    call.wait_hears({Tone.COLLEAGUE})
    assert call.transfer(expert) == 200

    bob.phone.wait_hears({Tone.OUTSIDE})
    outside.wait_call().wait_hears({Tone.COLLEAGUE})
    call.wait_ended()
    assert [one.called for one in outside.received] == [expert]
