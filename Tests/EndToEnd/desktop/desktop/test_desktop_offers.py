"""Presence, offers and media other than chat."""

import re

from playwright.sync_api import expect

from support.task_pages import TaskForm
from support.waiting import until, until_equal

# Records notifications and tones, and makes the page believe that the agent is in another window.
RECORD_ALERTS = """() => {
  window.alerts = { notifications: [], tones: 0 };
  document.hasFocus = () => false;
  window.Notification = class {
    static permission = "granted";
    constructor(title, { body }) { alerts.notifications.push(`${title} | ${body}`); }
    close() {}
  };
  const start = OscillatorNode.prototype.start;
  OscillatorNode.prototype.start = function (time) { alerts.tones++; start.call(this, time); };
}"""


def test_an_offer_rings_with_its_context_on_another_page_and_is_accepted_by_keyboard(desk):
    email = desk.gold_customer()
    desk.page.goto("/gallery")
    desk.page.get_by_role("heading", level=1).click()
    desk.page.evaluate(RECORD_ALERTS)
    _, conversation = desk.ring("Where is my tent?", email=email)

    offer = desk.ui.offer()
    for text in ["Incoming chat", "Zoe Park", "Help · Support", "Where is my tent?", "Gold", "Returns are free"]:
        expect(offer).to_contain_text(text)
    expect(offer.get_by_role("timer")).to_have_text(re.compile(r"^9:\d\d$"))
    notification = "Incoming chat: Zoe Park | Where is my tent?"
    until(lambda: notification in desk.page.evaluate("alerts.notifications"), "the notification")
    assert desk.page.evaluate("alerts.tones") > 0
    offer.get_by_role("button", name="Why me?").click()
    expect(offer.get_by_role("list")).to_contain_text("It came to Support")

    desk.page.keyboard.press("Alt+a")
    expect(desk.page).to_have_url(re.compile(f"/desktop/{conversation}$"))
    expect(desk.ui.composer).to_be_focused()


def test_presence_queues_declining_and_the_way_back_from_not_responding(open_desk):
    desk = open_desk(declineAction="notResponding")

    def status():
        agent = desk.agent.api.get(f"/agents/{desk.agent.id}")
        return agent["presence"], agent["routingStatus"]

    desk.ring()
    desk.ui.decline_offer()
    expect(desk.ui.not_responding).to_contain_text("You get no new offers")
    expect(desk.page.get_by_role("list", name="My queues")).to_have_text(re.compile(r"Support\s*1 waiting"))
    desk.ui.return_to_queue()
    assert status() == ("available", "idle")

    desk.ui.set_presence("Break")
    expect(desk.ui.on_queue).not_to_be_checked()
    assert status() == ("break", "offQueue")
    desk.page.keyboard.press("Alt+q")
    expect(desk.ui.on_queue).to_be_checked()


def test_auto_answered_work_opens_without_an_offer_to_accept(open_desk):
    desk = open_desk(autoAnswer=True)
    visitor, _ = desk.ring("Anybody there?")
    desk.ui.expect_messages(["Anybody there?"])
    expect(desk.ui.offers).to_have_count(0)
    desk.ui.send("Yes.")
    until_equal(visitor.texts, ["Anybody there?", "Yes."])


def test_calls_callbacks_work_items_and_email_are_handled(open_desk, centre):
    desk = open_desk(callback={"enabled": True})

    def take(path, body, about):
        conversation = centre.integration.post(path, {"queue": desk.queue, **body})["id"]
        assert desk.ui.accept_offer(about) == conversation
        return conversation

    def finish(conversation, end=desk.ui.end):
        end()
        centre.wait_for_state(conversation, "ended")
        desk.ui.act("Close")
        expect(desk.ui.work).to_have_count(0)

    call = take("/conversations", {"mediaType": "voice"}, "Incoming call")
    expect(desk.ui.conversation.get_by_role("tab")).to_have_text(["Internal note"])
    finish(call)

    callback = take("/callbacks", {"number": "+442071234567"}, "+442071234567")
    desk.ui.act("Customer reached")
    expect(desk.ui.state).to_have_text("Active")
    finish(callback)

    item = take("/workitems", {"name": "Check refund 77"}, "Check refund 77")
    finish(item, TaskForm(desk.ui.page).complete)

    mail = take("/conversations", {"mediaType": "email", "attributes": {"subject": "Invoice"}}, "Invoice")
    desk.ui.composer.press_sequentially("Hi,\nbye")
    desk.ui.composer.press("Control+Enter")
    until_equal(lambda: centre.transcript(mail), [("agent", "Hi,\nbye")])
