"""Threads, bounces and the guard against loops, where other systems rewrite or omit header fields."""

import uuid

import pytest

from support.channels import ChannelAgent
from support.dovecot import Dovecot
from support.inbox import filtered, raw_mail, smtp
from support.mail_replies import orders_mailbox
from support.notifications import Notification, signing_mailbox, suppression_of
from support.postfix import Postfix
from support.providers.mail import parse
from support.waiting import until, until_equal

pytestmark = pytest.mark.moves_clock
mailbox = orders_mailbox()


def start(mailbox, customer):
    """Returns an agent who has sent a new mail to the customer."""
    centre = mailbox.centre
    agent = ChannelAgent(centre, centre.queue())
    body = {"clientId": "a", "to": customer}
    agent.conversation = agent.user.api.post(f"{mailbox.path}/conversations", body)["conversation"]
    centre.wait_for_state(agent.conversation, "connected")
    agent.expect_delivery(agent.reply("Red or green?", mail={"subject": "Your tent"}), "sent")
    return agent


def expect_answers(agent, *texts):
    transcript = agent.centre.transcript
    until_equal(lambda: [text for author, text in transcript(agent.conversation) if author == "customer"], list(texts))


def deliver(mailbox, content, sender=""):
    with smtp(mailbox.centre.stack.smtp_port) as client:
        client.sendmail(sender, mailbox.address, content)


@pytest.mark.parametrize("names_id", [True, False])
def test_answers_and_bounces_find_a_mail_whose_id_postfix_has_replaced(stack, centre, names_id):
    """With long queue ids, Postfix names the new id in its reply. It then drops References too."""
    kim, gone = f"kim@{centre.division}.test", f"gone@{centre.division}.test"
    settings = {
        "header_checks": f"regexp:{{ {{/^(Message-ID{'|References' * names_id}):/ IGNORE}} }}",
        "always_add_missing_headers": "yes",
        "enable_long_queue_ids": "yes" if names_id else "no",
        "smtpd_reject_unlisted_recipient": "no",
    }
    routes = {gone: "error:5.1.1 Gone away", f"{centre.division}.example": f"lmtp:inet:127.0.0.1:{stack.lmtp_port}"}
    with (
        Dovecot() as dovecot,
        Postfix(routes | {kim: f"lmtp:inet:127.0.0.1:{dovecot.lmtp_port}"}, **settings) as postfix,
        signing_mailbox(
            centre, centre.queue(), smtp={"host": "127.0.0.1", "port": postfix.port, "security": "none"}
        ) as mailbox,
    ):
        agent = start(mailbox, kim)
        received = parse(until(lambda: dovecot.messages(kim), "the mail")[0])
        assert received["Message-ID"].strip().endswith("@postfix.test>")

        mailbox.send(kim, "Green, please.", "Another subject", answering=received)

        expect_answers(agent, "Green, please.")
        Notification(mailbox, gone).expect("undelivered")
        assert suppression_of(centre, gone) == "bounce"


@pytest.mark.parametrize(
    "acceptance",
    ["250 Ok 0102aa17-000000", "250 2.0.0 OK <0102aa17-000000@relay.example> [Hostname=AB12.relay.example]"],
    ids=["ses", "outlook"],
)
def test_an_answer_that_names_only_the_relays_id_joins_the_agents_conversation(centre, mailbox, acceptance):
    mailbox.acceptance = acceptance
    kim, replaced = mailbox.new_customer(), {"Message-ID": "<0102aa17-000000@relay.example>"}
    agent = start(mailbox.connect(centre.queue()), kim)
    mailbox.send(mailbox.new_customer(), "Mine now", Message_ID=replaced["Message-ID"])
    until(lambda: len(centre.admin.get("/conversations", queue=centre.queue())["items"]) == 2, "the stranger's mail")

    mailbox.send(kim, "Green, please.", "The colour", answering=replaced)

    expect_answers(agent, "Green, please.")


def test_an_answer_without_ids_joins_by_its_subject_only_if_it_is_the_recipients(centre, mailbox):
    kim, other = mailbox.new_customer(), mailbox.new_customer()
    agent = start(mailbox.connect(centre.queue()), kim)
    [sent] = mailbox.outbox

    mailbox.send(other, "A stranger", "Re: Your tent")
    mailbox.send(kim, "Forged", "Re: Your tent", Reply_To=other)
    mailbox.send(kim, "A new matter", "Your tent")
    mailbox.send(kim, "Only References", "Other", References=sent["Message-ID"])
    mailbox.send(kim, "Only In-Reply-To", "Other", In_Reply_To=sent["Message-ID"])
    mailbox.send(kim, "Neither", "AW: [EXTERNAL] Your tent")

    expect_answers(agent, "Only References", "Only In-Reply-To", "Neither")
    until_equal(lambda: len(centre.admin.get("/conversations", queue=centre.queue())["items"]), 4)


def test_a_failure_marks_the_mail_whatever_it_returns_and_other_reports_do_not(centre, mailbox):
    kim = mailbox.new_customer()
    agent = start(mailbox.connect(centre.queue()), kim)
    for subject in ("Pegs", "Poles"):
        agent.expect_delivery(agent.reply("And this.", mail={"subject": subject}), "sent")
    first, _, third = mailbox.outbox
    returned = f"To: {kim}\nMessage-ID: {first['Message-ID']}"

    def report(subject, text, **fields):
        deliver(mailbox, raw_mail(text, **{"From": "postmaster@customer.example", "Subject": subject} | fields))

    def standard(kind, fields):
        parts = [("text/plain", "A report"), (f"message/{kind}", fields), ("text/rfc822-headers", returned)]
        body = "".join(f"--a\nContent-Type: {name}\n\n{content}\n" for name, content in parts)
        report("Report", f"{body}--a--", Content_Type=f"multipart/report; report-type={kind}; boundary=a")

    for action in ("delivered", "relayed", "delayed"):
        standard("delivery-status", f"Reporting-MTA: dns; x\n\nFinal-Recipient: rfc822; {kim}\nAction: {action}")
    standard("disposition-notification", "Disposition: manual-action/MDN-sent-manually; displayed")
    for subject in ("Delivered: Your tent", "Delivery Status Notification (Relay)", "Warning--not sent for 8 hours"):
        report(subject, returned)
    assert {item["reason"] for item in filtered(centre, 7)} == {"autoReply"}

    report("Undeliverable", f"550 5.1.1 Another sender's mail\n\nTo: {kim}\nMessage-ID: <other@outlook.example>")
    report("配信できません", f"550 5.2.2 Mailbox full\n\nTo: {kim}\nSubject: Pegs")
    report("failure notice", f"<{kim}>:\n550 5.1.1 No such user\n\nReferences: {third['References']}")

    assert "Mailbox full" in agent.expect_delivery(2, "failed")["reason"]
    assert "No such user" in agent.expect_delivery(3, "failed")["reason"]
    assert agent.delivery(1)["state"] == "sent"


def test_own_mail_that_returns_without_its_marks_reaches_no_agent(centre, mailbox):
    kim = mailbox.new_customer()
    agent = start(mailbox.connect(centre.queue()), kim)
    [sent] = mailbox.outbox
    del sent["X-Loop"]

    mailbox.deliver(sent)
    sent.replace_header("Message-ID", f"<{uuid.uuid4().hex}@relay.example>")
    mailbox.deliver(sent)
    mailbox.send(mailbox.address, "A colleague writes", answering={"Message-ID": sent["References"]})

    assert [item["reason"] for item in filtered(centre, 2)] == ["loop", "loop"]
    expect_answers(agent, "A colleague writes")


def test_a_ticket_system_that_repeats_the_subject_gets_one_acknowledgement(centre, mailbox):
    mailbox.connect(centre.queue(), {"acknowledgement": "Thank you"})
    desk = mailbox.new_customer()
    mailbox.send(desk, "Where is it?")
    [conversation] = centre.conversations(centre.queue(), 1)
    messages = f"/conversations/{conversation}/messages"
    until(lambda: centre.admin.get(messages)["items"][0].get("delivery", {}).get("state") == "sent", "the response")

    mailbox.send(desk, "We have opened a ticket.", f"[Ticket #4711] {mailbox.outbox[0]['Subject']}")

    until(lambda: ("customer", "We have opened a ticket.") in centre.transcript(conversation), "the ticket's mail")
    assert len(mailbox.outbox) == 1


def test_one_person_gets_the_same_acknowledgement_once_in_twelve_hours(stack, centre, mailbox):
    mailbox.connect(centre.queue(), {"acknowledgement": "Thank you"})
    writer, other = mailbox.new_customer(), mailbox.new_customer()
    for subject in ("Lamp", "Chair", "Table"):
        mailbox.send(writer, "Where is it?", subject)
    centre.conversations(centre.queue(), 3)
    mailbox.send(other, "Hello")
    until(lambda: other in [each.to for each in mailbox.sent()], "the last acknowledgement")

    assert sorted(each.to for each in mailbox.sent()) == sorted([writer, other])
    stack.advance(hours=12, minutes=1)
    mailbox.send(writer, "Any news?", "Sofa")
    assert mailbox.expect(3)[-1].sent.to == writer


def test_a_slow_responder_with_new_subjects_does_not_loop_for_ever(stack, centre, mailbox):
    mailbox.connect(centre.queue(), {"acknowledgement": "Thank you", "repeatResponseHours": 0})
    desk, last = mailbox.new_customer(), mailbox.new_customer()
    for count in (10, 20, 30):
        for number in range(count - 10, count):
            mailbox.send(desk, "We have opened a ticket.", f"Request {number} received")
        mailbox.expect(count)
        stack.advance(minutes=61)

    mailbox.send(desk, "We have opened a ticket.", "Request 30 received")
    centre.conversations(centre.queue(), 31)
    mailbox.send(last, "Hello")

    assert mailbox.expect(31)[-1].sent.to == last


def test_a_responder_that_changes_its_address_does_not_loop_for_ever(centre, mailbox):
    mailbox.connect(centre.queue(), {"acknowledgement": "Thank you"})

    def respond(number):
        subject = f"{'Re: ' * number}Thank you"
        text = f"Your request {subject} is ticket #{number} (X{'Y' * number}).\nhttps://desk.example/{'a' * number}"
        mailbox.send(f"{uuid.uuid4().hex}@desk.example", text, f"Request {number} received")

    for number in range(1, 31):
        respond(number)
    mailbox.expect(30)

    respond(31)
    centre.conversations(centre.queue(), 31)
    mailbox.send("kim@desk.example", "My tent arrived with a broken pole.")

    assert mailbox.expect(31)[-1].sent.to == "kim@desk.example"
