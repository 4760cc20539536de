"""Co-browse during a real call."""

import pytest
from playwright.sync_api import expect

from support.cobrowse_pages import AgentSide, CustomerSide, open_shop

pytestmark = pytest.mark.voice


def test_a_caller_shares_a_page_from_the_sites_own_button_until_the_call_ends(centre, people, calls):
    deployment, queue = centre.deployment(centre.queue("Chats"), coBrowse={}), calls.queue()
    ann = calls.agent("Ann", queue)
    call, conversation = calls.connect(calls.number(queue=queue), ann)
    agent = AgentSide(people.signed_in(ann.user, f"/desktop/{conversation}"))
    customer = CustomerSide(open_shop(people, deployment))

    agent.start()
    customer.page.evaluate("void (window.tandemChatReady ??= []).push((chat) => chat.coBrowse())")
    customer.enter_key(agent.key.inner_text())
    expect(agent.copy.get_by_text("Alder rain jacket")).to_be_visible()

    call.hang_up()

    expect(customer.bar).to_contain_text("Sharing has ended")
    expect(agent.pane).to_have_count(0)
