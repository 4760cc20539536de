"""The campaigns' dashboard, a campaign's page and editor, and the history of attempts."""

import csv
import io
import re

import pytest
from playwright.sync_api import expect

from support.admin_page import advanced
from support.browser import assert_accessible
from support.navigation import choose_page
from support.notifications import Notification
from support.outbound import CALLER_ID, account_of


@pytest.fixture
def sms(centre, smsc):
    smsc.connect(centre.queue())
    return smsc


@pytest.fixture
def reminders(outbound, sms):
    """A campaign for Ann, and for Bob, who is on a do-not-contact list."""
    ann, bob = sms.new_customer(), sms.new_customer()
    contacts = outbound.contact_list([{"name": "Ann", "phone": ann}, {"name": "Bob", "phone": bob}])
    return outbound.messaging(contacts, sms, "Hi {{name}}", doNotContactLists=[outbound.do_not_contact("Stop", bob)])


def open_page(centre, people, path, role="admin", **options):
    return people.signed_in(centre.user(f"The {role}", [role]), path, **options)


def field(page, label):
    return page.get_by_label(label, exact=True)


def button(scope, name):
    return scope.get_by_role("button", name=name, exact=True)


def rows(page, table):
    return page.get_by_role("table", name=table).locator("tbody tr")


def download(page, link):
    with page.expect_download() as file:
        page.get_by_role("link", name=link).click()
    return list(csv.DictReader(io.StringIO(file.value.path().read_text(encoding="utf-8-sig"))))


def test_a_supervisor_runs_a_campaign_and_sees_why_a_contact_was_skipped(centre, people, reminders):
    page = open_page(centre, people, "/outbound?tab=messages", "supervisor")
    row = rows(page, "Messages").filter(has_text=centre.division)
    expect(row).to_contain_text(re.compile("SMS · Customers.*Off0 of 2"))

    row.get_by_role("switch", name="Run Reminders").click()

    expect(row).to_contain_text("Complete2 of 2")
    expect(row.get_by_role("cell").last).to_have_text("1")
    assert_accessible(page)
    row.get_by_role("link").click()
    page.get_by_role("list", name="Reasons").get_by_role("link", name="Do not contact").click()
    expect(rows(page, "Contacts")).to_have_text([re.compile('Bob.*Skipped.*do-not-contact list "Stop"')])
    assert [one["campaign.state"] for one in download(page, "Export all as CSV")] == ["done", "skipped"]
    expect(button(page, "Recycle")).to_have_count(0)
    page.get_by_role("tab", name="Settings").click()
    expect(field(page, "SMS number")).not_to_be_editable()
    expect(button(page, "Save")).to_have_count(0)


def test_a_refused_start_and_a_closed_schedule_are_explained(centre, people, outbound, sms):
    contacts = outbound.contact_list([sms.new_customer()])
    outbound.messaging(contacts, sms, "Hi", name="Past", schedule={"endsAt": "2020-01-01T00:00:00Z"})
    future = outbound.messaging(contacts, sms, "Hi", name="Future", schedule={"startsAt": "2099-01-01T00:00:00Z"})
    page = open_page(centre, people, "/outbound?tab=messages")

    page.get_by_role("switch", name="Run Past").click()
    dialog = page.get_by_role("dialog", name="Past was not started")
    expect(dialog).to_contain_text("Its running time has ended.")
    assert_accessible(page)
    button(dialog, "OK").click()
    expect(page.get_by_role("switch", name="Run Past")).not_to_be_checked()

    switch = page.get_by_role("switch", name="Run Future")
    switch.click()
    row = rows(page, "Messages").filter(has_text="Future")
    expect(row).to_contain_text("Outside its running times")
    switch.click()
    expect(switch).not_to_be_checked()
    assert future.status()["state"] in ("off", "paused")


def test_an_administrator_recycles_and_deletes_a_campaign(centre, people, reminders):
    reminders.start().wait_complete()
    page = open_page(centre, people, f"/outbound/campaigns/{reminders.id}")
    expect(page.get_by_role("figure", name="Accepted")).to_contain_text("1")
    assert_accessible(page)

    button(page, "Recycle").click()
    dialog = page.get_by_role("dialog", name="Recycle contacts")
    field(dialog, "Contacts").select_option(label="Skipped (1)")
    assert_accessible(page)
    button(dialog, "Recycle").click()

    page.get_by_role("tab", name="Contacts").click()
    expect(rows(page, "Contacts")).to_contain_text(["Done", "Ready"])
    assert_accessible(page)
    page.get_by_role("link", name="1 attempt").click()
    expect(rows(page, "Attempts")).to_have_text([re.compile("Sent|Delivered")])
    button(page, "Delete").click()
    button(page.get_by_role("dialog"), "Delete").click()
    expect(page.get_by_role("heading", name="Campaigns")).to_be_visible()
    assert centre.admin.request("GET", reminders.path).status_code == 404


def test_the_editor_shows_the_fields_of_the_mode_and_errors_at_them(centre, people, outbound):
    contacts = outbound.contact_list([{"name": "Ann", "phone": "+493012345"}])
    page = open_page(centre, people, "/outbound/campaigns/~new")
    field(page, "Name").fill(centre.id("Notices"))
    field(page, "Contact list").select_option(contacts)
    field(page, "Caller ID").fill("0401234567")
    page.get_by_role("checkbox", name="Detect answering machines").check()
    field(page, "When a machine answers").select_option("agent")
    expect(field(page, "Abandon cap (%)")).to_have_count(0)
    field(page, "Dialing mode").select_option("predictive")
    expect(field(page, "Abandon cap (%)")).to_have_value("3")

    field(page, "Dialing mode").select_option("agentless")
    expect(field(page, "Reserved agents")).to_have_count(0)
    field(page, "Message").fill("Hello {{nickname}}")
    button(page, "Create").click()

    expect(field(page, "Caller ID")).to_be_focused()
    expect(field(page, "Lines")).to_have_accessible_description(re.compile("required"))
    expect(field(page, "Message")).to_have_accessible_description(re.compile('uses "nickname"'))
    assert_accessible(page)
    field(page, "Caller ID").fill(CALLER_ID)
    field(page, "Lines").fill("2")
    field(page, "Message").fill("Hello {{name}}")
    advanced(page)
    button(page, "Add sort column").click()
    field(page, "Column").select_option("name")
    field(page, "End").fill("2099-06-01T12:00")
    button(page, "Create").click()

    expect(page.get_by_role("tab", name="Overview")).to_be_visible()
    saved = centre.admin.get(f"/campaigns/{centre.id('Notices')}")
    assert [saved["dialing"][name] for name in ("mode", "lines", "onMachine")] == ["agentless", 2, "hangUp"]
    assert saved["sort"] == [{"column": "name", "descending": False}]
    assert saved["schedule"]["endsAt"].startswith("2099-")


def test_the_editor_previews_the_message_of_the_first_contact(centre, people, outbound, sms):
    contacts = outbound.contact_list([{"name": "Ann", "phone": sms.new_customer(), "text": "Your code is 1."}])
    long = outbound.create("notification-templates", "Long", text="Hi {{name}}" + "!" * 155)
    wrong = outbound.create("notification-templates", "Wrong", text="Hi {{nickname}}")
    page = open_page(centre, people, "/outbound/campaigns/~new")
    field(page, "Name").fill(centre.id("Codes"))
    field(page, "Contact list").select_option(contacts)
    field(page, "Channel").select_option("email")
    expect(field(page, "Mailbox")).to_be_visible()
    field(page, "Channel").select_option("sms")
    expect(field(page, "Caller ID")).to_have_count(0)
    button(page, "Create").click()
    expect(field(page, "SMS number")).to_be_focused()
    field(page, "SMS number").select_option(account_of(sms))

    field(page, "Template").select_option(wrong)
    expect(page.get_by_text("uses nickname, which the list does not have")).to_be_visible()
    field(page, "Template").select_option(long)
    preview = page.get_by_role("figure", name="Preview")
    expect(preview).to_contain_text(re.compile("Hi Ann!+161 characters · 2 SMS parts"))
    assert_accessible(page)
    field(page, "Text from").select_option(label="A column of the list")
    field(page, "Message column").select_option("text")
    expect(preview).to_contain_text("Your code is 1.")
    button(page, "Create").click()

    expect(page.get_by_role("tab", name="Overview")).to_be_visible()
    messaging = centre.admin.get(f"/campaigns/{centre.id('Codes')}")["messaging"]
    assert (messaging["messageColumn"], messaging.get("template")) == ("text", None)


def test_the_history_filters_by_its_url_and_leads_to_interactions_and_reports(centre, people, reminders, sms):
    reminders.start().wait_complete()
    customer = sms.new_customer()
    attempt = Notification(sms, customer, tag="parcel").expect_accepted()
    page = open_page(centre, people, f"/outbound/attempts?campaign={reminders.id}", "supervisor")
    expect(rows(page, "Attempts")).to_have_count(2)
    assert_accessible(page)

    field(page, "Campaign").select_option("")
    field(page, "Mode").select_option(label="API message")
    page.reload()

    expect(field(page, "Mode")).to_have_value("api")
    row = rows(page, "Attempts").filter(has_text=customer)
    expect(row).to_contain_text("SMS · parcel")
    exported = download(page, "Export CSV")
    assert {one["mode"] for one in exported} == {"api"}
    assert attempt["id"] in [one["id"] for one in exported]
    row.get_by_role("link").click()
    expect(page).to_have_url(re.compile(f"/reports/interactions/{attempt['conversation']}"))
    choose_page(page, "Outbound interactions")
    expect(page.get_by_role("row").filter(has_text=attempt["conversation"])).to_contain_text("Agentless (API)")

    page.goto(f"{centre.url}/outbound/campaigns/{reminders.id}")
    page.get_by_role("link", name="Report", exact=True).click()
    expect(page.get_by_role("figure", name="Accepted", exact=True).first).to_contain_text("1")


def test_the_menus_of_an_administrator_fit_a_low_window(centre, people):
    user = centre.agent("Ada", roles=["admin", "supervisor", "agent"])
    page = people.signed_in(user, "/admin/webhooks", viewport={"width": 1280, "height": 800})

    expect(page.get_by_role("link", name="Webhooks")).to_be_in_viewport(ratio=0.9)
    for item in page.locator(".shell-rail-item").all():
        expect(item).to_be_in_viewport(ratio=0.9)
    assert_accessible(page)
