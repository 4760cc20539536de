"""Delivery states, quick replies and cards in the widget and the desktop."""

import pytest
from playwright.sync_api import expect

from support.api import Json
from support.browser import PHONE, assert_accessible
from support.browser_chat import connect_chat
from support.processes import ROOT
from support.widget_page import WidgetPage

REPLIES = [{"label": "Show me gear", "payload": "gear"}, {"label": "Returns <b>& refunds</b>", "payload": "returns"}]


def card(title: str, **fields: Json) -> Json:
    buttons = [
        {"label": f"Order the {title.lower()}", "payload": title},
        {"label": "Details", "url": "https://shop.example/"},
    ]
    return {"title": title, "text": "In stock. Ships tomorrow.", "buttons": buttons, **fields}


@pytest.fixture
def chat(centre, people):
    queue = centre.queue()
    return connect_chat(people, centre.agent("Ann Lee", queue), centre.deployment(queue))


def test_the_agent_sees_a_reply_delivered_read_and_failed(centre, chat):
    status = chat.desktop.log.locator(".ui-delivery")
    chat.widget.minimise()
    chat.desktop.send("Are you there?")
    expect(status).to_have_text(["Delivered"])
    chat.widget.open()
    expect(status).to_have_text(["Read"])

    chat.widget.page.close()
    chat.desktop.send("Here is your label")
    chat.desktop.send("Goodbye")
    expect(status).to_have_text(["Pending"])
    centre.integration.post(f"/conversations/{chat.id}/messages/3/delivery", {"state": "failed", "reason": "Blocked"})
    expect(status).to_have_text(["Not delivered: Blocked", "Pending"])


def test_the_visitor_selects_a_quick_reply_and_a_card(centre, chat):
    widget, messages = chat.widget, f"/conversations/{chat.id}/messages"
    cards = [card(title) for title in ("Tent", "Pack", "Lantern")]
    centre.integration.post(
        messages, {"from": "system", "text": "How can we help?", "quickReplies": REPLIES, "cards": cards}
    )
    replies = widget.log.get_by_role("group", name="Suggested replies").get_by_role("button")
    expect(replies).to_have_text([reply["label"] for reply in REPLIES])
    assert_accessible(widget.page)

    widget.composer.fill("A draft")
    replies.first.press("Enter")
    expect(replies).to_have_count(0)
    expect(widget.composer).to_be_focused()
    expect(widget.composer).to_have_value("A draft")
    widget.log.get_by_role("button", name="Next card").click()
    order = widget.log.get_by_role("group", name="Pack, 2 of 3").get_by_role("button")
    expect(order).to_be_in_viewport(ratio=0.95)
    order.click()

    chat.expect_messages(["Hello", "How can we help?", "Show me gear", "Order the pack"])
    expect(chat.desktop.log.locator("[data-chosen=true] bdi")).to_have_text(["Order the pack", "Show me gear"])
    assert [item["choice"]["payload"] for item in centre.admin.get(messages, after=2)["items"]] == ["Pack", "gear"]
    assert_accessible(chat.desktop.page)
    widget.end()
    expect(order).to_be_disabled()


def test_card_images_load_on_a_phone_without_a_referrer(centre, people, site):
    queue, host, referrers = centre.queue(), site.origin.replace("http", "https"), []

    def serve(route):
        referrers.append(route.request.headers.get("referer"))
        path = ROOT / "web/src/site/demo/art" / route.request.url.rpartition("/")[2]
        route.fulfill(path=path) if path.exists() else route.fulfill(status=404)

    # The test site's policy allows no outside images.
    widget = WidgetPage(people.visitor(centre.deployment(queue), viewport=PHONE, bypass_csp=True)).start()
    widget.page.route(f"{host}/*", serve)
    widget.send("Hello")
    cards = [card(name.title(), imageUrl=f"{host}/{name}.svg", imageDescription=name) for name in ("tent", "stove")]
    centre.integration.post(
        f"/conversations/{centre.conversations(queue, 1)[0]}/messages",
        {"from": "system", "text": "Our picks", "cards": cards},
    )
    expect(widget.log.get_by_role("img", name="tent")).to_have_js_property("complete", True)
    expect(widget.log.get_by_role("img")).to_have_count(1)
    assert len(referrers) == 2 and not any(referrers)
    assert_accessible(widget.page)
