"""DKIM signatures, as dkimpy verifies them with the DNS record that Tandem shows."""

import dkim

from support.api import pointers, refused
from support.notifications import Notification, add_sending_domain, notification
from support.postfix import Postfix
from support.providers.mail import Mail, text_of

MAILS = {
    "plain": {"subject": "Your order", "text": "It has shipped."},
    "HTML": {
        "subject": "Sale",
        "text": "Half price",
        "html": f"<html><body><p>{'Half price ' * 200}</p></body></html>",
    },
    "not ASCII": {"subject": "Grüße aus Köln 世界 😀", "text": "Schöne Grüße,\nЖанна 😀"},
    "a long subject": {"subject": " ".join(["Your order"] * 40), "text": "Hello"},
    "a long subject that is not ASCII": {"subject": " ".join(["Größe"] * 60), "text": "Hello"},
    "a long word": {"subject": "x" * 300, "text": "y" * 3000},
    "white space and dots": {"subject": "Two  spaces", "text": "Tab\t \n.\n..dots\n\n\nFrom here  \n\n\nEnd"},
}


def verifies(content, record):
    published = {f"{record['name']}.".encode(): record["value"].encode()}
    return dkim.verify(content, dnsfunc=lambda name, timeout: published.get(name))


def send_and_verify(mail, record):
    for count, (name, content) in enumerate(MAILS.items(), 1):
        Notification(mail, mail.new_customer(), unsubscribe=True, **content)
        received = mail.expect(count)[-1]
        assert verifies(received.envelope.content, record), name
        assert received["Subject"] == content["subject"], name
        assert text_of(received).startswith(content["text"]), name


def test_every_form_of_mail_has_a_valid_signature(centre):
    with Mail(centre) as mail:
        record = add_sending_domain(centre)
        send_and_verify(mail.connect(centre.queue()), record)

    first = mail.outbox[0]
    tags = dkim.util.parse_tag_value(first["DKIM-Signature"].encode())
    assert (tags[b"a"], tags[b"d"].decode()) == (b"rsa-sha256", first["From"].addresses[0].domain)
    signed = {name.strip() for name in tags[b"h"].decode().lower().split(":")}
    assert signed >= {"from", "to", "subject", "date", "list-unsubscribe", "list-unsubscribe-post"}
    for old, new in [(b"has shipped", b"is lost"), (b"Your order", b"Your bill")]:
        assert not verifies(first.envelope.content.replace(old, new), record)


def test_signatures_survive_postfix(centre):
    with Mail(centre) as mail:
        mail.requires_login = False
        with Postfix({"customer.example": f"smtp:[127.0.0.1]:{mail.settings()['smtp']['port']}"}) as postfix:
            mail.connect(centre.queue(), smtp={"host": "127.0.0.1", "port": postfix.port, "security": "none"})
            send_and_verify(mail, add_sending_domain(centre))

    assert all("postfix.test" in received["Received"] for received in mail.outbox)


def test_a_key_covers_subdomains_and_changes_only_with_its_selector(centre):
    with Mail(centre) as mail:
        mail.address = f"news@mail.{centre.division}.example"
        first = add_sending_domain(centre)
        Notification(mail.connect(centre.queue()), mail.new_customer()).expect_accepted()
        assert add_sending_domain(centre) == first
        second = add_sending_domain(centre, selector="next")
        Notification(mail, mail.new_customer()).expect_accepted()

        old, new = (received.envelope.content for received in mail.expect(2))
        assert second["name"] == f"next._domainkey.{centre.division}.example" and second["value"] != first["value"]
        assert verifies(old, first) and verifies(new, second)
        duplicate = centre.admin.request("PUT", "/sending-domains/duplicate", {"name": f"{centre.division}.example"})
        assert pointers(duplicate) == ["/name"]
        centre.admin.delete(f"/sending-domains/{centre.division}")
        response = centre.integration.request("POST", "/notifications", notification(mail, mail.new_customer()))
        assert "no sending domain" in refused(response, 409)["detail"]
