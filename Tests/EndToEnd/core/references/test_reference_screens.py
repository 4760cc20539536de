"""Used by, refusals and the marks of broken documents, on the screens."""

import pytest
from playwright.sync_api import expect

from support.browser import assert_accessible
from support.providers.mail import Mail
from support.references import Routing, expect_alerts


@pytest.fixture
def open_page(centre, people):
    admin = centre.user("Ada Novak", ["admin"])
    return lambda path: people.signed_in(admin, path)


def follow_user(page, count, name):
    page.get_by_role("button", name=f"Used by {count}").click()
    users = page.get_by_role("dialog", name="Used by")
    assert_accessible(page)
    users.get_by_role("link", name=name).click()
    expect(page.get_by_role("heading", level=1)).to_have_text(name)


def test_used_by_leads_from_a_queue_to_the_widget_through_every_editor(centre, open_page):
    routing = Routing(centre)
    page = open_page(f"/admin/queues/{routing.gold}")

    for name in ("Levels", "Welcome", "Shop"):
        follow_user(page, 1, name)

    page.get_by_role("button", name="Used by 0").click()
    expect(page.get_by_role("dialog", name="Used by")).to_have_text("Nothing uses this yet.")


def test_a_table_and_the_queue_that_it_returns_cannot_be_deleted(centre, open_page):
    routing = Routing(centre)
    page = open_page(f"/automation/tables/{routing.table}")

    page.get_by_role("button", name="Actions for Levels").click()
    page.get_by_role("menuitem", name="Delete").click()
    dialog = page.get_by_role("dialog", name="Levels cannot be deleted")
    expect(dialog.get_by_role("link")).to_have_text(["Welcome"])
    expect(dialog.get_by_role("button", name="Delete")).to_have_count(0)
    assert_accessible(page)

    page = open_page(f"/admin/queues/{routing.gold}")
    page.get_by_role("button", name="Delete").click()
    expect(page.get_by_role("dialog", name="Gold cannot be deleted").get_by_role("link")).to_have_text(["Levels"])


def test_the_review_names_the_mailbox_that_needs_email_and_refuses(centre, open_page):
    queue = centre.queue()
    with Mail(centre, "Orders") as mail:
        mail.connect(queue)
        page = open_page(f"/admin/queues/{queue}")

        page.get_by_role("checkbox", name="Email").uncheck()
        page.get_by_role("button", name="Save").click()

        dialog = page.get_by_role("dialog", name="This change cannot be saved")
        expect(dialog).to_contain_text("It sends emails to the queue “Support”, which does not accept them.")
        expect(dialog.get_by_role("link")).to_have_text(["Orders"])
        assert_accessible(page)
        page.keyboard.press("Escape")
        expect(page.get_by_role("checkbox", name="Email")).not_to_be_checked()
        assert "email" in centre.admin.get(f"/queues/{queue}")["mediaTypes"]


def test_publishing_a_table_without_an_output_names_the_flow(centre, open_page):
    routing = Routing(centre)
    path = f"/decision-tables/{routing.table}"
    whole = centre.admin.get(f"{path}/draft")
    centre.admin.put(path, whole | {"outputs": whole["outputs"][:1], "rows": [{"when": ["-"], "then": [routing.gold]}]})
    page = open_page(f"/automation/tables/{routing.table}")

    page.get_by_role("button", name="Publish").click()
    page.get_by_role("dialog").get_by_role("button", name="Publish").click()

    expect(page.get_by_role("list", name="Would break").get_by_role("link")).to_have_text(["Welcome"])
    assert centre.admin.get(path)["publishedVersion"] == 1


def test_a_broken_flow_is_marked_in_the_list_and_its_page_has_the_cause(centre, open_page):
    routing = Routing(centre)
    centre.admin.force("DELETE", f"/decision-tables/{routing.table}")
    cause = f"It uses the decision table “{routing.table}”, which does not exist."
    expect_alerts(centre, {"The flow “Welcome” is broken": cause})

    page = open_page(f"/automation/flows?q={routing.flow}")
    expect(page.get_by_role("row", name="Welcome")).to_contain_text("Broken")
    assert_accessible(page)

    page.get_by_role("link", name="Welcome").click()
    expect(page.get_by_role("alert").filter(has_text="The live version is broken.")).to_contain_text(cause)
