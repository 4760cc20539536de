"""What the desktop shows before an agent replies to a mail, or ends it."""

from playwright.sync_api import expect

from support.channels import ChannelAgent
from support.mail_page import MailPage
from support.mail_replies import ZOE, orders_mailbox, serve

MAX = "max@customer.example"
NO_REPLY = "The customer has not had a reply"

mailbox = orders_mailbox()


def test_a_reply_keeps_the_copies_unless_the_agent_drops_them_and_then_names_them(mailbox, people):
    mail = MailPage.of(people, serve(mailbox, mailbox.compose(ZOE, "Where is it?", Cc=MAX)))
    expect(mail.composer.get_by_label("Action")).to_have_value("replyAll")
    mail.send("On its way.")
    assert mailbox.expect(1)[0].envelope.rcpt_tos == [ZOE, MAX]

    mail.composer.get_by_label("Action").select_option("reply")
    expect(mail.composer).to_contain_text(f"This reply leaves out {MAX}.")
    mail.send("Here is your code.")
    assert mailbox.expect(2)[1].envelope.rcpt_tos == [ZOE]


def test_a_mailbox_without_an_outgoing_server_says_so_before_the_agent_writes(centre, mailbox, people):
    queue = centre.queue()
    mailbox.connect(queue, smtp=None, smtpPassword=None)
    agent = ChannelAgent(centre, queue)
    mailbox.deliver(mailbox.compose(ZOE, "Where is it?"))
    agent.accept()

    expect(MailPage.of(people, agent).composer).to_contain_text("This mailbox cannot send")


def test_ending_warns_until_the_customer_has_a_reply(mailbox, people):
    agent = serve(mailbox)
    agent.reply("Where is it?", mail={"action": "forward", "to": ["depot@carrier.example"]})
    mail = MailPage.of(people, agent)
    dialog = mail.page.get_by_role("dialog").or_(mail.page.get_by_role("alertdialog"))

    mail.desktop.act("End")
    expect(dialog).to_contain_text(NO_REPLY)
    dialog.get_by_role("button", name="Cancel").click()

    mail.send("On its way.")
    mail.desktop.act("End")
    expect(dialog).to_contain_text("End this conversation?")
    expect(dialog).not_to_contain_text(NO_REPLY)
