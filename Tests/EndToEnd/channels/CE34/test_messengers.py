"""CE34 over open messaging, Telegram and Matrix."""

import json
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest

from support.api import Api, refused
from support.channels import ChannelAgent
from support.flow_runs import publish_flow, step
from support.images import png
from support.instance import Instance
from support.providers.matrix import Matrix
from support.providers.open_messaging import OpenMessaging
from support.providers.telegram import Telegram
from support.waiting import until, until_equal


@pytest.fixture
def bridge(centre):
    with OpenMessaging(centre) as bridge:
        yield bridge.connect(centre.queue(), content={"fileTypes": ["image/*"]})


def test_CE34_check_8_a_bad_signature_gets_401_and_creates_nothing(centre, bridge):
    customer = bridge.new_customer()
    body = json.dumps(event := bridge.message(customer, "Forged"))
    refused(bridge.write(customer, "Forged", signed=False), 401)
    refused(bridge.call_webhook(body, {}), 401)
    refused(bridge.call_webhook(body.replace("Forged", "Changed"), bridge.headers(body)), 401)
    for age in (400, -400):
        assert "webhook-timestamp" in refused(bridge.post(event, age=age), 401)["detail"]
    assert bridge.status()["received"] == 0

    bridge.post(event | {"text": "Genuine"})
    (conversation,) = centre.conversations(centre.queue(), 1)
    until_equal(lambda: centre.transcript(conversation), [("customer", "Genuine")])


def test_CE34_check_9_the_same_message_id_twice_is_shown_once(centre, bridge):
    agent, customer = ChannelAgent(centre, centre.queue()), bridge.new_customer()
    for id, text in [(1, "Hello"), (1, "Hello"), (2, "Hello"), (3, "Last")]:
        assert bridge.write(customer, text, id=id).status_code == 202
    agent.accept()
    until_equal(lambda: [message["text"] for message in agent.messages()], ["Hello", "Hello", "Last"])


def test_CE34_check_10_unsupported_content_is_explained_and_nothing_is_half_sent(centre, bridge):
    agent = ChannelAgent(centre, centre.queue())
    bridge.write(bridge.new_customer(), "Hello")
    agent.accept()
    files = [agent.upload("map.png", png(1)), agent.upload("terms.pdf", b"%PDF-1.7\n")]

    assert "application/pdf" in refused(agent.try_reply("Both", files), 422, "not-sendable")["detail"]

    agent.expect_delivery(agent.reply("The map", files[:1]), "sent")
    assert [(sent.text, sent.files) for sent in bridge.sent()] == [("The map", [png(1)])]
    assert centre.transcript(agent.conversation) == [("customer", "Hello"), ("agent", "The map")]


def test_CE34_check_11_the_centre_writes_first_only_after_an_opt_in(centre, bridge):
    agent, customer = ChannelAgent(centre, queue := centre.queue()), bridge.new_customer()

    def start():
        return agent.user.api.request("POST", f"{bridge.path}/conversations", {"clientId": "a", "to": customer})

    refused(start(), 409, "no-opt-in")
    bridge.consent(customer, False)
    refused(start(), 409, "opted-out")
    centre.conversations(queue, 0)

    bridge.consent(customer, True)
    agent.conversation = start().json()["conversation"]
    centre.wait_for_state(agent.conversation, "connected")
    agent.reply("Your tent has arrived.")
    until_equal(lambda: bridge.texts(customer), ["Your tent has arrived."])


@pytest.mark.parametrize("messenger", [OpenMessaging, Telegram, Matrix])
def test_CE34_check_12_the_hand_over_from_a_bot_keeps_the_thread(centre, messenger):
    billing, fallback = centre.queue("Billing"), centre.queue()
    options = [{"label": "Orders", "next": "other"}, {"label": "Billing", "next": "billing"}]
    flow = publish_flow(
        centre,
        step("menu", "menu", text="Topic?", options=options, invalid="other"),
        step("other", "transfer", queue=fallback),
        step("billing", "transfer", queue=billing),
    )
    agent = ChannelAgent(centre, billing)
    with messenger(centre) as provider:
        provider.connect(fallback, {"flow": flow})
        provider.write(customer := provider.new_customer(), "Hello")
        (question,) = until(lambda: provider.texts(customer), "the bot's question")
        (conversation,) = centre.conversations(fallback, 1)
        if messenger is Telegram:
            provider.select(customer, "Billing")
        else:
            assert "2. Billing" in question
            provider.write(customer, "Billing")

        assert agent.accept() == conversation
        agent.reply("Which bill?")
        until_equal(lambda: provider.texts(customer), [question, "Which bill?"])
        provider.write(customer, "May")
        thread = ["Hello", "Topic?", "Billing", "Which bill?", "May"]
        until_equal(lambda: [message["text"] for message in agent.messages()], thread)


def test_CE34_check_13_messages_at_two_instances_make_one_conversation_in_order(stack, centre, bridge):
    customer, rounds, together = bridge.new_customer(), range(10), threading.Barrier(2, timeout=60)

    def write(side, url):
        api = Api(url)
        for number in rounds:
            body = json.dumps(bridge.message(customer, f"{number}{side}"))
            together.wait()
            api.call("POST", f"{bridge.path}/webhook", content=body, headers=bridge.headers(body))

    with Instance(stack, outbound={"allowedNetworks": ["127.0.0.1"]}) as second, ThreadPoolExecutor() as pool:
        list(pool.map(write, "ab", [stack.url, second.url]))
        until_equal(lambda: bridge.status()["unrouted"], 0)

    (conversation,) = centre.conversations(centre.queue(), 1)
    texts = [text for _, text in centre.transcript(conversation)]
    # Only the two messages of one round have no order.
    assert [sorted(texts[index : index + 2]) for index in range(0, len(texts), 2)] == [
        [f"{n}a", f"{n}b"] for n in rounds
    ]
