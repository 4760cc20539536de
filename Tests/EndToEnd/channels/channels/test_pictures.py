"""Pictures reach each receiver in a format and a size that it can use."""

import base64

import pytest
from playwright.sync_api import expect

from support.api import refused
from support.browser import assert_accessible
from support.channels import ChannelAgent
from support.desktop_page import DesktopPage
from support.images import jpeg_size, picture
from support.providers.line import Line
from support.providers.mail import Mail
from support.providers.open_messaging import OpenMessaging
from support.providers.telegram import Telegram
from support.providers.twilio import Twilio
from support.providers.whatsapp import WhatsApp
from support.sms import serve
from support.waiting import until
from support.widget_page import WidgetPage


def sent_file(provider):
    [content] = until(lambda: [file for message in provider.sent() for file in message.files], "the picture")
    return content


def stored_file(agent):
    """Returns the only attachment of the conversation, and its path."""
    [file] = until(lambda: [file for item in agent.messages() for file in item["attachments"]], "the file")
    return file, f"{agent.path}/files/{file['url'].rsplit('/')[-1]}"


def payload(name, content):
    return {"name": name, "mimeType": "application/octet-stream", "buffer": content}


def test_both_sides_of_a_chat_see_a_phones_photo_and_can_save_the_original(centre, people):
    queue, photo = centre.queue(), picture("heic", 320, 240)
    desktop = DesktopPage(people.signed_in(centre.agent("Ann Lee", queue))).go_on_queue()
    widget = WidgetPage(people.visitor(centre.deployment(queue))).start()
    widget.attach(payload("damage.heic", photo))
    widget.send("It is torn")
    desktop.accept_offer()
    desktop.attach(payload("spare.heic", photo))
    desktop.send("Like this one?")

    for name in ("damage.heic", "spare.heic"):
        for view in (desktop.conversation, widget.log):
            expect(view.get_by_role("img", name=name)).to_have_js_property("naturalWidth", 320)
    for page, control in [
        (desktop.page, desktop.conversation.get_by_role("link", name="damage.heic")),
        (widget.page, widget.log.get_by_role("button", name="Download spare.heic")),
    ]:
        with page.expect_download() as download:
            control.click()
        assert download.value.path().read_bytes() == photo
    assert_accessible(desktop.page)


@pytest.mark.parametrize("ending", ["heic", "avif", "tiff", "bmp"])
def test_a_mails_picture_has_a_jpeg_copy_for_those_who_may_read_it(centre, other_centre, ending):
    photo = picture(ending)
    with Mail(centre) as mail:
        message = mail.connect(centre.queue()).compose(mail.new_customer(), "See")
        message.add_attachment(photo, "application", "octet-stream", filename=f"photo.{ending}")
        mail.deliver(message)
        agent = ChannelAgent(centre, centre.queue())
        agent.accept()
        file, path = stored_file(agent)

    assert file["contentType"] == f"image/{ending}" and agent.user.api.request("GET", path).content == photo
    copy = agent.user.api.request("GET", f"{path}.2048.jpg")
    assert (copy.headers["content-type"], jpeg_size(copy.content)) == ("image/jpeg", (64, 48))
    assert other_centre.user("Sue", ["supervisor"]).api.request("GET", f"{path}.2048.jpg").status_code in (403, 404)


def test_a_damaged_picture_has_no_copy_and_stays_available(centre):
    damaged = picture("heic")[:200]
    file = {"name": "photo.heic", "contentType": "image/heic", "content": base64.b64encode(damaged).decode()}
    with OpenMessaging(centre) as provider:
        customer, agent = serve(provider)
        provider.write(customer, "See", files=[file])
        _, path = stored_file(agent)

    assert "Download the original" in refused(agent.user.api.request("GET", f"{path}.2048.jpg"), 422)["detail"]
    assert agent.user.api.request("GET", path).content == damaged


@pytest.mark.parametrize(
    ("kind", "ending"),
    [(Mail, "heic"), (WhatsApp, "webp"), (Telegram, "avif"), (Twilio, "heic"), (Line, "webp"), (WhatsApp, "bmp")],
)
def test_a_customer_gets_a_jpeg_of_a_picture_that_the_channel_cannot_show(centre, kind, ending):
    photo = picture(ending)
    with kind(centre) as provider:
        _, agent = serve(provider)
        agent.reply("Like this?", [agent.upload(f"spare.{ending}", photo)])
        assert jpeg_size(sent_file(provider)) == (64, 48)

    file, path = stored_file(agent)
    assert file["name"] == f"spare.{ending}" and agent.user.api.request("GET", path).content == photo


def test_a_picture_above_a_channels_size_is_scaled_down(centre):
    with Line(centre) as provider:
        _, agent = serve(provider)
        agent.reply("The map", [agent.upload("map.png", picture("png", 2_000, 1_500))])
        content = sent_file(provider)

    assert len(content) <= 1_000_000 and jpeg_size(content) == (1_024, 768)
