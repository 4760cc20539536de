"""The screens of integrations and data actions."""

from playwright.sync_api import expect

from support.action_flow import ActionFlow
from support.admin_page import advanced, enter_id
from support.browser import PHONE, assert_accessible
from support.change_history import resolve
from support.crm import try_action
from support.crm_vendors import Salesforce


def fill(scope, **texts):
    for label, text in texts.items():
        scope.get_by_label(label.replace("_", " "), exact=True).fill(text)


def click(page, name, role="button"):
    page.get_by_role(role, name=name, exact=True).click()


def test_a_template_creates_an_integration_with_working_actions(centre, people):
    centre.queue()
    page = people.signed_in(centre.user("Admin", ["admin"]), "/automation/integrations")
    expect(page.locator(".ui-table, .ui-state")).to_be_visible()
    assert_accessible(page)
    with Salesforce() as vendor:
        page.get_by_role("link", name="Connect Salesforce").click()
        enter_id(page, centre.id("sf"))
        fill(page, Division=centre.division, Client_ID="client", Client_secret=vendor.secret)
        click(page, "Create")
        expect(page.get_by_label("Base URL")).to_be_focused()
        assert_accessible(page)
        fill(page, Base_URL=vendor.url)
        expect(page.get_by_label("Token URL")).to_have_value(vendor.url + vendor.token_path)
        click(page, "Create")
        expect(page.get_by_label("Client secret")).to_have_value("")

        fill(page, Base_URL=f"http://localhost:{vendor.port}")
        click(page, "Save")
        expect(page.get_by_text("must be entered again")).to_be_visible()
        fill(page, Base_URL=vendor.url)
        click(page, "Show its data actions", "link")
        expect(page.get_by_role("row")).to_have_count(4)
        expect(page.get_by_role("cell", name="Salesforce", exact=True)).to_have_count(3)
        assert_accessible(page)
        assert try_action(centre, centre.id("sf-find-by-email"), email="ann@example.com")["values"]["name"] == "Ann Lee"


def test_an_action_is_built_tested_and_saved(centre, crm, people):
    crm.add_contact("Ada Lovelace", account="1")
    integration, path = crm.integration, f"/data-actions/{centre.id('find')}"
    page = people.signed_in(centre.user("Admin", ["admin"]), "/automation/actions/~new")

    fill(page, Name=centre.id("find"), Path="/contacts")
    page.get_by_label("Integration", exact=True).select_option(integration)
    for noun, texts in [
        ("input", {"Name": "account"}),
        ("parameter", {"Name": "account", "Value": "{{input.account}}"}),
        ("output", {"Name": "name", "Expression": "contacts[0].name"}),
    ]:
        click(page, f"Add {noun}")
        fill(page.get_by_role("group", name=f"{noun} 1"), **texts)
    click(page, "Run test")
    expect(page.get_by_label("Expression")).to_be_focused()
    expect(page.get_by_text("At line 1, column 1: 'contacts' is unknown")).to_be_visible()
    fill(page, Expression="body.contacts[0].name", account="1")
    click(page, "Run test")
    expect(page.get_by_role("group", name="Outputs")).to_contain_text("Ada Lovelace")
    click(page, "Create")
    expect(page.get_by_role("tab", name="Activity")).to_be_visible()

    centre.admin.put(path, centre.admin.get(path) | {"retries": 3})
    advanced(page)
    fill(page, Retries="2")
    click(page, "Save")
    resolve(page, "theirs")
    expect(page.get_by_label("Retries")).to_have_value("3")


def test_a_supervisor_sees_a_paused_action_and_cannot_change_it(centre, crm, people):
    crm.fault = "error"
    assert not ActionFlow(centre, crm.find_action(breakerFailures=1)).succeeds()
    page = people.signed_in(
        centre.user("Sue", ["supervisor"]), "/automation/actions", viewport=PHONE, color_scheme="dark"
    )

    page.get_by_role("row").filter(has_text="Paused").get_by_role("link").click()
    expect(page.get_by_label("Path")).not_to_be_editable()
    expect(page.get_by_role("button", name="Run test")).to_have_count(0)
    assert_accessible(page)
    click(page, "Activity", "tab")
    expect(page.get_by_role("figure", name="Failures")).to_contain_text("1")
    expect(page.get_by_text("The server responded with status 500.")).to_be_visible()
    assert_accessible(page)

    crm.connect()
    assert "pausedUntil" not in centre.admin.get(f"/data-actions/{centre.id('Find contact')}/statistics")
