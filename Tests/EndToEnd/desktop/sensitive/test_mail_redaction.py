"""A redaction takes only its part from a mail, and also from the quotes of later mails."""

import base64
import re

import pytest
from playwright.sync_api import expect

from support.browser import assert_accessible
from support.channels import ChannelAgent
from support.desktop_page import DesktopPage
from support.images import png
from support.marker import new_marker, traces
from support.providers.mail import Mail, html_of, parse, text_of
from support.waiting import until, until_equal

REDACTED = "[Redacted]"
FORWARD = {"action": "forward", "to": ["depot@carrier.example"]}


@pytest.fixture
def mail(centre):
    with Mail(centre) as mail:
        yield mail.connect(centre.queue(), sending={"quoteHistory": True})


def deliver(mail, sender, text, html, files=(), **headers):
    message = mail.compose(sender, text, **headers)
    message.add_alternative(html, subtype="html")
    for name, content in files:
        message.add_attachment(content, "application", "octet-stream", filename=name)
    return mail.deliver(message)


def accepted(centre):
    agent = ChannelAgent(centre, centre.queue())
    agent.accept()
    return agent


def redact(agent, **part):
    return agent.centre.admin.post(f"{agent.path}/redactions", part)


def details_of(agent, number):
    def read():
        return [each for each in agent.user.api.get(f"{agent.path}/channel")["received"] if each["number"] == number]

    return until(read, f"mail {number}")[0]["details"]


def original_of(agent, number, redactions=0):
    """Returns the stored original, once it has been checked against this many redactions."""
    until_equal(lambda: int(details_of(agent, number).get("redactions", 0)), redactions)
    return parse(agent.user.api.request("GET", f"{agent.path}/files/{details_of(agent, number)['original']}").content)


def files_of(message):
    return [(part.get_filename(), part.get_content()) for part in message.iter_attachments()]


def test_a_file_leaves_the_original_and_the_rest_can_be_forwarded(stack, centre, mail):
    marker = new_marker()
    # The second message of the transcript has the last two files. Three files have the same name.
    files = [(f"{number}.bin", bytes([number])) for number in range(9)]
    files += [("scan.bin", b"First"), ("scan.bin", marker.encode()), ("scan.bin", b"Last")]
    deliver(mail, mail.new_customer(), "My scans", "<p>My <b>scans</b></p>", files)
    agent = accepted(centre)
    until_equal(lambda: len(agent.messages()), 2)

    redact(agent, message=2, file=0)
    agent.reply("For you", mail=FORWARD)

    kept = [file for file in files if file[1] != marker.encode()]
    [forwarded] = mail.expect(1)
    assert files_of(forwarded) == kept and "My <b>scans</b>" in html_of(forwarded)
    original = original_of(agent, 1, redactions=1)
    assert (original["Subject"], html_of(original), files_of(original)) == ("My order", "<p>My <b>scans</b></p>", kept)
    until_equal(lambda: traces(stack, marker) + traces(stack, base64.b64encode(marker.encode()).decode()), [])


def test_the_text_goes_without_the_files(stack, centre, mail):
    marker, sender = new_marker(), mail.new_customer()
    deliver(mail, sender, f"PIN {marker}", f"<b>{marker}</b>", [("receipt.bin", b"Receipt")], subject=marker)
    agent = accepted(centre)

    assert redact(agent, message=1, only="text")["only"] == "text"
    agent.reply("For you", mail=FORWARD)

    first = agent.messages()[0]
    assert (first["text"], [file["name"] for file in first["attachments"]]) == (REDACTED, ["receipt.bin"])
    [forwarded] = mail.expect(1)
    assert files_of(forwarded) == [("receipt.bin", b"Receipt")] and text_of(forwarded).endswith(REDACTED)
    assert marker not in text_of(forwarded) + forwarded["Subject"]
    original = original_of(agent, 1, redactions=1)
    assert (original["From"], original["Subject"], text_of(original)) == (sender, REDACTED, REDACTED)
    assert original.get_body(["html"]) is None and "hasHtml" not in details_of(agent, 1)
    until_equal(lambda: traces(stack, marker), [])


def test_earlier_and_later_replies_lose_their_quotes_of_it_and_keep_the_others(stack, centre, mail):
    marker, sender = new_marker(), mail.new_customer()
    secret = f"My password is {marker} and I cannot sign in."
    first = mail.send(sender, secret, subject=f"Key {marker}")
    agent = accepted(centre)
    agent.reply("Which browser is it?")
    [question] = mail.expect(1)
    assert marker in text_of(question)

    def answer(text):
        wrapped = secret.replace(" and", "\n> > and")
        plain = f"{text}\n\nOn 2 March, Ann wrote:\n> Which browser is it?\n>\n> > {wrapped}\n"
        inner = f"<blockquote>{secret.replace(marker, f'<i>{marker[:9]}</i>{marker[9:]}')}</blockquote>"
        html = f"<p><b>{text}</b></p><p>On 2 March, Ann wrote:</p><blockquote>Which browser is it?{inner}</blockquote>"
        deliver(mail, sender, plain, html, subject=question["Subject"], answering=question)

    def check(original, text):
        quote = f"On 2 March, Ann wrote:\n> Which browser is it?\n>\n> > {REDACTED}"
        assert (original["Subject"], text_of(original)) == (REDACTED, f"{text}\n\n{quote}")
        words = re.findall(r">([^<]*[^<\s][^<]*)<", html_of(original))
        assert words == [text, "On 2 March, Ann wrote:", "Which browser is it?", REDACTED]
        assert f"<b>{text}</b>" in html_of(original)

    def between(text):
        mail.send(sender, f"> {secret}\n\n{text}", subject="More", answering=first)

    answer("Firefox")
    details_of(agent, 3)
    between("That was the old one.")
    details_of(agent, 4)

    redact(agent, message=1)

    assert agent.messages()[3]["text"] == f"> {'•' * (len(secret) - 1)}.\n\nThat was the old one."
    check(original_of(agent, 3, redactions=2), "Firefox")
    assert text_of(original_of(agent, 4, redactions=2)) == f"> {REDACTED}\n\nThat was the old one."
    assert details_of(agent, 4)["subject"] == "More"

    answer("Version 140")
    details_of(agent, 5)
    between("Forget it.")
    details_of(agent, 6)

    original = agent.user.api.request("GET", f"{agent.path}/files/{details_of(agent, 5)['original']}").content
    check(parse(original), "Version 140")
    assert [each["text"] for each in agent.messages()[4:]] == ["Version 140", f"> {REDACTED}\n\nForget it."]
    until_equal(lambda: traces(stack, marker), [])


def test_the_desktop_offers_the_text_alone_and_drops_the_quote(centre, people, mail):
    sender = mail.new_customer()
    agent = centre.agent("Ann Lee", centre.queue(), roles=["agent", "supervisor"])
    desktop = DesktopPage(people.signed_in(agent, viewport={"width": 1366, "height": 650})).go_on_queue()
    first = deliver(mail, sender, "My password is hunter2.", "<p>My password is hunter2.</p>", [("error.png", png(1))])
    desktop.accept_offer()
    quote = "On 2 March, Maya wrote:\n> My password is hunter2."
    html = "<p>Any news?</p><p>On 2 March, Maya wrote:</p><blockquote type=cite>My password is hunter2.</blockquote>"
    deliver(mail, sender, f"Any news?\n\n{quote}", html, subject="Re: My order", answering=first)
    page = desktop.page
    page.get_by_role("button", name="Show quoted").click()
    later = page.locator(".mail-content").last.frame_locator("iframe").locator("blockquote")
    expect(later).to_have_text("My password is hunter2.")

    page.get_by_role("button", name="Message actions").first.click()
    page.get_by_role("menuitem", name="Redact").click()
    dialog = page.get_by_role("dialog", name="Redact this message")
    dialog.get_by_role("radio", name="Only the text").check()
    assert_accessible(page)
    dialog.get_by_role("button", name="Redact").click()

    expect(later).to_have_text(REDACTED)
    expect(page.get_by_text("hunter2")).to_have_count(0)
