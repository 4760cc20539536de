import pytest

from support.api import Api


@pytest.fixture(params=["node", "apps"])
def api(request, stack):
    """An administrator's client of a node, and of the applications in front of it."""
    return Api(stack.node_urls["n1"] if request.param == "node" else stack.url, stack.token("admin"))
