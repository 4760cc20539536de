"""The erasure of a conversation covers what its sender had sent until then, even if the applications miss its event."""

import pytest

from support.api import refused
from support.backups import back_up, restore, roll_back, run_backup
from support.centre import Centre
from support.erasure import Sender, doubtful_data, end_conversation, lagging_erasure, missed_events, wait_for_erasure
from support.feed import sql, stalled
from support.fixtures import own_stack
from support.inbox import filtered
from support.marker import new_marker, traces
from support.outbound import Outbound
from support.stack import Stack
from support.visitor import message
from support.waiting import until_equal

stack = own_stack()


@pytest.fixture
def separate_centre(site):
    with Stack(test_clock=True) as stack, Centre(stack, site.origin) as centre:
        yield centre


def test_after_a_gap_in_the_feed_only_the_later_mail_stays(stack, shared_stack, centre):
    zoe = Sender(centre, "zoe")
    zoe.send_spam("Earlier")
    filtered(centre, 1)
    with missed_events(stack, shared_stack):
        wait_for_erasure(stack.admin, erasure := stack.admin.delete(zoe.path), "awaitingApplications")
        zoe.send_spam("Later")
        filtered(centre, 2)

    wait_for_erasure(stack.admin, erasure)
    assert filtered(centre, 1)[0]["subject"] == "Later"


def test_after_a_restore_only_the_later_mail_stays(separate_centre, tmp_path):
    centre, stack = separate_centre, separate_centre.stack
    zoe = Sender(centre, "zoe")
    zoe.send_spam("Earlier")
    filtered(centre, 1)
    with stalled(stack, "erasure"):
        wait_for_erasure(stack.admin, stack.admin.delete(zoe.path), "awaitingApplications")
        zoe.send_spam("Later")
        filtered(centre, 2)
        back_up(stack, tmp_path)

        roll_back(stack, tmp_path)

    assert sql(stack, "SELECT subject FROM mail_filtered") == ["Later"]


def test_a_restore_tells_an_erased_conversation_from_one_that_retention_has_deleted(separate_centre, tmp_path):
    centre, stack = separate_centre, separate_centre.stack
    erased, expired = Sender(centre, "zoe"), Sender(centre, "max")
    Outbound(centre).contact_list([{"email": each.address} for each in (erased, expired)])
    paths = [f"/conversations/{each['id']}" for each in stack.admin.get("/conversations")["items"]]
    back_up(stack, tmp_path)
    wait_for_erasure(stack.admin, stack.admin.delete(erased.path), "awaitingBackup")
    run_backup(stack, tmp_path, "keys", "keys")
    stack.admin.put("/organization", {"conversationDays": 1})
    stack.advance(hours=48)
    until_equal(lambda: [stack.admin.request("GET", path).status_code for path in paths], [404, 404])

    roll_back(stack, tmp_path)

    addresses = "SELECT unnest(addresses) FROM contacts"
    assert sql(stack, addresses) == [expired.address]
    until_equal(lambda: doubtful_data(stack), set())
    with Stack() as new:
        restore(new, tmp_path)
        assert sql(new, addresses) == [expired.address]


def test_an_erased_widget_session_accepts_no_message_while_the_applications_lag(stack, centre):
    queue, email = centre.queue(), centre.email("zoe")
    visitor = centre.visitor(centre.deployment(queue, mode="messaging"), email=email)
    visitor.say("Hello")

    with lagging_erasure(stack, end_conversation(centre, queue)):
        refused(visitor.api.request("POST", "/widget/messages", message("I am back")), 410)

    assert stack.admin.get("/customers", email=email)["items"] == []


def test_a_widget_session_keeps_a_newer_conversation_without_the_visitors_details(stack, centre):
    queue, marker = centre.queue(threadingHours={"message": 0}), new_marker()
    visitor = centre.visitor(centre.deployment(queue, mode="messaging"), name=marker)
    for text in ("Secret", "Another matter"):
        conversation = visitor.say(text)
        stack.admin.post(f"/conversations/{conversation}/abandon")
        centre.wait_for_state(conversation, "ended")
    earlier, customer = centre.conversations(queue, 2)[0], centre.customer("Zoe")
    stack.admin.put(f"/conversations/{earlier}/customer", {"customer": customer})
    assert "web_sessions" in traces(stack, marker)

    wait_for_erasure(stack.admin, stack.admin.delete(f"/customers/{customer}"))

    assert visitor.texts() == ["Another matter"]
    assert "web_sessions" not in traces(stack, marker)


def test_a_restore_repeats_the_erasure_of_a_contacts_address_and_of_nothing_else(separate_centre, tmp_path):
    centre, stack = separate_centre, separate_centre.stack
    zoe, returned = Sender(centre, "zoe"), centre.email("ben")
    stack.admin.post("/contact-erasures", {"address": returned})
    Outbound(centre).contact_list([{"email": zoe.address}, {"email": returned}])
    zoe.send_spam("Kept")
    filtered(centre, 1)
    back_up(stack, tmp_path)
    stack.admin.post("/contact-erasures", {"address": zoe.address})

    roll_back(stack, tmp_path)

    assert sql(stack, "SELECT unnest(addresses) FROM contacts") == [returned]
    assert sql(stack, "SELECT subject FROM mail_filtered") == ["Kept"]
