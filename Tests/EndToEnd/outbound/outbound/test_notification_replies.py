"""Replies to notifications, and what their agent sees and can do."""

from support.api import refused
from support.channels import ChannelAgent
from support.history import basic_agent
from support.notifications import Notification, mailbox_fixture, suppression_of
from support.waiting import until, until_equal

mail = mailbox_fixture()


def test_a_mail_reply_joins_the_mail_that_it_answers_in_the_campaigns_queue(centre, outbound, mail):
    address, sales = mail.new_customer(), centre.queue("Sales")
    contacts = outbound.contact_list([{"email": address, "order": "4711"}])
    campaign = outbound.messaging(contacts, mail, "Order {{order}} is ready", subject="Ready", queue=sales).start()
    campaign.wait_complete()
    newer = Notification(mail, address, text="Your invoice").expect("sent")
    agent = ChannelAgent(centre, sales)

    reply = mail.send(address, "When can I come?", "Re: Ready", answering=mail.expect(2)[0])

    assert agent.accept() == campaign.attempts()[0]["conversation"]
    first, second = (item["text"] for item in agent.messages())
    assert first.startswith("Order 4711 is ready") and second == "When can I come?"
    assert agent.user.api.get(agent.path)["attributes"]["order"] == "4711"
    assert centre.conversation(newer["conversation"])["state"] == "ended"
    agent.reply("Tomorrow")
    answer = mail.expect(3)[-1]
    assert (answer["In-Reply-To"], answer["Subject"]) == (reply["Message-ID"], "Re: Ready")
    assert answer["List-Unsubscribe"] is None


def test_a_new_mail_and_an_absence_notice_do_not_reopen_a_notification(centre, mail):
    address = mail.new_customer()
    attempt = Notification(mail, address).expect("sent")

    mail.send(address, "I am away", "Out of office", answering=mail.expect(1)[0], Auto_Submitted="auto-replied")
    mail.send(address, "Another matter", "A question")

    notice, new = centre.conversations(centre.queue(), 2)
    until_equal(lambda: centre.transcript(new), [("customer", "Another matter")])
    assert (notice, centre.conversation(notice)["state"]) == (attempt["conversation"], "ended")
    assert len(centre.transcript(notice)) == 1


def test_a_text_answers_the_newest_message_that_can_have_arrived(centre, smsc):
    number, billing = smsc.new_customer(), centre.queue("Billing")
    Notification(smsc.connect(centre.queue()), number, text="Your order").expect_accepted()
    bill = Notification(smsc, number, text="Your bill", queue=billing, attributes={"bill": "7"}).expect_accepted()
    with smsc.failing(permanently=True):
        Notification(smsc, number, text="Lost").expect("rejected")
    agent = ChannelAgent(centre, billing)

    smsc.write(number, "It is too high")

    assert agent.accept() == bill["conversation"]
    assert agent.user.api.get(agent.path)["attributes"]["bill"] == "7"
    agent.expect_delivery(agent.reply("I will check"), "delivered")
    assert smsc.texts(number) == ["Your order", "Your bill", "I will check"]


def test_a_notification_does_not_take_the_customer_from_their_agent(centre, smsc):
    number, agent = smsc.new_customer(), ChannelAgent(centre, centre.queue())
    smsc.connect(centre.queue()).write(number, "Hello")
    agent.accept()
    code = Notification(smsc, number, text="Your code is 1234").expect_accepted()

    smsc.write(number, "I have the code")

    until_equal(lambda: [item["text"] for item in agent.messages()], ["Hello", "I have the code"])
    assert centre.conversation(code["conversation"])["state"] == "ended"


def test_only_the_agent_of_a_reply_can_opt_its_contact_out(centre, other_centre, outbound, smsc):
    number, agent = smsc.new_customer(), ChannelAgent(centre, centre.queue())
    campaign = outbound.messaging(outbound.contact_list([number]), smsc.connect(centre.queue()), "Sale").start()
    until(smsc.sent, "the message")
    smsc.write(number, "When does the sale start?")
    agent.accept()
    path, action = f"{agent.path}/campaign", {"action": "doNotContact"}

    for stranger in (basic_agent(centre, "Ben"), other_centre.agent("Otto", roles=["agent", "supervisor"])):
        assert stranger.api.request("GET", path).status_code in (403, 404)
        assert stranger.api.request("POST", f"{path}/actions", action).status_code in (403, 404)
    supervisor = centre.user("Sue", ["supervisor"]).api
    refused(supervisor.request("POST", f"{path}/actions", action), 403)
    assert not supervisor.get(path)["isBlocked"]

    assert agent.user.api.post(f"{path}/actions", action)["isBlocked"]
    assert suppression_of(centre, number) == f"campaign:{campaign.id}"
