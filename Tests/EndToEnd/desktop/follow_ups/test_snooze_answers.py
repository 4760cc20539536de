"""Mail that arrives during a snooze."""

from datetime import datetime

from support.browser import assert_accessible
from support.follow_ups import snooze, standing
from support.mail_page import MailPage
from support.mail_replies import ZOE, orders_mailbox, serve
from support.waiting import until

mailbox = orders_mailbox()


def test_a_snooze_ignores_an_absence_notice_and_can_continue_after_the_customers_thanks(centre, people, mailbox):
    ann, sue = serve(mailbox), centre.user("Sue Park", ["supervisor"]).api
    ann.reply("I will check again on the day of delivery.")
    [reply] = mailbox.expect(1)
    promised = snooze(ann, days=12)["followUp"]["until"]

    mailbox.send(ZOE, "I am away until Monday.", answering=reply, Auto_Submitted="auto-replied")
    until(lambda: sue.get("/filtered-mail")["items"], "the notice to be filtered")
    assert standing(centre, ann.conversation) == ("snoozed", None, None)

    mailbox.send(ZOE, "Thank you!", answering=reply)
    ann.accept()
    desktop = MailPage.of(people, ann).desktop
    desktop.more("Snooze")
    assert_accessible(desktop.page)
    desktop.page.get_by_role("dialog", name="Snooze").get_by_role("button", name="As before").click()

    centre.wait_for_state(ann.conversation, "snoozed")
    again = centre.conversation(ann.conversation)["followUp"]["until"]
    assert abs(datetime.fromisoformat(again) - datetime.fromisoformat(promised)).total_seconds() < 1
