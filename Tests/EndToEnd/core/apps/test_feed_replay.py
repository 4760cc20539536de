"""After a restore, consumers read the events again that they had skipped."""

import re

from support.backups import back_up, roll_back
from support.feed import sql
from support.fixtures import own_stack
from support.providers.open_social import OpenSocial
from support.retention import count
from support.waiting import until, until_equal

stack = own_stack()


def events_read(stack):
    return int(re.findall(r'feed_events_total{consumer="social"} (\d+)', stack.admin.http.get("/metrics").text)[0])


def test_an_event_that_was_skipped_for_lack_of_rows_applies_to_the_restored_ones(stack, centre, tmp_path):
    with OpenSocial(centre) as network:
        network.connect(queue := centre.queue()).publish("Help", addressed=True)
        centre.connect(agent := centre.agent("Ann", queue))
        until_equal(lambda: count(stack, "social_conversations"), 1)
        back_up(stack, tmp_path)
        sql(stack, "DELETE FROM channel_conversations")
        before, position = events_read(stack), stack.admin.get("/feed", after="now")["next"]
        agent.go_on_queue()
        centre.accept(agent)
        events = len(stack.admin.get("/feed", after=position)["items"])
        until(lambda: events_read(stack) >= before + events, "the consumer to skip the events")
        assert count(stack, "social_subscriptions") == 0

        roll_back(stack, tmp_path)

        until_equal(lambda: sql(stack, "SELECT agent FROM social_subscriptions"), [agent.id])
