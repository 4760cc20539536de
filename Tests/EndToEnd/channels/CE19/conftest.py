import pytest

from support.providers.facebook import FacebookPosts


@pytest.fixture
def queue(centre):
    return centre.queue()


@pytest.fixture
def facebook(centre, queue):
    with FacebookPosts(centre) as facebook:
        yield facebook.connect(queue)


@pytest.fixture
def maria(facebook):
    return facebook.new_customer()
