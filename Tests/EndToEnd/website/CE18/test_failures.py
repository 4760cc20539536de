"""CE18, chat routing: a chat on three nodes while processes die."""

import itertools
import threading
import uuid
from concurrent.futures import ThreadPoolExecutor

import httpx
from playwright.sync_api import expect

from support.browser_chat import connect_chat
from support.centre import Centre
from support.fixtures import own_stack
from support.instance import Instance
from support.shards import leader_of, move_leader, shard_of
from support.visitor import message
from support.waiting import until, until_equal

stack = own_stack(nodes=3)


def test_CE18_check_13_a_chat_spans_nodes_and_survives_the_loss_of_its_own(stack, site, people):
    with (
        Instance(stack, cluster={"nodes": [stack.node_urls["n1"]]}) as customer_side,
        Instance(stack, cluster={"nodes": [stack.node_urls["n2"]]}) as agent_side,
        Centre(stack, site.origin, agent_side.url) as centre,
    ):
        queue = centre.queue()
        chat = connect_chat(people, centre.agent("Ann Lee", queue), centre.deployment(queue), via=customer_side.url)
        assert chat.desktop.page.url.startswith(agent_side.url)
        chat.desktop.send("Hello from node 2")
        chat.expect_messages(["Hello", "Hello from node 2"])

        move_leader(stack, chat.id, "n3")
        with stack.without("n3"):
            chat.widget.send("Are you still there?")
            chat.desktop.send("Yes, I am")

            chat.expect_messages(["Hello", "Hello from node 2", "Are you still there?", "Yes, I am"])
            assert leader_of(stack, chat.id) in ("n1", "n2")
            assert centre.offers_made(chat.id) == [(chat.agent.id, "connected")]
            expect(chat.desktop.offers).to_have_count(0)
            expect(chat.widget.status).to_contain_text("Chatting with Ann")


def test_a_chat_continues_when_its_node_and_then_the_applications_are_killed(stack, centre, people):
    queue = centre.queue()
    chat = connect_chat(people, centre.agent("Ann Lee", queue), centre.deployment(queue))
    numbers = itertools.count(1)
    questions, answers = ["Hello"], []

    def both_write(count):
        for number in itertools.islice(numbers, count):
            questions.append(f"Question {number}")
            answers.append(f"Answer {number}")
            chat.widget.send(questions[-1], wait=False)
            chat.desktop.send(answers[-1], wait=False)

    def expect_each_message_once_and_in_order():
        for side in (chat.widget, chat.desktop):
            expect(side.unsent).to_have_count(0)
        until_equal(lambda: [text for sender, text in centre.transcript(chat.id) if sender == "customer"], questions)
        until_equal(lambda: [text for sender, text in centre.transcript(chat.id) if sender == "agent"], answers)
        chat.expect_messages([text for _, text in centre.transcript(chat.id)])

    leader = leader_of(stack, chat.id)
    both_write(3)
    with stack.without(leader):
        both_write(3)
        expect_each_message_once_and_in_order()

    both_write(3)
    with stack.without("apps"):
        both_write(3)
        expect(chat.widget.notice).to_contain_text("Reconnecting")
        expect(chat.desktop.page.get_by_text("Connection lost.")).to_be_visible()
    both_write(3)

    expect_each_message_once_and_in_order()
    assert len(centre.transcript(chat.id)) == 31
    assert centre.conversations(queue, 1) == [chat.id]
    assert centre.offers_made(chat.id) == [(chat.agent.id, "connected")]


def test_a_chat_continues_while_a_node_hangs(stack, centre):
    """A stopped process keeps its connections open and accepts new ones, so only time limits can notice it."""
    chat = centre.chat()
    chat.agent_socket.watch(chat.id)
    seen = len(chat.agent_socket.frames)
    node = stack.process(leader_of(stack, chat.id))

    node.suspend()
    try:
        send_until_accepted(chat.visitor.api, "/widget/messages", message("Still there?"))
        send_until_accepted(chat.agent.api, f"{chat.path}/messages", {"text": "Yes"})
        frames = chat.agent_socket.frames
        until(lambda: any(f["type"] == "reset" or "messagePosted" in str(f) for f in frames[seen:]), "a notification")
    finally:
        node.resume()

    stack.wait_until_ready()
    assert centre.transcript(chat.id)[1:] == [("customer", "Still there?"), ("agent", "Yes")]


def send_until_accepted(api, path, body):
    key = {"Idempotency-Key": uuid.uuid4().hex}

    def attempt():
        try:
            response = api.request("POST", path, body, headers=key)
        except httpx.TransportError:
            return False
        assert response.status_code in (201, 429, 503, 504), response.text
        return response.is_success

    until(attempt, f"{body} to be accepted")


def test_requests_that_a_kill_interrupts_take_effect_once(stack, centre):
    """Unlike people in browsers, these writers always have requests in flight when a process dies."""
    chats = [centre.chat(name=f"Agent {number}") for number in range(4)]
    sent = {(chat.id, side): [] for chat in chats for side in ("customer", "agent")}
    stop = threading.Event()

    def write(chat, side):
        texts = sent[chat.id, side]
        while not stop.is_set() and len(texts) < 300:
            text = f"Message {len(texts)}"
            if side == "customer":
                send_until_accepted(chat.visitor.api, "/widget/messages", message(text))
            else:
                send_until_accepted(chat.agent.api, f"{chat.path}/messages", {"text": text})
            texts.append(text)

    def wait_for_progress():
        before = {key: len(texts) for key, texts in sent.items()}
        until(lambda: all(len(sent[key]) >= min(count + 3, 300) for key, count in before.items()), "all to write")

    leader = leader_of(stack, chats[0].id)
    with ThreadPoolExecutor(len(sent)) as pool:
        writers = [pool.submit(write, chat, side) for chat in chats for side in ("customer", "agent")]
        try:
            wait_for_progress()
            for victim in (leader, "apps"):
                stack.kill(victim)
                wait_for_progress()
        finally:
            stop.set()
            for writer in writers:
                writer.result()

    stack.wait_until_ready()
    for chat in chats:
        transcript = centre.transcript(chat.id)[1:]
        for side in ("customer", "agent"):
            assert [text for sender, text in transcript if sender == side] == sent[chat.id, side]


def test_these_tests_find_the_shard_of_a_conversation(stack, centre):
    """The id of an event starts with the number of the shard that published it."""
    chat = centre.chat()
    chat.agent_socket.watch(chat.id)
    chat.reply("Hello")

    [event, *_] = until(lambda: [e for e in chat.agent_socket.events() if "messagePosted" in e["type"]], "an event")

    assert event["id"].startswith(f"{shard_of(stack, chat.id)}-")
