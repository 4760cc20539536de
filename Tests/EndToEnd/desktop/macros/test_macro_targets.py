"""A macro whose transfer cannot succeed is stopped before it has promised the customer anything."""

from playwright.sync_api import expect

from support.desktop_page import DesktopPage
from support.history import ready


def test_a_transfer_to_an_absent_or_deleted_colleague_is_marked_in_the_preview(centre, people):
    chat, billing = centre.chat(), centre.queue("Billing")
    ben, cleo = centre.agent("Ben Ray", billing), centre.agent("Cleo Diaz", billing)
    for name, agent in [("To Ben", ben), ("To Cleo", cleo)]:
        actions = [{"type": "reply", "text": "I am passing you on."}, {"type": "transfer", "agent": agent.id}]
        centre.create("macros", name, division=centre.division, actions=actions)
    centre.admin.force("DELETE", f"/agents/{cleo.id}")
    desktop = DesktopPage(people.signed_in(chat.agent, f"/desktop/{chat.id}"))
    expect(desktop.composer).to_be_visible()
    run = desktop.page.get_by_role("button", name="Run", exact=True)

    def preview(name):
        desktop.more("Run a macro")
        desktop.page.get_by_role("option", name=name).click()
        return desktop.page.get_by_role("dialog", name=name)

    for name, reason in [("To Ben", "Ben Ray is not on queue"), ("To Cleo", "cannot be transferred there")]:
        dialog = preview(name)
        expect(dialog).to_contain_text(reason)
        expect(run).to_be_disabled()
        dialog.get_by_role("button", name="Cancel").click()

    ready(centre, ben)
    preview("To Ben")
    run.click()

    assert centre.accept(ben) == chat.id
    assert centre.transcript(chat.id) == [("customer", "Hello"), ("agent", "I am passing you on.")]
