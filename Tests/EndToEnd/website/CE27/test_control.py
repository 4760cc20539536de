"""CE27, co-browse: the agent uses the page only with the customer's permission."""

from playwright.sync_api import expect

from support.cobrowse_pages import connect
from support.waiting import until_equal


def assert_agent_has_no_effect(pair, town=""):
    """The agent types and clicks in the desktop, and then sends the same past it."""
    agent, page = pair.agent, pair.customer.page
    used = pair.customer.used()
    agent.type(agent.copy.get_by_label("Town"), "Oslo")
    agent.click(agent.copy.get_by_label("Gift wrap"))
    agent.click(agent.copy.get_by_role("button", name="Check address"))
    assert pair.command("input", node=pair.node("input"), value="Oslo") == 403
    assert pair.command("click", node=pair.node("#check")) == 403

    check = page.get_by_role("button", name="Check address").bounding_box()
    expect(pair.customer.highlight).to_have_attribute("width", str(check["width"] + 8).removesuffix(".0"))
    for side in (page, agent.copy):
        expect(side.get_by_label("Town")).to_have_value(town)
        expect(side.get_by_label("Gift wrap")).not_to_be_checked()
    assert pair.customer.used() == used


def test_CE27_check_3_clicks_and_typing_change_nothing_while_read_only(centre, people):
    pair = connect(centre, people).share()

    expect(pair.agent.pane).to_contain_text("View only")
    assert_agent_has_no_effect(pair)


def test_CE27_check_4_the_agent_fills_a_form_only_after_an_accepted_request(centre, people):
    pair = connect(centre, people).share()
    agent, page = pair.agent, pair.customer.page

    agent.press("Request control")
    expect(agent.pane).to_contain_text("Waiting for permission")
    pair.customer.press("Deny")
    expect(agent.page.get_by_text("The customer has not given you control.")).to_be_visible()
    assert_agent_has_no_effect(pair)

    pair.give_control()
    agent.type(agent.copy.get_by_label("Town"), "Bergen")
    agent.page.keyboard.press("Tab")
    agent.page.keyboard.press("ArrowDown")
    agent.click(agent.copy.get_by_label("Gift wrap"))
    agent.click(agent.copy.get_by_role("button", name="Pay now"))

    until_equal(lambda: pair.customer.used()[-1:], ["submit"])
    for side in (page, agent.copy):
        expect(side.get_by_label("Town")).to_have_value("Bergen")
        expect(side.get_by_role("combobox")).to_have_value("Express")
        expect(side.get_by_label("Gift wrap")).to_be_checked()


def test_CE27_check_5_after_the_customer_takes_control_back_the_next_input_has_no_effect(centre, people):
    pair = connect(centre, people).share().give_control()
    agent, page = pair.agent, pair.customer.page
    agent.type(agent.copy.get_by_label("Town"), "Bergen")
    expect(page.get_by_label("Town")).to_have_value("Bergen")
    # The server does not learn of it yet, so only the customer's browser can refuse the next input.
    page.route("**/cobrowse/control", lambda route: route.abort())

    pair.customer.press("Take back control")
    assert pair.command("input", node=pair.node("input"), value="Oslo") == 204

    pair.wait_for_commands()
    expect(page.get_by_label("Town")).to_have_value("Bergen")
    page.unroute("**/cobrowse/control")
    expect(agent.page.get_by_text("The customer has taken back control.")).to_be_visible()
    assert_agent_has_no_effect(pair, town="Bergen")


def test_CE27_check_7_a_blocked_submit_control_cannot_be_triggered(centre, people):
    pair = connect(centre, people, rules={"blockedControls": ["#pay"]}).share().give_control()
    agent = pair.agent

    agent.click(agent.copy.get_by_role("button", name="Pay now"))
    expect(agent.page.get_by_text("Only the customer can use this part of the page.")).to_be_visible()
    agent.type(agent.copy.get_by_label("Town"), "Bergen\n")
    expect(pair.customer.page.get_by_label("Town")).to_have_value("Bergen")
    for target in ("#pay", "b", "#order", "#check"):
        assert pair.command("click", node=pair.node(target)) == 204

    until_equal(pair.customer.used, ["click ", "click Check address"])
    pair.customer.page.get_by_role("button", name="Pay now").click()
    assert pair.customer.used()[-1] == "submit"
