"""The customer page and the callbacks, in the browser."""

import json
import re
from datetime import UTC, datetime, timedelta

from playwright.sync_api import expect

from support.api import refused
from support.browser import assert_accessible
from support.customers import new_number, wait_for_search
from support.waiting import until


def press(scope, name):
    scope.get_by_role("button", name=name, exact=True).click()


def test_a_supervisor_finds_edits_merges_and_separates(centre, people):
    email, other_email = centre.email("rene"), centre.email("r.fournier")
    customer = centre.customer(
        "René <b>Fournier</b>", emails=[email], consents=[{"purpose": "offers", "granted": True}]
    )
    duplicate = centre.customer("R. Fournier", emails=[other_email])
    wait_for_search(centre.integration, "fournier", [duplicate, customer])
    until(lambda: centre.admin.get("/customers", email=other_email)["items"], "the address to be known")
    contact = {"mediaType": "chat", "queue": centre.queue("Returns"), "customer": {"email": other_email}}
    centre.integration.post("/conversations", contact)
    until(lambda: centre.admin.get(f"/customers/{duplicate}/journey")["items"], "the journey to have the chat")

    page = people.signed_in(centre.user("Sue Park", ["supervisor"]), "/customers")
    dialog, profile = page.get_by_role("dialog"), page.get_by_role("region", name="Profile")
    page.get_by_role("searchbox").fill("rene fourn")
    result = page.get_by_role("link", name="René <b>Fournier</b>")
    expect(result).to_be_visible()
    assert_accessible(page)
    result.click()

    press(page, "Merge a duplicate")
    dialog.get_by_role("textbox").fill("fournier")
    press(dialog, "Choose")
    press(dialog, "Merge")
    expect(profile).to_contain_text(other_email)
    expect(page.get_by_role("list", name="Journey")).to_contain_text("Returns")
    expect(page.get_by_role("button", name="Erase")).to_have_count(0)

    press(page, "Edit")
    dialog.get_by_label("Phone numbers").fill("call me")
    press(dialog, "Add an attribute")
    dialog.get_by_label("Name of attribute 1").fill("city")
    dialog.get_by_label("Value of attribute 1").fill("Lyon")
    dialog.get_by_label("Offers").uncheck()
    press(dialog, "Save")
    expect(dialog.get_by_label("Phone numbers")).to_have_accessible_description(re.compile("call me.*phone number"))
    assert_accessible(page)
    dialog.get_by_label("Phone numbers").fill(new_number())
    press(dialog, "Save")
    expect(profile).to_contain_text(re.compile(r"\+4930.*Lyon.*Refused"))

    press(page, "Separate R. Fournier")
    press(dialog, "Separate")
    expect(profile).not_to_contain_text(other_email)

    page.go_back()
    press(page, "New customer")
    dialog.get_by_label("Name").fill("Nora Vik")
    press(dialog, "Save")
    expect(profile).to_contain_text("Nora Vik")


def test_an_officer_holds_exports_and_erases(centre, people):
    customer = centre.customer("Tomas Hruby")
    wait_for_search(centre.integration, "hruby", [customer])
    page = people.signed_in(centre.user("Olga Berg", ["compliance"]), f"/customers/{customer}")
    dialog = page.get_by_role("dialog")

    press(page, "Legal hold")
    dialog.get_by_label("Reason").fill("Case 17")
    press(dialog, "Place hold")
    expect(page.get_by_text("Legal hold: Case 17")).to_be_visible()
    expect(page.get_by_role("button", name="Erase")).to_be_disabled()
    assert_accessible(page)
    with page.expect_download() as download:
        press(page, "Export")
    assert json.loads(download.value.path().read_text())["report"]["customer"]["name"] == "Tomas Hruby"

    press(page, "Release hold")
    press(dialog, "Release hold")
    press(page, "Erase")
    dialog.get_by_role("checkbox").check()
    press(dialog, "Erase customer")
    expect(page.get_by_role("progressbar", name="Erasure")).to_be_visible()
    assert_accessible(page)
    wait_for_search(centre.integration, "hruby", [])


def test_an_agent_schedules_a_callback_and_a_supervisor_moves_and_cancels_it(centre, people):
    number, day = new_number(), (datetime.now(UTC) + timedelta(days=3)).date()
    chat, customer = centre.chat(), centre.customer("Inês Magalhães")
    centre.queue("Queue of Ann Lee", callback={"enabled": True})
    wait_for_search(centre.integration, "magalhaes", [customer])
    page = people.signed_in(chat.agent, f"/desktop/{chat.id}")
    dialog = page.get_by_role("dialog")

    press(page, "Link to a customer")
    dialog.get_by_role("textbox").fill("ines maga")
    press(dialog, "Link")
    press(page, "Schedule a callback")
    dialog.get_by_label("Phone number").fill(number)
    dialog.get_by_label("Date and time").fill("2020-01-01T10:00")
    dialog.get_by_label("Time zone").select_option("Asia/Tokyo")
    dialog.get_by_label("Note for the caller").fill("Refund")
    dialog.get_by_label("Offer it to me first").check()
    press(dialog, "Schedule")
    expect(dialog.get_by_label("Date and time")).to_have_accessible_description(re.compile("past"))
    assert_accessible(page)
    dialog.get_by_label("Date and time").fill(f"{day}T15:30")
    press(dialog, "Schedule")
    expect(dialog).to_have_count(0)
    (callback,) = until(lambda: centre.integration.get("/callbacks")["items"], "the callback to be listed")
    assert callback["customerId"] == customer and callback["callback"]["scheduledAt"].startswith(f"{day}T06:30")
    refused(chat.agent.api.request("POST", f"{chat.path}/follow-up", {"number": number}), 409)

    page = people.signed_in(centre.user("Sue Park", ["supervisor"]), "/customers/callbacks", timezone_id="Asia/Dubai")
    dialog, row = page.get_by_role("dialog"), page.get_by_role("row", name=number)
    expect(row).to_contain_text(re.compile("10:30.*Inês Magalhães.*Queue of Ann Lee.*Ann Lee.*Scheduled.*Refund"))
    assert_accessible(page)
    press(row, "Reschedule")
    dialog.get_by_label("Date and time").fill(f"{day}T11:45")
    press(dialog, "Reschedule")
    expect(row).to_contain_text("11:45")
    press(row, "Cancel callback")
    press(dialog, "Do not call")
    expect(page.get_by_text("No open callbacks")).to_be_visible()
    assert centre.conversation(callback["id"])["endReason"] == "cancelled"
