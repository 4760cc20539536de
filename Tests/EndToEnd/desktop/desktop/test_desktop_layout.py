"""The desktop in a laptop's window: the header, the order of My work, the rail and formatting."""

import re

from playwright.sync_api import expect

from support.browser import LAPTOP, assert_accessible
from support.waiting import until

ROOMY = {"utilization": {"media": {"chat": {"maximum": 6}}}}


def test_my_work_puts_the_longest_wait_first_and_parked_work_apart(open_desk):
    desk = open_desk(page_options={"viewport": LAPTOP}, agent_fields=ROOMY)
    ui, visitors = desk.ui, {}
    for name in ("Ada", "Ben", "Cleo", "Dan", "Eva", "Finn"):
        visitors[name], _ = desk.chat(f"{name} asks", name=name)
        if name == "Ada":
            ui.act("Park")
        elif name in ("Ben", "Dan"):
            ui.send("Does this help?")
    names = ui.work.locator("strong")
    expect(names).to_have_text(["Cleo", "Eva", "Finn", "Ben", "Dan", "Ada"])

    visitors["Dan"].say("Not yet")
    ui.open("Cleo")
    ui.send("Here it is.")

    expect(names).to_have_text(["Eva", "Finn", "Dan", "Ben", "Cleo", "Ada"])
    timer = desk.page.get_by_role("timer", name="Waiting for your answer")
    expect(ui.work.filter(has=timer).locator("strong")).to_have_text(["Eva", "Finn", "Dan", "Ada"])
    expect(timer.first).to_have_text(re.compile(r"^\d+:\d\d$"))
    expect(desk.page.get_by_role("list", name="Parked")).to_contain_text("Ada")
    rail = desk.page.get_by_role("navigation", name="Main").locator("a, button")
    for each in ui.work.all() + rail.all():
        expect(each).to_be_in_viewport(ratio=0.99)
    expect(desk.page.get_by_text("0 waiting")).to_have_count(0)
    assert_accessible(desk.page)


def test_the_headers_buttons_keep_their_places_in_every_state(open_desk):
    desk = open_desk(page_options={"viewport": LAPTOP})
    desk.chat()
    buttons = desk.ui.conversation.locator("header").get_by_role("button")
    expect(buttons).to_have_text(["Transfer", "End", "More"])
    places = [button.bounding_box() for button in buttons.all()]

    for action, state in [("Hold", "On hold"), ("Resume", "Active"), ("Park", "Parked"), ("Unpark", "Active")]:
        desk.ui.act(action)
        expect(desk.ui.state).to_have_text(state)
        assert [button.bounding_box() for button in buttons.all()] == places
    desk.ui.act("More")
    expect(desk.page.get_by_role("menuitem", name="Ask a colleague")).to_be_visible()
    assert_accessible(desk.page)


def test_the_header_shows_the_name_and_every_button_at_any_width(desk):
    desk.chat(name="Maximiliane Wolfeschlegelsteinhausen-Bergerdorff", email=desk.gold_customer())
    header = desk.ui.conversation.locator("header")
    expect(header).to_contain_text("Unverified")

    for width in (320, 390, 760, 800, 1200):
        desk.page.set_viewport_size({"width": width, "height": 650})
        until(lambda: header.get_by_role("heading").bounding_box()["width"] >= 55, f"the name at {width} px")
        for name in ("Transfer", "End", "More"):
            expect(header.get_by_role("button", name=name, exact=True)).to_be_in_viewport(ratio=0.99)


def test_only_the_agents_markup_becomes_formatting(desk):
    desk.chat("Is **this** bold?")

    desk.ui.send("**Yes**, see [the guide](https://shop.example/guide):\n- one\n- <b>two</b>")

    desk.ui.expect_messages(["Is **this** bold?", "Yes, see the guide:one<b>two</b>"])
    reply = desk.ui.texts("agent")
    expect(reply.locator("strong")).to_have_text("Yes")
    expect(reply.get_by_role("link", name="the guide")).to_have_attribute("href", "https://shop.example/guide")
    expect(reply.get_by_role("listitem")).to_have_count(2)
    expect(desk.ui.work).to_contain_text("You: Yes, see the guide:")


def test_the_keyboard_reaches_each_messages_menu_and_copies_its_text(open_desk):
    desk = open_desk(page_options={"permissions": ["clipboard-read", "clipboard-write"]})
    desk.chat("FW-1042")
    desk.ui.send("Thank you")
    expect(desk.ui.log.locator("button[tabindex='0']")).to_have_count(1)

    for key in ("Shift+Tab", "Shift+Tab", "ArrowUp", "Enter", "Enter"):
        desk.page.keyboard.press(key)

    expect(desk.page.get_by_text("Copied.")).to_be_visible()
    assert desk.page.evaluate("navigator.clipboard.readText()") == "FW-1042"
