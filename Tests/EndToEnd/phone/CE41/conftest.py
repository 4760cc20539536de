import pytest

from support.airline import Airline


@pytest.fixture
def airline(ivr, knowledge, crm):
    return Airline(ivr, knowledge, crm)
