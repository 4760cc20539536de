import pytest

from support.operated_nodes import OperatedNodes


@pytest.fixture
def node():
    """One configured node that has not started yet."""
    with OperatedNodes() as node:
        yield node
