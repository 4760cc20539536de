import pytest

from support.listening import Listening
from support.providers.open_social import OpenSocial


@pytest.fixture
def listening(centre):
    listening = Listening(centre)
    listening.topic("Brand", "brandX")
    return listening


@pytest.fixture
def network(centre, listening):
    with OpenSocial(centre) as network:
        yield network.connect(centre.queue())
