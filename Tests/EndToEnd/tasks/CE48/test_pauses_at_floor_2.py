"""Below version floor 3, the cluster cannot pause an agent in single queues."""

import pytest

from support.receiver import Reply
from support.waiting import until_equal


@pytest.fixture
def centre(centre_at_floor_2):
    return centre_at_floor_2


def test_an_agent_is_off_queue_until_the_case_system_responds_again(centre, cases, receiver):
    cases.configure(assignmentRetrySeconds=1)
    receiver.respond = lambda _: Reply(500)
    cases.set_presence("Available")
    conversation = cases.create("1")["conversation"]

    until_equal(lambda: [state for _, state in centre.offers_made(conversation)], ["withdrawn"])
    until_equal(cases.routing_status, "offQueue")
    assert "pauses" not in centre.admin.get(f"/agents/{cases.agents['ann']}")

    cases.configure(assignmentRetrySeconds=300)
    receiver.respond = lambda _: Reply()
    until_equal(lambda: [state for _, state in centre.offers_made(conversation)], ["withdrawn", "alerting"])
