"""Snoozing, reopening and failed replies in the desktop."""

from datetime import datetime
from zoneinfo import ZoneInfo

from playwright.sync_api import expect

from support.browser import assert_accessible
from support.desktop_page import DesktopPage
from support.follow_ups import later, standing
from support.providers.open_messaging import OpenMessaging
from support.waiting import until_equal

ZONE = "Asia/Tokyo"

AGE_STORED_VALUES = """days => {
    for (const key of Object.keys(localStorage).filter((name) => name.startsWith("tandem.desktop.v1/"))) {
        const stored = JSON.parse(localStorage[key]);
        localStorage[key] = JSON.stringify({ ...stored, savedAt: stored.savedAt - days * 86400000 });
    }
}"""


def serve(centre, people, bridge):
    """Returns the desktop of an agent who has accepted a customer's message, the customer and the conversation."""
    queue = centre.queue()
    ann = centre.agent("Ann Lee", queue)
    page = people.signed_in(ann, timezone_id=ZONE, viewport={"width": 1366, "height": 650})
    desktop = DesktopPage(page).go_on_queue()
    bridge.connect(queue).write(customer := bridge.new_customer(), "My lamp has not arrived. Can you find it?")
    return desktop, customer, desktop.accept_offer()


def test_an_agent_snoozes_with_a_draft_lists_reschedules_and_gets_it_back(centre, people):
    with OpenMessaging(centre) as bridge:
        desktop, customer, conversation = serve(centre, people, bridge)
        page = desktop.page
        desktop.composer.fill("The depot says")

        page.keyboard.press("Alt+Z")
        dialog = page.get_by_role("dialog", name="Snooze")
        expect(dialog.get_by_role("checkbox", name="Send my reply first")).not_to_be_checked()
        assert_accessible(page)
        dialog.get_by_role("button", name="Tomorrow").click()

        expect(desktop.work).to_have_count(0)
        until = datetime.fromisoformat(centre.conversation(conversation)["followUp"]["until"])
        assert until.astimezone(ZoneInfo(ZONE)).strftime("%H:%M") == "09:00"
        snoozed = page.get_by_role("button", name="Snoozed 1")
        expect(snoozed).to_be_visible()
        page.reload()
        snoozed.click()
        page.get_by_role("list", name="Snoozed").get_by_role("link").click()
        expect(desktop.state).to_have_text("Snoozed")
        assert_accessible(page)

        desktop.act("Change time")
        dialog = page.get_by_role("dialog", name="Change time")
        dialog.get_by_label("Another time").fill("2020-01-01T09:00")
        dialog.get_by_role("button", name="Snooze", exact=True).click()
        expect(dialog).to_contain_text("must be in the future")
        dialog.get_by_role("button", name="Next week").click()
        expect(dialog).to_be_hidden()
        expect(desktop.conversation.get_by_role("status").filter(has_text="Snoozed until Mon")).to_be_visible()

        bridge.write(customer, "Any news?")

        expect(desktop.offer()).to_contain_text("Follow-up")
        expect(page.get_by_text("Nothing is snoozed.")).to_be_visible()
        desktop.accept_offer()
        expect(desktop.conversation).to_contain_text("Back from its snooze, because the customer wrote.")
        expect(desktop.composer).to_have_value("The depot says")


def test_a_draft_lasts_as_long_as_its_snooze_and_expires_once_the_conversation_has_ended(centre, people):
    with OpenMessaging(centre) as bridge:
        desktop, _, kept = serve(centre, people, bridge)
        page, until = desktop.page, later(centre.user("Sue Park", ["supervisor"]), days=80)

        def leave(conversation, draft):
            desktop.composer.fill(draft)
            centre.admin.post(f"/conversations/{conversation}/snooze", {"until": until})
            expect(desktop.work).to_have_count(0)

        leave(kept, "The depot says")
        bridge.write(bridge.new_customer(), "Where is my invoice?")
        leave(ended := desktop.accept_offer(), "Our accounts team")
        centre.admin.post(f"/conversations/{ended}/end")
        centre.wait_for_state(ended, "ended")
        assert "Our accounts team" in page.evaluate("JSON.stringify(localStorage)")

        page.evaluate(AGE_STORED_VALUES, 60)
        page.reload()

        until_equal(lambda: "Our accounts team" in page.evaluate("JSON.stringify(localStorage)"), False)
        centre.admin.post(f"/conversations/{kept}/wake")
        assert desktop.accept_offer() == kept
        expect(desktop.composer).to_have_value("The depot says")


def test_an_agent_sends_and_snoozes_wakes_ends_and_reopens(centre, people):
    with OpenMessaging(centre) as bridge:
        desktop, customer, conversation = serve(centre, people, bridge)
        page = desktop.page
        desktop.composer.fill("I will ask the depot.")
        desktop.more("Snooze")
        page.get_by_role("checkbox", name="Send my reply first").check()
        page.get_by_role("button", name="When the customer replies").click()
        until_equal(lambda: bridge.texts(customer), ["I will ask the depot."])

        page.get_by_role("button", name="Snoozed 1").click()
        page.get_by_role("list", name="Snoozed").get_by_role("link").click()
        desktop.act("Wake now")
        expect(desktop.composer).to_have_value("")
        expect(desktop.work).to_have_count(1)

        desktop.end()
        desktop.act("Reopen")
        desktop.send("It comes on Friday.")
        assert standing(centre, conversation)[::2] == ("connected", "reopened")


def test_a_failed_reply_returns_to_my_work_and_is_sent_again(centre, people):
    with OpenMessaging(centre) as bridge:
        desktop, customer, _ = serve(centre, people, bridge)
        with bridge.failing():
            desktop.send("It comes on Friday.")
            desktop.end()
            desktop.act("Close")
            expect(desktop.work).to_have_count(0)
            bridge.fault = "rejected"

            expect(desktop.work).to_have_count(1)
        banner = desktop.conversation.get_by_role("status").filter(has_text="a reply did not reach the customer")
        expect(banner).to_be_visible()
        assert_accessible(desktop.page)
        banner.get_by_role("button", name="Send again").click()

        until_equal(lambda: bridge.texts(customer), ["It comes on Friday."])
        expect(banner).to_be_hidden()
        expect(desktop.conversation.get_by_role("button", name="Send again")).to_have_count(0)


def test_parking_and_signing_out_say_that_the_work_returns_to_the_queue(centre, people):
    with OpenMessaging(centre) as bridge:
        desktop, _, _ = serve(centre, people, bridge)
        page = desktop.page
        desktop.act("Park")
        expect(desktop.conversation).to_contain_text("It stays yours until you sign out")

        page.keyboard.press("Control+K")
        page.keyboard.type("Sign out\n")

        dialog = page.get_by_role("dialog", name="Sign out with open work?")
        expect(dialog).to_contain_text("also if it is parked")
        dialog.get_by_role("button", name="Sign out anyway").click()
        expect(page.get_by_role("button", name="Sign in")).to_be_visible()
