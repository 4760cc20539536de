"""The hour at which a survey's invitation is texted."""

from zoneinfo import ZoneInfo

import pytest

from support.channels import ChannelAgent
from support.notifications import number_fixture
from support.survey_links import survey_action
from support.system_emails import now
from support.waiting import until

pytestmark = pytest.mark.moves_clock
sms = number_fixture()


def test_an_invitation_after_an_old_conversation_waits_for_the_morning(stack, centre, quality, sms):
    def hour():
        return now(centre).astimezone(ZoneInfo("Europe/Berlin")).hour

    quality.policy(survey=survey_action(quality, sms))
    agent, night_owl, sleeper = ChannelAgent(centre, centre.queue()), sms.new_customer(), sms.new_customer()
    stack.advance(hours=(24 - hour()) % 24)
    sms.write(sleeper, "Where is it?")
    agent.accept()
    stack.advance(hours=2)
    agent.expect_delivery(agent.reply("On its way."), "sent", "delivered")
    agent.end()
    quality.interaction(agent.conversation)

    quality.chat(customer={"phone": night_owl})

    until(lambda: sms.texts(night_owl), "the invitation after a chat")
    assert sms.texts(sleeper) == ["On its way."]
    stack.advance(hours=8)
    assert "/survey/" in until(lambda: sms.texts(sleeper)[1:], "the invitation")[0]
