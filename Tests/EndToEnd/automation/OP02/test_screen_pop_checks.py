"""The agent's side of OP02: the record opens in the CRM that embeds the desktop, or from the desktop itself."""

from playwright.sync_api import expect

from support.browser import assert_accessible
from support.crm_host import DENY_STORAGE, CrmHost
from support.desktop_page import DesktopPage
from support.flow_runs import Caller, Chatter, crm_flow, new_phone
from support.scripts import create_pop, create_script, field, page, text
from support.waiting import until


def test_OP02_check_1_a_known_caller_is_greeted_by_name_and_the_record_opens(centre, people, crm):
    gold, standard, skill = (
        centre.queue("Priority", alertSeconds={"voice": 600}),
        centre.queue(),
        centre.skill("Retention"),
    )
    crm.add_contact("Grace Hopper", phone=new_phone())
    ada = crm.add_contact("Ada Lovelace", phone=new_phone(), level="Gold", skills=[skill])
    create_pop(centre, crm.origin, gold)
    host = CrmHost(centre, crm, people.anonymous())
    host.page.add_init_script(DENY_STORAGE)
    host.open().sign_in(centre.agent("Ann Lee", gold, skills=[{"skill": skill, "proficiency": 3}])).go_on_queue()

    caller = Caller(centre, crm_flow(centre, crm.find_action(), gold, standard), standard, ada)

    assert host.event("offer")["details"] == [{"label": "Level", "value": "Gold"}]
    assert caller.heard() == ["Hello Ada Lovelace."]
    offer = host.desktop.get_by_role("article")
    for shown in ["Priority", "Retention", "Gold"]:
        expect(offer).to_contain_text(shown)
    assert_accessible(host.page.frame("desktop"))
    with host.page.expect_request("**/accept") as accepting:
        offer.get_by_role("button", name="Accept").click()
    assert "cookie" not in accepting.value.all_headers()
    expect(host.record.get_by_role("heading")).to_have_text("Ada Lovelace")
    expect(host.desktop.get_by_role("log")).to_contain_text("Hello Ada Lovelace.")


def test_OP02_check_6_two_matches_stay_unidentified_until_the_agent_chooses(centre, people, crm):
    gold, standard = centre.queue("Priority"), centre.queue()
    _, kim = (crm.add_contact(name, email=centre.email("walker"), level="Gold") for name in ["Jo Walker", "Kim Walker"])
    create_pop(centre, crm.origin, standard, openOnAccept=True)
    create_script(
        centre, page("start", field("order"), text("Record {{attributes.crmId}} {{fields.order}}")), queues=[standard]
    )
    agent = centre.agent("Ann Lee", standard)
    desktop = DesktopPage(people.signed_in(agent)).go_on_queue()
    screen, link = desktop.page, desktop.page.get_by_role("link", name="Open CRM record")

    customer = Chatter(centre, crm_flow(centre, crm.find_action(), gold, standard), standard, kim)

    assert (customer.ended()["queue"], customer.heard()) == (standard, ["Hello."])
    expect(desktop.offer()).to_contain_text("2 contacts match")
    desktop.accept_offer()
    choices = screen.get_by_role("region", name="2 contacts match").get_by_role("button")
    expect(choices).to_contain_text(["Jo Walker", "Kim Walker"])
    expect(link).to_have_count(0)
    assert_accessible(screen)
    with screen.context.expect_page() as record:
        choices.last.click()
    expect(record.value.get_by_role("heading")).to_have_text("Kim Walker")
    expect(link).to_have_attribute("href", kim["url"])
    screen.get_by_label("Order").fill("FW-1")
    expect(screen.get_by_text(f"Record {kim['id']} FW-1")).to_be_visible()

    interaction = f"/reports/interactions/{customer.conversation}"
    until(lambda: agent.api.request("GET", interaction).is_success, "the chat to be reported")
    screen.goto(interaction)
    data = screen.locator("section", has=screen.get_by_role("heading", name="Participant data"))
    expect(data.get_by_role("definition")).to_contain_text([kim["id"], "FW-1"])
