"""Mail from and to people other than the thread's customer."""

from support.api import refused
from support.channels import ChannelAgent
from support.mail_replies import ZOE, orders_mailbox, serve
from support.providers.mail import text_of
from support.waiting import until

mailbox = orders_mailbox()
DEPOT = "depot@carrier.example"


def received(agent, count):
    """Waits for this many mails in the agent's conversation, and returns the number of the last."""
    return until(lambda: agent.user.api.get(f"{agent.path}/channel")["received"][count - 1 :], "a mail")[0]["number"]


def test_the_answer_to_a_forward_neither_takes_replies_nor_reaches_the_customer(centre, mailbox):
    agent = serve(mailbox)
    agent.reply("Any news?", mail={"action": "forward", "to": [DEPOT]})
    mailbox.send(DEPOT, "We suspect fraud.", "Possible fraud", answering=mailbox.expect(1)[0])
    internal = received(agent, 2)
    assert agent.user.api.get(f"{agent.path}/mail-defaults")["headings"][0]["to"] == [ZOE]

    agent.reply("We are looking.")
    centre.integration.post(f"{agent.path}/messages", {"from": "system", "text": "Please wait."})
    agent.reply("Still looking.", inReplyTo=internal, mail={"to": [ZOE], "subject": "Your parcel"})
    agent.reply("Thank you.", inReplyTo=internal)

    _, *to_customer, to_depot = mailbox.expect(5)
    for mail in to_customer:
        assert mail.envelope.rcpt_tos == [ZOE] and "fraud" not in mail["Subject"] + text_of(mail)
    assert "> Where is my parcel?" in text_of(to_customer[0])
    assert to_depot.envelope.rcpt_tos == [DEPOT] and "> We suspect fraud." in text_of(to_depot)


def test_a_third_partys_mail_causes_no_acknowledgement(centre, mailbox):
    queue = centre.queue(threadingHours={"email": 0})
    mailbox.connect(queue, {"acknowledgement": "About {{subject}}"})
    agent = ChannelAgent(centre, queue)
    question = mailbox.send(ZOE, "Where is it?")
    first = agent.accept()
    mailbox.expect(1)
    agent.end()

    mailbox.send(DEPOT, "We suspect fraud.", "Possible fraud", answering=question)

    assert agent.accept() != first
    agent.expect_delivery(agent.reply("We are looking."), "sent")
    assert mailbox.texts(ZOE) == ["About My order", "We are looking."]


def test_a_copied_message_id_does_not_draw_the_customers_answer_away(centre, mailbox):
    agent = serve(mailbox)
    agent.expect_delivery(agent.reply("Which address?"), "sent")
    [ours] = mailbox.outbox
    mailbox.send(DEPOT, "Hello", Message_ID=ours["Message-ID"])
    centre.conversations(centre.queue(), 2)

    mailbox.send(ZOE, "1 Mill Lane", answering=ours)

    until(lambda: ("customer", "1 Mill Lane") in centre.transcript(agent.conversation), "the answer")


def test_reply_all_leaves_out_an_address_that_has_opted_out(centre, mailbox):
    other = mailbox.new_customer()
    centre.admin.post("/consents", {"channel": "email", "address": other, "state": "optedOut"})
    agent = serve(mailbox, mailbox.compose(ZOE, "Where is it?", Cc=f"{other}, {DEPOT}"))

    refused(agent.try_reply("Soon.", mail={"bcc": [other.upper()]}), 422, "not-sendable")
    agent.reply("Soon.", mail={"action": "replyAll"})

    assert mailbox.expect(1)[0].envelope.rcpt_tos == [ZOE, DEPOT]


def test_a_listed_address_gets_only_replies(centre, outbound, mailbox):
    stranger, colleague = mailbox.new_customer(), mailbox.new_customer()
    outbound.do_not_contact("Internal", stranger, colleague, ZOE)
    agent = serve(mailbox, mailbox.compose(ZOE, "Where is it?", Cc=colleague))

    for mail in ({"to": [stranger]}, {"bcc": [stranger.upper()]}, {"action": "forward", "to": [f"Kim <{stranger}>"]}):
        assert 'list "Internal"' in refused(agent.try_reply("Offer", mail=mail), 422, "not-sendable")["detail"]
    agent.reply("Soon.", mail={"action": "replyAll"})

    assert mailbox.expect(1)[0].envelope.rcpt_tos == [ZOE, colleague]


def test_a_reply_without_an_action_goes_to_all_unless_it_names_its_recipients(mailbox):
    agent = serve(mailbox, mailbox.compose(ZOE, "Where is it?", Cc=DEPOT))

    agent.reply("Soon.")
    for mail in ({"subject": "Your parcel"}, {"action": "reply"}, {"to": [ZOE]}):
        agent.reply("Soon.", mail=mail)

    assert [mail.envelope.rcpt_tos for mail in mailbox.expect(4)] == [[ZOE, DEPOT], [ZOE, DEPOT], [ZOE], [ZOE]]
