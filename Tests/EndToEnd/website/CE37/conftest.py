import pytest

from support.tracked_shop import TrackedShop


@pytest.fixture
def shop(engagement, people, site):
    return TrackedShop(engagement, people, site)


@pytest.fixture
def free_agent(centre, engagement):
    """An agent without a browser who is on queue, so that a chat can be offered."""
    agent = centre.agent("Ann Lee", engagement.queue)
    centre.connect(agent)
    agent.go_on_queue()
    engagement.wait_until_staffed()
    return agent
