"""A caller's keys over a bad network."""

import pytest

from support.flow_runs import step
from support.ivr import PATIENT

pytestmark = pytest.mark.voice


def test_keys_that_arrive_in_a_burst_count_once_each(ivr):
    ask = step("ask", "ask", text="Your order number?", answer="digits", saveAs="order", invalid="help", **PATIENT)
    caller = ivr.call(ivr.line(ask, ivr.transfer("help"))).expect(ask["text"])

    caller.call.delay(0.7)
    caller.press("122345#").queued("help")

    assert caller.transcript("customer") == ["122345"]
