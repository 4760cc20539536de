"""CE34's threading window and retries, over open messaging."""

from itertools import pairwise

import pytest

from support.channels import ChannelAgent
from support.flow_runs import publish_flow, step
from support.images import png
from support.json_server import Reply
from support.providers.open_messaging import OpenMessaging
from support.waiting import until, until_equal

pytestmark = pytest.mark.moves_clock


@pytest.fixture
def bridge(centre):
    with OpenMessaging(centre) as bridge:
        yield bridge


def finish_thread(centre, bridge, queue):
    """A flow greets a customer, and Ann answers. Returns the customer, Ann, and Bob, who has been idle for longer."""
    flow = publish_flow(centre, step("greet", "say", text="Welcome"), step("agent", "transfer", queue=queue))
    bridge.connect(queue, {"flow": flow})
    ann, customer = ChannelAgent(centre, queue), bridge.new_customer()
    bridge.write(customer, "Question")
    ann.accept()
    bob = ChannelAgent(centre, queue, name="Bob Ray")
    ann.expect_delivery(ann.reply("Answer"), "sent")
    wrap_up(centre, ann)
    return customer, ann, bob


def wrap_up(centre, agent):
    agent.end()
    until_equal(lambda: centre.offers_made(agent.conversation)[-1], (agent.user.id, "completed"))


def advance(centre, hours, *agents):
    centre.stack.advance(hours=hours)
    for agent in agents:
        centre.connect(agent.user)


def test_CE34_check_3_a_messenger_returns_to_the_last_agent_or_else_to_the_flow(centre, bridge):
    customer, ann, bob = finish_thread(centre, bridge, centre.queue())
    conversation = ann.conversation
    advance(centre, 10, ann, bob)

    bridge.write(customer, "Again")
    assert ann.accept() == conversation
    assert [message["text"] for message in ann.messages()] == ["Question", "Welcome", "Answer", "Again"]

    wrap_up(centre, ann)
    ann.user.api.put(f"/agents/{ann.user.id}/presence", {"presence": "available", "onQueue": False})
    bridge.write(customer, "Once more")
    assert bob.accept() == conversation
    until_equal(lambda: bridge.texts(customer), ["Welcome", "Answer", "Welcome"])


def test_CE34_check_4_after_the_window_a_messenger_starts_a_new_conversation(centre, bridge):
    customer, ann, bob = finish_thread(centre, bridge, centre.queue(threadingHours={"message": 4}))
    advance(centre, 5, ann, bob)

    bridge.write(customer, "Again")

    assert bob.accept() != ann.conversation
    assert centre.transcript(bob.conversation) == [("customer", "Again"), ("system", "Welcome")]
    assert centre.conversation(bob.conversation)["customerId"] == centre.conversation(ann.conversation)["customerId"]
    until_equal(lambda: bridge.texts(customer), ["Welcome", "Answer", "Welcome"])


def test_CE34_check_7_text_and_file_arrive_signed_and_are_retried_under_one_id(stack, centre, bridge):
    bridge.connect(queue := centre.queue())
    agent, customer, times = ChannelAgent(centre, queue), bridge.new_customer(), []
    bridge.write(customer, "Hello")
    agent.accept()

    def fail_four_times(request):
        times.append(bridge.now())
        return Reply({}, 500) if len(times) <= 4 else bridge.respond(request)

    bridge.server.respond = fail_four_times
    number = agent.reply("The map", [agent.upload("map.png", png(1))])
    until(lambda: stack.advance(seconds=2) or len(times) == 5, "the fifth attempt")
    agent.expect_delivery(number, "sent")
    agent.expect_delivery(agent.reply("Bye"), "sent")

    # The bridge accepts only what has the right signature.
    first, second = bridge.sent()
    assert (first.to, first.text, first.files) == (customer, "The map", [png(1)])
    assert [request.headers["webhook-id"] for request in bridge.server.requests] == [first.id] * 5 + [second.id]
    assert all(request.json == bridge.events[0] for request in bridge.server.requests[:5])
    pauses = [later - earlier for earlier, later in pairwise(times[:5])]
    assert all(pause >= least for pause, least in zip(pauses, (2, 4, 8, 16), strict=True)), pauses
