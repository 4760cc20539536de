"""The checks that depend on time: tokens, the order of a slow campaign, its pause, and the threading window."""

import pytest

from support.accounts import ApiClient
from support.api import refused
from support.channels import ChannelAgent
from support.notifications import Notification, notification, number_fixture
from support.waiting import until_equal

pytestmark = pytest.mark.moves_clock
sms = number_fixture()


def one_a_minute(outbound, sms, count):
    """Starts a campaign, and returns it with its list and numbers once the first message is delivered."""
    numbers = [sms.new_customer() for _ in range(count)]
    contacts = outbound.contact_list(numbers)
    campaign = outbound.messaging(contacts, sms, "Sale", {"perMinute": 1}).start()
    campaign.wait_results(delivered=1)
    return campaign, contacts, numbers


def expect_next_minutes(stack, sms, numbers):
    """Moves the clock until exactly these numbers have had a message, in this order."""
    for count in range(len(sms.sent()), len(numbers)):
        stack.advance(minutes=1)
        until_equal(lambda: [message.to for message in sms.sent()], numbers[: count + 1])


def test_CE12_check_2_no_permission_and_an_expired_token_send_nothing(stack, centre, sms):
    client = ApiClient(centre, roles=["integration"], tokenMinutes=10)
    expired, reader = client.api(), ApiClient(centre, "Reports", roles=["reporting"]).api()
    request = notification(sms, sms.new_customer())
    stack.advance(minutes=16)

    refused(reader.request("POST", "/notifications", request), 403)
    assert "expired" in refused(expired.request("POST", "/notifications", request), 401)["detail"]

    later = Notification(sms, sms.new_customer(), client.api()).expect_accepted()
    assert [message.to for message in sms.sent()] == [later["address"]]
    assert [attempt["id"] for attempt in centre.integration.get("/campaign-attempts")["items"]] == [later["id"]]


def test_CE12_check_4_a_contact_at_the_top_of_the_list_goes_before_those_that_wait(stack, outbound, sms):
    _, contacts, numbers = one_a_minute(outbound, sms, 3)
    last, urgent = sms.new_customer(), sms.new_customer()

    outbound.add(contacts, [{"phone": last}])
    outbound.add(contacts, [{"phone": urgent}], first=True)

    expect_next_minutes(stack, sms, [numbers[0], urgent, *numbers[1:], last])


def test_CE12_check_6_a_reply_joins_its_message_only_within_the_window(stack, centre, outbound, sms):
    early, late = sms.new_customer(), sms.new_customer()
    contacts = outbound.contact_list([{"phone": early, "order": "4711"}, {"phone": late, "order": "4712"}])
    campaign = outbound.messaging(contacts, sms, "Order {{order}} is ready", {"replyHours": 2}).start()
    campaign.wait_complete()
    conversations = {attempt["address"]: attempt["conversation"] for attempt in campaign.attempts()}

    stack.advance(minutes=115)
    sms.write(early, "When can I come?")
    centre.wait_for_state(conversations[early], "waiting")
    stack.advance(minutes=10)
    sms.write(late, "Is it still there?")

    *_, new = centre.conversations(centre.queue(), 3)
    until_equal(lambda: centre.transcript(new), [("customer", "Is it still there?")])
    assert "campaign" not in centre.conversation(new)["attributes"]
    assert centre.conversation(conversations[late])["state"] == "ended"
    centre.admin.post(f"/conversations/{new}/abandon")
    agent = ChannelAgent(centre, centre.queue())
    assert agent.accept() == conversations[early]
    assert [item["text"] for item in agent.messages()] == ["Order 4711 is ready", "When can I come?"]
    shown = agent.user.api.get(f"{agent.path}/campaign")
    assert shown["campaignName"] == "Reminders" and {"label": "order", "value": "4711"} in shown["values"]
    assert agent.user.api.get(agent.path)["attributes"].items() >= {"order": "4711", "campaign": campaign.id}.items()


def test_CE12_check_13_a_campaign_keeps_its_progress_while_it_is_off(stack, outbound, sms):
    campaign, _, numbers = one_a_minute(outbound, sms, 3)

    campaign.stop()
    stack.advance(minutes=5)

    # A campaign that starts later has completed, so the first has had its turn.
    other = outbound.contact_list([witness := sms.new_customer()], "Others")
    outbound.messaging(other, sms, "Hello", name="Later").start().wait_complete()
    status = campaign.status()
    assert (status["state"], status["contacts"]["processed"], status["contacts"]["total"]) == ("paused", 1, 3)
    assert [message.to for message in sms.sent()] == [numbers[0], witness]

    campaign.start().wait_results(delivered=2)
    expect_next_minutes(stack, sms, [numbers[0], witness, *numbers[1:]])
    assert campaign.wait_complete()["contacts"]["processed"] == 3
