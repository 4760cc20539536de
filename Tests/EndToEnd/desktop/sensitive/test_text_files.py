"""Cards in files of text and in long mails, and the limits under which those are read."""

import base64
import contextlib
import time
from concurrent.futures import ThreadPoolExecutor

import psutil
import pytest

from support.api import pointers
from support.cards import Card
from support.channels import ChannelAgent
from support.images import png
from support.providers.mail import Mail, parse, text_of
from support.providers.open_messaging import OpenMessaging
from support.sms import serve
from support.team import TeamChat, colleagues
from support.waiting import TIMEOUT_SECONDS, until

PROSE = "The parcel has left our warehouse, and it should arrive soon.\n"
LOG = "2026-03-02 09:30:00 order 4021 for 12.50\n"


@pytest.fixture
def mail(centre):
    with Mail(centre) as mail:
        yield mail.connect(centre.queue())


def with_files(mail, text, **files):
    message = mail.compose(mail.new_customer(), text)
    for name, (content, type) in files.items():
        message.add_attachment(content, *type.split("/"), filename=name.replace("_", "."))
    return message


def files_of(api, path):
    """Returns the contents of a conversation's files by their names."""
    files = [file for item in api.get(f"{path}/messages")["items"] for file in item["attachments"]]
    return {file["name"]: api.request("GET", f"{path}/files/{file['url'].rsplit('/')[-1]}").content for file in files}


def received(centre, is_abridged=False):
    """Returns the text and the files of the next mail. An abridged one takes several messages."""
    agent = ChannelAgent(centre, centre.queue())
    agent.accept()
    if is_abridged:
        until(lambda: "original.eml" in str(items := agent.messages()) and "[This email" in str(items), "its end")
    return "".join(item["text"] for item in agent.messages()), files_of(agent.user.api, agent.path)


def test_a_mails_text_files_are_masked_whatever_their_type_and_encoding(stack, centre, mail):
    card = Card()

    def files(number):
        return {
            "orders_csv": (f"name,card\r\nMaya,{number}\r\n".encode(), "text/csv"),
            "note_txt": (f"Use {number}".encode(), "application/octet-stream"),
            "wide_txt": (f"Use {number}".encode("utf-16"), "application/octet-stream"),
            "excel_csv": (f"Köln;{number.replace('•', '*')}".encode("cp1252"), "application/vnd.ms-excel"),
            "damage_png": (png(1), "image/png"),
        }

    mail.deliver(with_files(mail, "See the files", **files(card.text)))

    expected = {name.replace("_", "."): content for name, (content, _) in files(card.masked).items()}
    assert received(centre) == ("See the files", expected)
    assert card.traces(stack) == []


def test_a_long_text_file_is_masked_and_otherwise_unchanged(centre, mail):
    card, rest = Card(), PROSE * 54_000
    mail.deliver(with_files(mail, "Hello", long_txt=(f"{card.text}\n{rest}".encode(), "text/plain")))

    assert received(centre) == ("Hello", {"long.txt": f"{card.masked}\n{rest}".encode()})


def test_the_end_of_a_long_body_is_masked_in_the_attached_original(centre, mail):
    card, start = Card(), PROSE * 17_500
    mail.send(mail.new_customer(), start + card.text)

    text, files = received(centre, is_abridged=True)
    assert text.endswith("The original is attached.]")
    assert text_of(parse(files["original.eml"])).strip() == start + card.masked


def test_a_part_that_the_parser_does_not_reach_is_withheld_if_it_has_a_card(centre, mail):
    card = Card()
    files = {f"n{number}_txt": (b"Nothing", "text/plain") for number in range(1_000)}
    mail.deliver(with_files(mail, "Hello", **files, last_txt=(card.text.encode(), "text/plain")))

    text, stored = received(centre, is_abridged=True)
    assert text.endswith("[A part of this email is withheld, because it could not be checked for card numbers.]")
    assert "last.txt" not in [part.get_filename() for part in parse(stored["original.eml"]).iter_attachments()]


def maskers(apps, count):
    """Freezes this many of the processes that mask mails, as soon as they start."""
    frozen = set()

    # Without pauses, because an optimized build is soon done.
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while len(frozen) < count:
        assert time.monotonic() < deadline, "the mails are not masked in processes of their own"
        for child in apps.children():
            with contextlib.suppress(psutil.NoSuchProcess):
                if child.cmdline()[-1:] == ["MailMasking"]:
                    child.suspend()
                    frozen.add(child)
    return frozen


def test_long_mails_delay_nothing_else_and_a_file_that_exceeds_the_limits_is_withheld(stack, centre, mail):
    visitor = centre.visitor(centre.deployment(centre.queue("Chat")))
    tiny = visitor.store("tiny.png", png(1))
    files = {"server_log": ((LOG * 70_000).encode(), "text/plain"), "short_txt": (b"Thanks", "text/plain")}
    with ThreadPoolExecutor() as senders, Mail(centre, "Other") as other:
        other.connect(centre.queue("Short"))
        deliveries = [senders.submit(mail.deliver, with_files(mail, "Long", **files)) for _ in range(2)]
        frozen = maskers(stack.process("apps"), len(deliveries))
        try:
            assert visitor.api.request("GET", f"/widget/files/{tiny}").content == png(1)
            other.send(other.new_customer(), "Short")
            centre.conversations(centre.queue("Short"), 1)
            assert not any(delivery.done() for delivery in deliveries)
        finally:
            # The kernel ends a process in this way when it has used up its time.
            for process in frozen:
                process.kill()
        for delivery in deliveries:
            delivery.result()

    note = "[The file server.log is withheld, because it could not be checked for card numbers.]"
    assert received(centre) == (f"Long\n\n{note}", {"short.txt": b"Thanks"})


def test_a_reply_that_is_nested_too_deeply_is_refused(centre, mail):
    mail.send(mail.new_customer(), "Hello")
    agent = ChannelAgent(centre, centre.queue())
    agent.accept()

    assert pointers(agent.try_reply("", mail={"html": "<blockquote>" * 300 + "Hi"})) == ["/options/mail/html"]
    agent.reply("", mail={"html": "<blockquote>" * 50 + "Hi"})


def test_a_text_file_is_masked_in_a_chat_and_in_team_chat(stack, centre):
    card, chat = Card(), centre.chat()
    api, team = chat.agent.api, TeamChat(chat.agent, *colleagues(centre, "Expert"))
    rest = PROSE * 5_000
    chat.send_file("card.txt", card.text.encode())
    chat.send_file("long.csv", f"{rest}{card.text}".encode())
    shared = api.upload(f"{team.path}/files", "card.txt", card.text.encode()).json()["id"]

    assert files_of(api, chat.path) == {"card.txt": card.masked.encode(), "long.csv": f"{rest}{card.masked}".encode()}
    assert api.request("GET", f"{team.path}/files/{shared}").content == card.masked.encode()
    assert card.traces(stack) == []


def test_a_text_file_is_masked_on_a_messenger(centre):
    card = Card()
    file = {"name": "card.txt", "contentType": "text/plain", "content": base64.b64encode(card.text.encode()).decode()}
    with OpenMessaging(centre) as provider:
        customer, agent = serve(provider)
        provider.write(customer, "See", files=[file])
        assert until(lambda: files_of(agent.user.api, agent.path), "the file") == {"card.txt": card.masked.encode()}
