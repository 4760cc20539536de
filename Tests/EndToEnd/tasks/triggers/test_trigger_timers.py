"""Triggers on the events that time causes."""

import pytest

from support.triggers import call_trigger, wait_for_runs

pytestmark = pytest.mark.moves_clock


def test_each_deadline_makes_one_call(stack, centre, work, receiver):
    events = ["escalated", "breached", "dueSoon", "due", "expired"]
    call_trigger(centre, receiver, *events, "completed", "cancelled")
    dates, alert = {"dueSeconds": 1200, "expirationSeconds": 1500}, {"atPercentOfSla": 50, "action": "alert"}
    item = work.item(work.worktype(defaults=dates, slaSeconds=600, dueSoonSeconds=300, escalations=[alert]))

    for count in range(1, 6):
        stack.advance(seconds=301)
        wait_for_runs(centre, *["succeeded"] * count, item=item)

    assert receiver.names(item) == [f"trigger.{event}" for event in events]
