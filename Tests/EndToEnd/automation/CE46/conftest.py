import pytest

from support.decision_tables import Table


@pytest.fixture
def table(stack, centre):
    """A table of the rules author "rita", which is not saved yet."""
    return Table(stack.api("rulesAuthor", subject="rita", divisions=[centre.division]), centre.division)
