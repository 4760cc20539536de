"""The layout of a mail thread on a laptop, and its pictures and files."""

import os

from playwright.sync_api import expect

from support.browser import LAPTOP, assert_accessible
from support.images import png
from support.json_server import JsonServer, Reply
from support.mail_page import MailPage
from support.mail_replies import ZOE, orders_mailbox, serve
from support.providers.mail import text_of
from support.waiting import until_equal

mailbox = orders_mailbox()
MAX = "max@customer.example"
PHOTO = png(90, 300) + os.urandom(30_000)
PDF = b"""%PDF-1.4
1 0 obj <</Type/Catalog/Pages 2 0 R/OpenAction<</S/JavaScript/JS(app.alert(1))>>>> endobj
2 0 obj <</Type/Pages/Kids[3 0 R]/Count 1>> endobj
3 0 obj <</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 4 0 R
/Resources<</Font<</F<</Type/Font/Subtype/Type1/BaseFont/Helvetica>>>>>>>> endobj
4 0 obj <</Length 69>> stream
0 0 20 842 re f BT /F 24 Tf 72 760 Td (Delivery note FW-23881) Tj ET
endstream endobj
trailer <</Root 1 0 R>>"""


def long_mail(mailbox, question, **headers):
    """Returns a mail that is higher than the window, with a photo between its lines."""
    mail = mailbox.compose(f"Zoë Müller <{ZOE}>", question, **headers)
    mail.add_alternative(f'<p>{question}</p><img src="cid:photo@1" alt="Photo">{"<p>More</p>" * 20}', "html")
    mail.get_body().add_related(PHOTO, "image", "png", cid="<photo@1>", filename="photo.png", disposition="inline")
    return mail


def reading_height(mail):
    return mail.desktop.conversation.locator(".thread").bounding_box()["height"]


def test_a_long_thread_opens_at_its_first_unread_mail_and_any_mail_can_be_answered(people, mailbox):
    first = mailbox.compose(ZOE, "Question 0", Cc=MAX)
    agent = serve(mailbox, first)
    for number in range(1, 13):
        mailbox.send(ZOE, f"Question {number}", answering=first)
    until_equal(lambda: len(agent.messages()), 13)
    agent.user.api.put(f"{agent.path}/read-marks", {"number": 13})
    mailbox.deliver(long_mail(mailbox, "Is it broken?", answering=first))
    until_equal(lambda: len(agent.messages()), 14)
    mailbox.send(ZOE, "Hello?", answering=first)
    until_equal(lambda: len(agent.user.api.get(f"{agent.path}/channel")["received"]), 15)

    mail = MailPage.of(people, agent)

    expect(mail.html(13).get_by_alt_text("Photo")).to_have_js_property("naturalWidth", 300)
    expect(mail.html(13).get_by_text("Is it broken?")).to_be_in_viewport()
    expect(mail.open_cards).to_have_count(2)
    expect(mail.card(12)).not_to_be_in_viewport(ratio=0.2)
    expect(mail.desktop.log.locator(".message-image")).to_have_count(0)
    assert agent.user.api.get(f"{agent.path}/read-marks")["agent"] == 13
    assert_accessible(mail.page)
    mail.desktop.act("2 new messages")
    until_equal(lambda: agent.user.api.get(f"{agent.path}/read-marks")["agent"], 15)
    expect(mail.open_cards).to_have_count(2)

    mail.write("About your first mail.")
    mail.toggle(0)
    expect(mail.card(0)).to_contain_text(MAX)
    mail.respond("Reply all", 0)
    expect(mail.editor).to_be_focused()
    expect(mail.field("Cc")).to_have_value(MAX)
    mail.send()

    [sent] = mailbox.expect(1)
    assert (sent["In-Reply-To"], sent.envelope.rcpt_tos) == (first["Message-ID"], [ZOE, MAX])
    assert text_of(sent).startswith("About your first mail.") and text_of(sent).endswith("> Question 0")
    expect(mail.card(15)).to_be_in_viewport()


def test_the_composer_leaves_half_of_the_window_for_reading_and_collapses(people, mailbox):
    mail = MailPage.of(people, serve(mailbox, long_mail(mailbox, "Is it broken?", Cc=MAX)))
    expect(mail.html().get_by_text("Is it broken?")).to_be_visible()

    mail.respond("Reply all")
    mail.paste({"name": "shot.png", "mimeType": "image/png", "buffer": png(1, 400)})
    mail.write("".join(f"\nLine {number}" for number in range(1, 12)))

    assert reading_height(mail) >= LAPTOP["height"] / 2 - 1
    for shown in (mail.html().get_by_text("Is it broken?"), mail.editor.get_by_text("Line 11")):
        expect(shown).to_be_in_viewport(ratio=0.9)
    expect(mail.composer.get_by_role("button", name="Send", exact=True)).to_be_in_viewport(ratio=1)
    mail.desktop.act("Collapse the composer")
    expect(mail.editor).to_be_hidden()
    assert reading_height(mail) > 500
    assert_accessible(mail.page)
    mail.page.keyboard.press("Alt+r")
    expect(mail.editor).to_be_focused()
    expect(mail.editor).to_contain_text("Line 11")


def test_remote_pictures_load_on_request_and_a_pdf_has_a_preview(people, mailbox):
    with JsonServer() as remote:
        remote.respond = lambda _: Reply(png(5, 20))
        question = mailbox.compose(ZOE, "See")
        question.add_alternative(f'See <img src="{remote.url}/lamp?a=1&amp;b=2" alt="Lamp">', "html")
        question.add_attachment(PDF, "application", "pdf", filename="Note.pdf")
        question.add_attachment(b"%PDF-1.7 cut off", "application", "pdf", filename="Broken.pdf")
        mail = MailPage.of(people, serve(mailbox, question))
        expect(mail.html().get_by_alt_text("Lamp")).to_have_js_property("naturalWidth", 0)
        assert remote.requests == []

        mail.desktop.act("Show remote pictures")

        expect(mail.html().get_by_alt_text("Lamp")).to_have_js_property("naturalWidth", 20)
        [request] = remote.requests
        assert request.query == {"a": "1", "b": "2"} and "Chrome" not in request.headers.get("user-agent", "")

    mail.desktop.act("Preview Note.pdf")
    page = mail.page.get_by_role("figure", name="Page 1 of 1")
    expect(page).to_have_text("Delivery note FW-23881")
    corner = "canvas => [...canvas.getContext('2d').getImageData(5, 5, 1, 1).data]"
    assert page.locator("canvas").evaluate(corner) == [0, 0, 0, 255]
    assert_accessible(mail.page)
    mail.page.keyboard.press("Escape")
    mail.desktop.act("Preview Broken.pdf")
    expect(mail.page.get_by_role("dialog")).to_contain_text("This PDF cannot be shown here")
