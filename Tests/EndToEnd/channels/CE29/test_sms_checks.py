"""SMS routing, over SMPP."""

import pytest
from playwright.sync_api import expect

from support.api import refused
from support.channels import ChannelAgent
from support.desktop_page import DesktopPage
from support.providers.smpp import INVALID_DESTINATION
from support.report_api import figures
from support.report_work import finish
from support.sms import expect_received, serve
from support.waiting import until, until_equal


@pytest.mark.main_path
def test_CE29_check_1_a_keyword_selects_the_agent_with_the_skill(centre, people, smsc):
    queue, billing, customer = centre.queue(), centre.skill("Billing"), smsc.new_customer()
    smsc.connect(queue, {"keywordRules": [{"keywords": ["bill"], "skills": [{"skill": billing}]}]})
    ChannelAgent(centre, queue, name="Idle Longest")
    ben = centre.agent("Ben Roy", queue, skills=[{"skill": billing, "proficiency": 3}])
    desktop = DesktopPage(people.signed_in(ben)).go_on_queue()

    smsc.write(customer, "My bill is wrong")

    conversation = desktop.accept_offer(customer)
    desktop.expect_messages(["My bill is wrong"])
    assert centre.offers_made(conversation) == [(ben.id, "connected")]


def test_CE29_check_2_a_known_number_shows_the_contact(centre, people, smsc):
    queue, number = centre.queue(), smsc.new_customer()
    ada = centre.customer("Ada Lovelace", phones=[number])
    desktop = DesktopPage(people.signed_in(centre.agent("Ann Lee", queue))).go_on_queue()

    smsc.connect(queue).write(number, "Where is my parcel?")

    assert centre.conversation(desktop.accept_offer("Ada Lovelace"))["customerId"] == ada
    expect(desktop.details).to_contain_text("Ada Lovelace")
    expect(desktop.details).to_contain_text(number)


def test_CE29_check_3_a_further_text_appears_without_a_new_alert(centre, people, smsc):
    queue, customer = centre.queue(), smsc.new_customer()
    ann = centre.agent("Ann Lee", queue)
    smsc.connect(queue).write(customer, "Hello")
    desktop = DesktopPage(people.signed_in(ann)).go_on_queue()
    conversation = desktop.accept_offer()
    desktop.send("Which order is it?")
    until_equal(lambda: smsc.texts(customer), ["Which order is it?"])

    smsc.write(customer, "Order 4711")

    desktop.expect_messages(["Hello", "Which order is it?", "Order 4711"])
    expect(desktop.offers).to_have_count(0)
    assert centre.offers_made(conversation) == [(ann.id, "connected")]


def test_CE29_check_8_long_replies_of_two_agents_arrive_in_order_and_intact(centre, smsc):
    first, ann = serve(smsc)
    ann.user.go_off_queue()
    second, ben = smsc.new_customer(), ChannelAgent(centre, centre.queue(), name="Ben Roy")
    smsc.write(second, "Hello")
    ben.accept()
    # An escape and a surrogate pair lie across the end of the first part.
    narrow, wide = "a" * 152 + "€ for your [order]", "ж" * 66 + "😀" + "世界" * 50

    replies = [(agent, agent.reply(text)) for agent, text in [(ann, narrow), (ben, wide), (ann, wide), (ben, narrow)]]

    for agent, number in replies:
        agent.expect_delivery(number, "delivered")
    assert (smsc.texts(first), smsc.texts(second)) == ([narrow, wide], [wide, narrow])
    for customer, numbers in [(first, [1, 2, 1, 2, 3]), (second, [1, 2, 3, 1, 2])]:
        assert [part["place"][2] for part in smsc.parts() if part["destination_addr"] == customer[1:]] == numbers


def test_CE29_check_9_no_reply_needed_sends_nothing_and_is_reported(centre, smsc):
    code, customer = centre.wrap_up_code("No reply needed"), smsc.new_customer()
    queue = centre.queue(wrapUpCodes=[code], afterContactWork="mandatory")
    smsc.connect(queue).write(customer, "Thanks, all fine")
    agent = ChannelAgent(centre, queue)

    finish(centre, agent.user, agent.accept(), code)

    supervisor = centre.stack.api("supervisor", divisions=[centre.division])
    until_equal(lambda: figures(supervisor, "wrapUpCodes", "handled"), {code: 1})
    assert (smsc.status()["unsent"], smsc.parts()) == (0, [])


def test_CE29_check_10_stop_alerts_no_agent_and_blocks_sends(centre, smsc):
    customer, agent = serve(smsc, consentKeywords={"optOutResponse": "Goodbye"})
    stranger = smsc.new_customer()

    smsc.write(stranger, "STOP")
    smsc.write(customer, "Stop.")

    until_equal(lambda: (smsc.texts(stranger), smsc.texts(customer)), (["Goodbye"], ["Goodbye"]))
    assert "opted out" in agent.try_reply("Please stay").json()["detail"]
    start = agent.user.api.request("POST", f"{smsc.path}/conversations", {"clientId": "a", "to": stranger})
    refused(start, 409, "opted-out")
    number = agent.user.api.post(f"{agent.path}/messages", {"text": "Through the cluster's route"})["number"]
    assert "opted out" in agent.expect_delivery(number, "failed")["reason"]
    assert (len(smsc.parts()), smsc.status()["unrouted"], centre.offers(agent.user)) == (2, 0, [])
    assert centre.conversations(centre.queue(), 1) == [agent.conversation]


def test_CE29_check_11_a_message_that_is_delivered_twice_is_shown_once(smsc):
    customer, agent = serve(smsc)

    for id, text in [(7, "Order 4711"), (7, "Order 4711"), (8, "Thanks")]:
        smsc.write(customer, text, id=id)
        smsc.settle()

    expect_received(agent, "Hello", "Order 4711", "Thanks")
    assert smsc.statuses() == [0, 0, 0, 0]


def test_CE29_check_12_a_reply_is_retried_after_the_link_drops(centre, people, smsc):
    queue, customer, text = centre.queue(), smsc.new_customer(), "0123456789" * 20
    smsc.connect(queue).write(customer, "Hello")
    desktop = DesktopPage(people.signed_in(centre.agent("Ann Lee", queue))).go_on_queue()
    desktop.accept_offer()
    reply = desktop.log.locator(".message[data-from=agent]").last
    smsc.set(drop_after=1, receipts=False)

    desktop.send(text, wait=False)

    until(lambda: "sending" in [fault["activity"] for fault in smsc.status()["faults"]], "the dropped link")
    expect(reply).to_contain_text("Waiting to be sent.")
    expect(reply).to_have_attribute("data-delivery", "pending")
    assert (len(smsc.parts()), smsc.sent()) == (1, [])
    smsc.set(drop_after=None)
    expect(reply).to_contain_text("Sent")
    assert (len(smsc.parts()), smsc.texts(customer)) == (2, [text])
    with smsc.failing(permanently=True):
        desktop.send("Anything else?", wait=False)
        expect(reply).to_contain_text("invalid recipient")


def test_CE29_check_14_an_empty_text_or_unknown_number_makes_no_interaction(stack, centre, smsc):
    queue = centre.queue()
    smsc.connect(queue).write(smsc.new_customer(), "")
    smsc.deliver(smsc.new_customer(), short_message="Hello", destination_addr="99999")
    smsc.write(smsc.new_customer(), "A real question")

    until_equal(smsc.statuses, [0, INVALID_DESTINATION, 0])
    until_equal(lambda: smsc.status()["unrouted"], 0)
    [conversation] = centre.conversations(queue, 1)
    assert centre.transcript(conversation) == [("customer", "A real question")]
    logged = "".join(line for line in (stack.directory / "apps.log").read_text().splitlines() if smsc.id in line)
    assert "It is empty" in logged and "has no number" in logged
