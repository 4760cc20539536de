"""The supplied ServiceNow application, as Settings downloads it, on a stand-in for the platform."""

import httpx
import pytest

from support.crms.connector import Connector, download_manifest
from support.crms.now_platform import BASIC_ROLE, NowPlatform
from support.waiting import until, until_equal


class Instance:
    """ServiceNow with the queues Cases and Unrouted, and the agents ann and bob."""

    def __init__(self, platform, cases):
        self.platform, self.cases = platform, cases
        self.users = {name: platform.write("sys_user", user_name=name) for name in ("ann", "bob", "unmapped")}
        self.queues = {name: platform.write("awa_queue", name=name) for name in ("Cases", "Unrouted")}

    def set_presence(self, user, state):
        self.platform.set_presence(self.users[user], self.platform.states[state], user)

    def presence(self, user):
        return self.platform.presence(self.users[user])

    def add(self, table, queue="Cases"):
        record = self.platform.write(table, number="CS0001", short_description="Torn strap")
        fields = {"document_table": table, "document_id": record, "queue": self.queues[queue]}
        return self.platform.write("awa_work_item", state="queued", active=True, **fields)

    def change(self, item, user, **fields):
        self.platform.write("awa_work_item", item, user, **fields)

    def wait_for(self, item, state, user):
        items = self.platform.tables["awa_work_item"]
        until_equal(lambda: (items[item]["state"], items[item].get("assigned_to")), (state, self.users.get(user, "")))


@pytest.fixture
def now(centre, people, cases, receiver):
    with NowPlatform(centre.url) as platform, Connector(centre, platform) as connector:
        url = f"{platform.origin}/api/tandem/routing/callbacks"
        # A callback runs a process here, which can be slow on a loaded machine.
        cases.configure(callbackUrl=url, assignmentRetrySeconds=300)
        update_set = download_manifest(people, connector).read_text()
        instance = Instance(platform, cases)
        platform.commit(update_set, client_secret=cases.client.secret, signing_secret=receiver.secret)
        assert centre.admin.post(f"{cases.path}/test")["delivered"]
        cases.wait_until_delivered()
        yield instance
        cases.configure()


def test_CE48_check_13_the_servicenow_application_routes_cases_and_chats_and_synchronizes_presence(centre, cases, now):
    now.set_presence("unmapped", "Available")
    now.set_presence("ann", "Available")
    assert cases.routing_status() == "idle"
    unrouted = now.add("sn_customerservice_case", "Unrouted")

    for table, kind in [("sn_customerservice_case", "case"), ("interaction", "chat")]:
        item = now.add(table)
        now.wait_for(item, "pending_accept", "ann")
        now.change(item, "ann", state="accepted")
        request = cases.read(item)
        assert (request["kind"], request["state"], request["agent"]) == (kind, "accepted", "ann")
        assert request["attributes"]["crmType"] == table
        now.change(item, "ann", active=False)
        assert cases.read(item)["state"] == "closed"

    assert cases.api.request("GET", f"{cases.path}/requests/{unrouted}").status_code == 404
    agent = f"/agents/{cases.agents['ann']}"
    centre.admin.put(f"{agent}/presence", {"presence": "meal", "onQueue": False})
    until_equal(lambda: now.presence("ann"), "Away")
    cases.wait_until_delivered()
    assert centre.admin.get(agent)["presence"] == "meal"
    assert now.platform.errors == []


def test_a_rejected_item_goes_to_the_next_agent_and_a_cancelled_one_stops_ringing(cases, now):
    now.set_presence("ann", "Available")
    item = now.add("interaction")
    now.wait_for(item, "pending_accept", "ann")

    now.change(item, "ann", state="queued", assigned_to="", rejected=True)
    now.set_presence("bob", "Available")

    now.wait_for(item, "pending_accept", "bob")
    now.change(item, "system", state="cancelled", active=False)
    assert cases.read(item)["state"] == "cancelled"


def test_an_offer_that_tandem_withdraws_leaves_the_inbox_and_one_accepted_there_is_accepted(centre, cases, now):
    now.set_presence("ann", "Available")
    item = now.add("sn_customerservice_case")
    now.wait_for(item, "pending_accept", "ann")

    centre.admin.put(f"/agents/{cases.agents['ann']}/presence", {"presence": "offline", "onQueue": False})
    now.wait_for(item, "queued", None)
    now.set_presence("bob", "Available")
    now.wait_for(item, "pending_accept", "bob")
    cases.act(item, "accept", "bob")

    now.wait_for(item, "accepted", "bob")


def test_changes_during_an_outage_are_repaired(cases, now):
    ended = now.add("sn_customerservice_case")
    cases.wait_until_delivered()
    now.platform.is_reachable = False
    now.change(ended, "system", state="cancelled", active=False)
    missed = now.add("interaction")
    assert "Tandem: Tandem cannot be reached." in now.platform.errors

    now.platform.is_reachable = True
    now.platform.properties["tandem.token"] = "expired"
    now.platform.run_jobs()
    assert [cases.read(item)["state"] for item in (ended, missed)] == ["cancelled", "queued"]

    cases.wait_until_delivered()
    now.platform.is_reachable = False
    now.set_presence("ann", "Available")
    now.platform.is_reachable = True
    now.platform.run_jobs()
    now.wait_for(missed, "pending_accept", "ann")


def test_a_callback_with_another_secret_is_refused(centre, cases, now):
    now.platform.properties["tandem.signing_secret"] = "whsec_" + "A" * 32
    assert centre.admin.post(f"{cases.path}/test")["attempt"]["status"] == 401

    headers = {"Content-Type": "application/cloudevents+json"}
    address = f"{now.platform.url}/api/tandem/routing/callbacks"
    assert httpx.post(address, content="{}", headers=headers, trust_env=False, timeout=60).status_code == 401


def test_the_system_log_names_the_role_that_basic_authentication_needs(now):
    now.set_presence("ann", "Available")
    now.platform.roles.remove(BASIC_ROLE)

    now.add("interaction")

    assert BASIC_ROLE in until(lambda: now.platform.errors, "an error")[0]
