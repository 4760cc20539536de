"""Masked content leaves the customer's browser in no form, and blocked controls resist every way around them."""

import pytest
from playwright.sync_api import expect

from support.cobrowse_pages import CHECKOUT, Traffic, connect

SECRETS = """
<div class="private Secret1" id="Secret2" title="Secret3" aria-label="Secret4" data-x="Secret5">
  <span id="moved">Secret6</span><a href="/Secret7">link</a><img alt="Secret8" src="data:,Secret9"></div>
<p class="private" id="unmasked">Secret10</p><div id="open"></div><div id="host"><i>Secret11</i></div>
<select><option>Visible</option><option data-tandem-mask selected>Secret12</option></select>
<input type="hidden" value="Secret13"><!-- Secret14 --><meta name="token" content="Secret15">
<script type="application/json">"Secret16"</script><a href="?token=Secret17#Secret18">Next</a>
<div data-session="Secret19.is.a.token">Paid with 4242 4242 4242 4242</div>
<input name="cardNumber" value="Secret20"><input autocomplete="one-time-code" value="Secret21">
<textarea data-tandem-mask>Secret22</textarea>
<input type="password" id="early"><input type="password" id="late"><label>Remarks <input id="remarks"></label>
"""
CHANGES = """() => {
  const [open, host, late] = ["open", "host", "late"].map((id) => document.getElementById(id));
  open.append(document.getElementById("moved"));
  document.getElementById("unmasked").className = "";
  const brief = Object.assign(document.createElement("b"), { textContent: "Secret25" });
  document.querySelector(".private").append(brief);
  open.append(brief);
  late.type = "text";
  const twin = Object.assign(document.createElement("input"), { id: "late", value: late.value });
  open.append(twin, Object.assign(document.createElement("p"), { className: "private", textContent: "Secret26" }));
}"""
SLOT = """() => document.getElementById("host").attachShadow({ mode: "open" }).innerHTML =
  "<u>In the shadow</u><p class='private'>Secret27<slot></slot></p>" """


def test_masked_content_leaks_through_no_attribute_move_or_change(centre, people):
    pair = connect(centre, people, SECRETS, "?key=Secret28#Secret29", {"maskedElements": [".private"]})
    page, copy = pair.customer.page, pair.agent.copy
    page.evaluate(SLOT)
    page.locator("#early").fill("Secret23")
    page.evaluate("document.getElementById('early').type = 'text'")
    traffic = Traffic(page, pair.agent.page)
    pair.share()

    page.locator("#late").fill("Secret24")
    page.evaluate(CHANGES)
    remarks = page.get_by_label("Remarks")
    remarks.press_sequentially("Flat 4")
    expect(copy.get_by_label("Remarks")).to_have_value("Flat •")
    remarks.blur()
    expect(copy.get_by_label("Remarks")).to_have_value("Flat 4")
    remarks.fill("5555 55")
    expect(copy.get_by_label("Remarks")).to_have_value("•••• ••")
    remarks.fill("5555 5555 5555 4444")
    remarks.blur()

    expect(copy.get_by_label("Remarks")).to_have_count(0)
    expect(copy.get_by_text("In the shadow")).to_be_visible()
    expect(copy.get_by_text("Paid with •••• •••• •••• ••••")).to_be_visible()
    text = traffic.text()
    assert "In the shadow" in text
    # The widget's own content is no part of the page.
    for secret in ("Secret", "5555 5", "4242 4", "Minimise chat", "Stop sharing"):
        assert secret not in text, text[text.index(secret) - 200 :][:400]


@pytest.mark.parametrize("rule", ["maskedElements", "blockedControls"])
def test_an_invalid_selector_shares_nothing(centre, people, rule):
    pair = connect(centre, people, rules={rule: ["p", "..card"]})
    traffic, logged = Traffic(pair.customer.page), []
    pair.customer.page.on("console", lambda message: logged.append(message.text))

    pair.agent.start()
    pair.customer.press("Start sharing")

    expect(pair.agent.pane).to_contain_text("a masking or blocking rule of this site is invalid")
    expect(pair.customer.bar).to_contain_text("The agent cannot see it.")
    assert any('"..card"' in line for line in logged)
    assert "Test shop" not in traffic.text()


def test_no_way_leads_around_a_blocked_control(centre, people, site):
    controls = f"""
    <label for="terms" id="label">Terms</label> <input type="checkbox" id="terms" data-tandem-block>
    <div data-tandem-block><button id="inner">Inner</button></div>
    <button form="order" id="second">Second</button> <button id="proxy">Proxy</button> <button id="later">Later</button>
    <input type="file" id="file"> <a id="away" href="{centre.url}/demo">Away</a>
    <a id="tab" href="/" target="_blank">Tab</a>
    <form action="{centre.url}/demo"><button id="foreign">Foreign</button></form>
    <button id="hidden" hidden>Hidden</button> <input id="fixed" readonly> <input type="password">"""
    pair = connect(centre, people, CHECKOUT + controls, rules={"blockedControls": ["#pay"]}).share().give_control()
    page = pair.customer.page
    page.evaluate("proxy.onclick = () => pay.click(); later.onclick = () => setTimeout(() => order.requestSubmit()); 0")

    for id in ("label", "terms", "inner", "second", "file", "away", "tab", "foreign", "hidden", "proxy", "later"):
        assert pair.command("click", node=pair.node(f"#{id}")) == 204
    for field in ("#fixed", "span"):
        assert pair.command("input", node=pair.node(field), value="Hello") == 204

    pair.wait_for_commands()
    pair.wait_for_copy()
    assert pair.customer.used() == ["click Proxy", "click Later"]
    assert page.url.startswith(site.origin) and len(page.context.pages) == 1
    expect(page.locator("#terms")).not_to_be_checked()
    for field in ("#fixed", "[type=password]"):
        expect(page.locator(field)).to_have_value("")
