"""The circuit breaker, its alert, and the statistics."""

import pytest

from support.action_flow import ActionFlow, open_alerts
from support.waiting import until

pytestmark = pytest.mark.moves_clock


def test_failures_in_a_row_pause_an_action_until_a_trial_succeeds(stack, centre, crm):
    action = crm.find_action(retries=0, breakerFailures=2, breakerSeconds=300)
    flow = ActionFlow(centre, action)

    for fault in ["error", None, "error", "error"]:
        assert open_alerts(centre) == []
        crm.fault = fault
        assert flow.succeeds() == (fault is None)
    assert [alert["title"] for alert in open_alerts(centre)] == ["Data action Find contact is paused"]
    assert not flow.succeeds() and len(crm.requests) == 4
    assert f'tandem_apps_data_action_paused{{action="{action}"}} 1' in centre.admin.http.get("/metrics").text

    stack.advance(minutes=5)
    crm.fault = "slow"
    trial = flow.start()
    until(lambda: len(crm.requests) == 5, "the trial call")
    assert not flow.succeeds() and len(crm.requests) == 5
    crm.fault = None
    assert flow.succeeds(trial) and open_alerts(centre) == []

    statistics = flow.statistics()
    assert (statistics["calls"], statistics["failures"]) == (7, {"status": 3, "circuitOpen": 2})
    assert sum(hour["failures"] for hour in statistics["hours"]) == 5
    assert statistics["medianMilliseconds"] <= statistics["p95Milliseconds"] and "pausedUntil" not in statistics
