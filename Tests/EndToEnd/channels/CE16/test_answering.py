"""CE16: an agent's answer, its review and its count."""

import pytest
from playwright.sync_api import expect

from support.desktop_page import DesktopPage
from support.mail_page import MailPage
from support.mail_replies import ZOE, decide, held, orders_mailbox, serve
from support.postfix import Postfix
from support.providers.mail import text_of
from support.report_api import figures
from support.waiting import until_equal

mailbox = orders_mailbox()


@pytest.mark.main_path
def test_CE16_check_10_a_standard_response_arrives_filled_and_threaded(stack, centre, people, mailbox):
    queue, sink = centre.queue(), mailbox.settings()["smtp"]
    centre.standard_response("Greeting", "Grüße, {{customer.firstName}}! Hier ist {{agent.name}} 😀")
    mailbox.requires_login = False
    routes = {mailbox.address: f"lmtp:inet:127.0.0.1:{stack.lmtp_port}", ZOE: f"smtp:[127.0.0.1]:{sink['port']}"}
    with Postfix(routes) as postfix:
        mailbox.connect(queue, smtp={"host": "127.0.0.1", "port": postfix.port, "security": "none"}, smtpPassword=None)
        desktop = DesktopPage(people.signed_in(centre.agent("Ann Lee", queue))).go_on_queue()
        question = mailbox.deliver(mailbox.compose(f"Zoë Müller <{ZOE}>", "Passt das?", "Größe 42"), postfix.port)
        desktop.accept_offer()
        mail = MailPage(desktop)
        mail.show_all_fields()
        expect(mail.field("Subject")).to_have_value("Re: Größe 42")

        desktop.search_responses("Greeting")
        desktop.insert_response("Greeting")
        mail.write("\nJa.")
        desktop.act("Send")

        [answer] = mailbox.expect(1)
    assert text_of(answer) == "Grüße, Zoë! Hier ist Ann Lee 😀\nJa."
    assert answer.get_body(["plain"]).get_content_charset() == "utf-8" and "Postfix" in answer["Received"]
    assert (answer["In-Reply-To"], answer["Subject"]) == (question["Message-ID"], "Re: Größe 42")


def test_CE16_check_11_mail_is_held_until_approved_and_a_rejection_returns(centre, mailbox):
    agent = serve(mailbox, review=[{"queue": centre.queue()}], quoteHistory=False)
    supervisor, conversation = centre.user("Sue Park", ["supervisor"]), agent.conversation
    curt = agent.reply("No idea.")
    agent.end()

    assert decide(supervisor, held(supervisor), False, comment="Look it up first.").is_success

    assert agent.accept() == conversation
    [returned] = agent.user.api.get(f"{agent.path}/mail")["reviews"]
    assert (returned["state"], returned["comment"], returned["text"]) == ("rejected", "Look it up first.", "No idea.")
    agent.expect_delivery(curt, "failed")

    better = agent.reply("It arrives on Friday.")
    review = held(supervisor)
    # A later automatic message leaves, so the sender has passed over the held mail.
    centre.integration.post(f"{agent.path}/messages", {"from": "system", "text": "We are on it."})
    until_equal(lambda: mailbox.texts(ZOE), ["We are on it."])
    assert agent.delivery(better)["state"] == "pending"

    assert decide(supervisor, review, True).is_success

    agent.expect_delivery(better, "sent")
    assert mailbox.texts(ZOE) == ["We are on it.", "It arrives on Friday."]


def test_CE16_check_12_reply_all_and_forward_count_as_sent(centre, mailbox):
    agent = serve(mailbox, mailbox.compose(ZOE, "Where is our parcel?", Cc="max@customer.example"))

    agent.reply("I will ask.", mail={"action": "replyAll"})
    agent.reply("Where is it?", mail={"action": "forward", "to": ["depot@carrier.example"]})

    recipients = [mail.envelope.rcpt_tos for mail in mailbox.expect(2)]
    assert recipients == [[ZOE, "max@customer.example"], ["depot@carrier.example"]]
    agent.end()
    supervisor = centre.user("Sue Park", ["supervisor"]).api
    until_equal(lambda: figures(supervisor, "agents", "messagesSent"), {agent.user.id: 2})
