"""CE19, social media routing: subscribed agents, the panel queue and opening hours."""

from datetime import datetime, timedelta

import pytest
from playwright.sync_api import expect

from support.channels import ChannelAgent
from support.desktop_page import DesktopPage
from support.waiting import until, until_equal

pytestmark = pytest.mark.moves_clock

ALERT_SECONDS = 300
CLOSED, EMERGENCY = "We are closed, and will reply when we open.", "A storm has closed our office."


def subscribed_agent(centre, queue, facebook, *authors):
    """Returns an agent who has served the authors. A colleague has been idle for longer."""
    ann = ChannelAgent(centre, queue)
    for author in authors:
        facebook.post(author, "My tent leaks")
        ann.accept()
        if author == authors[-1]:
            ChannelAgent(centre, queue, name="Bob Ray")
        ann.end()
    until_equal(lambda: {item["address"] for item in ann.user.api.get("/social-subscriptions")["items"]}, set(authors))
    return ann.user


def set_hours(centre, queue, facebook, **line_fields):
    """Gives the page a service line that opens in half an hour."""
    now = datetime.fromisoformat(centre.admin.post("/cluster/test-clock", {"advanceSeconds": 0})["now"])
    start, end = (f"{now + timedelta(minutes=minutes):%Y-%m-%dT%H:%M}" for minutes in (30, 300))
    schedule = centre.create("schedules", "Hours", timeZone="UTC", openings=[{"start": start, "end": end}])
    line = centre.create(
        "service-lines", "Social", queue=queue, schedule=schedule, division=centre.division, **line_fields
    )
    facebook.connect(queue, {"serviceLine": line, "closedMessage": CLOSED, "emergencyMessage": EMERGENCY})


def test_CE19_check_4_the_subscribed_agent_is_asked_first(centre, people, queue, facebook, maria):
    ann = subscribed_agent(centre, queue, facebook, maria)
    desktop = DesktopPage(people.signed_in(ann))

    facebook.comment(maria, "The new one leaks too")

    expect(desktop.offer().get_by_role("button", name="Deny")).to_be_visible()
    desktop.offer().get_by_role("button", name="Show").click()
    desktop.expect_messages(["My tent leaks", "The new one leaks too"])
    [conversation] = centre.conversations(queue, 1)
    until_equal(lambda: centre.offers_made(conversation)[1:], [(ann.id, "connected")])


def test_CE19_check_5_a_denied_or_missed_item_waits_in_the_panel_queue(stack, centre, people, facebook, maria):
    queue = centre.queue(alertSeconds={"social": ALERT_SECONDS}, threadingHours={"social": 0})
    omar = facebook.new_customer()
    ann = subscribed_agent(centre, queue, facebook, maria, omar)
    desktop = DesktopPage(people.signed_in(ann))
    panel = desktop.page.get_by_role("list", name="Panel queue").get_by_role("link")

    facebook.comment(maria, "The new one leaks too")
    desktop.offer().get_by_role("button", name="Deny").click()
    expect(panel).to_contain_text(["Maria Keller"])

    facebook.customer_name = "Omar Haddad"
    facebook.comment(omar, "Any news?")
    expect(desktop.offer("Omar Haddad")).to_be_visible()
    stack.advance(ALERT_SECONDS + 1)
    expect(panel).to_have_count(2)

    assert centre.admin.get(f"/agents/{ann.id}")["routingStatus"] != "notResponding"
    for conversation in centre.conversations(queue, 4)[2:]:
        centre.wait_for_state(conversation, "parked")
        assert [agent for agent, _ in centre.offers_made(conversation)] == [ann.id]
    panel.filter(has_text="Maria Keller").click()
    desktop.expect_messages(["The new one leaks too"])
    desktop.act("Unpark")
    desktop.composer.fill("We will refund it")
    desktop.composer.press("Control+Enter")
    until_equal(lambda: facebook.texts(maria), ["We will refund it"])


def test_CE19_check_7_a_closed_account_responds_once_and_the_item_waits(stack, centre, queue, facebook, maria):
    set_hours(centre, queue, facebook)
    ann = ChannelAgent(centre, queue)

    facebook.post(maria, "My tent leaks")
    until_equal(lambda: facebook.texts(maria), [CLOSED])
    facebook.echo(facebook.sent()[0])
    facebook.comment(maria, "Hello?")

    [conversation] = centre.conversations(queue, 1)
    until_equal(lambda: [text for _, text in centre.transcript(conversation)], ["My tent leaks", CLOSED, "Hello?"])
    assert centre.offers_made(conversation) == []
    stack.advance(minutes=31)
    assert ann.accept() == conversation
    ann.reply("Good morning")
    until_equal(lambda: facebook.texts(maria), [CLOSED, "Good morning"])


def test_CE19_check_8_an_emergency_has_its_own_text(centre, queue, facebook, maria):
    set_hours(centre, queue, facebook, emergency={"active": True, "action": {"kind": "end"}})

    facebook.post(maria, "My tent leaks")

    assert until(lambda: facebook.texts(maria), "the response") == [EMERGENCY]
    [conversation] = centre.conversations(queue, 1)
    assert [text for _, text in centre.transcript(conversation)] == ["My tent leaks", EMERGENCY]
