"""A campaign whose queue has more agents without a phone than a call can exclude."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from support.action_flow import open_alerts
from support.fixtures import own_stack
from support.waiting import until

pytestmark = pytest.mark.voice
stack = own_stack(voice=True)

LIMIT = 5_000


def test_a_campaign_is_held_until_its_exclusions_fit(dialer, centre):
    def set_on_queue(agent, on_queue=True):
        centre.admin.put(f"/agents/{agent}/presence", {"presence": "available", "onQueue": on_queue})

    ids = [centre.id(f"Chat {number}") for number in range(LIMIT + 1)]
    # Other agents leave the queue without a connection, and a slow set-up would outlast them.
    fields = {"division": centre.division, "managedBy": "chat-system"}
    entries = [{"kind": "agents", "id": id, "document": {"name": id, **fields}} for id in ids]
    for first in range(0, len(ids), 500):
        assert centre.admin.post("/configuration/apply", {"entries": entries[first : first + 500]})["applied"]
    centre.admin.put(f"/queues/{dialer.queue}/members", {"items": [{"agent": id} for id in ids]})
    with ThreadPoolExecutor(8) as pool:
        list(pool.map(set_on_queue, ids))
    dialer.agent("Ann")
    [number] = dialer.numbers(1, 200)

    campaign = dialer.campaign([number], "progressive").start()

    problem = until(lambda: campaign.status().get("problem"), "the hold")
    assert problem.startswith(f"A call must be kept from {LIMIT + 1} agents")
    assert problem in [alert["detail"] for alert in open_alerts(centre)]
    assert (dialer.dialled(), campaign.attempts()) == ([], [])

    set_on_queue(ids[0], on_queue=False)
    campaign.stop()
    campaign.start()
    dialer.call_to(number)
