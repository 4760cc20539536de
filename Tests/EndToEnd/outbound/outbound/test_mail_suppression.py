"""Unsubscribing, bounces and spam complaints, which keep later mail from an address."""

import httpx
import pytest

from support.inbox import raw_mail, smtp
from support.notifications import Notification, delivery_of, mailbox_fixture, signing_mailbox, suppression_of
from support.postfix import Postfix
from support.providers.mail import text_of
from support.waiting import until, until_equal

mail = mailbox_fixture()

ONE_CLICK = {"List-Unsubscribe": "One-Click"}


def link_of(received):
    return received["List-Unsubscribe"].removeprefix("<").removesuffix(">")


def newsletter(outbound, mail, address, name, **fields):
    contacts = outbound.contact_list([{"email": address}], name)
    campaign = outbound.messaging(contacts, mail, "Half price", name=name, subject="Sale", **fields).start()
    campaign.wait_complete()
    return campaign


@pytest.mark.parametrize("encoding", ["data", "files"])
def test_one_post_unsubscribes_and_a_get_does_not(centre, outbound, mail, encoding):
    """RFC 8058 allows both encodings of a form, and forbids cookies and redirects."""
    address = mail.new_customer()
    first = newsletter(outbound, mail, address, "First")
    [received] = mail.expect(1)
    link = link_of(received)
    assert received["List-Unsubscribe-Post"] == "List-Unsubscribe=One-Click" and link in text_of(received)

    page = httpx.get(link, trust_env=False)
    assert page.status_code == 200 and '<form method="post">' in page.text
    assert newsletter(outbound, mail, address, "Second").results() == {"sent": 1}

    # A link outlives its contact.
    centre.admin.delete(f"/contact-lists/{centre.id('First')}/contacts")
    form = ONE_CLICK if encoding == "data" else {name: (None, value) for name, value in ONE_CLICK.items()}
    assert [httpx.post(link, trust_env=False, **{encoding: form}).status_code for _ in range(2)] == [200, 200]

    assert suppression_of(centre, address) == f"campaign:{first.id}"
    assert newsletter(outbound, mail, address.upper(), "Third").results() == {"optedOut": 1}
    Notification(mail, address).expect("optedOut")
    assert len(mail.outbox) == 2


def test_a_person_unsubscribes_on_the_page_and_goes_on_the_campaigns_own_list(centre, outbound, mail, people):
    address, own = mail.new_customer(), outbound.do_not_contact("Newsletter", campaignsOnly=True)
    newsletter(outbound, mail, address, "First", optOutList=own)
    page = people.anonymous()

    page.goto(link_of(mail.expect(1)[0]))
    page.get_by_role("button", name="Unsubscribe").click()

    page.get_by_role("heading", name="You are unsubscribed").wait_for()
    assert newsletter(outbound, mail, address, "Second", optOutList=own).results() == {"doNotContact": 1}
    assert suppression_of(centre, address) is None
    Notification(mail, address, text="Your invoice").expect("sent")


def test_an_api_mail_has_a_link_only_on_request_and_a_wrong_link_does_nothing(centre, mail):
    address = mail.new_customer()
    Notification(mail, address).expect("sent")
    Notification(mail, address, unsubscribe=True, html="<html><body>Hello</body></html>").expect("sent")
    without, linked = mail.expect(2)
    link = link_of(linked)

    assert (without["List-Unsubscribe"], without["List-Unsubscribe-Post"], text_of(without)) == (None, None, "Hello")
    assert f'<a href="{link}">Unsubscribe</a></p></body>' in linked.get_body(["html"]).get_content()
    assert httpx.post(link[:-4], data=ONE_CLICK, trust_env=False).status_code == 404
    assert suppression_of(centre, address) is None
    httpx.post(link, data=ONE_CLICK, trust_env=False).raise_for_status()
    assert suppression_of(centre, address) == "customer"


@pytest.mark.parametrize(
    ("reply", "source"),
    [
        ("550 5.1.1 Mailbox unavailable", "bounce"),
        ("550 No such user here", "bounce"),
        ("552 5.2.2 Mailbox full", None),
        ("550 5.7.1 Your sender does not exist in our list", None),
    ],
)
def test_a_refused_recipient_is_suppressed_only_if_the_address_is_bad(centre, mail, reply, source):
    address = mail.new_customer()
    mail.refusals[address] = reply

    attempt = Notification(mail, address).expect("rejected")

    assert reply.split()[-1] in attempt["detail"] and suppression_of(centre, address) == source
    mail.refusals.clear()
    Notification(mail, address).expect("optedOut" if source else "sent")


def test_a_deferred_recipient_gets_the_mail_later_and_holds_up_nobody(centre, outbound, mail):
    busy, other = mail.new_customer(), mail.new_customer()
    mail.refusals[busy] = "450 4.2.0 Greylisted"
    contacts = outbound.contact_list([{"email": busy}, {"email": other}])
    campaign = outbound.messaging(contacts, mail, "Half price", subject="Sale").start()
    until(lambda: busy in mail.tried, "the first try")
    campaign.wait_results(sent=1)

    mail.refusals.clear()

    campaign.wait_results(sent=2)
    assert [message.to for message in mail.sent()] == [other, busy] and suppression_of(centre, busy) is None


def test_a_bounce_from_postfix_suppresses_only_a_bad_address(stack, centre):
    gone, full = f"gone@{centre.division}.test", f"full@{centre.division}.test"
    routes = {gone: "error:5.1.1 Gone away", full: "error:5.2.2 Mailbox full"}
    routes[f"{centre.division}.example"] = f"lmtp:inet:127.0.0.1:{stack.lmtp_port}"
    with Postfix(routes, smtpd_reject_unlisted_recipient="no") as postfix:
        smtp = {"host": "127.0.0.1", "port": postfix.port, "security": "none"}
        with signing_mailbox(centre, centre.queue(), smtp=smtp) as mail:
            attempts = [Notification(mail, address).expect("undelivered") for address in (gone, full)]

            assert [suppression_of(centre, address) for address in (gone, full)] == ["bounce", None]
            for attempt, reason in zip(attempts, ["Gone away", "Mailbox full"], strict=True):
                until_equal(lambda attempt=attempt: delivery_of(centre, attempt)["state"], "failed")
                assert reason in delivery_of(centre, attempt)["reason"]
                assert centre.conversation(attempt["conversation"])["state"] == "ended"
            Notification(mail, gone).expect("optedOut")


def send_report(mail, sender, kind, fields, returned):
    """Sends a report on a mail. Without a kind, it has no part for programs."""
    parts = [
        ("text/plain", "A report."),
        *([(f"message/{kind}", fields)] if kind else []),
        ("message/rfc822", returned),
    ]
    body = "".join(f"--b\nContent-Type: {type}\n\n{content}\n\n" for type, content in parts)
    multipart = f"multipart/report; report-type={kind}" if kind else "multipart/mixed"
    with smtp(mail.centre.stack.smtp_port) as client:
        client.sendmail(
            "", mail.address, raw_mail(f"{body}--b--", From=sender, Content_Type=f"{multipart}; boundary=b")
        )


def test_a_bounce_for_one_member_of_an_alias_does_not_suppress_the_alias(centre, mail):
    attempt = Notification(mail, alias := mail.new_customer())
    attempt.expect("sent")
    fields = f"Original-Recipient: rfc822; {alias}\nFinal-Recipient: rfc822; leaver@customer.example\n"
    fields += "Action: failed\nStatus: 5.1.1"

    send_report(mail, "mailer-daemon@customer.example", "delivery-status", fields, mail.outbox[-1].as_string())

    attempt.expect("undelivered")
    assert suppression_of(centre, alias) is None


def test_a_spam_complaint_suppresses_the_recipient_of_the_reported_mail(centre, mail):
    addresses = [pleased, named, annoyed, at_outlook] = [mail.new_customer() for _ in range(4)]
    copies = {}
    for address in addresses:
        Notification(mail, address).expect("sent")
        copies[address] = mail.outbox[-1].as_string().replace(address, "redacted@customer.example")

    for kind, fields, returned in [
        ("feedback-report", "Feedback-Type: not-spam", copies[pleased]),
        ("feedback-report", f"Feedback-Type: abuse\nOriginal-Rcpt-To: <{named}>", "Message-ID: <1@test>\n\nHello"),
        ("feedback-report", "Feedback-Type: abuse", copies[annoyed]),
        (None, None, f"X-HmXmrOriginalRecipient: <{at_outlook}>\n{copies[at_outlook]}"),
    ]:
        send_report(mail, "feedback@provider.example", kind, fields, returned)

    until_equal(lambda: len(centre.admin.get("/conversations", queue=centre.queue(), state="waiting")["items"]), 4)
    assert [suppression_of(centre, each) for each in addresses] == [None, None, "provider", "provider"]
    Notification(mail, annoyed).expect("optedOut")
