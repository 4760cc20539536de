"""CE27, co-browse: the key of a call, and the idle timeouts."""

import pytest
from playwright.sync_api import expect

from support.browser_chat import go_on_queue
from support.cobrowse import voice_queue
from support.cobrowse_pages import AgentSide, CustomerSide, Pair, connect, open_shop
from support.widget_page import WidgetPage

pytestmark = pytest.mark.moves_clock

WRONG = "The code is wrong, has expired or was already used."


def visitor_with_code(people, deployment):
    page = open_shop(people, deployment)
    WidgetPage(page).open().panel.get_by_role("button", name="Share this page with a code").click()
    return CustomerSide(page)


def connect_call(centre, people):
    queue = voice_queue(centre)
    user, deployment = centre.agent("Ann Lee", queue), centre.deployment(centre.queue(), coBrowse={})
    desktop = go_on_queue(people, user)
    centre.admin.post("/conversations", {"mediaType": "voice", "queue": queue})
    conversation = desktop.accept_offer()
    return Pair(conversation, user, desktop, AgentSide(desktop.page), visitor_with_code(people, deployment), deployment)


def test_CE27_check_2_only_the_right_key_starts_a_session_and_only_one(stack, centre, people):
    pair = connect_call(centre, people)
    agent, customer = pair.agent, pair.customer
    agent.start()
    first = agent.key.inner_text()

    customer.enter_key("000 000")
    expect(customer.dialog.get_by_role("alert")).to_have_text(WRONG)
    assert pair.session["state"] == "requested"

    stack.advance(minutes=5)
    expect(pair.desktop.conversation).to_contain_text("The request to co-browse has expired.")
    with customer.page.expect_response("**/cobrowse-keys") as answer:
        customer.enter_key(first)
    assert answer.value.status == 404 and "startedAt" not in pair.session

    agent.start()
    second = agent.key.inner_text()
    customer.enter_key(second)
    expect(agent.copy.get_by_text("Alder rain jacket")).to_be_visible()
    session = pair.session["id"]

    other = visitor_with_code(people, pair.deployment)
    other.enter_key(second)
    expect(other.dialog.get_by_role("alert")).to_have_text(WRONG)
    expect(other.bar).to_have_count(0)
    assert (pair.session["id"], pair.session["state"]) == (session, "active")


@pytest.mark.parametrize(("mode", "minutes"), [("messaging", 2), ("chat", 15)])
def test_CE27_check_8_an_idle_session_ends_and_the_conversation_continues(stack, centre, people, mode, minutes):
    pair = connect(centre, people, mode=mode, idleSeconds=3600).share()

    stack.advance(minutes=minutes - 1)
    assert pair.session["state"] == "active"
    stack.advance(minutes=1)

    expect(pair.customer.bar).to_contain_text("Sharing has ended because nothing happened")
    expect(pair.desktop.conversation).to_contain_text("Co-browsing has ended because there was no activity.")
    expect(pair.agent.pane).to_have_count(0)
    pair.desktop.send("Are you still there?")
    WidgetPage(pair.customer.page).expect_messages(["Are you still there?"], "agent")


def test_CE27_check_8_the_session_of_a_call_stays_open(stack, centre, people):
    pair = connect_call(centre, people)
    pair.agent.start()
    pair.customer.enter_key(pair.agent.key.inner_text())
    expect(pair.agent.copy.get_by_text("Alder rain jacket")).to_be_visible()

    stack.advance(minutes=16)

    assert pair.session["state"] == "active"
    pair.wait_for_copy()
