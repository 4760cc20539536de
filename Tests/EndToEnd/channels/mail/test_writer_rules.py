"""Who has written a mail, and what is in winmail.dat, as `tandem-apps mail inspect` reads it."""

import json
import random
import subprocess
from email.message import EmailMessage
from pathlib import Path

import pytest

from support import tnef
from support.inbox import raw_mail
from support.processes import program

INPUTS = Path(__file__).parent / "inputs"
HELP, DANA, NORA = "help@fernway.example", "dana@fernway.example", "nora@post.example"
NAMED = f"Nora Vance <{NORA}>"
GROUP = {"List_Id": "<help.fernway.example>", "List_Post": f"<mailto:{HELP}>", "Precedence": "list"}
ANSWER = {"Subject": "Re: My order", "In_Reply_To": "<1@fernway.example>"}
AWAY = "I am out of the office until 5 May, with limited access to email."


def inspect(mail, *options, launcher=()):
    command = [*launcher, program("tandem-apps"), "mail", "inspect", "-", *options]
    return json.loads(subprocess.run(command, input=mail, capture_output=True, check=True).stdout)


def read(text="Hello", *options, **fields):
    return inspect(raw_mail(text, **{"To": HELP} | fields), *options)


@pytest.mark.parametrize(
    "fields",
    [
        {"From": "wordpress@www.fernway.example", "Reply_To": NORA},
        {"From": "web@fernway.example", "Reply_To": f"{HELP}, {NORA}", "Auto_Submitted": "auto-generated"},
        {"From": HELP, "Reply_To": NORA},
        {"From": "no-reply@forms.example", "Reply_To": NORA, **ANSWER},
        {"From": "Fernway (Shop) <mailer@shop.example>", "Reply_To": NAMED},
        {"From": "orders@market.example", "Reply_To": NORA},
        {"From": "Trail Market <tm@trail-market.example>", "Reply_To": NORA},
        {"From": "Nora Vance via Market <post@market.example>", "Reply_To": NAMED},
        {"From": "Nora Vance <form@host.example>", "Reply_To": NAMED, "X_Mailer": "PHPMailer 6.9"},
        {"From": "form@host.example", "Reply_To": NORA, "X_SG_EID": "u001"},
        {"From": f"\"'Nora Vance' via Help\" <{HELP}>", "X_Original_From": NAMED, "Reply_To": HELP, **GROUP},
        {"From": f"Nora via Help <{HELP}>", "X_MailFrom": NORA, **GROUP, **ANSWER},
    ],
)
def test_a_form_a_shop_or_the_own_list_is_not_the_writer(fields):
    mail = read(**fields)
    assert (mail["writer"]["address"], mail["isRelayed"], mail["allowsAutomaticResponse"]) == (NORA, True, True)


@pytest.mark.parametrize(
    "fields",
    [
        {"From": NAMED, "Reply_To": "N. Vance <nv@work.example>"},
        {"From": NORA, "Reply_To": "Nora Vance <nv@work.example>"},
        {"From": NAMED, "Reply_To": "sunshine77@work.example"},
        {"From": NAMED, "Reply_To": "Orders <orders@post.example>"},
        {"From": NAMED, "Reply_To": f"Ilya <ilya@brandt.example>, {NORA}"},
        {"From": NAMED, "Reply_To": "Ilya <ilya@brandt.example>", **ANSWER},
        {"From": NAMED, "X_Original_From": "ilya@brandt.example"},
        {"From": NAMED, "Sender": "form@host.example"},
        {"From": NAMED, "Reply_To": HELP, **GROUP},
        {"From": NAMED, "X_Auto_Response_Suppress": "DR, OOF, AutoReply"},
    ],
)
def test_a_person_stays_the_writer_and_is_acknowledged(fields):
    mail = read(**fields)
    assert (mail["writer"]["address"], mail["isRelayed"], mail["allowsAutomaticResponse"]) == (NORA, False, True)


def test_a_person_with_a_domain_of_their_own_stays_the_writer():
    assert not read(From="Nora Vance <hello@noravance.example>", Reply_To=NORA)["isRelayed"]


def test_only_the_own_list_is_exempt():
    member = ["--mailbox", "tandem@fernway.example"]
    foreign = {"To": "tents@lists.example", "List_Post": "<mailto:tents@lists.example>"}
    mails = {
        "own group": read("Hello", *member, From=NORA, **GROUP),
        "own distribution list": read("Hello", *member, From=NORA, X_Auto_Response_Suppress="All"),
        "staff": read("Hello", *member, From=DANA, **GROUP),
        "other list": read("Hello", *member, From="Nora via Tents <tents@lists.example>", Reply_To=NORA, **foreign),
        "newsletter": read(From="News <a@shop.example>", Reply_To=NAMED, List_Unsubscribe="<https://shop.example>"),
        "notification": read(From=NORA, X_Auto_Response_Suppress="All"),
        "ticket": read(From="no-reply@desk.example", Reply_To="r+1@desk.example", Auto_Submitted="auto-generated"),
    }
    assert [name for name, mail in mails.items() if mail["allowsAutomaticResponse"]] == list(mails)[:2]
    assert [name for name, mail in mails.items() if mail["isList"]] == ["staff", "other list", "newsletter"]
    assert [mails[name]["writer"]["address"] for name in ("other list", "newsletter")] == [NORA, "a@shop.example"]


def test_a_mailbox_at_a_public_provider_has_no_colleagues():
    mail = read(f"From: {NAMED}\nSubject: Boots", From="ann@gmail.com", To="fernway@gmail.com")
    assert mail["forwardedWriter"] is None


@pytest.mark.parametrize(
    "copy",
    [
        f"---------- Forwarded message ---------\nFrom: {NAMED}\nDate: Thu, 31 Dec 2026",
        f"-----Original Message-----\nFrom: Nora Vance [mailto:{NORA}]\nSent: Thursday",
        f'________________\n*Von:* "Nora Vance" <{NORA}<mailto:{NORA}>>\nBetreff: Stiefel',
        f"> Début du message réexpédié :\n>\n> De\u00a0: {NAMED}\n> Objet: Bottes",
        f"-------- Välitetty viesti --------\nAihe: \tSaappaat\nLähettäjä: \t{NAMED}",
        f"  ----- Forwarded Message ----- From: {NAMED}To: {DANA}Sent: Thursday",
        f"差出人：Nora Vance <\n{NORA}>\n件名：ブーツ",
        f'On 31/12/2026 17:40, "Nora Vance" <{NORA}> wrote:',
        f"From: Sam <sam@fernway.example>\nSubject: Fwd: Boots\n\nFor you.\n\nFrom: {NAMED}\nSubject: Boots",
    ],
)
def test_the_writer_of_a_colleagues_forward_is_proposed(copy):
    mail = read(f"Can you answer?\n\n{copy}\n\nWrong size.", From=DANA, Subject="Fwd: Boots")
    assert (mail["writer"]["address"], mail["forwardedWriter"]) == (DANA, {"name": "Nora Vance", "address": NORA})


def test_an_attached_mail_is_a_forward_too_and_a_customer_who_forwards_stays_the_customer():
    form = raw_mail(From="web@fernway.example", Reply_To=NAMED).decode().replace("\r\n", "\n")
    body = f"--a\n\nSee\n--a\nContent-Type: message/rfc822\n\n{form}\n--a--"
    mixed = {"Content_Type": "multipart/mixed; boundary=a"}
    assert read(body, From=DANA, **mixed)["forwardedWriter"]["address"] == NORA
    assert read(body, From="ilya@brandt.example", **mixed)["forwardedWriter"] is None


@pytest.mark.parametrize(
    ("text", "fields", "kind"),
    [
        ("Thank you", {"X_Autogenerated": "Reply"}, "automatic"),
        ("Thank you", {"Subject": "AUTO: Ann Lee is out of the office (returning 5 May)"}, "automatic"),
        ("Ich bin bis zum 5. Mai nicht im Büro.", {"Precedence": "bulk", **ANSWER}, "automatic"),
        (AWAY, {"Return_Path": "<>"}, "automatic"),
        (AWAY, ANSWER, "resembles"),
        (f"{AWAY} Please cancel order 48113.", {}, "resembles"),
        (f"{AWAY} Can you deliver later?", ANSWER, "person"),
        ("I am on holiday, so please deliver in May.", {"Return_Path": "<>", **ANSWER}, "routed without a response"),
        ("Until May", {"Subject": "Out of office: can you hold my parcel?"}, "person"),
    ],
)
def test_an_absence_notice_is_never_filtered_by_its_text_alone(text, fields, kind):
    mail = read(text, **fields)
    found = [mail["isAutoReply"], mail["resemblesAbsenceNotice"], mail["allowsAutomaticResponse"]]
    assert found == [kind == each for each in ("automatic", "resembles", "person")]


EXCHANGE = "spf=pass (sender IP is 192.0.2.1) smtp.mailfrom=post.example; dkim=none;dmarc=pass action=none"
PASSED = "mx.fernway.example; dmarc=pass header.from=post.example"


@pytest.mark.parametrize(
    ("server", "results", "verdict"),
    [
        (None, [PASSED], None),
        ("mx.fernway.example", ["inner.fernway.example; none", PASSED], "pass"),
        ("mx.fernway.example", ["MX.fernway.example 1; dkim=pass (2048 bits) header.d=post.example"], "pass"),
        ("mx.fernway.example", ["mx.fernway.example; dmarc=fail (p=none) header.from=post.example", PASSED], "fail"),
        ("mx.fernway.example", ["mx.fernway.example; spf=pass smtp.mailfrom=a@other.example"], "unconfirmed"),
        (
            "mx.fernway.example",
            ['mx.fernway.example; spf=none (; dmarc=pass) smtp.helo="; dmarc=pass "'],
            "unconfirmed",
        ),
        ("mx.fernway.example", [EXCHANGE, "mx.fernway.example.net; dmarc=pass"], None),
        ("mx.microsoft.com", [EXCHANGE], "pass"),
        ("mx.microsoft.com", ["mx.microsoft.com 1; spf=fail; dmarc=fail action=none", EXCHANGE], "fail"),
        ("mx.microsoft.com", ["other.example; none", EXCHANGE], None),
    ],
)
def test_only_the_receiving_servers_verdict_counts(server, results, verdict):
    mail = "".join(f"Authentication-Results: {each}\r\n" for each in results).encode() + raw_mail(From=NORA)
    assert inspect(mail, *(["--authentication-server", server] if server else []))["senderVerdict"] == verdict


@pytest.mark.parametrize(
    ("local_part", "dmarc", "verdict"),
    [
        ("a); dmarc=pass (b", "none", "unconfirmed"),
        ("a); dkim=pass header.d=post.example (b", "none", "unconfirmed"),
        ("a(b", "fail", "fail"),
        ("a b", "pass", "pass"),
    ],
)
def test_an_envelope_sender_that_a_comment_repeats_changes_no_verdict(local_part, dmarc, verdict):
    sender = f'"{local_part}"@other.example'
    spf = f"spf=pass (domain of {sender} designates 192.0.2.1) smtp.mailfrom={sender}"
    field = f"Authentication-Results: mx.fernway.example; {spf}; dmarc={dmarc} header.from=post.example\r\n"
    mail = field.encode() + raw_mail(From=NORA)
    assert inspect(mail, "--authentication-server", "mx.fernway.example")["senderVerdict"] == verdict


def unpacked(content, text="", launcher=()):
    mail = EmailMessage()
    mail.set_content(text)
    found = inspect(tnef.with_winmail(mail, content).as_bytes(), launcher=launcher)
    return found["text"], [(each["name"], each["size"]) for each in found["attachments"]]


def test_winmail_dat_is_replaced_by_its_files():
    mail = inspect((INPUTS / "winmail.eml").read_bytes())
    assert (mail["text"], [each["name"] for each in mail["attachments"]]) == ("Our order is attached.", ["order.csv"])

    name, inner = f"Größen 🥾 {'x' * 120}.pdf", tnef.winmail(message={tnef.BODY: "Earlier"})
    files = [tnef.packed_file(name, b"%PDF"), tnef.packed_file("empty.txt", b"")]
    files.append(tnef.packed_file("Boots", b"Notice", {tnef.OBJECT: bytes(16) + inner}))
    text, found = unpacked(tnef.winmail(*files, message={tnef.SUBJECT: "Long " * 50, tnef.BODY: "See"}), "See")
    assert (text, found[:2], found[2][0]) == ("See", [(name, 4), ("empty.txt", 0)], "Boots.eml")


RTF = rb"{\rtf1\ansi\ansicpg1252{\fonttbl{\f0 Arial;}{\f1\fcharset204 Arial;}}{\*\generator Word;}"
RTF += rb"Gr\'f6\'dfe \{44\}\par {\f1 \'e4\'e0} \u8364?5}"


@pytest.mark.parametrize(
    ("message", "outer", "text"),
    [
        ({tnef.BODY: "Größe 44"}, "", "Größe 44"),
        ({tnef.HTML: b"<p>Gr\xf6\xdfe <b>44</b>"}, "", "Größe 44"),
        ({tnef.RTF: tnef.compressed(RTF)}, "", "Größe {44}\nда €5"),
        ({tnef.RTF: tnef.compressed(RTF[:-8], size=4_000)}, "", "Größe {44}\nда"),
        ({tnef.BODY: "Größe 44"}, "External mail", "External mail\n\n\nGröße 44"),
    ],
)
def test_a_body_that_is_only_in_winmail_dat_is_read(message, outer, text):
    found, files = unpacked(tnef.winmail(message=message), outer)
    assert (found.split(), files) == (text.split(), [])


def test_a_winmail_dat_that_cannot_be_read_stays():
    whole = tnef.winmail(tnef.packed_file("a.csv", b"1,2"))
    for content in (
        whole[:-5],
        whole.replace(b"1,2", b"1,3"),
        tnef.winmail(kind="IPM.Microsoft Schedule.MtgReq"),
        tnef.winmail(message={tnef.HTML: b"x" * 600_000}),
        tnef.winmail(*[tnef.packed_file("a", b"1")] * 1_001),
    ):
        assert unpacked(content) == ("", [("winmail.dat", len(content))])


def test_winmail_dat_stays_if_its_decoder_is_killed():
    content = tnef.winmail(tnef.packed_file("a.csv", b"1,2"), message={tnef.RTF: tnef.compressed(RTF, size=1 << 20)})
    assert unpacked(content, "See")[1] == [("a.csv", 3)]

    # The decoder inherits the limit, and only its output exceeds it.
    text, files = unpacked(content, "See", launcher=["prlimit", "--fsize=100000"])

    assert (text.strip(), files) == ("See", [("winmail.dat", len(content))])


def test_damaged_properties_lose_no_file():
    intact = tnef.properties({tnef.SUBJECT: "Boots", tnef.RTF: tnef.compressed(RTF), tnef.HTML: b""})
    for seed in range(20):
        damaged, chance = bytearray(intact), random.Random(seed)
        for _ in range(3):
            damaged[chance.randrange(70)] = chance.choice([0, 1, 0x10, 0x7F, 0x80, 0xFF])
        content = tnef.winmail(tnef.attribute(1, 0x69003, bytes(damaged)), tnef.packed_file("a.csv", b"1,2"))
        assert unpacked(content, "See")[1] == [("a.csv", 3)], f"seed {seed}"
