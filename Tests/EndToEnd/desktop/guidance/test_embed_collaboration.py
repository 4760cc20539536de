"""Co-browse, team chat and mentions in an embedded desktop, which has a token and no cookie."""

import pytest
from playwright.sync_api import expect

from support.browser import assert_accessible
from support.cobrowse_pages import CustomerSide, open_shop
from support.crm_host import CrmHost
from support.desktop_page import choose_more
from support.images import png
from support.team import TeamChat
from support.team_page import TeamPage
from support.waiting import until_equal
from support.widget_page import WidgetPage


@pytest.fixture
def chat(centre, people, crm):
    """An agent, their CRM and the customer's page, in an accepted chat."""
    queue = centre.queue()
    agent = centre.agent("Ann Lee", queue)
    host = CrmHost(centre, crm, people.anonymous()).open().sign_in(agent).go_on_queue()
    shop = open_shop(people, centre.deployment(queue, coBrowse={}))
    WidgetPage(shop).start().send("I am stuck at the checkout")
    host.desktop.get_by_role("button", name="Accept").click()
    return agent, host, shop


def test_the_agent_sees_the_customers_page(chat):
    _, host, shop = chat

    choose_more(host.desktop, "Start co-browsing")
    CustomerSide(shop).press("Start sharing")
    shop.get_by_label("Town").fill("Keswick")

    copy = host.desktop.get_by_role("region", name="Co-browse").frame_locator("iframe")
    expect(copy.locator("input").first).to_have_value("Keswick")

    def width(page):
        return round(page.locator("h1").bounding_box()["width"])

    assert width(copy) < width(shop) / 2
    host.desktop.get_by_role("button", name="Actual size").click()
    until_equal(lambda: width(copy), width(shop))
    before = copy.locator("h1").bounding_box()
    host.page.mouse.move(before["x"] + 20, before["y"] + 20)
    host.page.mouse.wheel(100, 0)
    until_equal(lambda: copy.locator("h1").bounding_box()["x"], before["x"] - 100)


def test_the_agent_sends_a_colleague_a_picture_and_gets_a_reply(centre, chat):
    agent, host, _ = chat
    ben = centre.user("Ben Ito", ["businessUser"])
    pane = TeamPage(host.page, host.desktop.get_by_role("dialog", name="Ask a colleague"))

    choose_more(host.desktop, "Ask a colleague")
    pane.pick("Ben Ito")
    pane.root.locator("input[type=file]").set_input_files({"name": "a.png", "mimeType": "image/png", "buffer": png(9)})
    pane.composer.fill("Is this our jacket?")
    pane.press("Send")
    expect(pane.log.get_by_role("img")).to_have_js_property("naturalWidth", 8)
    TeamChat(ben, agent).send(ben, "It is")

    expect(pane.texts).to_have_text(["Is this our jacket?", "It is"])


def test_a_mention_reaches_the_agent_who_reads_the_conversation_and_answers(centre, people, crm):
    other, sam = centre.chat("Is VAT refunded on the lamp?"), centre.agent("Sam Rivera", centre.queue())
    other.add_note("@Sam Rivera, do you know?")
    host = CrmHost(centre, crm, people.anonymous()).open().sign_in(sam)
    unread = host.desktop.get_by_role("button", name="Mentions, 1 unread")
    expect(unread).to_be_visible()

    other.add_note("@Sam Rivera, it is urgent")
    expect(host.desktop.get_by_role("region", name="Notifications")).to_contain_text("Ann Lee mentioned you")
    unread.click()
    assert_accessible(host.page.frame("desktop"))
    host.desktop.get_by_role("button", name="Ann Lee mentioned you").click()

    dialog = host.desktop.get_by_role("dialog", name="Customer conversation")
    expect(dialog).to_contain_text("Is VAT refunded on the lamp?")
    dialog.get_by_role("textbox", name="Internal note").fill("Yes, it is")
    dialog.get_by_role("textbox", name="Internal note").press("Enter")
    until_equal(lambda: other.agent.api.get(f"{other.path}/notes")["items"][-1]["text"], "Yes, it is")
    dialog.get_by_role("button", name="Close").click()
    expect(host.desktop.get_by_role("button", name="Mentions, 0 unread")).to_be_visible()
