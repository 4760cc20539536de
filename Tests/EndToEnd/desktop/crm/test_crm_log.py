"""The log of a CRM connector, without a browser."""

from types import SimpleNamespace

import pytest

from support.api import pointers, refused
from support.crm_vendors import PEOPLE
from support.crms.connector import Connector, start_chat, wrap_up
from support.crms.servers import ALL, Dynamics, Salesforce, ServiceNow
from support.feed import sql
from support.retention import advance_days, run_job
from support.scripts import ready_agent
from support.waiting import until, until_equal

pytestmark = pytest.mark.moves_clock
every_crm = pytest.mark.parametrize("stand_in", ALL)
NOTES = 'A "torn" strap\\\n{{input}} ^ORactive=true'


@pytest.fixture
def stand_in():
    return Salesforce


@pytest.fixture
def shop(centre, stand_in):
    solved, refund = centre.wrap_up_code("Solved"), centre.wrap_up_code("Refund")
    queue = centre.queue(wrapUpCodes=[solved, refund])
    ann = ready_agent(centre, "Ann Lee", queue)

    def serve(code=solved, notes=NOTES, email=PEOPLE[0][1]):
        chat = start_chat(centre, queue, email=email)
        centre.accept(ann)
        ann.api.post(f"/conversations/{chat}/end")
        if code:
            wrap_up(centre, ann, chat, code, notes)
        return chat

    with stand_in() as crm, Connector(centre, crm, queue) as connector:
        yield SimpleNamespace(crm=crm, connector=connector, queue=queue, ann=ann, serve=serve, refund=refund)


def alerts(centre):
    return [
        each["title"]
        for each in centre.admin.get("/alerts", limit=200)["items"]
        if centre.id("Connector") in each.get("link", "") and not each.get("resolvedAt")
    ]


@every_crm
def test_a_crm_that_is_down_loses_no_entry(centre, shop):
    shop.crm.fault = "down"
    chats = [shop.serve(), shop.serve(email="stranger@example.com")]
    until_equal(
        lambda: [(each["state"], "503" in each.get("failure", "")) for each in shop.connector.entries()],
        [("pending", True)] * 2,
    )

    shop.crm.fault = None

    entries = shop.connector.logged(2)
    assert len(entries) == 2
    for chat, contact in zip(chats, [shop.crm.contact_id(0), None], strict=True):
        [entry] = [each for each in entries if f"/conversations/{chat}" in each.texts[0]]
        assert (entry.contact, entry.subject, entry.is_complete) == (contact, "Chat with Ann Lee: Solved", True)
        [text] = entry.texts
        assert "Outcome: Solved" in text and f"Notes: {NOTES}" in text


@every_crm
def test_a_lost_reply_logs_once_and_a_correction_updates_the_entry(centre, shop):
    shop.crm.fault = "losesReply"
    chat = shop.serve()
    until(lambda: shop.crm.entries, "the first write")
    until(
        lambda: (
            sum(request.method != "GET" and "oauth" not in request.path for request in shop.crm.requests) > 1
            or shop.connector.entries(state="logged")
        ),
        "a further attempt",
    )
    shop.crm.fault = None
    [entry] = shop.connector.logged()
    assert len(entry.texts) == 1
    version = shop.connector.entries()[0]["version"]

    shop.crm.fault = "losesReply"
    wrap_up(centre, shop.ann, chat, shop.refund, "Paid back")
    until(lambda: "Paid back" in entry.texts[-1], "the correction")
    shop.crm.fault = None

    until(lambda: shop.connector.entries()[0]["version"] != version, "the correction to be confirmed")
    assert shop.connector.logged() == [entry] and entry.subject == "Chat with Ann Lee: Refund"
    assert sum("Paid back" in text for text in entry.texts) == 1


def test_a_write_with_an_unknown_outcome_is_repeated_only_after_the_crm_had_time_to_finish_it(stack, shop):
    def count(method):
        return sum(
            each.method == method and ("Task" in each.path + each.query.get("q", "")) for each in shop.crm.requests
        )

    shop.crm.fault = "losesRequest"
    shop.serve()
    shop.connector.failure()
    shop.crm.fault = None

    for _ in range(2):
        searches = count("GET")
        shop.connector.retry()
        until(lambda searches=searches: count("GET") > searches, "a search for the entry")
    assert count("POST") == 1
    stack.advance(minutes=3)

    assert len(shop.connector.logged()) == 1


def test_each_agent_of_a_transfer_gets_one_entry_with_their_own_outcome(centre, shop):
    billing, unlogged = (centre.queue(name, wrapUpCodes=[shop.refund]) for name in ("Billing", "Unlogged"))
    bob, cat = ready_agent(centre, "Bob Ray", billing), ready_agent(centre, "Cat Poe", unlogged)
    shop.connector.configure(queues=[shop.queue, billing])
    chat = start_chat(centre, shop.queue, {"crmId": "001000000000000007"})

    for agent, target in [(shop.ann, unlogged), (cat, billing), (bob, None)]:
        centre.accept(agent)
        agent.api.post(f"/conversations/{chat}/{'transfer' if target else 'end'}", target and {"queue": target})
        wrap_up(centre, agent, chat, shop.refund, f"By {agent.name}")

    entries = shop.connector.logged(2)
    assert sorted(each.texts[0].rpartition("Notes: ")[2] for each in entries) == ["By Ann Lee", "By Bob Ray"]


def test_an_entry_without_a_code_is_logged_after_the_wait(stack, shop):
    shop.serve(code=None)
    until(shop.connector.entries, "the entry")
    assert not shop.crm.entries

    stack.advance(minutes=3)

    [entry] = shop.connector.logged()
    assert entry.subject == "Chat with Ann Lee"


def test_a_contact_that_the_agent_creates_during_the_conversation_gets_the_entry(centre, shop):
    chat = start_chat(centre, shop.queue, email="new@example.com")
    centre.accept(shop.ann)
    found = shop.ann.api.post(f"/conversations/{chat}/contact/suggestions", {"connector": shop.connector.id})
    assert found == {"hasMatches": False, "email": "new@example.com"}

    shop.crm.people.append(("Nia New", "new@example.com", None))
    shop.ann.api.post(f"/conversations/{chat}/end")
    wrap_up(centre, shop.ann, chat, shop.refund)

    assert shop.connector.logged()[0].contact == shop.crm.contact_id(len(PEOPLE))


@pytest.mark.parametrize("decision", ["none", "confirms", "rejects", "names"])
def test_a_claim_is_logged_on_a_contact_only_after_the_agents_decision(centre, shop, decision):
    chat = centre.visitor(centre.deployment(shop.queue), email=PEOPLE[0][1]).say("Hello")
    path, contact = f"/conversations/{centre.accept(shop.ann)}", shop.crm.contact_id(0)
    assert shop.ann.api.post(f"{path}/contact/suggestions", {"connector": shop.connector.id})["recordId"] == contact

    if decision == "confirms":
        centre.admin.put(f"{path}/customer", {"customer": centre.conversation(chat)["customerId"]})
    elif decision == "rejects":
        shop.ann.api.delete(f"{path}/customer")
    elif decision == "names":
        shop.ann.api.put(f"{path}/contact/record", {"id": contact})
    shop.ann.api.post(f"{path}/end")
    wrap_up(centre, shop.ann, chat, shop.refund)

    [entry] = shop.connector.logged()
    assert entry.contact == (contact if decision in ("confirms", "names") else None)


def test_a_refused_entry_raises_an_alert_and_waits_for_a_retry(centre, shop):
    shop.crm.fault = "refusing"
    shop.serve()

    failed = shop.connector.failure()
    assert (failed["state"], failed["failure"]) == ("failed", "The server responded with status 400.")
    until_equal(lambda: alerts(centre), ["Connector refuses log entries"])
    shop.crm.fault = None
    shop.connector.retry()

    assert len(shop.connector.logged()) == 1
    until_equal(lambda: alerts(centre), [])


def test_erasing_the_customer_deletes_a_pending_entry(centre, shop):
    shop.crm.fault = "down"
    chat = shop.serve()
    shop.connector.failure()

    centre.admin.delete(f"/customers/{centre.conversation(chat)['customerId']}")

    until_equal(shop.connector.entries, [])
    shop.crm.fault = None
    other = shop.serve(email="other@example.com")
    [entry] = shop.connector.logged()
    assert other in entry.texts[0]


def test_a_connector_names_what_is_wrong(centre, shop):
    connector = shop.connector
    for fields, expected in [
        ({"crmUrl": "https://crm.example/path"}, ["/crmUrl"]),
        ({"crmUrl": "https://unlisted.example"}, ["/crmUrl"]),
        ({"panelUrl": shop.crm.origin}, ["/panelUrl"]),
        ({"scriptUrl": "https://a.example; script-src *"}, ["/scriptUrl"]),
        ({"findEntry": None, "findByPhone": connector.document["updateEntry"]}, ["/findByPhone", "/findEntry"]),
    ]:
        assert sorted(pointers(centre.admin.request("PUT", connector.path, connector.document | fields))) == expected

    chat = start_chat(centre, centre.queue("Other"), email=PEOPLE[0][1])
    search = {"connector": connector.id}
    refused(shop.ann.api.request("POST", f"/conversations/{chat}/contact/suggestions", search), 404)


@pytest.mark.parametrize(("stand_in", "page_size"), [(Salesforce, 50), (Dynamics, 50), (ServiceNow, 500)])
def test_a_full_page_of_similar_numbers_links_no_contact_and_loses_no_entry(centre, shop, page_size):
    phone = "+447700900555"
    similar = [("Other", None, f"{phone}{number:04}") for number in range(page_size)]
    shop.crm.people = [("Ada", None, phone), *similar, ("Bob", None, phone)]
    chat = start_chat(centre, shop.queue, phone=phone)
    centre.accept(shop.ann)

    search = shop.ann.api.request(
        "POST", f"/conversations/{chat}/contact/suggestions", {"connector": shop.connector.id}
    )

    assert search.status_code == 409 and "Too many contacts are similar" in search.text, search.text
    shop.ann.api.post(f"/conversations/{chat}/end")
    wrap_up(centre, shop.ann, chat, shop.refund)
    assert [each.contact for each in shop.connector.logged()] == [None]


def test_a_gap_in_the_feed_restores_lost_entries_and_doubles_none(stack, shared_stack, shop):
    kept, forgotten, missed = shop.serve(), shop.serve(), shop.serve()
    shop.connector.logged(3)
    sql(stack, f"DELETE FROM crm_entries WHERE conversation IN ('{forgotten}', '{missed}')")
    [record] = [id for id, entry in shop.crm.entries.items() if f"/{missed}\n" in entry.texts[0]]
    # The stand-in numbers its records by their count, so this one stays under another key.
    shop.crm.entries[record].key = "other"

    # Another cluster's position makes the consumer resynchronize.
    position = shared_stack.admin.get("/feed", after="now")["next"]
    sql(stack, f"UPDATE feed_positions SET position = '{position}'")

    entries = [each for each in shop.connector.logged(3) if each.key != "other"]
    assert [sum(f"/{chat}\n" in each.texts[0] for each in entries) for chat in (kept, forgotten, missed)] == [1, 1, 1]


def test_logged_entries_expire_after_30_days_and_failed_ones_stay(stack, shop):
    shop.serve()
    shop.connector.logged()
    shop.crm.fault = "refusing"
    shop.serve()
    shop.connector.failure()

    for days, expected in [(29, "failed,logged"), (2, "failed")]:
        advance_days(stack, days)
        run_job(stack)
        states = (
            f"SELECT string_agg(state, ',' ORDER BY state) FROM crm_entries WHERE connector = '{shop.connector.id}'"
        )
        assert sql(stack, states) == [expected]
