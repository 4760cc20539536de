"""A legal hold reaches the records that share an identifier with its customer, and the tasks of its conversations."""

import pytest
from playwright.sync_api import expect

from support.api import refused
from support.browser import assert_accessible
from support.customers import new_number
from support.retention import held_conversations, hold
from support.waiting import until, until_equal


def ended_chat(centre, **customer):
    chat = {"mediaType": "chat", "queue": centre.queue(), "customer": customer}
    id = centre.integration.post("/conversations", chat)["id"]
    centre.integration.post(f"/conversations/{id}/messages", {"from": "customer", "text": "Evidence"})
    centre.integration.post(f"/conversations/{id}/end")
    return id


def redact(centre, conversation):
    return centre.admin.request("POST", f"/conversations/{conversation}/redactions", {"message": 1})


@pytest.mark.parametrize("kind", ["emails", "phones", "handles"])
def test_a_hold_covers_a_second_record_until_they_are_declared_different_people(stack, centre, kind):
    api, own = centre.admin, centre.email("own")
    shared = {"emails": centre.email("family"), "phones": new_number(), "handles": centre.id("family")}[kind]
    held = centre.customer("Held", **{kind: [shared]})
    twin = centre.customer("Twin", **{kind: [shared]}, externalIds=[own])
    chat, path = ended_chat(centre, externalId=own), f"/customers/{twin}"
    release = hold(stack, held)

    for query in ("", "?conversations=keep"):
        detail = refused(api.request("DELETE", path + query), 409)["detail"]
        assert all(part in detail for part in (shared, held, "Case 17"))
    assert "shares an address" in refused(redact(centre, chat), 409)["detail"]
    refused(api.request("DELETE", f"/conversations/{chat}/customer"), 409)
    refused(api.request("DELETE", f"{path}/legal-hold"), 409)
    for customer in (twin, held):
        refused(api.request("PATCH", f"/customers/{customer}", {kind: []}), 409)
    assert chat in held_conversations(stack)
    sharer = {"customer": held, "identifier": shared, "hasHold": True, "isDifferent": False, "reason": "Case 17"}
    assert api.get(f"{path}/legal-hold") == {"active": True, "sharers": [sharer]}

    api.put(f"{path}/different-from/{held}", None)
    api.call("PATCH", path, {"name": "Partner"})
    assert chat not in held_conversations(stack)
    api.delete(f"/customers/{held}/different-from/{twin}")
    refused(api.request("DELETE", path), 409)
    api.put(f"/customers/{held}/different-from/{twin}", None)

    audited = {entry["what"] for entry in api.get("/audit", customer=twin)["items"]}
    assert {"customer.declaredDifferent", "customer.declarationWithdrawn"} <= audited
    api.delete(path)
    until_equal(lambda: centre.conversation(chat)["identification"], "forgotten")
    refused(api.request("DELETE", f"/customers/{held}"), 409)
    api.delete(release)


def test_a_hold_reaches_merged_records_but_spreads_no_further(stack, centre):
    phone, email = new_number(), centre.email("twin")
    held, twin = centre.customer("Held", phones=[phone]), centre.customer("Twin", phones=[phone], emails=[email])
    merged, third = centre.customer("Merged"), centre.customer("Third", emails=[email])
    centre.admin.post(f"/customers/{merged}/merge", {"customer": twin})
    release = hold(stack, held)

    listed = {item["id"] for item in stack.admin.get("/legal-holds")["items"]}
    assert listed & {held, twin, merged, third} == {held, twin, merged}
    refused(centre.admin.request("DELETE", f"/customers/{merged}"), 409)
    refused(centre.admin.request("PUT", f"/customers/{merged}/different-from/{twin}"), 409)
    centre.admin.delete(f"/customers/{third}")
    centre.admin.delete(release)


def test_another_divisions_hold_covers_a_record_without_revealing_its_reason(stack, centre, other_centre):
    phone = new_number()
    held, twin = other_centre.customer("Held", phones=[phone]), centre.customer("Twin", phones=[phone])
    release, officer = hold(stack, held), stack.api("compliance", divisions=[centre.division])

    detail = refused(officer.request("DELETE", f"/customers/{twin}"), 409)["detail"]
    assert "another division" in detail and held not in detail and "Case 17" not in detail
    sharer = {"identifier": phone, "hasHold": True, "isDifferent": False}
    assert officer.get(f"/customers/{twin}/legal-hold") == {"active": True, "sharers": [sharer]}
    refused(officer.request("PUT", f"/customers/{twin}/different-from/{held}"), 404)
    refused(stack.api("supervisor").request("PUT", f"/customers/{twin}/different-from/{held}"), 403)
    stack.admin.delete(release)


def test_a_hold_pauses_the_erasure_of_a_record_with_the_same_number(stack, centre):
    phone, email = new_number(), centre.email("twin")
    held, twin = centre.customer("Held", phones=[phone]), centre.customer("Twin", phones=[phone], emails=[email])
    contact = {"mediaType": "chat", "queue": centre.queue(), "customer": {"email": email}}
    chat = centre.integration.post("/conversations", contact)["id"]
    centre.admin.delete(f"/customers/{twin}")

    release = hold(stack, held)
    centre.admin.post(f"/conversations/{chat}/abandon")
    for later in (f"/customers/{centre.customer(name)}" for name in ("First", "Second")):
        centre.admin.delete(later)
        until_equal(lambda later=later: centre.admin.request("GET", later).status_code, 404)

    assert centre.conversation(chat)["customerId"] == twin
    centre.admin.delete(release)
    until_equal(lambda: centre.conversation(chat)["identification"], "forgotten")


def test_no_other_erasure_reaches_a_held_anonymous_chat_or_its_tasks(stack, centre, work):
    api, phone, handle = centre.admin, new_number(), centre.id("other")
    held, other = centre.customer("Held", phones=[phone]), centre.customer("Other", handles=[handle])
    chat, assignee = ended_chat(centre, phone=phone, handle=handle), centre.customer("Third")
    item = {"worktype": work.worktype(), "name": "Call back", "conversation": chat}
    task = api.post("/workitems", item)["id"]
    api.put(f"/conversations/{task}/customer", {"customer": assignee})
    release = hold(stack, held)

    until(lambda: {chat, task} <= held_conversations(stack), "the chat and its task to be listed")
    for customer, conversation, cause in [(other, chat, "address"), (assignee, task, "source")]:
        assert conversation in refused(api.request("DELETE", f"/customers/{customer}"), 409)["detail"]
        assert api.get(f"/conversations/{conversation}/legal-hold") == {"active": True, "cause": cause}
    refused(api.request("POST", f"/conversations/{task}/redactions", {"record": "note/1"}), 409)

    api.delete(release)
    assert api.get(f"/conversations/{task}/legal-hold") == {"active": False}


def test_an_officer_sees_why_a_record_is_held_and_declares_them_different_people(stack, centre, people):
    phone = new_number()
    held, twin = (centre.customer(name, phones=[phone]) for name in ("Anna Berg", "Ben Berg"))
    release = hold(stack, held)
    page = people.signed_in(centre.user("Olga Berg", ["compliance"]), f"/customers/{held}")
    erase = page.get_by_role("button", name="Erase")

    expect(page.get_by_text(f"The hold also covers Ben Berg, who has {phone} too.")).to_be_visible()
    page.get_by_role("link", name="Open Ben Berg").click()
    expect(page.get_by_text(f"Anna Berg has this hold, and also has {phone}.")).to_be_visible()
    expect(page.get_by_text("Legal hold: Case 17")).to_be_visible()
    expect(erase).to_be_disabled()
    assert_accessible(page)

    page.get_by_role("button", name="Declare different people").click()
    page.get_by_role("dialog").get_by_role("button", name="Declare different people").click()
    expect(erase).to_be_enabled()
    assert not centre.admin.get(f"/customers/{twin}/legal-hold")["active"]

    page.get_by_role("button", name="Withdraw declaration").click()
    expect(erase).to_be_disabled()
    centre.admin.delete(release)
