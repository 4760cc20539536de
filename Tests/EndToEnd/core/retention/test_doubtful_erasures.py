"""Data that a missed erasure may cover is listed, and neither deleted nor forgotten."""

import json
from datetime import datetime

import pytest

from support.api import refused
from support.backups import back_up, restore, roll_back, run_backup
from support.centre import Centre
from support.erasure import Sender, doubtful_data, missed_events, wait_for_erasure
from support.feed import sql, stalled
from support.health import Health
from support.inbox import filtered
from support.outbound import Outbound
from support.stack import Stack
from support.waiting import until, until_equal

SETTLE = "/doubtful-erasures/settle"


@pytest.fixture
def centre(site):
    with Stack(test_clock=True) as stack, Centre(stack, site.origin) as centre:
        yield centre


def subjects(stack, sender):
    return sql(stack, f"SELECT subject FROM mail_filtered WHERE party = '{sender.address}' ORDER BY id")


def erase(stack, sender, time):
    return stack.admin.post(SETTLE, {"conversations": [sender.conversation], "action": "erase", "erasedAt": time})


def test_at_floor_2_an_erasure_in_a_gap_of_the_feed_waits_for_its_time(centre_at_floor_2, shared_stack):
    centre, stack = centre_at_floor_2, centre_at_floor_2.stack
    Outbound(centre).contact_list([{"email": centre.email("zoe")}])
    zoe = Sender(centre, "zoe")
    zoe.send_spam("Earlier")
    filtered(centre, 1)
    with missed_events(stack, shared_stack):
        wait_for_erasure(stack.admin, erasure := stack.admin.delete(zoe.path), "awaitingApplications")
        zoe.send_spam("Later")
        times = [mail["time"] for mail in filtered(centre, 2)]

    data = [{"kind": "filteredMail", "address": zoe.address, "firstAt": times[0], "lastAt": times[1]}]
    listed = [{"conversation": zoe.conversation, "isErased": True, "data": data}]
    assert stack.admin.get("/doubtful-erasures")["items"] == listed
    assert zoe.address not in sql(stack, "SELECT unnest(addresses) FROM contacts")
    Health(stack).expect("doubtful-erasures", "warning", "may cover: 1.")
    next_attempt = "SELECT run_at FROM jobs WHERE kind = 'erasure.confirm' AND state = 'pending'"
    first = sql(stack, next_attempt)
    until(lambda: sql(stack, next_attempt) != first, "an attempt to confirm")
    assert stack.admin.get(f"/cluster/operations/{erasure['id']}")["awaiting"] == ["tandem-apps"]
    refused(stack.admin.request("POST", SETTLE, {"conversations": [zoe.conversation], "action": "erase"}), 422)

    assert erase(stack, zoe, erasure["createdAt"]) == {"settled": [zoe.conversation]}

    assert subjects(stack, zoe) == ["Later"]
    wait_for_erasure(stack.admin, erasure, "awaitingBackup")
    Health(stack).expect("doubtful-erasures", "absent")
    assert erase(stack, zoe, times[1]) == {"settled": []}


def test_a_restore_lists_what_its_key_file_lacks_and_names_the_files_time(centre, tmp_path):
    old = centre.stack
    zoe, ben, eve = senders = [Sender(centre, name) for name in ("zoe", "ben", "eve")]
    Outbound(centre).contact_list([{"email": each.address} for each in senders])
    zoe.send_spam("Earlier")
    filtered(centre, 1)
    back_up(old, tmp_path)
    with stalled(old, "erasure"):
        for erasure in [old.admin.delete(each.path) for each in senders]:
            wait_for_erasure(old.admin, erasure, "awaitingApplications")
        run_backup(old, tmp_path, "keys", "keys")
        later = old.admin.get("/queues")["asOf"]
        # A node has no hashes, so this must not advance the time.
        run_backup(old, tmp_path, "keys", "keys", server=old.node_urls["n1"])

    with Stack() as new:
        output = restore(new, tmp_path)

        known = json.loads(run_backup(new, tmp_path, "report", "-o", "json"))["rollback"]["erasuresKnownAt"]
        assert sorted(times := [erasure["createdAt"], known, later], key=datetime.fromisoformat) == times
        assert output.count(f"covers the erasures that had finished by {known}") == 2
        assert "a missed erasure may cover: 3." in output
        contacts = {(each.conversation, "contacts", each.address) for each in senders}
        assert doubtful_data(new) == contacts | {(zoe.conversation, "filteredMail", zoe.address)}
        (second := tmp_path / "second").mkdir()
        back_up(new, second)
        zoe.send_spam("Later", new.smtp_port)
        until_equal(lambda: subjects(new, zoe), ["Earlier", "Later"])

        erase(new, zoe, "2100-01-01T00:00:00Z")
        new.admin.post(SETTLE, {"conversations": [ben.conversation], "action": "keep"})
        new.admin.delete(f"/customers/{new.admin.post('/customers', {'emails': [eve.address]})['id']}")

        until_equal(lambda: doubtful_data(new), set())
        assert subjects(new, zoe) == ["Later"]
        assert sql(new, "SELECT unnest(addresses) FROM contacts") == [ben.address]

        roll_back(new, second)

        assert doubtful_data(new) == {(ben.conversation, "contacts", ben.address)}
        assert subjects(new, zoe) == []


def test_a_conversation_that_was_erased_and_expired_in_a_gap_of_the_feed_is_listed(centre, shared_stack):
    stack, zoe = centre.stack, Sender(centre, "zoe")
    Outbound(centre).contact_list([{"email": zoe.address}])
    with missed_events(stack, shared_stack):
        wait_for_erasure(stack.admin, erasure := stack.admin.delete(zoe.path), "awaitingApplications")
        stack.admin.put("/organization", {"conversationDays": 1})
        stack.advance(hours=48)
        until_equal(lambda: stack.admin.request("GET", f"/conversations/{zoe.conversation}").status_code, 404)
    stored = "SELECT address FROM channel_threads UNION ALL SELECT unnest(addresses) FROM contacts"
    assert sql(stack, stored) == [zoe.address] * 2
    assert doubtful_data(stack) == {
        (zoe.conversation, "conversation", None),
        (zoe.conversation, "contacts", zoe.address),
    }

    erase(stack, zoe, erasure["createdAt"])

    assert sql(stack, stored) == []
