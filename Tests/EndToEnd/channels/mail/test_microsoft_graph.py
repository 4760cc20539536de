"""Receiving and sending through Microsoft Graph, against the stand-in."""

import random

import pytest

from support.images import png
from support.inbox import filtered, raw_mail
from support.mail_replies import ZOE, decide, held, serve
from support.notifications import Notification, suppression_of
from support.providers.mail import html_of, text_of
from support.providers.microsoft365 import Microsoft365, error
from support.waiting import until, until_equal

DAY = 86_400


@pytest.fixture
def mailbox(centre):
    with Microsoft365(centre, "Orders") as mailbox:
        yield mailbox


def expect_threads(centre, queue, *threads):
    def read():
        items = centre.admin.get("/conversations", queue=queue, limit=500)["items"]
        return sorted([text for _, text in centre.transcript(item["id"])] for item in items)

    until_equal(read, sorted(threads))


def downloads(mailbox):
    return [each for each in mailbox.server.requests if each.path.endswith("/$value")]


def bounce_of(mail, recipient):
    return raw_mail(
        f"--b\n\nNot delivered.\n--b\nContent-Type: message/delivery-status\n\nReporting-MTA: dns;outlook.example\n\n"
        f"Final-Recipient: rfc822;{recipient}\nAction: failed\nStatus: 5.1.1\nDiagnostic-Code: smtp;550 Unknown\n\n"
        f"--b\nContent-Type: message/rfc822\n\nMessage-ID: {mail['Message-ID'].strip()}\n\n--b--",
        From="postmaster@outlook.example",
        Subject="Undeliverable: News",
        Content_Type="multipart/report; report-type=delivery-status; boundary=b",
    )


def test_mail_arrives_once_and_in_order_across_pages_changes_moves_and_an_expired_delta(centre, mailbox):
    queue = centre.queue()
    for _ in range(3):
        mailbox.deliver(raw_mail("History"), age=DAY)
    first = mailbox.deliver(mailbox.compose(ZOE, "One"), age=60)
    for age, text in [(50, "Two"), (40, "Three")]:
        mailbox.deliver(mailbox.compose(ZOE, text, answering=first), age=age)
    mailbox.deliver(raw_mail("Taken for junk"), age=30, folder="junkemail")
    mailbox.connect(queue)
    expect_threads(centre, queue, ["One", "Two", "Three"])
    history, *_, one, _, three, junk = mailbox.items.values()
    until(lambda: three.is_read, "the read mark")
    assert not history.is_read

    mailbox.change(history, is_read=True)
    mailbox.change(one, folder="archive")
    mailbox.change(junk, folder="inbox")
    expect_threads(centre, queue, ["One", "Two", "Three"], ["Taken for junk"])
    mailbox.change(one, folder="inbox")
    mailbox.expire_links()
    mailbox.deliver(raw_mail("After the reset", From="kim@customer.example"))

    expect_threads(centre, queue, ["One", "Two", "Three"], ["Taken for junk"], ["After the reset"])
    assert len(downloads(mailbox)) == 5


def test_a_mail_that_cannot_be_fetched_holds_up_no_other_and_throttling_loses_none(centre, mailbox):
    queue = centre.queue()
    mailbox.folders["AQMkFolder="] = "Kim's orders"
    for age, refusal in [
        (50, error(404, "ErrorItemNotFound")),
        (40, error(500, "ErrorMimeContentConversionFailed", "MIME content conversion failed.")),
        (30, error(500, "ErrorInternalServerError")),
        (20, None),
    ]:
        mailbox.deliver(raw_mail(f"Age {age}"), age=age, folder="AQMkFolder=", refusal=refusal)
    good = list(mailbox.items)[-1]
    mailbox.next_replies[f"{good}/$value"] = error(429, "ApplicationThrottled", "Too many.", **{"Retry-After": "1"})
    mailbox.connect(queue, imapFolder="Inbox/Kim's orders")

    conversations = centre.conversations(queue, 2)
    texts = sorted(until(lambda id=id: centre.transcript(id), "the mail")[0][1] for id in conversations)
    assert texts[0] == "Age 20" and "cannot be fetched. Read it in Outlook." in texts[1]
    assert not mailbox.next_replies


def test_replies_forwards_and_reviews_leave_with_hidden_recipients_and_large_files(centre, mailbox):
    mailbox.user = centre.email("service")
    mailbox.members.add(mailbox.user)
    mailbox.replaces_message_ids = True
    agent = serve(mailbox, quoteHistory=False)
    large, medium, small = (
        random.Random(size).randbytes(size // 2).hex().encode() for size in (7_000_000, 3_100_000, 100)
    )

    agent.reply("Small", [agent.upload("small.txt", small)], mail={"bcc": ["audit@partner.example"]})
    [reply] = mailbox.expect(1)
    assert (reply.owner, reply.recipients, reply.sent.files) == (
        mailbox.address,
        [ZOE, "audit@partner.example"],
        [small],
    )

    mailbox.next_replies["/send"] = error(429, "ApplicationThrottled", "Too many.", **{"Retry-After": "1"})
    files = [agent.upload(*each) for each in [("map.png", png(1)), ("large.txt", large), ("medium.txt", medium)]]
    agent.expect_delivery(agent.reply("Large", files, mail={"html": f'<p>Large<img src="cid:{files[0]}"></p>'}), "sent")
    _, second = mailbox.expect(2)
    picture = second.added[0]
    assert picture["content"] == png(1) and f"cid:{picture['contentId']}" in html_of(second)
    assert second.sent.files == [large, medium] and [each["name"] for each in second.added][1] == "large.txt"
    assert second.owner == mailbox.user and second["From"].addresses[0].addr_spec == mailbox.address
    assert not mailbox.drafts

    mailbox.send(ZOE, "Thanks", subject="Another subject", answering={"Message-ID": reply["Message-ID"]})
    until(lambda: ("customer", "Thanks") in centre.transcript(agent.conversation), "the answer in the same thread")

    mailbox.connect(centre.queue(), sending={"review": [{"percent": 100}]})
    supervisor = centre.user("Sue Park", ["supervisor"])
    agent.reply("For you", mail={"action": "forward", "to": ["depot@partner.example"]})
    review = held(supervisor)
    assert len(mailbox.outbox) == 2
    decide(supervisor, review, True).raise_for_status()
    forward = mailbox.expect(3)[-1]
    assert forward.recipients == ["depot@partner.example"] and "Thanks" in text_of(forward)


def test_a_notice_needs_no_sending_domain_and_its_bounce_suppresses_the_address(centre, mailbox):
    mailbox.replaces_message_ids = True
    mailbox.connect(centre.queue())
    gone = mailbox.new_customer()
    Notification(mailbox, gone).expect_accepted()
    [notice] = mailbox.expect(1)
    assert notice.recipients == [gone] and "DKIM-Signature" not in notice

    mailbox.deliver(bounce_of(notice, gone))

    until_equal(lambda: suppression_of(centre, gone), "bounce")
    filtered(centre, 1)


def test_mail_that_belongs_to_no_conversation_leaves_too(centre, mailbox):
    mailbox.connect(centre.queue())
    visitor = centre.visitor(centre.deployment(centre.queue(), mailbox=mailbox.id))
    visitor.say("Hello")

    visitor.api.post("/widget/mail-address", {"email": centre.email("maya")})

    [confirmation] = mailbox.expect(1)
    assert confirmation.recipients == [centre.email("maya")] and "/chat-mail/" in text_of(confirmation)


def test_acknowledgements_stay_within_four_requests_and_wait_for_send_as(centre, mailbox):
    queue = centre.queue()
    mailbox.fault = "sendAs"
    mailbox.connect(queue, {"acknowledgement": "Thank you"})
    customers = [mailbox.new_customer() for _ in range(8)]
    for customer in customers:
        mailbox.send(customer, "Hello")
    until(lambda: any("needs Send As" in each["reason"] for each in mailbox.status()["faults"]), "the cause")
    until_equal(lambda: mailbox.status()["unsent"], len(customers))

    mailbox.fault = None
    mailbox.connect(queue, {"acknowledgement": "Thank you"})

    assert sorted(mail.sent.to for mail in mailbox.expect(len(customers))) == sorted(customers)
    assert mailbox.most_at_once <= 4 and not mailbox.drafts


@pytest.mark.parametrize("cloud", ["usGovernment", "usDefense"])
def test_a_cloud_without_upload_sessions_refuses_a_large_file_before_the_reply_is_taken(centre, mailbox, cloud):
    mailbox.cloud = cloud
    agent = serve(mailbox, quoteHistory=False)
    fitting = b"a" * 2_900_000

    response = agent.try_reply("Large", [agent.upload("large.txt", b"a" * 3_500_000)])

    assert response.is_client_error and "files of up to 2990 kB" in response.text
    agent.reply("Two", [agent.upload(name, fitting) for name in ("one.txt", "two.txt")])
    assert [mail.sent.files for mail in mailbox.expect(1)] == [[fitting, fitting]]
