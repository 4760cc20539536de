"""An agent confirms, undoes or replaces an unverified link in the customer panel."""

from playwright.sync_api import expect

from support.browser import assert_accessible
from support.waiting import until


def test_an_agent_confirms_undoes_and_replaces_unverified_links(desk, centre, other_centre):
    email = desk.gold_customer()
    details = desk.ui.details
    other_centre.customer("Hidden Name", emails=[other_centre.email("kim")], divisions=[other_centre.division])
    until(lambda: centre.admin.get("/customers", email=other_centre.email("kim"))["items"], "the address to be known")

    _, stranger = desk.chat("Not her", email=email, name="Mallory")
    expect(details).to_contain_text("Leeds")
    assert_accessible(desk.page)
    details.get_by_role("button", name="Unlink").click()
    expect(details).to_contain_text("Not linked to a customer")
    expect(details).not_to_contain_text("Leeds")
    assert "customerId" not in centre.conversation(stranger)

    _, own = desk.chat("Really her", email=email)
    details.get_by_role("button", name="Confirm identity").click()
    expect(details).not_to_contain_text("Unverified")
    assert "customerUnverified" not in centre.conversation(own)

    _, mistyped = desk.chat("Mistyped", email=other_centre.email("kim"))
    expect(details).to_contain_text("Matches a customer of another division")
    expect(details.get_by_role("button", name="Confirm identity")).to_have_count(0)
    details.get_by_role("button", name="Choose another customer").click()
    dialog = desk.page.get_by_role("dialog")
    dialog.get_by_role("textbox").fill(email)
    desk.page.keyboard.press("Enter")
    dialog.get_by_role("button", name="Link", exact=True).click()
    expect(details).to_contain_text("Leeds")
    assert centre.conversation(mistyped)["customerId"] == centre.conversation(own)["customerId"]
