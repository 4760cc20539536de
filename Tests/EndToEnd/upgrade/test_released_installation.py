"""Erasure, retention and low version floors in the installation and the backup of release 5f47f1c."""

import contextlib
import json
import time

import pytest

from support.api import Api, refused
from support.backups import back_up, roll_back, run_backup
from support.centre import Centre
from support.channels import ChannelAgent
from support.customers import new_number
from support.erasure import wait_for_erasure
from support.feed import refusing, sql, stalled, wait_for_consumers
from support.flow_runs import CONCEALED, PLEASE_REPEAT, publish_flow, step
from support.late_input import LateMessage
from support.outbound import Outbound
from support.ports import FIXED_PORT_SECONDS
from support.providers.open_messaging import OpenMessaging
from support.providers.smpp import Smsc
from support.providers.whatsapp import WhatsApp
from support.released import RELEASES, ReleaseStack, absent_providers
from support.released_work import assert_the_mail_is_answered
from support.report_api import report, wait_for_roll_ups
from support.retention import count, kinds, preview, run_job
from support.waiting import until, until_equal

pytestmark = pytest.mark.timeout(FIXED_PORT_SECONDS + 600)

RELEASE = RELEASES / "5f47f1c"
STATE = json.loads((RELEASE / "state.json").read_text())


@pytest.fixture(autouse=True)
def providers(fixed_ports):
    with absent_providers(RELEASE):
        yield


def numbers_on(stack, contact_list):
    return [each["values"]["phone"] for each in stack.admin.get(f"/contact-lists/{contact_list}/contacts")["items"]]


def test_the_releases_backup_does_not_bring_back_a_contact_that_was_erased_after_the_upgrade(tmp_path):
    with ReleaseStack(RELEASE) as stack:
        erased, *others = numbers_on(stack, "shop-customers")
        customer = stack.admin.post("/customers", {"phones": [erased]})["id"]
        wait_for_erasure(stack.admin, stack.admin.delete(f"/customers/{customer}"), "awaitingBackup")
        with stack.clock():
            run_backup(stack, tmp_path, "keys", "keys")

    with ReleaseStack(RELEASE, restored=True) as stack, stack.clock():
        assert erased in numbers_on(stack, "shop-customers")
        options = ["--keys", tmp_path / "keys", "--replace-applications", "--yes"]
        run_backup(stack, stack.directory / "backup", "restore", "full", *options)

        assert numbers_on(stack, "shop-customers") == others


@contextlib.contextmanager
def centre_at_floor_2():
    with ReleaseStack(RELEASE) as stack, stack.at_released_floor(), Centre(stack, STATE["flow"]["origin"]) as centre:
        assert stack.admin.get("/cluster/version-floor")["floor"] == 2
        wait_for_consumers(stack.admin)
        yield centre


def test_at_floor_2_a_message_that_is_routed_during_an_erasure_is_erased_once_the_floor_rises():
    with centre_at_floor_2() as centre, OpenMessaging(centre) as account:
        account.now = lambda: time.time() + centre.stack.clock_offset
        late = LateMessage(account)

        late.end()
        log, admin = centre.stack.directory / "apps.log", centre.stack.admin
        until(lambda: "an erasure waits for version floor 3" in log.read_text(), "the erasure to wait")
        until_equal(lambda: admin.get("/cluster/version-floor")["highestPossible"], 4)
        admin.post("/cluster/version-floor", {"floor": 3})

        late.expect_erased("awaitingBackup")
        until_equal(late.customer_status, 404)


def test_at_floor_2_an_erasure_is_not_done_while_the_index_has_missed_an_address():
    with centre_at_floor_2() as centre:
        stack = centre.stack
        forwarded, direct, kept = numbers = [new_number() for _ in range(3)]
        contacts = Outbound(centre).contact_list(numbers)
        ann, ben = centre.customer("Ann"), centre.customer("Ben")
        until(lambda: stack.admin.get("/customer-search")["isIndexComplete"], "the index to have both")
        node = Api(stack.node_urls["n1"], stack.token("admin"))
        with stalled(stack, "customerSearch"):
            node.call("PATCH", f"/customers/{ann}", {"phones": [forwarded]})
            wait_for_erasure(node, stack.admin.delete(f"/customers/{ann}"), "awaitingBackup")
            assert numbers_on(stack, contacts) == [direct, kept]

            node.call("PATCH", f"/customers/{ben}", {"phones": [direct]})
            erasure = node.delete(f"/customers/{ben}")
            until(lambda: ben in str(stack.admin.get("/alerts")["items"]), "the alert")
            assert node.get(f"/cluster/operations/{erasure['id']}")["awaiting"] == ["tandem-apps"]

        later = Outbound(centre).contact_list([direct], name="Later")
        path = f"/erased-customers/{ben}/addresses"
        refused(stack.admin.request("POST", path, {"addresses": ["030 123"]}), 422)
        stack.admin.post(path, {"addresses": [direct]})

        wait_for_erasure(node, erasure, "awaitingBackup")
        assert (numbers_on(stack, contacts), numbers_on(stack, later)) == ([kept], [direct])
        assert ben not in str(stack.admin.get("/alerts")["items"])
        refused(stack.admin.request("POST", path, {"addresses": []}), 404)


def test_at_floor_2_a_lagging_index_erases_only_what_came_before_the_erasure():
    with centre_at_floor_2() as centre:
        stack, number = centre.stack, new_number()
        earlier, zoe = Outbound(centre).contact_list([number]), centre.customer("Zoe", phones=[number])
        until(lambda: stack.admin.get("/customer-search")["isIndexComplete"], "the index to have her")
        node = Api(stack.node_urls["n1"], stack.token("admin"))
        # The search has read ahead of the consumer, which may still have to defer her creation too.
        deferred = f"feed_deferred WHERE record = 'customer/{zoe}' AND type LIKE '%.updated.v1'"
        # Deferred events are retried one by one, so the first finds her gone without the time of the erasure.
        with stalled(stack, "erasure"):
            with refusing(stack, "UPDATE OR DELETE ON customer_index", "true"):
                node.call("PATCH", f"/customers/{zoe}", {"name": "Zoë"})
                until_equal(lambda: count(stack, deferred), 1)
                wait_for_erasure(node, erasure := node.delete(f"/customers/{zoe}"), "awaitingApplications")
                later = Outbound(centre).contact_list([number], name="Later")
            sql(stack, "UPDATE feed_deferred SET retry_at = 'epoch'")
            until_equal(lambda: numbers_on(stack, earlier), [])

        wait_for_erasure(node, erasure, "awaitingBackup")
        assert numbers_on(stack, later) == [number]


def test_the_releases_responses_have_no_time_in_opening_hours():
    with centre_at_floor_2() as centre:

        def totals():
            columns = ["responses", "measuredResponses", "averageOpenResponseSeconds", "longestOpenResponseSeconds"]
            numbers = report(centre.admin, "channels", columns=columns)["totals"]
            return [numbers.get(column) for column in columns]

        earlier, *measured = totals()
        assert earlier > 0
        assert measured == [0, None, None]

        assert_the_mail_is_answered(centre)
        until_equal(lambda: totals()[:2], [earlier + 1, 1])
        average, longest = totals()[2:]
        assert average == longest > 0


def test_at_floor_2_a_tap_arrives_with_its_payload_among_the_channels_facts():
    with centre_at_floor_2() as centre, WhatsApp(centre) as whatsapp:
        agent = ChannelAgent(centre, centre.queue())
        whatsapp.connect(centre.queue())
        whatsapp.notify(whatsapp.message(whatsapp.new_customer(), "button", {"text": "Cancel", "payload": "visit-17"}))
        agent.accept()
        assert [(each["text"], each.get("payload")) for each in agent.messages()] == [("Cancel", None)]
        assert agent.user.api.get(f"{agent.path}/channel")["received"][0]["details"]["payload"] == "visit-17"


def test_at_floor_2_claims_outside_the_widget_are_unverified_and_stay_so():
    with centre_at_floor_2() as centre:
        stack = centre.stack
        admin, phone = stack.admin, new_number()
        zoe = admin.post("/customers", {"name": "Zoe", "phones": [phone], "divisions": ["shop"]})["id"]
        until(lambda: admin.get("/customers", phone=phone)["items"], "the number to be known")
        queue = centre.queue(callback={"enabled": True})
        claim = {"queue": queue, "number": phone, "customer": {"phone": phone}, "customerUnverified": True}
        callback = admin.post("/callbacks", claim)["id"]
        chat = admin.post("/conversations", {"mediaType": "chat", "queue": queue})["id"]
        admin.put(f"/conversations/{chat}/customer", {"customer": zoe, "unverified": True})
        admin.call("PATCH", f"/conversations/{chat}", {"attributes": {}})

        for id in (callback, chat):
            conversation = centre.conversation(id)
            assert (conversation["customerId"], conversation["customerUnverified"]) == (zoe, True)
        supervisor = stack.api("supervisor", divisions=[centre.division])
        refused(supervisor.request("GET", f"/customers/{zoe}"), 404)


def test_at_floor_2_a_repeated_secret_is_concealed_after_a_restore_also_behind_another_message(tmp_path):
    def texts():
        return [text for _, text in centre.transcript(conversation)]

    with centre_at_floor_2() as centre, Smsc(centre) as smsc:
        stack, queue = centre.stack, centre.queue()
        question = step("code", "ask", text="Code?", saveAs="code", sensitive=True, invalid="agent", timeoutSeconds=900)
        smsc.connect(queue, {"flow": publish_flow(centre, question, step("agent", "transfer", queue=queue))})
        zoe = smsc.new_customer()
        with stack.clock():
            back_up(stack, tmp_path)
        smsc.write(zoe, "Hello")
        [conversation] = centre.conversations(queue, 1)
        until(smsc.sent, "the question")
        smsc.write(zoe, "73914")
        centre.wait_for_state(conversation, "waiting")
        with stack.clock():
            roll_back(stack, tmp_path)

        smsc.write(zoe, "Anyone there?")
        expected = ["Hello", "Code?", CONCEALED, CONCEALED, PLEASE_REPEAT]
        until_equal(texts, expected)
        # The released installation has no test clock, and messages within 5 s count as one.
        time.sleep(5.1)
        smsc.write(zoe, "73914")

        until_equal(texts, [*expected, CONCEALED, PLEASE_REPEAT])


RETENTION_TEST_DAYS = 8 * 365
RELEASED_PERIODS = {
    "call-details": 730,
    "captured-tasks": 30,
    "case-callbacks": 7,
    "feed": 7,
    "filtered-mail": 30,
    "flow-runs": 400,
    "journey-analysis": 400,
    "site-statistics": 730,
    "trigger-runs": 7,
}
# Consent, attempt limits, total points and open work.
LASTING = [
    "SELECT * FROM consents ORDER BY id",
    "SELECT * FROM do_not_contact ORDER BY id",
    "SELECT * FROM contact_results ORDER BY contact",
    "SELECT contact, campaign, history FROM campaign_contacts ORDER BY 1, 2",
    "SELECT agent, sum(points) FROM points GROUP BY 1 ORDER BY 1",
    "SELECT conversation FROM report_tasks WHERE ended IS NULL ORDER BY 1",
]
# The protected interactions' conversations, with their numbers of journey events. The held customer has none.
PROTECTED = {"c-2f5wbkwnhq4ebf2n8hfx2yg5g1": 6, "c-wqvcrmc8v0tv5c6tm7xahbr942": 11}
HELD = ["report_legs", "notes", "team_messages"]
EMPTIED = ["shifts", "schedules", "forecasts", "adherence_days", "campaign_attempts", "time_off"]


def shorten_all_periods(stack):
    wait_for_roll_ups(stack)
    shortest = {id: kind["minimumDays"] for id, kind in kinds(stack).items() if "minimumDays" in kind}
    for kind, days in shortest.items():
        stack.admin.put(f"/retention/{kind}", {"days": days})

    def remaining():
        run_job(stack)
        return [kind for kind, days in shortest.items() if preview(stack, kind, days)[0]]

    # The roll-ups of work that has just timed out are computed a minute later, and the details wait for them.
    until_equal(remaining, [], 180)


@pytest.mark.parametrize("restored", [False, True], ids=["upgraded", "restored"])
def test_only_the_releases_periods_apply_until_an_administrator_sets_others(restored):
    with ReleaseStack(RELEASE, restored, RETENTION_TEST_DAYS) as stack:
        wait_for_consumers(stack.admin)
        run_job(stack)
        listed = kinds(stack)
        assert {id: kind["days"] for id, kind in listed.items() if "days" in kind} == RELEASED_PERIODS
        # An export carries these, so another installation keeps the same data.
        for_ever = {id for id, kind in listed.items() if "days" not in kind and "minimumDays" in kind}
        exported = stack.admin.get("/app-configuration/documents", kind="retention-periods")["items"]
        assert exported == [{"id": id} for id in sorted(for_ever - {"conversations", "journeys"})]
        assert {id for id, kind in listed.items() if "deletedBefore" in kind} <= RELEASED_PERIODS.keys()
        assert [table for table in EMPTIED if count(stack, table) == 0] == []
        until_equal(lambda: count(stack, "jobs WHERE kind IN ('capture.sweep', 'journeys.prune')"), 0)
        if restored:
            return
        is_held = f"conversation IN {tuple(PROTECTED)}"
        queries = [*LASTING, *(f"SELECT count(*) FROM {table} WHERE {is_held}" for table in HELD)]
        before = [sql(stack, query) for query in queries]

        shorten_all_periods(stack)

        assert [table for table in EMPTIED if count(stack, table) > 0] == []
        assert count(stack, "team_messages") == count(stack, f"team_messages WHERE {is_held}") == 1
        assert [sql(stack, query) for query in queries] == before
        assert stack.admin.get("/legal-holds/conversations")["items"] == [{"id": id} for id in PROTECTED]
        assert [id for id in PROTECTED if not stack.admin.request("GET", f"/conversations/{id}").is_success] == []


def test_a_protection_is_in_force_at_floor_2_where_the_cluster_cannot_store_it():
    with ReleaseStack(RELEASE, days_later=500) as stack, stack.at_released_floor():
        assert stack.admin.get("/legal-holds/conversations")["items"] == []

        run_job(stack)

        old = (
            f"SELECT conversation, count(*) FROM journey_events WHERE time < to_timestamp({STATE['clock']}) GROUP BY 1"
        )
        until_equal(lambda: sorted(sql(stack, old)), [f"{id}|{events}" for id, events in PROTECTED.items()])


def test_a_period_in_the_nodes_file_waits_for_the_protections():
    def ended():
        return {each["id"] for each in stack.admin.get("/conversations", state="ended", limit=500)["items"]}

    with ReleaseStack(RELEASE, days_later=5) as stack, stack.at_released_floor(conversationDays=1, evictAfterSeconds=0):
        log = stack.directory / "n1.log"
        until(lambda: "has sent its protections" in log.read_text(), "retention to wait")
        before = ended()
        assert before > PROTECTED.keys()
        until_equal(lambda: stack.admin.get("/cluster/version-floor")["highestPossible"], 4)

        stack.admin.post("/cluster/version-floor", {"floor": 3})

        until(lambda: before - ended(), "a deletion")
        until_equal(lambda: stack.admin.get("/storage", days=1)["items"][0]["dueCount"], 0)
        assert ended() >= PROTECTED.keys()
