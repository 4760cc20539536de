"""A writer is greeted by name in whichever order their mail program puts it."""

from playwright.sync_api import expect

from support.desktop_page import DesktopPage
from support.mail_page import MailPage
from support.mail_replies import orders_mailbox
from support.providers.mail import text_of

mailbox = orders_mailbox()


def test_a_name_with_the_surname_first_is_turned_round(centre, people, mailbox):
    queue = centre.queue()
    centre.standard_response("Greeting", "Hello {{customer.firstName|there}}, I am {{agent.firstName}}.")
    mailbox.connect(queue, {"acknowledgement": "Hello {{name}},"})

    mailbox.send(f'"Berg, Anna" <{mailbox.new_customer()}>', "Could you send the invoice again?")

    assert text_of(mailbox.expect(1)[0]) == "Hello Anna Berg,"
    agent = centre.agent("Ann Lee", queue)
    desktop = DesktopPage(people.signed_in(agent)).go_on_queue()
    desktop.accept_offer()
    desktop.search_responses("Greeting")
    desktop.insert_response("Greeting")
    expect(MailPage(desktop).editor).to_contain_text("Hello Anna, I am Ann.")


def test_a_treatment_greets_a_name_with_the_surname_first(centre, mailbox):
    centre.create("treatments", "All", queues=[centre.queue()], acknowledgement="Dear {{name}}")
    mailbox.connect(centre.queue())

    mailbox.send(f'"van der Berg, Anna" <{mailbox.new_customer()}>', "Hello")

    assert text_of(mailbox.expect(1)[0]) == "Dear Anna van der Berg"
