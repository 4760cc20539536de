"""CE34, messaging: a thread outlives the node that holds it."""

from support.fixtures import own_stack
from support.shards import leader_of, move_leader

stack = own_stack(nodes=3, test_clock=True)


def test_an_agent_keeps_an_offer_and_stays_on_queue_when_the_clock_jumps_after_a_change_of_leader(stack, centre):
    queue = centre.queue()
    ann = centre.agent("Ann Lee", queue)
    centre.connect(ann)
    ann.go_on_queue()
    conversation = centre.visitor(centre.deployment(queue)).say("Hello")
    centre.wait_for_state(conversation, "alerting")

    for _ in range(2):
        follower = min(stack.node_urls.keys() - {leader_of(stack, ann.id, "agent")})
        move_leader(stack, ann.id, follower, "agent")
        stack.advance(minutes=1)

    assert centre.admin.get(f"/agents/{ann.id}")["onQueue"]
    assert centre.offers_made(conversation) == [(ann.id, "alerting")]


def test_CE34_check_15_thread_last_agent_and_timer_survive_the_loss_of_their_node(
    stack, centre, messaging_queue, finished_thread
):
    queue = messaging_queue(threadingHours={"message": 0.5})
    ann, bob = centre.agent("Ann Lee", queue), centre.agent("Bob Ray", queue)
    thread = finished_thread(queue, ann)
    thread.desktop.go_off_queue()
    # Bob is idle for longer, so the queue alone would choose him.
    centre.connect(bob)
    bob.go_on_queue()
    thread.desktop.go_on_queue()
    stack.advance(minutes=20)

    with stack.without(leader_of(stack, thread.id)):
        thread.widget.send("Second question")
        assert thread.desktop.accept_offer() == thread.id
        thread.expect_messages(["Question", "Answer", "Second question"])
        thread.desktop.end()
        thread.desktop.wrap_up("Solved")
    bob.go_off_queue()
    stack.advance(minutes=20)

    # The window runs from the end of the interaction, not from the takeover by the new leader.
    with stack.without(leader_of(stack, thread.id)):
        leader_of(stack, thread.id)
        stack.advance(minutes=11)
        thread.widget.send("Third question")
        assert thread.desktop.accept_offer() != thread.id
        thread.widget.expect_messages(["Question", "Answer", "Second question", "Third question"])
