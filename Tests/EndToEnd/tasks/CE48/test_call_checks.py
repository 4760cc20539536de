"""The check of CE48 that needs a real call."""

import pytest

from support.telephony.tones import Tone
from support.waiting import until_equal

pytestmark = pytest.mark.voice


def test_CE48_check_10_utilization_holds_for_a_real_call_and_a_case(calls, centre, cases):
    queue = calls.queue()
    number = calls.number(queue=queue)
    utilization = {"media": {"workitem": {"maximum": 1, "mayBeInterruptedBy": ["voice"]}}}
    ann = calls.agent("Ann", queue, cases.queues["Cases"], utilization=utilization)
    cases.configure(agents=[{"external": "ann", "agent": ann.id}])
    call, _ = calls.connect(number, ann)

    case = cases.create("refund")["conversation"]

    centre.wait_for_state(case, "waiting")
    call.wait_hears({Tone.AGENT})
    assert centre.offers_made(case) == []
    call.hang_up()
    cases.reported("refund", state="alerting")
    cases.act("refund", "accept")
    centre.wait_for_state(case, "connected")

    calls.connect(number, ann)

    def assigned():
        return {each["mediaType"]: each["state"] for each in centre.admin.get(f"/agents/{ann.id}")["inHand"]}

    until_equal(assigned, {"workitem": "held", "voice": "connected"})
