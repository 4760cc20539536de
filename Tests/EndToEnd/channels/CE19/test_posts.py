"""CE19, social media routing: contacts, sessions and replies."""

import pytest
from playwright.sync_api import expect

from support.api import refused
from support.browser_chat import go_on_queue
from support.channels import ChannelAgent
from support.report_api import figures
from support.report_work import finish
from support.waiting import until, until_equal


def contacts(centre, author):
    return [item["id"] for item in centre.admin.get("/customers", handle=f"facebook:{author}")["items"]]


def expect_texts(centre, conversation, *texts):
    until_equal(lambda: [text for _, text in centre.transcript(conversation)], list(texts))


def test_CE19_check_1_an_unknown_handle_becomes_one_contact(centre, facebook, maria):
    queue = centre.queue(threadingHours={"social": 0})
    assert contacts(centre, maria) == []

    facebook.post(maria, "My tent leaks")
    [first] = centre.conversations(queue, 1)
    expect_texts(centre, first, "My tent leaks")
    [contact] = until(lambda: contacts(centre, maria), "the contact")
    centre.admin.post(f"/conversations/{first}/abandon")
    centre.wait_for_state(first, "ended")
    facebook.comment(maria, "And a pole broke")

    _, second = centre.conversations(queue, 2)
    expect_texts(centre, second, "And a pole broke")
    until_equal(lambda: [centre.conversation(id).get("customerId") for id in (first, second)], [contact, contact])
    assert contacts(centre, maria) == [contact]


def test_CE19_check_2_a_new_post_joins_the_open_session(centre, queue, facebook, maria):
    ann = ChannelAgent(centre, queue)
    facebook.post(maria, "My tent leaks")
    ann.accept()

    facebook.comment(maria, "And a pole broke")

    expect_texts(centre, ann.conversation, "My tent leaks", "And a pole broke")
    assert centre.conversations(queue, 1) == [ann.conversation]
    assert centre.offers_made(ann.conversation) == [(ann.user.id, "connected")]
    assert centre.offers(ann.user) == []


def test_CE19_check_3_a_post_waits_for_an_agent(centre, queue, facebook, maria):
    ann = centre.agent("Ann Lee", queue)
    centre.connect(ann)
    facebook.post(maria, "Anybody there?")
    [conversation] = centre.conversations(queue, 1)
    until_equal(lambda: centre.admin.get(f"/queues/{queue}/waiting")["total"], 1)
    assert centre.offers_made(conversation) == []

    ann.go_on_queue()

    assert centre.accept(ann) == conversation
    assert centre.conversation(conversation)["mediaType"] == "social"


@pytest.mark.main_path
def test_CE19_check_6_a_post_is_answered_privately_in_the_same_session(centre, queue, facebook, maria):
    ann = ChannelAgent(centre, queue)
    facebook.post(maria, "My tent leaks")
    ann.accept()

    ann.expect_delivery(ann.reply("Which order was it?", visibility="private"), "sent")
    facebook.message(maria, "Order 1042")

    expect_texts(centre, ann.conversation, "My tent leaks", "Which order was it?", "Order 1042")
    ann.reply("A new one is on its way")
    ann.expect_delivery(ann.reply("Solved!", visibility="public"), "sent")
    assert [(sent.to, sent.text, sent.is_public) for sent in facebook.sent()] == [
        (maria, "Which order was it?", False),
        (maria, "A new one is on its way", False),
        (maria, "Solved!", True),
    ]
    assert list(facebook.accepted[0]["recipient"]) == ["post_id"]
    assert centre.conversations(queue, 1) == [ann.conversation]


def test_CE19_check_9_a_repeated_event_is_one_interaction(centre, queue, facebook, maria):
    facebook.comment(maria, "My tent leaks", id=1)
    facebook.comment(maria, "My tent leaks", id=1)
    facebook.comment(maria, "Hello?", id=2)

    [conversation] = centre.conversations(queue, 1)
    expect_texts(centre, conversation, "My tent leaks", "Hello?")


def test_CE19_check_10_a_reply_to_a_deleted_post_fails_clearly(centre, people, queue, facebook, maria):
    desktop = go_on_queue(people, centre.agent("Ann Lee", queue))
    facebook.comment(maria, "My tent leaks")
    conversation = desktop.accept_offer()
    expect(desktop.log).to_contain_text(facebook.own_post_text)
    facebook.delete_newest_post()

    desktop.composer.fill("We are sorry")
    desktop.composer.press("Control+Enter")

    expect(desktop.log).to_contain_text("The post was deleted")
    assert facebook.sent() == []
    desktop.end()
    centre.wait_for_state(conversation, "ended")


def test_CE19_check_11_reports_count_the_disposition_code(stack, centre, facebook, maria):
    praise, complaint = centre.wrap_up_code("Praise"), centre.wrap_up_code("Complaint")
    ann = ChannelAgent(centre, centre.queue(wrapUpCodes=[praise, complaint]))
    facebook.post(maria, "My tent leaks")

    finish(centre, ann.user, ann.accept(), complaint)

    supervisor = stack.api("supervisor", divisions=[centre.division])
    until_equal(lambda: figures(supervisor, "wrapUpCodes", "handled"), {complaint: 1})


def test_CE19_check_12_a_wrong_signature_creates_nothing(centre, queue, facebook, maria):
    refused(facebook.comment(maria, "Forged", signed=False), 401)

    facebook.comment(facebook.new_customer(), "Genuine")
    [conversation] = centre.conversations(queue, 1)
    expect_texts(centre, conversation, "Genuine")
    assert facebook.status()["received"] == 1
    assert contacts(centre, maria) == []
