"""CE16: which agent gets a mail, and when."""

from datetime import datetime

import pytest

from support.channels import ChannelAgent
from support.flow_runs import publish_flow, step
from support.mail_replies import ZOE, orders_mailbox, serve
from support.providers.mail import text_of
from support.report_api import report, wait_for_totals
from support.waiting import until, until_equal

pytestmark = pytest.mark.moves_clock
mailbox = orders_mailbox()


def seconds(start, end):
    return (datetime.fromisoformat(end) - datetime.fromisoformat(start)).total_seconds()


def test_CE16_check_2_a_keyword_in_subject_or_body_requests_the_skill(centre, mailbox):
    queue, billing = centre.queue(), centre.skill("Billing")
    mailbox.connect(queue, {"keywordRules": [{"keywords": ["refund"], "skills": [{"skill": billing}]}]})

    mailbox.send(ZOE, "The lamp is broken.", "Refund für Bestellung 7")
    mailbox.send(ZOE, "I would like a refund.", "Lamp")
    mailbox.send(ZOE, "When do you open?", "Hours")

    conversations = [centre.conversation(id) for id in centre.conversations(queue, 3)]
    skills = {each["attributes"]["subject"]: [item["skill"] for item in each["skills"]] for each in conversations}
    assert skills == {"Refund für Bestellung 7": [billing], "Lamp": [billing], "Hours": []}


def test_CE16_check_3_each_new_conversation_gets_one_acknowledgement(centre, mailbox):
    queue = centre.queue()
    mailbox.connect(queue, {"acknowledgement": "We have “{{subject}}”."})
    agent = ChannelAgent(centre, queue)

    first = mailbox.deliver(mailbox.send(ZOE, "It is broken.", "Lamp"))
    [acknowledgement] = mailbox.expect(1)
    agent.accept()
    mailbox.send(ZOE, "The shade too.", "Re: Lamp", answering=acknowledgement)
    until(lambda: ("customer", "The shade too.") in centre.transcript(agent.conversation), "the second mail")
    agent.expect_delivery(agent.reply("Sorry!"), "sent")
    mailbox.send(ZOE, "Do you sell chairs?", "Chair")

    assert [text_of(mail) for mail in mailbox.expect(3)] == ["We have “Lamp”.", "Sorry!", "We have “Chair”."]
    assert [mail["Auto-Submitted"] for mail in mailbox.outbox] == ["auto-replied", None, "auto-replied"]
    assert (acknowledgement["To"], acknowledgement["In-Reply-To"]) == (ZOE, first["Message-ID"])


def test_CE16_check_5_a_reply_goes_to_the_last_agent_or_else_through_the_flow(centre, mailbox):
    queue = centre.queue()
    greeting, transfer = step("greet", "say", text="Finding an agent."), step("agent", "transfer", queue=queue)
    mailbox.connect(queue, {"flow": publish_flow(centre, greeting, transfer)})
    ann = ChannelAgent(centre, queue)
    mailbox.send(ZOE, "Where is my parcel?")
    conversation = ann.accept()
    # Ben is idle for longer than Ann, so only the thread can bring the reply to her.
    ben = ChannelAgent(centre, queue, name="Ben Cole")
    ann.reply("On its way.")
    answer = mailbox.expect(2)[-1]
    ann.end()

    mailbox.send(ZOE, "Still nothing.", answering=answer)
    assert ann.accept() == conversation
    ann.expect_delivery(ann.reply("Tomorrow."), "sent")
    ann.end()
    ann.user.go_off_queue()
    mailbox.send(ZOE, "It is tomorrow.", answering=answer)

    assert ben.accept() == conversation
    until_equal(lambda: mailbox.texts(ZOE), ["Finding an agent.", "On its way.", "Tomorrow.", "Finding an agent."])


def test_CE16_check_6_a_reply_after_the_window_starts_a_new_conversation(stack, centre, mailbox):
    agent = serve(mailbox)
    queue = centre.queue(threadingHours={"email": 1})
    agent.reply("On its way.")
    [answer] = mailbox.expect(1)
    agent.end()
    agent.user.go_off_queue()

    stack.advance(minutes=61)
    mailbox.send(ZOE, "Still nothing.", answering=answer)

    old, new = centre.conversations(queue, 2)
    until_equal(lambda: centre.transcript(new), [("customer", "Still nothing.")])
    assert (old, centre.conversation(old)["state"]) == (agent.conversation, "ended")


def test_CE16_check_7_an_ignored_mail_goes_to_another_agent(stack, centre, mailbox):
    queue = centre.queue(alertSeconds={"email": 5})
    mailbox.connect(queue)
    ann, ben = ChannelAgent(centre, queue).user, ChannelAgent(centre, queue, name="Ben Cole").user
    mailbox.send(ZOE, "Where is my parcel?")
    [id] = centre.conversations(queue, 1)
    until(lambda: centre.offers_made(id), "the first offer")

    stack.advance(seconds=4)

    until_equal(lambda: [agent for agent, _ in centre.offers_made(id)], [ann.id, ben.id])
    ignored, second = centre.conversation(id)["segments"]
    assert ignored["state"] == "unanswered" and 4.9 <= seconds(ignored["offeredAt"], second["offeredAt"]) < 20
    assert centre.admin.get(f"/agents/{ann.id}")["routingStatus"] == "notResponding"


def test_CE16_check_8_a_skill_is_dropped_at_the_overflow_age(stack, centre, mailbox):
    spanish = centre.skill("Spanish")
    queue = centre.queue(routing={"cascade": [{"afterSeconds": 30, "dropSkills": [spanish]}]})
    mailbox.connect(queue, {"skills": [{"skill": spanish}]})
    agent = ChannelAgent(centre, queue)
    mailbox.send(ZOE, "¿Dónde está mi paquete?")
    [id] = centre.conversations(queue, 1)
    centre.wait_for_state(id, "waiting")

    stack.advance(seconds=29)

    conversation = centre.conversation(agent.accept())
    assert 30 <= seconds(conversation["createdAt"], conversation["segments"][0]["offeredAt"]) < 45


def test_CE16_check_9_a_call_interrupts_and_the_mail_stays(centre, mailbox):
    queue = centre.queue()
    mailbox.connect(queue)
    agent = ChannelAgent(
        centre, queue, utilization={"media": {"email": {"maximum": 1, "mayBeInterruptedBy": ["voice"]}}}
    )
    mailbox.send(ZOE, "Where is my parcel?")
    agent.accept()

    call = centre.integration.post("/conversations", {"mediaType": "voice", "queue": queue})["id"]

    assert centre.accept(agent.user) == call
    assert centre.offers_made(agent.conversation) == [(agent.user.id, "connected")]
    agent.expect_delivery(agent.reply("On its way."), "sent")


def test_CE16_check_14_the_queue_view_has_the_average_wait_and_handle_time(stack, centre, mailbox):
    queue = centre.queue()
    mailbox.connect(queue)
    agent = ChannelAgent(centre, queue)
    waits, handling = [], []
    for wait, work in [(10, 40), (30, 100)]:
        mailbox.send(ZOE, "Where is my parcel?")
        until(lambda: centre.offers(agent.user), "the offer")
        stack.advance(seconds=wait)
        agent.accept()
        agent.reply("It ships today.")
        stack.advance(seconds=work)
        agent.end()
        conversation = centre.conversation(agent.conversation)
        [segment] = conversation["segments"]
        waits.append(seconds(conversation["createdAt"], agent.messages()[-1]["time"]))
        handling.append(seconds(segment["connectedAt"], segment["endedAt"]))

    supervisor = centre.user("Sue Park", ["supervisor"]).api
    wait_for_totals(supervisor, "queues", answered=2, handled=2)
    expected = {"averageSpeedOfAnswerSeconds": sum(waits) / 2, "averageHandleSeconds": sum(handling) / 2}
    assert report(supervisor, "queues", columns=list(expected))["totals"] == pytest.approx(expected, abs=0.5)
    assert sum(waits) >= 40 and sum(handling) >= 140
