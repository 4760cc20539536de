from support.channels import ChannelAgent
from support.inbox import Inbox, filtered, raw_mail, smtp
from support.postfix import Postfix
from support.providers.mail import Mail


def test_CE16_check_1_each_address_has_its_queue(stack, centre):
    orders, support = Inbox(centre, "orders"), Inbox(centre, "support")
    with Postfix({f"{centre.division}.example": f"lmtp:inet:127.0.0.1:{stack.lmtp_port}"}) as postfix:
        orders.deliver(raw_mail("Two tents"), port=postfix.port)
        support.deliver(raw_mail("A pole broke"), port=postfix.port)

        orders.expect("Two tents")
        support.expect("A pole broke")
    assert centre.admin.get(orders.only_message()["path"])["mediaType"] == "email"


def test_CE16_check_4_automatic_replies_get_no_acknowledgement_and_no_agent(centre):
    queue = centre.queue()
    agent = ChannelAgent(centre, queue)
    with Mail(centre) as mail:
        mail.connect(queue, {"acknowledgement": "Thank you"})
        mail.send(mail.new_customer(), "We have your mail", Auto_Submitted="auto-replied")
        mail.send(mail.new_customer(), "I am back on Monday", "Out of Office: Your order")
        assert [item["reason"] for item in filtered(centre, 2)] == ["autoReply"] * 2

        person = mail.new_customer()
        mail.send(person, "When do you get more?", "Out of office chairs")

        assert centre.transcript(agent.accept())[0] == ("customer", "When do you get more?")
        assert mail.expect(1)[0].envelope.rcpt_tos == [person]
        assert centre.conversations(queue, 1) == [agent.conversation]


def test_CE16_check_13_bad_mail_is_refused_or_flagged(stack, centre):
    inbox = Inbox(centre)
    with smtp(stack.smtp_port) as client:
        client.ehlo()
        limit = int(client.esmtp_features["size"])
        assert client.mail("ann@customer.example", [f"SIZE={limit + 1}"])[0] == 552
        client.mail("ann@customer.example")
        assert client.rcpt(centre.email("nobody"))[0] == 550
        assert client.rcpt(inbox.address)[0] == 250
        assert client.docmd("DATA")[0] == 354
        client.send(b"a" * limit + b"\r\n.\r\n")
        assert client.getreply()[0] == 552

    inbox.deliver(raw_mail("Gr\udcfc\udcffe", Content_Type="text/plain; charset=x-martian"))

    message = inbox.only_message()
    assert (message["text"], message["details"]["charsetProblem"]) == ("Gr\ufffd\ufffde", "true")
