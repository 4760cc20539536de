"""Messages and response times in the reports."""

from datetime import datetime

import pytest
from playwright.sync_api import expect

from support.browser import assert_accessible
from support.channels import ChannelAgent
from support.providers.twilio import Twilio
from support.report_api import all_rows, figures, report, wait_for_roll_ups, wait_for_totals
from support.waiting import until_equal

pytestmark = pytest.mark.moves_clock


def test_messages_count_by_channel_agent_and_interaction(stack, centre, other_centre, people):
    queue, supervisor = centre.queue(), centre.user("Sue", ["supervisor"])
    agent, api = ChannelAgent(centre, queue), supervisor.api
    with Twilio(centre) as sms:
        sms.connect(queue, {"acknowledgement": "Thank you"}).write(customer := sms.new_customer(), "Hello")
        agent.accept()
        sms.write(customer, "Anyone?")
        until_equal(lambda: len(agent.messages()), 3)
        stack.advance(seconds=40)
        for text in ("Yes", "How can I help?", "Are you there?"):
            agent.expect_delivery(agent.reply(text), "sent")
        times = [datetime.fromisoformat(message["time"]) for message in agent.messages()]
        agent.end()
        wait_for_totals(api, "channels", conversations=1, messagesSent=3, automaticMessages=1, responses=1)
        wait_for_totals(api, "channels", measuredResponses=1)
        stack.advance(minutes=17)
        wait_for_roll_ups(stack)
        sms.report(sms.sent()[-1], "undelivered")
        counts = {"messagesReceived": 2, "messagesSent": 3, "messagesFailed": 1}
        wait_for_totals(api, "channels", **counts)

    stack.advance(minutes=2)
    wait_for_roll_ups(stack)
    assert stack.admin.post("/reports/roll-ups/check", {"view": "channels", "period": "last7Days"})["matches"]
    seconds = pytest.approx((times[3] - times[0]).total_seconds(), abs=0.01)
    assert figures(api, "channels", "averageResponseSeconds") == {"sms": seconds}
    assert figures(api, "channels", "averageOpenResponseSeconds") == {"sms": seconds}
    assert figures(agent.user.api, "agents", "messagesSent") == {agent.user.id: 3}
    [row] = all_rows(api, "interactions", columns=["channel", *counts], filters={"channel": ["sms"]})
    assert (row["texts"], row["numbers"]) == ({"channel": "SMS"}, counts)
    for view in ("queues", "agents", "skills", "wrapUpCodes", "outcomes"):
        rows = all_rows(api, view, groupBy=["channel"], filters={"channel": ["sms"]})
        assert [row["texts"] for row in rows] == [{"channel": "SMS"}], view
    assert not report(other_centre.user("Oz", ["supervisor"]).api, "channels", filters={"queue": [queue]})["hasData"]

    page = people.signed_in(supervisor, "/reports/channels?period=last7Days")
    expect(page.get_by_role("row", name="SMS")).to_be_visible()
    assert_accessible(page)
    page.get_by_role("figure", name="Messages failed").get_by_role("link").click()
    expect(page.locator(f'a[href*="{agent.conversation}"]')).to_be_visible()

    centre.admin.post(f"{agent.path}/messages/6/delivery", {"state": "delivered"})
    wait_for_totals(api, "channels", messagesFailed=0)
