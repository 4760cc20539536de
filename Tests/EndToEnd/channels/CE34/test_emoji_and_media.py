"""Emoji, stickers, video and formatting, as each channel can carry them."""

import struct

import pytest
from playwright.sync_api import expect

from support.api import refused
from support.browser import assert_accessible
from support.channels import ChannelAgent
from support.desktop_page import DesktopPage
from support.images import png
from support.providers.facebook import Facebook
from support.providers.instagram import Instagram
from support.providers.matrix import Matrix
from support.providers.telegram import Telegram
from support.providers.twilio import Twilio
from support.providers.whatsapp import WhatsApp
from support.waiting import until_equal

VIDEO = b"\0\0\0\x18ftypmp42\0\0\0\0mp42isom"
FORMATTED = "**Good news**: see [your order](https://shop.example/o/1), code `A_1`."


def webp(side=512, size=100):
    """Returns the header of a WebP picture, filled up to a number of bytes."""
    canvas = (side - 1).to_bytes(3, "little") * 2
    return (b"RIFF" + struct.pack("<I", size - 8) + b"WEBPVP8X\x0a\0\0\0\x10\0\0\0" + canvas).ljust(size, b"\0")


def serve(centre, provider):
    provider.connect(centre.queue())
    agent = ChannelAgent(centre, centre.queue())
    provider.write(provider.new_customer(), "Hello")
    agent.accept()
    return agent


def send_file(agent, name, content):
    agent.expect_delivery(agent.reply("", [agent.upload(name, content)]), "sent", "delivered")


def open_desktop(people, agent):
    return DesktopPage(people.signed_in(agent.user, f"/desktop/{agent.conversation}"))


def test_CE34_check_20_an_agent_picks_emoji_and_sends_stickers_and_video(centre, people):
    with WhatsApp(centre) as whatsapp:
        desktop = open_desktop(people, serve(centre, whatsapp))
        page = desktop.page

        desktop.composer.fill("Done !")
        desktop.composer.press("ArrowLeft")
        desktop.act("Insert an emoji")
        page.get_by_label("Skin tone").select_option(index=3)
        page.get_by_role("searchbox", name="Search emoji").fill("thumbs")
        assert_accessible(page)
        for key in ("ArrowDown", "Enter"):
            page.keyboard.press(key)
        expect(desktop.composer).to_have_value("Done 👍🏽!")
        page.keyboard.press("Enter")

        desktop.act("Attach a sticker")
        with page.expect_file_chooser() as chooser:
            page.get_by_role("button", name="Make a sticker from a picture").click()
        chooser.value.set_files({"name": "tent.png", "mimeType": "image/png", "buffer": png(90, 40)})
        send_attached(desktop, "tent.webp")
        desktop.attach({"name": "pitching.mp4", "mimeType": "video/mp4", "buffer": VIDEO})
        send_attached(desktop, "pitching.mp4")
        until_equal(lambda: len(whatsapp.sent()), 3)
        page.reload()
        desktop.act("Attach a sticker")
        saved = page.get_by_role("dialog", name="Stickers").get_by_role("button", name="tent.webp", exact=True)
        expect(saved).to_be_visible()
        assert_accessible(page)
        saved.click()
        send_attached(desktop, "tent.webp")

        until_equal(lambda: [body["type"] for body in whatsapp.accepted], ["text", "sticker", "video", "sticker"])
        text, sticker, video, again = whatsapp.sent()
        assert (text.text, video.files, again.files) == ("Done 👍🏽!", [VIDEO], sticker.files)
        assert sticker.files[0][8:12] == b"WEBP"


def send_attached(desktop, name):
    files = desktop.conversation.get_by_role("list", name="Attached files")
    expect(files.get_by_role("listitem").filter(has_text=name).locator("> img, > .ui-icon")).to_be_visible()
    desktop.act("Send")
    expect(files).to_be_hidden()


def test_CE34_check_20_a_channel_without_stickers_or_video_offers_neither(centre, people):
    with Twilio(centre) as sms:
        sms.connect(centre.queue(), mms=False)
        agent = ChannelAgent(centre, centre.queue())
        sms.write(sms.new_customer(), "Hello")
        agent.accept()
        desktop = open_desktop(people, agent)

        expect(desktop.conversation).to_contain_text("SMS")
        expect(desktop.conversation.get_by_role("button", name="Insert an emoji")).to_be_visible()
        expect(desktop.conversation.get_by_role("button", name="Attach a")).to_have_count(0)
        refusal = refused(agent.try_reply("", [agent.upload("clip.mp4", VIDEO)]), 422, "not-sendable")
        assert refusal["detail"] == "This channel cannot send files."


def test_whatsapp_refuses_a_webp_file_that_is_no_sticker_before_it_is_stored(centre):
    with WhatsApp(centre) as whatsapp:
        agent = serve(centre, whatsapp)
        for content, reason in [(webp(side=300), "sticker of 512"), (webp(size=103_000), "up to 100 KB")]:
            assert reason in refused(agent.try_reply("", [agent.upload("a.webp", content)]), 422)["detail"]
        assert len(agent.messages()) == 1


def test_telegram_gets_stickers_and_video_by_their_own_methods(centre):
    with Telegram(centre) as telegram:
        agent = serve(centre, telegram)
        for name, content in [("a.webp", webp()), ("b.webp", webp(side=300)), ("c.mp4", VIDEO)]:
            send_file(agent, name, content)
        assert telegram.uploads == ["sendSticker", "sendDocument", "sendVideo"]


def test_matrix_gets_a_sticker_event(centre):
    with Matrix(centre) as matrix:
        agent = serve(centre, matrix)
        send_file(agent, "a.webp", webp())
        send_file(agent, "b.mp4", VIDEO)
        [(customer, room)] = matrix.rooms.items()
        kinds = [(event["type"], event["content"].get("msgtype")) for event in matrix.users[customer].received(room)]
        assert kinds == [("m.sticker", None), ("m.room.message", "m.video")]


@pytest.mark.parametrize("kind", [Facebook, Instagram])
def test_a_page_sends_video_as_video(centre, kind):
    with kind(centre) as provider:
        send_file(serve(centre, provider), "clip.mp4", VIDEO)
        assert provider.accepted[-1]["message"]["attachment"]["type"] == "video"
        assert provider.sent()[-1].files == [VIDEO]


@pytest.mark.parametrize(
    ("kind", "received"),
    [
        (WhatsApp, "*Good news*: see your order (https://shop.example/o/1), code `A_1`."),
        (Twilio, "Good news: see your order (https://shop.example/o/1), code A_1."),
    ],
    ids=["whatsapp", "sms"],
)
def test_formatting_arrives_in_the_channels_own_notation(centre, kind, received):
    with kind(centre) as provider:
        agent = serve(centre, provider)
        agent.reply(FORMATTED)
        until_equal(lambda: [sent.text for sent in provider.sent()], [received])
        assert agent.messages()[-1]["text"] == FORMATTED
