"""An upgrade gives agents none of the optional permissions, and neither does a restore of the release's backup."""

import json

import pytest

from support.api import refused
from support.history import OPTIONAL
from support.ports import FIXED_PORT_SECONDS
from support.released import RELEASES, ReleaseStack, absent_providers
from support.users import User

RELEASE = RELEASES / "5f47f1c"
STATE = json.loads((RELEASE / "state.json").read_text())

pytestmark = pytest.mark.timeout(FIXED_PORT_SECONDS + 600)


@pytest.mark.parametrize("restored", [False, True], ids=["upgraded", "restored"])
def test_agents_read_no_history_until_an_administrator_allows_it(fixed_ports, restored):
    name, path = STATE["workItem"]["agent"], f"/conversations/{STATE['mail']['conversation']}/messages"
    with absent_providers(RELEASE), ReleaseStack(RELEASE, restored) as stack:
        agent = User(stack.url, name, name, password=STATE["password"]).api
        assert not set(agent.get("/session")["permissions"]) & set(OPTIONAL)
        refused(agent.request("GET", path), 404)
        assert stack.admin.get("/role-options")["items"] == [{"id": "agent", "permissions": []}]

        stack.admin.put("/role-options/agent", {"permissions": ["conversations.history"]})

        assert agent.get(path)["items"] == stack.admin.get(path)["items"] != []
