"""An erasure covers the input that was routed while it ran, and nothing that came later."""

import pytest

from support.case_system import CaseSystem
from support.feed import pausing, refusing, sql, stalled
from support.inbox import Inbox, filtered, raw_mail
from support.late_input import LateMessage
from support.providers.open_messaging import OpenMessaging
from support.retention import count
from support.waiting import until, until_equal

pytestmark = pytest.mark.moves_clock


@pytest.fixture
def account(centre):
    with OpenMessaging(centre) as account:
        yield account


def test_a_later_conversation_and_consent_of_the_same_person_stay(stack, centre, account):
    late = LateMessage(account)
    until_equal(lambda: count(stack, f"jobs WHERE kind = 'erasure.late' AND key = '{late.conversation}'"), 1)
    request = {"mediaType": "message", "queue": centre.queue(), "customer": {"handle": late.handle}}
    later = stack.admin.post("/conversations", request)["id"]
    stack.admin.post(f"/conversations/{later}/messages", {"from": "customer", "text": "I am back"})
    stack.admin.post(f"/conversations/{later}/abandon")
    account.consent(late.address, True)
    [consent] = until(lambda: stack.admin.get("/consents", q=late.address)["items"], "the consent")

    late.end()

    late.expect_erased()
    assert centre.transcript(later) == [("customer", "I am back")]
    assert centre.conversation(later)["customerId"] == late.customer
    assert stack.admin.get(f"/customers/{late.customer}")["handles"] == [late.handle]
    assert stack.admin.get("/consents", q=late.address)["items"] == [consent]


def test_input_that_stalled_requests_link_after_the_last_check_stays(stack, centre, account):
    late, inbox = LateMessage(account), Inbox(centre)
    later = stack.admin.post("/conversations", {"mediaType": "message", "queue": centre.queue()})["id"]
    stack.admin.post(f"/conversations/{later}/messages", {"from": "customer", "text": "I am back"})
    inbox.deliver(raw_mail(From=centre.email("zoe"), X_Spam="Yes"))
    [mail] = filtered(centre, 1)

    with pausing(stack, "INSERT ON routed_inputs") as wait_until_checked:
        late.end()
        wait_until_checked()
        stack.admin.put(f"/conversations/{later}/customer", {"customer": late.customer})
        stack.admin.post(f"/conversations/{later}/abandon")
        sql(stack, f"UPDATE mail_filtered SET customer = '{late.customer}' WHERE id = {mail['id']}")

    late.expect_erased()
    until_equal(late.customer_status, 404)
    assert centre.transcript(later) == [("customer", "I am back")]
    assert centre.conversation(later).get("customerId") is None
    assert filtered(centre, 1) == [mail]


def test_a_conversation_that_the_person_has_continued_stays(stack, centre, account):
    late, both = LateMessage(account), [("customer", "Secret"), ("customer", "I am back")]
    account.write(late.address, "I am back")
    until_equal(lambda: centre.transcript(late.conversation), both)

    late.end()

    late.wait_for_erasure()
    assert centre.transcript(late.conversation) == both
    assert "erasure" not in stack.admin.get(f"/customers/{late.customer}/legal-hold")


@pytest.mark.parametrize("is_primary", [False, True])
def test_a_merged_record_is_erased_without_the_other_one(stack, centre, account, is_primary):
    late, other = LateMessage(account), centre.customer("Max")
    primary, duplicate = (late.customer, other) if is_primary else (other, late.customer)
    stack.admin.post(f"/customers/{primary}/merge", {"customer": duplicate})

    late.end()

    late.expect_erased()
    until_equal(late.customer_status, 404)
    assert stack.admin.get(f"/customers/{other}")["name"] == "Max"


def test_conversations_whose_ids_were_never_recorded_are_erased(stack, centre, account, capture, receiver):
    def opened(identifier):
        customers = stack.admin.get("/customers", **identifier)["items"]
        return customers and stack.admin.get("/conversations", customer=customers[0]["id"])["items"]

    account.connect(centre.queue())
    capture.save()
    cases, zoe = CaseSystem(centre, receiver), account.new_customer()
    chat, task, case = {"handle": f"{account.channel}:{zoe}"}, *({"email": centre.email(name)} for name in "ab")
    customer = centre.customer("Zoe", handles=[chat["handle"]], emails=[task["email"], case["email"]])
    waiting = [
        "channel_incoming WHERE content IS NOT NULL",
        "captured_tasks WHERE state = 'pending'",
        "case_requests WHERE conversation IS NULL",
    ]

    # Each input fails between the cluster's reply and its record, as in a crash.
    with refusing(stack, "INSERT ON routed_inputs", "current_query() LIKE 'WITH added%'", "53200"):
        with stalled(stack, "erasure"):
            erasure = f"/cluster/operations/{stack.admin.delete(f'/customers/{customer}')['id']}"
            until_equal(lambda: stack.admin.get(erasure)["state"], "awaitingApplications")
            account.write(zoe, "Secret")
            capture.post({"name": "Secret", "customer": task}, waitSeconds=0)
            assert cases.submit("late", kind="chat", customer=case).is_server_error
            ids = [until(lambda each=each: opened(each), "its conversation")[0]["id"] for each in (chat, task, case)]
            # They had arrived before the erasure.
            time = stack.admin.get(erasure)["createdAt"]
            created = f"""request = jsonb_set(request::jsonb, '{{createdAt}}', '"{time}"')::json"""
            for rows, change in zip(waiting, [f"time = '{time}'", f"received_at = '{time}'", created], strict=True):
                sql(stack, "UPDATE " + rows.replace("WHERE", f"SET {change} WHERE"))
        until_equal(lambda: [count(stack, rows) for rows in waiting], [0, 0, 0])
        stack.admin.post(f"/workitems/{ids[1]}/complete")
        stack.admin.post(f"/conversations/{ids[2]}/abandon")

        until_equal(lambda: [centre.conversation(id)["identification"] for id in ids], ["forgotten"] * 3)
    until_equal(lambda: stack.admin.get(erasure)["state"], "done")
    assert [stack.admin.get("/customers", **each)["items"] for each in (chat, task, case)] == [[], [], []]
    cases.remove()
