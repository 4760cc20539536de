"""The staffing of the queues to which an agent can transfer."""

from playwright.sync_api import expect

from support.browser import assert_accessible
from support.desktop_page import DesktopPage
from support.report_work import working_agent


def test_staffed_queues_come_first_and_an_unstaffed_one_has_a_warning(centre, people):
    chat, accounts, sales = centre.chat(), centre.queue("Accounts"), centre.queue("Sales")
    centre.agent("Offline Olga", accounts, sales)
    working_agent(centre, "Ben", sales)
    targets = chat.agent.api.get(f"{chat.path}/transfer-targets")["queues"]
    assert {each["id"]: each.get("agentsOnQueue") for each in targets} == {accounts: 0, chat.queue: 0, sales: 1}

    desktop = DesktopPage(people.signed_in(chat.agent, f"/desktop/{chat.id}"))
    desktop.act("Transfer")
    dialog = desktop.page.get_by_role("dialog")
    queues = dialog.get_by_role("option").filter(has_text="waiting")
    expect(queues).to_contain_text(["Sales1 agent on queue", "AccountsNo agent on queue", "No agent on queue"])
    assert_accessible(desktop.page)

    queues.filter(has_text="Accounts").click()
    expect(dialog).to_contain_text("No other agent of Accounts is on queue.")
