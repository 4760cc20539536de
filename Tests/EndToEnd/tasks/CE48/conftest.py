import pytest

from support.case_system import CaseSystem


@pytest.fixture
def cases(centre, receiver):
    system = CaseSystem(centre, receiver)
    yield system
    system.remove()
