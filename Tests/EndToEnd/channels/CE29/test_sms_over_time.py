"""The 72-hour rule and the reported times."""

import time
from datetime import datetime
from statistics import mean

import pytest

from support.api import Api
from support.channels import ChannelAgent
from support.report_api import figures, wait_for_totals
from support.report_work import finish, wrap_up
from support.sms import expect_received, serve

pytestmark = pytest.mark.moves_clock


def advance(stack, *agents, **period):
    """The jump expires the agents' sockets, so they connect again, as their desktops would."""
    stack.advance(**period)
    for agent in agents:
        agent.centre.connect(agent.user)


@pytest.fixture
def closed(centre, smsc):
    """Ann has closed a conversation. Ben has been idle for longer, so normal routing chooses him."""
    customer, ann = serve(smsc)
    ben = ChannelAgent(centre, centre.queue(), name="Ben Roy")
    ann.end()
    return customer, ann, ben


def test_CE29_check_4_a_text_after_an_hour_returns_to_the_last_agent(stack, centre, smsc, closed):
    customer, ann, ben = closed
    first = ann.conversation
    advance(stack, ann, ben, hours=1)

    smsc.write(customer, "One more thing")

    assert ann.accept() == first
    expect_received(ann, "Hello", "One more thing")
    assert {agent for agent, _ in centre.offers_made(first)} == {ann.user.id}


def test_CE29_check_5_another_agent_continues_if_the_last_is_unavailable(stack, smsc, closed):
    customer, ann, ben = closed
    ann.user.go_off_queue()
    advance(stack, ann, ben, hours=1)

    smsc.write(customer, "One more thing")

    assert ben.accept() == ann.conversation
    expect_received(ben, "Hello", "One more thing")


def test_CE29_check_6_after_the_window_a_new_conversation_is_routed_normally(stack, centre, smsc, closed):
    customer, ann, ben = closed
    advance(stack, ann, ben, hours=72, minutes=1)

    smsc.write(customer, "A new question")

    assert ben.accept() != ann.conversation
    expect_received(ben, "A new question")
    assert {agent for agent, _ in centre.offers_made(ben.conversation)} == {ben.user.id}


def test_CE29_check_7_the_window_is_over_at_exactly_72_hours(stack, smsc):
    """The test clock keeps running, so the second text is late by the time that its delivery takes."""
    customer, ann = serve(smsc)
    first = ann.conversation
    ann.end()
    advance(stack, ann, hours=71, minutes=59)
    smsc.write(customer, "Just in time")
    assert ann.accept() == first

    ann.end()
    advance(stack, ann, hours=72)
    smsc.write(customer, "On the boundary")

    assert ann.accept() != first
    expect_received(ann, "On the boundary")


def test_CE29_check_13_handle_time_and_acw_equal_a_calculation(stack, centre, smsc):
    code = centre.wrap_up_code("Solved")
    queue = centre.queue(wrapUpCodes=[code], afterContactWork="mandatory")
    smsc.connect(queue)
    ann = ChannelAgent(centre, queue, utilization={"media": {"message": {"maximum": 5}}})
    segments, earliest, latest = [], [], []
    for talk, after in [(40, 10), (60, 20), (80, 30), (100, 40)]:
        for _ in range(5):
            smsc.write(smsc.new_customer(), "Hello")
        batch = [ann.accept() for _ in range(5)]
        stack.advance(talk)
        for conversation in batch:
            finish(centre, ann.user, conversation)
        stack.advance(after)
        offset = Api(stack.node_urls["n1"], stack.token("admin")).get("/cluster/test-clock")["offsetSeconds"]
        for conversation in batch:
            earliest.append(time.time() + offset)
            wrap_up(centre, ann.user, conversation, code)
            latest.append(time.time() + offset)
            segments.append(centre.conversation(conversation)["segments"][-1])

    supervisor = stack.api("supervisor", divisions=[centre.division])
    wait_for_totals(supervisor, "queues", handled=20)
    for metric, start, jumps in [
        ("averageHandleSeconds", "connectedAt", 95),
        ("averageAfterContactWorkSeconds", "endedAt", 25),
    ]:
        began = mean(datetime.fromisoformat(segment[start]).timestamp() for segment in segments)
        reported = figures(supervisor, "queues", metric, filters={"channel": ["sms"]})[queue]
        # The clock also runs between its jumps, and each wrap-up happened at some time during its request.
        assert max(jumps, mean(earliest) - began - 0.1) <= reported <= mean(latest) - began + 0.1
