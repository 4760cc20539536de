"""No period deletes data under a legal hold."""

import pytest

from support.api import refused
from support.customers import new_number
from support.feed import refusing, sql
from support.fixtures import own_stack
from support.inbox import Inbox, filtered, raw_mail
from support.quality import path_of
from support.retention import advance_days, count, hold, preview, run_job
from support.triggers import call_trigger, runs, wait_for_runs
from support.waiting import until, until_equal

stack = own_stack(test_clock=True)

PERIODS = {"conversationDays": 1_825, "journeyDays": 1_825}
BATCH = {"entries": [{"kind": "organization", "id": "organization", "document": PERIODS}]}
PERIOD_CHANGES = {
    "/retention/conversations": ("PUT", {"days": 1_825}),
    "/organization": ("PUT", PERIODS),
    "/configuration/apply": ("POST", BATCH),
    "/app-configuration/apply": ("POST", BATCH),
}
AUDIT = """INSERT INTO recording_audit (time, author, action, is_refused, conversation, division)
    SELECT '2001-01-01', 'ann', 'play', false, '{}', '' FROM generate_series(1, {})"""


def test_filtered_mail_and_its_original_stay_until_the_hold_is_released(stack, centre):
    Inbox(centre).deliver(
        raw_mail("Evidence", From="Zoe <ZOE@xn--bcher-kva.example>", X_Spam="Yes"), raw_mail(X_Spam="Yes")
    )
    held, _ = filtered(centre, 2)
    release = hold(stack, centre.customer("Zoe", emails=["zoe@bücher.example"]))

    advance_days(stack, 400)

    assert filtered(centre, 1) == [held]
    assert preview(stack, "filtered-mail", 30) == (0, 1)
    until_equal(lambda: count(stack, "jobs JOIN mail_filtered ON key = file"), 0)
    assert stack.admin.get(f"/filtered-mail/{held['id']}")["text"].strip() == "Evidence"
    stack.admin.delete(release)
    stack.advance(hours=1)
    filtered(centre, 0)
    assert count(stack, "files") == 0


def test_voicemail_from_a_held_number_stays(stack, centre):
    release = hold(stack, centre.customer("Zoe", phones=["+493020000001"]))
    for id, number in (("held", "+493020000001"), ("other", "+493020000002")):
        values = f"'ann', 'voicemail', '{number}', '', '', 'en', now(), 8000, 1, true, NULL, '{{{number}}}'"
        sql(stack, f"INSERT INTO personal_recordings VALUES ('{id}', DEFAULT, {values})")
        run_job(stack, "voicemail.expire", id)

    assert sql(stack, "SELECT id FROM personal_recordings") == ["held"]
    stack.admin.delete(release)
    stack.advance(hours=6)
    until_equal(lambda: count(stack, "personal_recordings"), 0)


def test_call_details_stay_by_their_number_or_conversation(stack, centre):
    number = new_number()
    release = hold(stack, customer := centre.customer("Zoe", phones=[number]))
    linked = centre.abandoned()
    stack.admin.put(f"/conversations/{linked}/customer", {"customer": customer})
    for id, conversation, party in (("dialled", "", number), ("linked", linked, ""), ("other", "", new_number())):
        parties = f"nullif('{conversation}', ''), '{{}}', '{{{party}}}', ''"
        rest = "'inbound', 'answered', '', 0, 0, '2001-01-01', '2001-01-01'"
        sql(stack, f"INSERT INTO call_details VALUES (DEFAULT, '{id}', '{{}}', '', {parties}, {rest})")

    run_job(stack)

    assert sql(stack, "SELECT id FROM call_details ORDER BY 1") == ["dialled", "linked"]
    stack.admin.delete(release)
    run_job(stack)
    assert count(stack, "call_details") == 0


def test_failed_tasks_and_trigger_runs_stay(stack, centre, capture, work, receiver):
    release = hold(stack, centre.customer("Zoe", emails=[centre.email("zoe")]))
    until(lambda: stack.admin.get("/customers", email=centre.email("zoe"))["items"], "the address to be known")
    capture.save()
    call_trigger(centre, receiver, "created")
    items = {}
    for name in ("zoe", "other"):
        contact = {"email": centre.email(name)}
        refused(capture.post({"name": name, "externalTag": name, "amount": "much", "customer": contact}), 422)
        items[name] = capture.item(customer=contact)["id"]
        wait_for_runs(centre, "succeeded", item=items[name])

    def remaining():
        run_job(stack)
        failed = sql(stack, "SELECT tag FROM captured_tasks WHERE state = 'failed'")
        return failed, [name for name, item in items.items() if runs(centre, item=item)]

    advance_days(stack, 31)

    assert remaining() == (["zoe"], ["zoe"])
    stack.admin.delete(release)
    assert remaining() == ([], [])


def test_no_erasure_by_address_deletes_a_held_customers_contact(stack, centre, outbound):
    shared, own = new_number(), new_number()
    contacts = f"/contact-lists/{outbound.contact_list([shared, own])}/contacts"
    zoe, partner = centre.customer("Zoe", phones=[shared]), centre.customer("Max", phones=[shared, own])
    release = hold(stack, zoe)
    stack.admin.put(f"/customers/{partner}/different-from/{zoe}", None)

    refused(stack.admin.request("POST", "/contact-erasures", {"address": shared}), 409)
    erasure = stack.admin.delete(f"/customers/{partner}")
    until_equal(lambda: stack.admin.get(f"/cluster/operations/{erasure['id']}")["state"], "done")

    assert [each["values"]["phone"] for each in stack.admin.get(contacts)["items"]] == [shared]
    stack.admin.delete(release)
    assert stack.admin.post("/contact-erasures", {"address": shared}) == {"contacts": 1}


def test_more_held_rows_than_a_batch_do_not_block_the_others(stack, centre):
    request = {"mediaType": "chat", "queue": centre.queue(), "customer": {"email": centre.email("zoe")}}
    conversation = stack.admin.post("/conversations", request)
    release = hold(stack, conversation["customerId"])
    sql(stack, f"{AUDIT.format(conversation['id'], 1_500)}; {AUDIT.format('other', 2_500)}")

    run_job(stack)

    until_equal(lambda: preview(stack, "recording-audit", 2_555), (0, 1_500))
    stack.admin.delete(release)
    run_job(stack)
    until_equal(lambda: count(stack, "recording_audit"), 0)


def test_nothing_is_deleted_while_the_holds_cannot_be_read(stack):
    with stack.without("n1"):
        sql(stack, AUDIT.format("other", 1))
        sql(stack, "UPDATE jobs SET run_at = 'epoch', attempts = 5, lease_until = NULL WHERE kind = 'retention.sweep'")

        [detail] = until(lambda: sql(stack, "SELECT detail FROM alerts WHERE key LIKE 'retention/%'"), "the alert")
        assert detail.startswith("The legal holds cannot be read")
        assert count(stack, "recording_audit") == 1
        overview = stack.admin.get("/retention")
        assert (overview.get("heldCustomers"), overview["includesCluster"]) == (None, False)

    until(lambda: stack.admin.request("GET", "/legal-holds").is_success, "the holds")
    run_job(stack)
    assert count(stack, "recording_audit") == 0
    assert count(stack, "alerts WHERE key LIKE 'retention/%' AND resolved_at IS NULL") == 0


def test_a_table_that_fails_delays_no_other(stack):
    with refusing(stack, "DELETE ON jobs", "OLD.kind = 'old'"):
        sql(stack, "INSERT INTO jobs (kind, key, state, run_at) VALUES ('old', '', 'dead', '2001-01-01')")
        sql(stack, AUDIT.format("other", 1))
        stack.advance(hours=1)
        until_equal(lambda: count(stack, "recording_audit"), 0)

    run_job(stack)
    assert count(stack, "jobs WHERE kind = 'old'") == 0


def test_a_held_customers_site_visits_outlast_the_sites_period(stack, centre, engagement):
    engagement.track(keepDays=1)
    release = hold(stack, centre.customer("Zoe", emails=[centre.email("zoe")]))
    engagement.visitor().view("/cart")
    known = engagement.visitor()
    known.view("/tents")
    known.identify(centre.email("zoe"))
    held, other = engagement.visits()
    until_equal(lambda: count(stack, "web_outbox"), 0)

    advance_days(stack, 800)

    until_equal(lambda: stack.admin.request("GET", f"/site-visits/{other['id']}").status_code, 404)
    run_job(stack)
    assert engagement.detail(held)["visit"]["page"] == "/tents"
    stack.admin.delete(release)
    stack.advance(hours=1)
    until_equal(lambda: stack.admin.request("GET", f"/site-visits/{held['id']}").status_code, 404)


@pytest.mark.parametrize("route", PERIOD_CHANGES)
def test_a_new_period_first_gives_the_cluster_the_protections_that_it_lacks(stack, quality, route):
    quality.policy(retain={"days": 30})
    interaction = quality.chat()
    sql(stack, f"UPDATE quality_interactions SET protection = 'Complaint' WHERE id = {interaction['id']}")
    method, body = PERIOD_CHANGES[route]

    stack.admin.call(method, route, body)

    assert stack.admin.get("/legal-holds/conversations")["items"] == [{"id": interaction["conversation"]}]
    quality.admin.api.delete(f"{path_of(interaction)}/protection")
    until_equal(lambda: stack.admin.get("/legal-holds/conversations")["items"], [])


def test_a_protected_interaction_outlasts_the_period_of_conversations(stack, centre, quality):
    quality.policy(retain={"days": 1})
    protected, other = quality.chat(), quality.chat()
    quality.admin.api.put(f"{path_of(protected)}/protection", {"reason": "Complaint"})
    until_equal(lambda: stack.admin.get("/legal-holds/conversations")["items"], [{"id": protected["conversation"]}])
    stack.admin.put("/retention/conversations", {"days": 2})

    advance_days(stack, 3)

    until_equal(lambda: stack.admin.request("GET", path_of(other)).status_code, 404)
    assert len(quality.detail(protected)["lines"]) == 1
    quality.admin.api.delete(f"{path_of(protected)}/protection")
    until_equal(lambda: stack.admin.get("/legal-holds/conversations")["items"], [])
    advance_days(stack, 1)
    until_equal(lambda: stack.admin.request("GET", path_of(protected)).status_code, 404)
