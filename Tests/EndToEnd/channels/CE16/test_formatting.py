"""CE16: mail with formatting, pictures and signatures."""

import pytest
from playwright.sync_api import expect

from support.admin_page import save
from support.browser import assert_accessible
from support.images import png
from support.mail_page import MailPage
from support.mail_replies import orders_mailbox, serve
from support.providers.mail import html_of, pictures_of, text_of

mailbox = orders_mailbox()


def picture(name, shade):
    return {"name": name, "mimeType": "image/png", "buffer": png(shade, 40)}


@pytest.mark.main_path
def test_CE16_check_16_agents_write_with_formatting_inline_images_and_formatted_signatures(centre, people, mailbox):
    agent = serve(mailbox, quoteHistory=False)
    admin = people.signed_in(centre.user("Ada Min", ["admin"]), f"/admin/channels/mailboxes/{mailbox.id}")
    signature = admin.get_by_role("textbox", name="Formatted signature")
    signature.press("Control+b")
    signature.press_sequentially("{{agent.name}}\n")
    with admin.expect_file_chooser() as chooser:
        admin.get_by_role("button", name="Insert picture").click()
    chooser.value.set_files(picture("logo.png", 9))
    expect(signature.get_by_alt_text("logo.png")).to_have_js_property("naturalWidth", 40)
    assert_accessible(admin)
    save(admin)

    mail = MailPage.of(people, agent)
    expect(mail.editor).to_be_focused()
    expect(mail.composer.locator(".mail-signature")).to_contain_text("Ann Lee")
    mail.write("It comes on ")
    mail.format("Bold")
    mail.write("Friday")
    mail.editor.press("Control+b")
    mail.write(":\n1. Sign\nSee ")
    mail.paste(picture("map.png", 1))
    mail.write(" here\n\n> Your words\n\n")
    mail.format("Italic")
    mail.write("Track it")
    mail.editor.press("Shift+Home")
    mail.format("Link")
    mail.page.get_by_label("Link address").fill("shop.example/track")
    mail.page.keyboard.press("Enter")
    mail.expect_saved()
    assert_accessible(mail.page)
    mail.send()

    [sent] = mailbox.expect(1)
    html = html_of(sent)
    assert html.startswith("<div>It comes on <b>Friday</b>:</div><ol><li><div>Sign</div></li><li><div>See <img ")
    assert "<div>Your words</div></blockquote>" in html and "<b>Ann Lee</b>" in html
    assert '<a href="https://shop.example/track"><i>Track it</i></a>' in html
    map, logo = pictures_of(sent)
    assert map == png(1, 40) and logo.startswith(b"\x89PNG") and sent.sent.files == []
    written = "It comes on Friday:\n1. Sign\n2. See [map.png] here\n\n> Your words\n\n"
    assert text_of(sent) == f"{written}Track it (https://shop.example/track)\n\n-- \nAnn Lee"
    expect(mail.html().locator("b")).to_contain_text(["Friday", "Ann Lee"])
    expect(mail.html().locator("img[src]")).to_have_count(2)
    expect(mail.card().locator(".message-image")).to_have_count(0)
    expect(mail.card()).to_be_in_viewport(ratio=0.9)
