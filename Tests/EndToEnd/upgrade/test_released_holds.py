"""Legal holds in a cluster whose identifiers listed only 20 holders."""

import pytest

from support.api import refused
from support.ports import FIXED_PORT_SECONDS
from support.released import RELEASES, ReleaseStack, absent_providers
from support.retention import hold
from support.waiting import until_equal

RELEASE = RELEASES / "f35ec9e"

pytestmark = pytest.mark.timeout(FIXED_PORT_SECONDS + 600)


@pytest.mark.usefixtures("fixed_ports")
def test_nothing_leaves_a_hold_at_floor_3_and_floor_4_finds_all_holders():
    def listed():
        response = stack.admin.request("GET", "/legal-holds")
        return response.is_success and {item["id"] for item in response.json()["items"]} >= set(records)

    with absent_providers(RELEASE), ReleaseStack(RELEASE) as stack, stack.at_released_floor():
        api, phone = stack.admin, "+493012345678"
        records = [api.post("/customers", {"name": "Clerk", "phones": [phone]})["id"] for _ in range(23)]
        api.put("/queues/switchboard", {"name": "Switchboard"})
        contact = {"mediaType": "chat", "queue": "switchboard", "customer": {"phone": phone}}
        link = f"/conversations/{api.post('/conversations', contact)['id']}/customer"
        other = {"customer": api.post("/customers", {"name": "Other"})["id"]}
        hold(stack, records[0])

        assert "version floor 4" in refused(api.request("PUT", link, other), 409)["detail"]
        assert records[0] in refused(api.request("GET", "/legal-holds"), 503)["detail"]
        until_equal(lambda: api.get("/cluster/version-floor")["highestPossible"], 4)
        api.post("/cluster/version-floor", {"floor": 4})

        until_equal(listed, True)
        api.put(link, other)
