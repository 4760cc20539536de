"""The conversations of release 5f47f1c in the agents' search."""

import json

import pytest

from support.api import refused
from support.conversation_search import search, wait_for_found
from support.ports import FIXED_PORT_SECONDS
from support.released import RELEASES, ReleaseStack, absent_providers
from support.users import User
from support.waiting import until

RELEASE = RELEASES / "5f47f1c"
STATE = json.loads((RELEASE / "state.json").read_text())

pytestmark = pytest.mark.timeout(FIXED_PORT_SECONDS + 600)


@pytest.mark.usefixtures("fixed_ports")
def test_an_upgrade_makes_earlier_conversations_findable_but_gives_no_agent_the_search():
    mail = STATE["mail"]
    with absent_providers(RELEASE), ReleaseStack(RELEASE) as stack:
        until(lambda: stack.admin.get("/conversation-search")["isIndexComplete"], "the index to be built")

        wait_for_found(stack.admin, mail["customer"], [mail["conversation"]], state="open")
        ended = stack.admin.get("/conversations", state="ended", limit=500)["items"]
        expected = [each for each in ended if each["mediaType"] != "workitem" and each["identification"] != "forgotten"]
        assert expected and all(len(search(stack.admin, each["id"])) == 1 for each in expected)
        agent = User(stack.url, mail["agent"], mail["agent"], password=STATE["password"]).api
        refused(agent.request("GET", "/conversation-search"), 403)
        assert agent.request("GET", "/recent-conversations").is_success
