"""Calls that a second SIP server forwards back to Tandem."""

import pytest

from support.colleagues import forwards
from support.flow_runs import publish_flow, step
from support.telephony.tones import Tone

pytestmark = pytest.mark.voice


def test_a_loop_of_two_users_forwards_ends_in_voicemail(calls, colleagues, pbx):
    bob = colleagues.user("Bob", None, calls=forwards("always", pbx.user_number))
    pbx.forward(bob.number)

    colleagues.leave_message(calls.call(bob.number))

    bob.recordings(1)
    pbx.wait_idle()
    assert pbx.calls_processed() == 2


def test_a_loop_through_a_flow_ends(calls, centre, pbx):
    ann = calls.agent("Ann", queue := calls.queue())
    steps = step("expert", "forward", number=pbx.user_number, failure="agent"), step("agent", "transfer", queue=queue)
    number = calls.number(queue=queue, flow=publish_flow(centre, *steps))
    pbx.forward(number)

    call = calls.call(number)

    ann.answer()
    call.wait_hears({Tone.AGENT})
    assert pbx.calls_processed() <= 3
    call.hang_up()
    pbx.wait_idle()
