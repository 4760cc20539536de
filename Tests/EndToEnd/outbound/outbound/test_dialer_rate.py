"""The dialer and a trunk's limit of calls a second."""

import time

import pytest

from support.dialer import BUSY
from support.telephony.scenarios import TOO_FAST

pytestmark = pytest.mark.voice


def test_calls_keep_to_the_trunks_rate(dialer, calls):
    carrier = dialer.carrier
    peer = calls.centre.admin.get(f"/trunks/{carrier.trunk}")
    calls.centre.admin.put(f"/trunks/{carrier.trunk}", peer | {"callsPerSecond": 1})
    numbers = dialer.numbers(4)
    campaign = dialer.campaign(numbers, dialing={"lines": 4})
    start = time.time()

    campaign.start().wait_results(busy=4)

    assert sorted(dialer.dialled()) == numbers
    assert all(at >= start + turn for turn, at in enumerate(sorted(dialer.dialled_at.values())))


def test_a_burst_that_the_carrier_refuses_for_its_rate_is_repeated_and_costs_no_attempt(dialer):
    numbers = dialer.numbers(4)
    # Only the first call is within the rate.
    dialer.carrier.response = lambda call: (
        TOO_FAST if dialer.dialled() and call.called not in dialer.dialled() else BUSY
    )

    campaign = dialer.campaign(numbers, dialing={"lines": 4}).start()

    campaign.wait_results(busy=4)
    assert [contact["attempts"] for contact in campaign.contacts()] == [1] * 4
    assert len(dialer.dialled()) == 7
