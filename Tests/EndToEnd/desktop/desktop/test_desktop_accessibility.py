"""axe on the desktop's screens in both themes, and the desktop at phone width."""

import pytest
from playwright.sync_api import expect

from support.browser import PHONE, assert_accessible


@pytest.mark.parametrize("theme", ["light", "dark"])
def test_the_desktop_is_accessible(open_desk, centre, theme):
    desk = open_desk(page_options={"color_scheme": theme}, wrapUpCodes=[centre.wrap_up_code("Solved")])
    centre.standard_response("Greeting", "Hello!", shortcut="hi")
    desk.chat("See https://shop.example/help", email=desk.gold_customer())
    desk.ui.send("One moment.")
    desk.ui.write("Internal note", "Checking the order.")
    desk.ring("Another question", name="Max Ito")
    expect(desk.ui.offer()).to_contain_text("Another question")
    expect(desk.ui.details).to_contain_text("FW-1042")
    expect(desk.ui.search_responses("Greeting")).to_have_text(["Greeting"])
    assert_accessible(desk.page)

    desk.ui.act("Transfer")
    expect(desk.page.get_by_role("option")).to_have_count(1)
    assert_accessible(desk.page)

    desk.page.keyboard.press("Escape")
    desk.ui.end()
    desk.ui.wrap_up_form.get_by_role("radio").check()
    assert_accessible(desk.page)


def test_a_phone_shows_one_pane_at_a_time(open_desk):
    desk = open_desk(page_options={"viewport": PHONE})
    desk.chat("A" * 200, email=desk.gold_customer())
    expect(desk.ui.work).to_have_count(0)
    desk.ui.send("Hello Zoe")
    expect(desk.ui.conversation.get_by_role("button", name="End", exact=True)).to_be_in_viewport(ratio=1)
    expect(desk.ui.texts("customer")).to_be_in_viewport(ratio=1)
    assert_accessible(desk.page)

    desk.ui.act("Customer details")
    expect(desk.ui.details).to_contain_text("Leeds")
    desk.page.keyboard.press("Escape")
    desk.ui.act("Back to my work")
    expect(desk.ui.work).to_contain_text("You: Hello Zoe")
