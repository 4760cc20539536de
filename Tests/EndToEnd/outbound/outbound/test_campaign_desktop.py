"""A campaign's previews, calls and replies in the agent's desktop."""

import pytest
from playwright.sync_api import expect

from support.browser import assert_accessible
from support.desktop_page import DesktopPage
from support.dialer import Dialer
from support.notifications import Notification
from support.phone_page import agent_with_browser_phone, browser_that_plays
from support.telephony.tones import Tone

pytestmark = pytest.mark.voice
browser = browser_that_plays(Tone.AGENT)


@pytest.fixture
def dialer(calls, outbound):
    dialer = Dialer(calls, outbound)
    dialer.response = 200
    return dialer


@pytest.fixture
def desktop(centre, people, dialer):
    return agent_with_browser_phone(people, centre.agent("Ann", dialer.queue))


def contacts(dialer, *names):
    return [{"name": name, "phone": dialer.calls.outside_number(), "plan": "Summit"} for name in names]


def panel(desktop):
    return desktop.page.get_by_role("region", name="Campaign", exact=True)


def press(desktop, name):
    desktop.conversation.get_by_role("button", name=name, exact=True).click()


def confirm(desktop, name):
    press(desktop, name)
    desktop.page.get_by_role("dialog").get_by_role("button", name=name).click()


def test_an_agent_skips_one_preview_and_calls_the_next(dialer, desktop):
    maya, tom = contacts(dialer, "Maya", "Tom")
    campaign = dialer.campaign([maya, tom], "preview", {"previewSeconds": 600}).start()
    expect(panel(desktop)).to_contain_text("Campaign: Renewals")
    expect(panel(desktop).get_by_role("definition")).to_have_text(list(maya.values()))
    expect(desktop.conversation.get_by_role("timer", name="Time until the call")).to_be_visible()
    expect(desktop.details).not_to_contain_text("Campaign")
    assert_accessible(desktop.page)

    press(desktop, "Skip")
    expect(panel(desktop)).to_contain_text("Tom")
    expect(desktop.work).to_have_count(1)
    press(desktop, "Call")

    desktop.expect_call("Connected")
    expect(desktop.conversation.get_by_role("button", name="Skip")).to_have_count(0)
    assert dialer.dialled() == [tom["phone"]]
    dialer.call_to(tom["phone"]).hang_up()
    campaign.wait_results(declined=1, live=1)


def test_a_preview_of_a_contact_who_was_made_uncallable_is_not_dialled(dialer, desktop):
    dialer.campaign(contacts(dialer, "Maya"), "preview").start()
    confirm(desktop, "Make uncallable")
    expect(panel(desktop).get_by_text("Uncallable", exact=True)).to_be_visible()

    press(desktop, "Call")

    expect(desktop.toasts).to_contain_text("uncallable")
    expect(desktop.conversation.get_by_role("button", name="Skip")).to_have_count(0)
    assert dialer.dialled() == []


def test_a_progressive_call_connects_by_itself_and_comes_on_screen(dialer, desktop, outbound):
    [maya] = contacts(dialer, "Maya")
    opt_outs = outbound.do_not_contact("Opt-outs")
    desktop.page.get_by_role("link", name="Reports").click()
    dialer.campaign([maya], "progressive", optOutList=opt_outs).start()

    desktop.expect_talk(dialer.call_to(maya["phone"]))

    expect(desktop.conversation.get_by_role("heading", name="Maya")).to_be_visible()
    expect(desktop.offers).to_have_count(0)
    confirm(desktop, "Do not contact")
    expect(panel(desktop)).to_contain_text("Will not be contacted")
    assert outbound.entries(opt_outs) == [maya["phone"]]
    assert_accessible(desktop.page)


def test_a_reply_names_the_campaign_or_the_api_message_that_it_answers(centre, people, outbound, smsc):
    queue = centre.queue("Messages")
    smsc.connect(queue)
    desktop = DesktopPage(people.signed_in(centre.agent("Ann", queue))).go_on_queue()
    maya, tom = smsc.new_customer(), smsc.new_customer()
    contact_list = outbound.contact_list([{"name": "Maya", "phone": maya}])
    outbound.messaging(contact_list, smsc, "Hi {{name}}").start().wait_complete()
    Notification(smsc, tom, tag="parcel", attributes={"order": "A-1042"}).expect_accepted()

    smsc.write(maya, "Thanks")
    desktop.accept_offer()
    expect(panel(desktop)).to_contain_text("Reply to the campaign: Reminders")
    assert_accessible(desktop.page)

    smsc.write(tom, "When?")
    desktop.accept_offer()
    expect(panel(desktop)).to_contain_text("sent by the API")
    expect(panel(desktop)).to_contain_text("parcel")
    expect(desktop.details).to_contain_text("A-1042")
    expect(desktop.details).not_to_contain_text("Notification")
