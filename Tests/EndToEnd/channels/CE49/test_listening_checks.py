"""The acceptance checks of social listening that need no browser."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from support.api import refused
from support.channels import ChannelAgent
from support.waiting import until, until_equal


@pytest.fixture
def care(centre, listening):
    queue = centre.queue("Care")
    listening.escalate(queue, sentiments=["negative"], keywords=["refund"])
    return queue


def test_CE49_check_1_only_matching_posts_are_stored(listening, network):
    for text in ["I bought a BRANDX kettle", "I bought a kettle", "brandXL is another firm", "Morning #brandX"]:
        network.publish(text)

    assert listening.texts() == ["I bought a BRANDX kettle", "Morning #brandX"]


def test_CE49_check_2_net_sentiment_leaves_out_unknown_posts(listening, network):
    texts = {"I love brandX": 6, "brandX is not good": 2, "brandX opens at nine": 2, "brandX ist sehr teuer": 5}
    for text, count in texts.items():
        for _ in range(count):
            network.publish(text)

    total = listening.counts()
    assert [total[name] for name in ("positive", "negative", "neutral", "unknown")] == [6, 2, 2, 5]
    assert total["netSentiment"] == 40


@pytest.mark.main_path
def test_CE49_check_4_negative_posts_and_keywords_escalate(centre, listening, network, care):
    escalated = ["brandX is awful", "How do I get a refund from brandX?"]
    for text in ["I love brandX", "Another firm is awful", *escalated]:
        network.publish(text)

    conversations = centre.conversations(care, 2)
    until_equal(lambda: {text for each in conversations for _, text in centre.transcript(each)}, set(escalated))
    assert {centre.conversation(each)["attributes"]["category"] for each in conversations} == {"Brand"}
    assert [post["isRouted"] for post in listening.posts()] == [False, True, True]
    centre.conversations(centre.queue(), 0)


def test_CE49_check_5_two_rules_make_one_conversation(centre, listening, network, care):
    kettles, urgent = listening.topic("Kettles", "kettle"), centre.queue("Urgent")
    listening.escalate(urgent, "Safety", topics=[kettles], keywords=["fire"], priority=9)

    network.publish("My awful brandX kettle caught fire")

    (id,) = centre.conversations(urgent, 1)
    until_equal(lambda: [post.get("conversation") for post in listening.posts()], [id])
    conversation = centre.conversation(id)
    assert (conversation["priority"], conversation["attributes"]["category"]) == (9, "Kettles")
    assert len(centre.transcript(id)) == 1
    centre.conversations(care, 0)
    assert [listening.counts(topic=topic)["mentions"] for topic in (None, kettles, centre.id("Brand"))] == [1, 1, 1]


def test_CE49_check_6_a_public_post_is_answered_publicly(centre, network, care):
    agent = ChannelAgent(centre, care)
    post = network.publish("brandX is awful")
    agent.accept()

    agent.expect_delivery(agent.reply("What happened?"), "sent")

    (answer,) = network.events
    assert (answer["text"], answer["visibility"], answer["inReplyTo"]) == ("What happened?", "public", post)


def test_CE49_check_7_private_messages_stay_out_of_the_charts(centre, listening, network, care):
    network.publish("I love brandX")
    network.write(network.new_customer(), "Between us, brandX is awful")

    centre.conversations(care, 1)
    total = listening.counts()
    assert (total["mentions"], total["users"], total["negative"]) == (1, 1, 0)
    assert listening.texts() == ["I love brandX"]


def test_CE49_check_8_a_reply_continues_the_conversation(centre, network, care):
    agent, author = ChannelAgent(centre, care), network.new_customer()
    network.publish("brandX is awful", author)
    agent.accept()
    agent.expect_delivery(agent.reply("What happened?"), "sent")
    (answer,) = network.sent()

    network.publish("A bystander's remark", inReplyTo=answer.id)
    network.publish("About something else", author)
    network.publish("The lid came off", author, inReplyTo=answer.id)

    expected = ["brandX is awful", "What happened?", "The lid came off"]
    until_equal(lambda: [text for _, text in centre.transcript(agent.conversation)], expected)
    assert centre.conversations(care, 1) == [agent.conversation]
    centre.conversations(centre.queue(), 0)


def test_CE49_check_12_each_author_counts_once(centre, listening, network):
    for author in [network.new_customer()] * 5 + [None, None]:
        network.publish("brandX", author)

    for counts in (listening.counts(), listening.counts(topic=centre.id("Brand"))):
        assert (counts["mentions"], counts["users"]) == (7, 3)


def test_CE49_check_13_duplicates_count_once_and_a_bad_signature_is_refused(centre, listening, network, care):
    author = network.new_customer()
    with ThreadPoolExecutor(4) as pool:
        list(pool.map(lambda _: network.publish("brandX is awful", author, id=1), range(4)))
    refused(network.write(author, "brandX is forged", visibility="public", signed=False), 401)
    network.write(author, "Last")

    assert listening.counts()["mentions"] == 1
    (conversation,) = centre.conversations(care, 1)
    until(lambda: ("customer", "Last") in centre.transcript(conversation), "the last message")
    assert centre.transcript(conversation) == [("customer", "brandX is awful"), ("customer", "Last")]
