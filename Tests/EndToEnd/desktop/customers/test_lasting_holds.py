"""No change of a conversation's link or of a customer's records takes anything out of a legal hold."""

import pytest
from playwright.sync_api import expect

from support.api import refused
from support.browser import assert_accessible
from support.customers import new_number
from support.retention import held_conversations, hold
from support.waiting import until_equal

STILL_HELD = {"active": True, "cause": "earlierLink"}


def start(centre, **fields):
    return centre.integration.post("/conversations", {"mediaType": "chat", "queue": centre.queue(), **fields})["id"]


def link(centre, conversation, customer):
    return centre.admin.put(f"/conversations/{conversation}/customer", {"customer": customer})


def coverage(centre, conversation):
    return centre.admin.get(f"/conversations/{conversation}/legal-hold")


@pytest.mark.parametrize("first_link", ["none", "claim", "undone claim"])
def test_a_held_conversation_stays_held_under_another_customer(stack, centre, first_link):
    api, phone, email = centre.admin, new_number(), centre.email("held")
    held, other = centre.customer("Held", phones=[phone], emails=[email]), centre.customer("Other")
    contact = {"phone": phone} if first_link == "none" else {"email": email}
    chat = start(centre, customer=contact, customerUnverified="claim" in first_link)
    centre.integration.post(f"/conversations/{chat}/end")
    release = hold(stack, held)

    if first_link == "undone claim":
        assert "customerId" not in api.delete(f"/conversations/{chat}/customer")
        assert coverage(centre, chat) == STILL_HELD
    assert link(centre, chat, other)["customerId"] == other

    assert coverage(centre, chat) == STILL_HELD
    assert chat in held_conversations(stack)
    assert chat in refused(api.request("DELETE", f"/customers/{other}"), 409)["detail"]
    api.delete(release)
    api.delete(f"/customers/{other}")
    until_equal(lambda: centre.conversation(chat)["identification"], "forgotten")


def test_a_link_that_was_undone_before_the_hold_is_not_covered(stack, centre):
    email = centre.email("held")
    held = centre.customer("Held", emails=[email])
    chat = start(centre, customer={"email": email}, customerUnverified=True)
    centre.admin.delete(f"/conversations/{chat}/customer")

    release = hold(stack, held)

    assert coverage(centre, chat) == {"active": False}
    centre.admin.delete(release)


@pytest.mark.parametrize("has_ended", [False, True])
def test_a_message_that_names_another_customer_leaves_its_thread_held(stack, centre, has_ended):
    shared, own = centre.email("family"), centre.email("other")
    held, other = centre.customer("Held", emails=[shared]), centre.customer("Other", emails=[own])
    centre.customer("Twin", emails=[shared])
    mail = {"mediaType": "email", "queue": centre.queue(), "threadKey": centre.id("thread")}
    id = centre.integration.post("/conversations", mail | {"customer": {"email": shared}})["id"]
    if has_ended:
        centre.integration.post(f"/conversations/{id}/end")
    release = hold(stack, held)

    continued = centre.integration.post("/conversations", mail | {"customer": {"email": own}})

    assert (continued["id"], continued["customerId"], coverage(centre, id)) == (id, other, STILL_HELD)
    centre.admin.delete(release)


def test_an_anonymous_callback_stays_held_with_another_number(stack, centre):
    phone, queue = new_number(), centre.queue(callback={"enabled": True})
    call = centre.integration.post("/conversations", {"mediaType": "voice", "queue": queue})["id"]
    release = hold(stack, centre.customer("Held", phones=[phone]))
    centre.integration.post(f"/conversations/{call}/callback", {"number": phone})
    assert coverage(centre, call) == {"active": True, "cause": "address"}

    centre.integration.call("PATCH", f"/callbacks/{call}", {"number": new_number()})

    assert coverage(centre, call) == STILL_HELD
    centre.admin.delete(release)


def test_a_covered_record_can_gain_an_identifier_but_lose_none(stack, centre):
    api, phone, own = centre.admin, new_number(), [centre.email("held"), centre.email("twin")]
    records = [centre.customer("Berg", phones=[phone], emails=[email]) for email in own]
    release = hold(stack, records[0])

    for record, email in zip(records, own, strict=True):
        assert email in refused(api.request("PATCH", f"/customers/{record}", {"emails": []}), 409)["detail"]
        assert len(api.call("PATCH", f"/customers/{record}", {"emails": [email, f"new-{email}"]})["emails"]) == 2
    api.delete(release)
    assert not api.call("PATCH", f"/customers/{records[0]}", {"emails": []}).get("emails")


@pytest.mark.parametrize("covered_by", ["primary", "merged", "sharer"])
def test_records_that_a_merge_has_brought_under_a_hold_separate_only_with_holds_of_their_own(stack, centre, covered_by):
    api, phone = centre.admin, new_number()
    primary, merged = centre.customer("Primary", phones=[phone]), centre.customer("Merged")
    held = {"primary": primary, "merged": merged}.get(covered_by) or centre.customer("Sharer", phones=[phone])
    hold(stack, held)
    api.post(f"/customers/{primary}/merge", {"customer": merged})

    refused(api.request("POST", f"/customers/{primary}/unmerge", {"customer": merged}), 409)
    hold(stack, primary)
    api.post(f"/customers/{primary}/unmerge", {"customer": merged})

    for record in dict.fromkeys([held, merged, primary]):
        assert api.get(f"/customers/{record}/legal-hold")["active"]
    for record in dict.fromkeys([held, merged, primary]):
        api.delete(f"/customers/{record}/legal-hold")


def test_a_merge_does_not_pass_on_a_declaration_that_would_end_a_hold(stack, centre):
    api, phone = centre.admin, new_number()
    held, twin = (centre.customer(name, phones=[phone]) for name in ("Held", "Twin"))
    unlike_held, unlike_twin = centre.customer("Not Held"), centre.customer("Not Twin")
    api.put(f"/customers/{unlike_held}/different-from/{held}", None)
    api.put(f"/customers/{twin}/different-from/{unlike_twin}", None)
    release = hold(stack, held)

    for pair in [(twin, unlike_held), (unlike_twin, held)]:
        refused(api.request("POST", f"/customers/{pair[0]}/merge", {"customer": pair[1]}), 409)

    assert api.get(f"/customers/{twin}/legal-hold")["active"]
    api.delete(release)
    api.post(f"/customers/{twin}/merge", {"customer": unlike_held})


def test_an_administrator_sees_the_hold_or_protection_of_a_conversation_and_its_task(stack, centre, people, work):
    phone = new_number()
    chat = start(centre, customer={"phone": phone})
    task = centre.admin.post("/workitems", {"worktype": work.worktype(), "name": "Call", "conversation": chat})["id"]
    release = hold(stack, centre.customer("Held", phones=[phone]))
    page = people.signed_in(centre.user("Odile Holt", ["admin"]), f"/conversations/{chat}")
    banner = page.get_by_role("status").filter(has_text="Legal hold")

    expect(banner).to_contain_text("It has the address or number of a customer under the hold.")
    assert_accessible(page)
    page.goto(f"{centre.url}/tasks/items/{task}")
    expect(banner).to_contain_text("The task comes from a conversation under the hold.")

    centre.admin.delete(release)
    stack.admin.put(f"/conversations/{chat}/protection", None)
    page.goto(f"{centre.url}/conversations/{chat}")
    expect(page.get_by_text("It is protected and does not expire.")).to_be_visible()
    expect(banner).to_have_count(0)
    stack.admin.delete(f"/conversations/{chat}/protection")
