"""CE27, co-browse: consent, the copy, masking and the end."""

import pytest
from playwright.sync_api import expect

from support.api import refused
from support.cobrowse_pages import CHECKOUT, Traffic, connect
from support.waiting import until, until_equal
from support.widget_page import WidgetPage


@pytest.mark.main_path
def test_CE27_check_1_the_agents_view_equals_the_customers_page(centre, people):
    pair = connect(centre, people).share()
    page, copy = pair.customer.page, pair.agent.copy

    assert copy.locator("body").inner_text() == page.locator("body").inner_text()
    expect(pair.customer.bar).to_contain_text("Ann Lee can see this page")

    page.get_by_label("Town").fill("Bergen")
    page.evaluate("document.querySelector('main').append('Only two are left')")
    expect(copy.get_by_label("Town")).to_have_value("Bergen")
    until_equal(copy.locator("body").inner_text, page.locator("body").inner_text())


def test_CE27_check_6_a_masked_value_is_nowhere_in_the_network_traffic(centre, people):
    fields = """<p class="account">Account SecretAccount</p><label>Voucher <input data-tandem-mask></label>
    <label>Password <input type="password"></label><label>Card <input autocomplete="cc-number"></label>"""
    traffic = Traffic()
    pair = connect(centre, people, CHECKOUT + fields, rules={"maskedElements": [".account"]}, traffic=traffic)
    page, copy = pair.customer.page, pair.agent.copy
    page.get_by_label("Voucher").fill("SecretVoucher")
    pair.share()

    page.get_by_label("Password").press_sequentially("SecretWord")
    page.get_by_label("Card").press_sequentially("5555 5555 5555 4444")
    page.get_by_label("Town").fill("Bergen")
    page.get_by_text("Alder rain jacket").hover()

    expect(copy.get_by_label("Town")).to_have_value("Bergen")
    expect(copy.locator("[data-tandem-cover=masked]")).to_have_count(4)
    expect(pair.agent.pane.locator(".pointer")).to_be_visible()
    text = traffic.text()
    assert text.count("Bergen") >= 2 and "cobrowsePointer" in text and '"type":"pointer"' in text
    for secret in ("Secret", "5555 5", "555555555555"):
        assert secret not in text + copy.locator("html").inner_html()


def test_CE27_check_9_a_transfer_ends_the_session(centre, people):
    pair = connect(centre, people).share()
    path = f"/cobrowse-sessions/{pair.session['id']}"
    billing = centre.queue("Billing")
    bob = centre.agent("Bob", billing)
    centre.connect(bob)
    bob.go_on_queue()

    pair.desktop.hand_over("Transfer", "Billing")

    expect(pair.customer.bar).to_contain_text("Sharing has ended")
    expect(pair.agent.pane).to_have_count(0)
    assert pair.session["endReason"] == "transferred"
    assert centre.accept(bob) == pair.conversation
    refused(pair.user.api.request("GET", f"{path}/frames"), 409, "cobrowse-not-active")
    refused(bob.api.request("GET", f"{path}/frames"), 404)


def test_CE27_check_10_nothing_is_shown_without_consent(centre, people):
    pair = connect(centre, people)
    traffic = Traffic(pair.customer.page, pair.agent.page)

    pair.agent.start()

    expect(pair.customer.dialog).to_contain_text("Ann Lee asks to see this page")
    expect(pair.desktop.conversation).to_contain_text("Waiting for the customer to agree")
    frames = f"/cobrowse-sessions/{pair.session['id']}/frames"
    refused(pair.user.api.request("GET", frames), 409, "cobrowse-not-active")

    pair.customer.press("No, thanks")

    expect(pair.desktop.conversation).to_contain_text("The customer has declined")
    expect(pair.agent.pane).to_have_count(0)
    expect(pair.customer.root).to_have_count(0)
    refused(pair.user.api.request("GET", frames), 409, "cobrowse-not-active")
    assert "Alder rain jacket" not in traffic.text()


def test_CE27_check_11_the_timeline_shows_start_end_and_reason(centre, people):
    pair = connect(centre, people).share()
    pair.customer.press("Stop sharing")
    expect(pair.desktop.conversation).to_contain_text("The customer has stopped sharing")
    WidgetPage(pair.customer.page).end()
    supervisor, path = centre.user("Sue", ["supervisor"]), f"/reports/interactions/{pair.conversation}"
    until(lambda: '"ended"' in (text := supervisor.api.request("GET", path).text) and "Co-browse" in text, "its facts")

    timeline = people.signed_in(supervisor, path).get_by_role("list", name="Timeline")

    entries = timeline.get_by_role("listitem").filter(has_text="co-browse")
    texts = ["Ann Lee asked to co-browse", "Co-browse started", "Co-browse ended: the customer stopped it"]
    expect(entries.locator("p")).to_have_text(texts)
    times = [entry.get_attribute("datetime") for entry in entries.locator("time").all()]
    assert times[1:] == [pair.session["startedAt"], pair.session["endedAt"]]
