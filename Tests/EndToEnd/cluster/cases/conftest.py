import pytest

from support.zones import ZoneNodes


@pytest.fixture(scope="module")
def nodes():
    with ZoneNodes() as nodes:
        yield nodes


@pytest.fixture(scope="module")
def admin(nodes):
    """The administrator of the module's own node, which has a queue `help` that calls back."""
    nodes.apis["n1"].put("/queues/help", {"name": "Help", "callback": {"enabled": True}})
    return nodes.apis["n1"]
