"""Feed consumers, the search and erasures when single events fail or a consumer lags."""

import pytest

from support.api import Api, refused
from support.backups import restore, run_backup
from support.centre import Centre
from support.customers import new_number, search, wait_for_search
from support.feed import consumer_states, refusing, sql, stalled
from support.fixtures import own_stack
from support.inbox import Inbox, filtered, raw_mail
from support.marker import matches_anywhere, new_marker, traces
from support.outbound import Outbound
from support.stack import Stack
from support.waiting import until, until_equal

stack = own_stack(test_clock=True)


def is_index_complete(api):
    return api.get("/customer-search")["isIndexComplete"]


def alerts_about(stack, record):
    return [alert["title"] for alert in stack.admin.get("/alerts")["items"] if record in alert["detail"]]


def deferred(stack, record):
    return sql(stack, f"SELECT split_part(type, '.', 4) FROM feed_deferred WHERE record = '{record}' ORDER BY id")


def retry_now(stack):
    sql(stack, "UPDATE feed_deferred SET retry_at = 'epoch'")


def operation(api, erasure):
    return api.get(f"/cluster/operations/{erasure['id']}")


def wait_for(api, erasure, state="done"):
    until_equal(lambda: operation(api, erasure)["state"], state)


def numbers_on(stack, contact_list):
    return [each["values"]["phone"] for each in stack.admin.get(f"/contact-lists/{contact_list}/contacts")["items"]]


@pytest.mark.parametrize("during", ["feed", "rebuild"])
def test_a_failing_record_is_set_aside_named_and_retried(stack, centre, during):
    word = new_marker()
    bad = centre.customer(f"bad {word}") if during == "rebuild" else None
    wait_for_search(centre.admin, word, [bad] if bad else [])
    with refusing(stack, "INSERT ON customer_index", f"NEW.text LIKE '% bad {word} %'"):
        bad = bad or centre.customer(f"bad {word}")
        good = centre.customer(f"good {word}")
        if during == "rebuild":
            lock = "SELECT pg_advisory_xact_lock(hashtextextended('customer index', 0))"
            sql(stack, f"{lock}; DELETE FROM customer_index; DELETE FROM customer_index_scan")

        assert not is_index_complete(centre.admin)
        wait_for_search(centre.admin, word, [good])
        until_equal(lambda: alerts_about(stack, bad), ["An event cannot be processed: customerSearch"])
        assert f"customer/{bad}" in (stack.directory / "apps.log").read_text()
        assert not is_index_complete(centre.admin)

    wait_for_search(centre.admin, word, [bad, good])
    until(lambda: is_index_complete(centre.admin), "the index to be complete")
    assert alerts_about(stack, bad) == []


@pytest.mark.parametrize("code", ["53100", "25006", "40P01"])
def test_an_outage_sets_no_event_aside(stack, centre, code):
    word = new_marker()
    until_equal(lambda: consumer_states(centre.admin)["customerSearch"], "consuming")
    with refusing(stack, "INSERT ON customer_index", "true", code):
        customer = centre.customer(word)
        until_equal(lambda: consumer_states(centre.admin)["customerSearch"], "failing")
        assert not is_index_complete(centre.admin)
        assert deferred(stack, f"customer/{customer}") == []
    wait_for_search(centre.admin, word, [customer])


def test_a_complete_search_has_the_customers_that_the_consumer_has_not_reached(stack, centre):
    word = new_marker()
    until(lambda: is_index_complete(centre.admin), "the index to be built")
    with stalled(stack, "customerSearch"):
        customer = centre.customer(word)
        until(lambda: is_index_complete(centre.admin), "the search to catch up")
        assert search(centre.admin, word) == [customer]


def test_later_events_of_a_record_wait_until_the_failing_one_is_dropped(stack, centre, receiver):
    receiver.subscribe(eventTypes=["customer.*"], division=None)
    with refusing(stack, "INSERT ON webhook_deliveries", "NEW.event::text LIKE '%customer.created%'"):
        customer = centre.customer("Ann")
        centre.admin.call("PATCH", f"/customers/{customer}", {"name": "Anna"})
        until_equal(lambda: deferred(stack, f"customer/{customer}"), ["created", "updated"])
        assert receiver.requests == []

        sql(stack, "UPDATE feed_deferred SET attempts = 280, deferred_at = deferred_at - interval '1 day'")

        assert sorted(each.name for each in receiver.wait_for(2)) == ["customer.updated", "webhook.eventsMissed"]
        assert alerts_about(stack, customer) == ["An event was dropped: webhooks"]


def test_a_retried_event_does_not_bring_back_an_erased_customer(stack, centre):
    customer = centre.customer("Ann")
    with refusing(stack, "INSERT ON journey_events", f"NEW.customer = '{customer}'"):
        centre.admin.call("PATCH", f"/customers/{customer}", {"name": "Anna"})
        wait_for(centre.admin, centre.admin.delete(f"/customers/{customer}"))
        until_equal(lambda: deferred(stack, f"customer/{customer}"), ["updated", "erased"])
        # The update must be harmless by itself, without the event that follows it.
        sql(stack, "DELETE FROM feed_deferred WHERE type LIKE '%.erased.v1'")
    retry_now(stack)

    until_equal(lambda: deferred(stack, f"customer/{customer}"), [])
    assert sql(stack, f"SELECT type FROM journey_events WHERE customer = '{customer}'") == []


def test_an_erasure_that_fails_stays_open_while_another_finishes(stack, centre, outbound):
    numbers = [new_number(), new_number()]
    contacts = outbound.contact_list(numbers)
    with refusing(stack, "DELETE ON contacts", f"'{numbers[0]}' = ANY(OLD.addresses)"):
        failing, other = (centre.admin.delete(f"/customers/{centre.customer('A', phones=[one])}") for one in numbers)

        wait_for(centre.admin, other)
        until_equal(lambda: alerts_about(stack, failing["id"]), ["An event cannot be processed: erasure"])
        assert operation(centre.admin, failing)["awaiting"] == ["tandem-apps"]
        assert numbers_on(stack, contacts) == numbers[:1]
    retry_now(stack)

    wait_for(centre.admin, failing)
    assert numbers_on(stack, contacts) == []


def test_a_conversation_that_fails_holds_back_only_its_own_erasure(stack, centre):
    marker = new_marker()
    earlier = centre.admin.post(
        "/conversations", {"mediaType": "chat", "queue": centre.queue(), "customer": {"email": centre.email("ben")}}
    )
    until(lambda: centre.admin.request("GET", f"/customers/{earlier['customerId']}/journey").json().get("items"), "Ben")
    others = [centre.admin.delete(f"/customers/{earlier['customerId']}")]
    contact = {"mediaType": "chat", "queue": centre.queue(), "customer": {"email": centre.email("ann")}}
    chat = centre.admin.post("/conversations", contact)
    path = f"/customers/{chat['customerId']}"
    centre.admin.post(f"/conversations/{chat['id']}/notes", {"text": marker, "clientId": "1"})
    centre.admin.post(f"/conversations/{chat['id']}/abandon")
    until(lambda: centre.admin.request("GET", f"{path}/journey").json().get("items"), "the journey to have the chat")
    with refusing(stack, "DELETE ON notes", "true"):
        erasure = centre.admin.delete(path)

        until_equal(lambda: alerts_about(stack, chat["id"]), ["An event cannot be processed: erasure"])
        postponed = f"SELECT id FROM jobs WHERE key = '{erasure['id']}' AND run_at > now()"
        until(lambda: sql(stack, postponed), "the confirmation to be postponed")
        centre.admin.post(f"/conversations/{earlier['id']}/abandon")
        others.append(centre.admin.delete(f"/customers/{centre.customer('Cleo')}"))
        for other in others:
            wait_for(centre.admin, other)
        assert operation(centre.admin, erasure)["awaiting"] == ["tandem-apps"]
    retry_now(stack)

    wait_for(centre.admin, erasure)
    assert traces(stack, marker) == []


@pytest.mark.parametrize("has_gap", [False, True])
def test_an_erasure_finds_merged_customers_whom_the_applications_never_saw(
    stack, shared_stack, centre, outbound, capture, has_gap
):
    marker = new_marker()
    number, other = new_number(), new_number()
    contacts = outbound.contact_list([number, other])
    centre.admin.post("/consents", {"channel": "sms", "address": number, "state": "optedIn"})
    Inbox(centre).deliver(raw_mail(marker, From=f"{marker}@xn--bcher-kva.example", X_Spam="Yes"))
    filtered(centre, 1)
    capture.save()
    refused(capture.post({"name": marker, "amount": "much", "customer": {"phone": f"00{number[1:]}"}}), 422)
    assert {"captured_tasks", "mail_filtered"} <= set(traces(stack, marker))
    node = Api(stack.node_urls["n1"], stack.token("admin"))
    if has_gap:
        sql(stack, "UPDATE feed_positions SET position = 'damaged' WHERE consumer = 'erasure'")

    with stack.without("apps"):
        first = node.post("/customers", {"emails": [f"{marker}@bücher.example"]})["id"]
        second = node.post("/customers", {"phones": [number]})["id"]
        node.post(f"/customers/{first}/merge", {"customer": second})
        erasure = node.delete(f"/customers/{first}")
        wait_for(node, erasure, "awaitingApplications")
    if has_gap:
        # Another cluster's position gets 410, as an expired one does.
        foreign = shared_stack.admin.get("/feed", after="now")["next"]
        sql(stack, f"UPDATE feed_positions SET position = '{foreign}' WHERE consumer = 'erasure'")

    wait_for(node, erasure)
    assert numbers_on(stack, contacts) == [other]
    assert traces(stack, marker) == traces(stack, number) == []
    assert [file for file in matches_anywhere(stack, marker) if not file.startswith("apps/postgres")] == []


def test_export_and_erasure_use_the_current_addresses_while_the_index_lags(stack, centre, other_centre, outbound):
    former, current = new_number(), new_number()
    contacts = outbound.contact_list([former, current])
    foreign = Outbound(other_centre).contact_list([current])
    centre.admin.post("/consents", {"channel": "sms", "address": current, "state": "optedIn"})
    path = f"/customers/{centre.customer('Ann', phones=[former])}"
    until(lambda: "customer_index" in traces(stack, former), "the customer to be indexed")
    with stalled(stack, "customerSearch"):
        centre.admin.call("PATCH", path, {"phones": [current]})

        for divisions, visible in [(["*"], [contacts, foreign]), ([centre.division], [contacts])]:
            lists = stack.api("compliance", divisions=divisions).get(f"{path}/export")["applications"]
            assert lists["campaignContacts"] == [{"list": one, "values": {"phone": current}} for one in visible]
            assert [each["address"] for each in lists["channelConsents"]] == [current]

        wait_for(centre.admin, centre.admin.delete(path))
        assert (numbers_on(stack, contacts), numbers_on(stack, foreign)) == ([former], [])


def test_a_restore_does_not_bring_back_the_contacts_of_erased_customers(site, tmp_path):
    before, after, added, returned, kept, unlisted = numbers = [new_number() for _ in range(6)]
    with Stack() as old, Centre(old, site.origin) as centre:
        outbound = Outbound(centre)
        contacts = outbound.contact_list([before, after, added, kept])
        paths = {one: f"/customers/{centre.customer('Ann', phones=[one])}" for one in numbers if one != added}
        until(lambda: old.admin.get("/erasure-participants")["items"], "the applications to register")
        wait_for(old.admin, old.admin.delete(paths[returned]))
        outbound.add(contacts, [{"phone": returned}])
        with refusing(old, "DELETE ON contacts", "true", "53100"):
            old.admin.delete(paths[before])
            until_equal(lambda: old.admin.request("GET", paths[before]).status_code, 404)
            run_backup(old, tmp_path, "create", "backup", "--keys", "keys")
            old.admin.call("PATCH", paths[after], {"phones": [after, added]})
            old.admin.delete(paths[after])
            until_equal(lambda: old.admin.request("GET", paths[after]).status_code, 404)
            run_backup(old, tmp_path, "keys", "keys")
        # A node cannot list the erased addresses, so the file keeps those that it has.
        assert "erasures still wait" in run_backup(old, tmp_path, "keys", "keys", server=old.node_urls["n1"])
    assert unlisted not in (tmp_path / "backup.applications").read_text()
    assert [one for one in numbers if one[1:] in (tmp_path / "keys").read_text()] == []

    with Stack() as new:
        restore(new, tmp_path)

        assert numbers_on(new, contacts) == [kept, returned]
        assert traces(new, before) == traces(new, after) == traces(new, added) == []


def test_only_a_participants_owner_reads_the_retained_identifiers(stack, centre):
    crm = stack.api("integration", subject="crm")
    path = "/erasure-participants/crm"
    crm.put(path, {})
    try:
        customer = centre.customer("Ann", externalIds=["crm-7"])
        erasure = centre.admin.delete(f"/customers/{customer}")
        until_equal(lambda: operation(centre.admin, erasure).get("awaiting"), ["crm"])

        [retained] = crm.get(f"{path}/customers", ids=customer)["items"]
        assert (retained["id"], retained["identifiers"]) == (customer, ["crm-7"])
        assert crm.get(f"{path}/customers", ids="unknown")["items"] == []
        refused(centre.admin.request("GET", f"{path}/customers"), 403)
        crm.post(f"{path}/confirm", {"erasure": erasure["id"]})
        assert crm.get(f"{path}/customers")["items"] == []
    finally:
        centre.admin.delete(path)


def test_a_record_that_always_times_out_is_set_aside_after_a_minute(stack, centre):
    word = new_marker()
    until(lambda: is_index_complete(centre.admin), "the index to be built")
    until_equal(lambda: consumer_states(centre.admin)["customerSearch"], "consuming")
    with refusing(stack, "INSERT ON customer_index", f"NEW.text LIKE '% bad {word} %'", "57014"):
        bad = centre.customer(f"bad {word}")
        good = centre.customer(f"good {word}")
        until_equal(lambda: consumer_states(centre.admin)["customerSearch"], "failing")

        stack.advance(minutes=1)

        wait_for_search(centre.admin, word, [good])
        until_equal(lambda: alerts_about(stack, bad), ["An event cannot be processed: customerSearch"])
    retry_now(stack)
    wait_for_search(centre.admin, word, [bad, good])
