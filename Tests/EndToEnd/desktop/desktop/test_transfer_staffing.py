"""The staffing of the queues to which an agent can transfer."""

from playwright.sync_api import expect

from support.browser import assert_accessible
from support.desktop_page import DesktopPage
from support.report_work import arrive, working_agent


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
    nobody = "No suitable agent on queue"
    expect(queues).to_contain_text(["Sales1 agent on queue", f"Accounts{nobody}", nobody])
    assert_accessible(desktop.page)

    queues.filter(has_text="Accounts").click()
    expect(dialog).to_contain_text("No other suitable agent of Accounts is on queue.")


def test_only_agents_who_could_take_the_conversation_count(centre):
    tax = centre.skill("Tax")
    skills = [{"skill": tax}]
    rings = [{"waitSeconds": 600, "dropSkills": [tax]}, {"waitSeconds": 600}]
    own, skilled, unskilled, phone = (centre.queue(name) for name in ("Own", "Skilled", "Unskilled", "Phone"))
    relaxed = centre.queue("Relaxed", routing={"then": "bullseye", "rings": rings})
    ann = working_agent(centre, "Ann", own, skills=skills)
    working_agent(centre, "Ben", skilled, skills=skills)
    working_agent(centre, "Cem", unskilled)
    working_agent(centre, "Dora", relaxed)
    working_agent(centre, "Eva", phone, skills=skills, utilization={"media": {"chat": {"maximum": 0}}})
    chat = arrive(centre, own, skills=skills)
    assert centre.accept(ann) == chat

    targets = ann.api.get(f"/conversations/{chat}/transfer-targets")["queues"]

    counts = {each["id"]: each["agentsOnQueue"] for each in targets}
    assert counts == {own: 0, skilled: 1, unskilled: 0, relaxed: 1, phone: 0}
