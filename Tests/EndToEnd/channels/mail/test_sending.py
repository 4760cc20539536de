"""The content, recipients and failures of outgoing mail."""

import pytest

from support.api import pointers, refused
from support.channels import ChannelAgent
from support.images import png
from support.mail_replies import ZOE, orders_mailbox, serve
from support.providers.mail import Mail, text_of
from support.waiting import until, until_equal

mailbox = orders_mailbox()
MAX, DEPOT = "max@customer.example", "depot@carrier.example"


def test_reply_all_threads_signs_quotes_and_leaves_out_the_centre(centre, mailbox):
    sales = mailbox.enter_context(Mail(centre, "Sales")).connect(centre.queue())
    copies = f"{MAX}, {mailbox.address.replace('@', '+eu@').upper()}, {MAX}, relay@centre.example, {sales.address}"
    headers = {"Cc": copies, "Reply_To": "home@customer.example", "References": "<root@customer.example>"}
    question = mailbox.compose(f"Zoë <{ZOE}>", "Where is it?\n\n> Earlier", "AW: Größe", **headers)
    agent = serve(
        mailbox, question, signature="{{agent.firstName}}, {{mailbox.name}}", fromAddress="relay@centre.example"
    )

    agent.reply("Soon.", mail={"action": "replyAll", "bcc": ["Archive <archive@bücher.example>"]})

    [mail] = mailbox.expect(1)
    assert mail.envelope.rcpt_tos == ["home@customer.example", MAX, "archive@xn--bcher-kva.example"]
    assert b"archive" not in mail.envelope.content and mail.envelope.mail_from == "relay@centre.example"
    assert (mail["To"], mail["Cc"], mail["Subject"]) == ("home@customer.example", MAX, "AW: Größe")
    assert (mail["From"], mail["Reply-To"]) == ("Orders <relay@centre.example>", f"Orders <{mailbox.address}>")
    assert mail["References"].split() == ["<root@customer.example>", question["Message-ID"], mail["Message-ID"].strip()]
    quote = f"On 2026-03-02 at 20:00 UTC+10:30, Zoë <{ZOE}> wrote:\n> Where is it?\n>\n>> Earlier"
    assert text_of(mail) == f"Soon.\n\n-- \nAnn, Orders\n\n{quote}"


def test_no_text_adds_a_header_or_a_recipient(mailbox):
    agent = serve(mailbox, quoteHistory=False)
    for entry in [
        f"{ZOE}\r\nBcc: {MAX}",
        f"{ZOE}, {MAX}",
        f"{ZOE}> NOTIFY=NEVER",
        f"all:{MAX}",
        "zoe",
        mailbox.address,
    ]:
        refused(agent.try_reply("Hello", mail={"cc": [entry]}), 422, "not-sendable")
    assert "no recipient" in agent.try_reply("Hello", mail={"action": "forward"}).text

    text = f"Bcc: {MAX}\n.\nRCPT TO:<{MAX}>\n{'x' * 2000}"
    agent.reply(text, mail={"subject": f"Hello\r\nBcc: {MAX}"})

    [mail] = mailbox.expect(1)
    assert (mail.envelope.rcpt_tos, mail["Bcc"], mail["Subject"]) == ([ZOE], None, f"Hello Bcc: {MAX}")
    assert text_of(mail) == text


def test_a_forward_has_the_originals_files_and_the_agents_signature(mailbox):
    question, scan = mailbox.compose(ZOE, "See the scan."), bytes(range(256)) * 8_000
    question.add_attachment(scan, "application", "octet-stream", filename="Maße 世界.bin")
    agent = serve(mailbox, question, signature="Orders")
    assert pointers(agent.user.api.request("PUT", "/mail-signature", {"text": "{{agent}}"})) == ["/text"]
    agent.user.api.put("/mail-signature", {"text": "Yours, {{agent.name}}"})

    agent.reply("For you.", [agent.upload("map.png", png(1))], mail={"action": "forward", "to": [DEPOT]})

    [mail] = mailbox.expect(1)
    files = {part.get_filename(): part.get_content() for part in mail.iter_attachments()}
    assert files == {"map.png": png(1), "Maße 世界.bin": scan}
    assert (mail["Subject"], mail["In-Reply-To"]) == ("Fwd: My order", None)
    assert all(part in text_of(mail) for part in ["-- \nYours, Ann Lee\n", f"From: {ZOE}\n", "See the scan."])


def test_a_new_mail_starts_a_thread_that_the_answer_joins(centre, mailbox):
    mailbox.connect(centre.queue())
    agent = ChannelAgent(centre, centre.queue())
    agent.conversation = agent.user.api.post(f"{mailbox.path}/conversations", {"clientId": "a", "to": ZOE})[
        "conversation"
    ]
    centre.wait_for_state(agent.conversation, "connected")

    agent.reply("It is back in stock.", mail={"subject": "Your lamp"})
    agent.reply("In red, too.")

    first, second = mailbox.expect(2)
    assert (first["To"], first["Subject"], first["In-Reply-To"]) == (ZOE, "Your lamp", None)
    assert (second["Subject"], second["In-Reply-To"]) == ("Your lamp", first["Message-ID"])
    mailbox.send(ZOE, "I take it.", answering=first)
    until(lambda: ("customer", "I take it.") in centre.transcript(agent.conversation), "the answer")


def test_an_acknowledgement_goes_only_to_the_sender_and_quotes_nothing(centre, mailbox):
    mailbox.connect(centre.queue(), {"acknowledgement": "Thank you."}, sending={"signature": "Orders", "review": [{}]})

    mailbox.send(ZOE, "Buy pills", Reply_To=f"{MAX}, {DEPOT}")

    [mail] = mailbox.expect(1)
    assert (mail.envelope.rcpt_tos, text_of(mail), mail["X-Loop"]) == ([ZOE], "Thank you.", mailbox.address)


def test_a_refused_recipient_fails_the_mail_and_a_deferred_one_delays_it(mailbox):
    agent = serve(mailbox, quoteHistory=False)
    mailbox.refusals |= {MAX: "550-5.1.1 No such user.\r\n550 5.1.1 Check the address.", DEPOT: "450 4.2.0 Greylisted"}

    reason = agent.expect_delivery(agent.reply("One", mail={"cc": [MAX]}), "failed")["reason"]
    assert "550 5.1.1 No such user." in reason and "Check the address." in reason

    number = agent.reply("Two", mail={"cc": [DEPOT]})
    until(lambda: mailbox.tried.count(DEPOT) > 1, "a second attempt")
    assert mailbox.status()["faults"] == [] and mailbox.outbox == []
    mailbox.refusals.clear()
    agent.expect_delivery(number, "sent")
    assert mailbox.texts(ZOE) == ["Two"]


def test_a_mail_whose_acceptance_is_lost_is_repeated_under_its_id(mailbox):
    agent = serve(mailbox)
    mailbox.loses_next_reply = True

    agent.expect_delivery(number := agent.reply("Soon."), "sent")

    first, second = mailbox.sent()
    assert first == second
    until_equal(lambda: agent.channel()["unconfirmed"], [number])


def test_settings_that_cannot_work_are_refused(centre, mailbox):
    document = {"name": "Orders", "routing": {"queue": centre.queue()}, **mailbox.settings()}
    for pointer, sending in {
        "fromAddress": {"fromAddress": f"{ZOE}, {MAX}"},
        "signature": {"signature": "{{agent.phone}}"},
        "review": {"review": [{"percent": 5}, {"percent": 50}]},
        "review/0/queue": {"review": [{"queue": "misspelt"}]},
    }.items():
        response = centre.admin.request("PUT", f"/mailboxes/{mailbox.id}", document | {"sending": sending})
        assert pointers(response) == [f"/sending/{pointer}"]


@pytest.mark.parametrize(
    ("html", "ending", "files"),
    [("<p>It is <b>broken</b>.</p>", "It is broken.", []), ('<img src="scan.png">', "\n\n", ["original.eml"])],
)
def test_a_forward_of_html_has_its_text_or_else_the_original(mailbox, html, ending, files):
    question = mailbox.compose(ZOE, "")
    question.set_content(html, "html")

    serve(mailbox, question).reply("For you.", mail={"action": "forward", "to": [DEPOT]})

    [mail] = mailbox.expect(1)
    assert text_of(mail).endswith(ending) and [part.get_filename() for part in mail.iter_attachments()] == files


def test_an_address_with_a_non_ascii_local_part_is_answered(mailbox):
    address = "zoë@customer.example"

    serve(mailbox, mailbox.compose(address, "Where is it?")).reply("Soon.")

    envelope = mailbox.expect(1)[0].envelope
    assert envelope.rcpt_tos == [address] and envelope.smtp_utf8
    assert f"To: {address}\r\n".encode() in envelope.content
