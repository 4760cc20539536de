"""HTML in outgoing mail, remote pictures and the completion of recipients, through the API."""

import base64
import socket
import uuid

import pytest

from support.api import pointers, refused
from support.images import png
from support.json_server import JsonServer, Reply
from support.mail_replies import ZOE, orders_mailbox, serve
from support.providers.mail import Mail, html_of, pictures_of, text_of

mailbox = orders_mailbox()
DEPOT = "depot@carrier.example"


def data_url(content):
    return f"data:image/png;base64,{base64.b64encode(content).decode()}"


def original_of(agent):
    original = agent.user.api.get(f"{agent.path}/channel")["received"][0]["details"]["original"]
    return f"{agent.path}/files/{original}/mail"


def structure(mail):
    return [part.get_content_type() for part in mail.walk()]


def test_html_is_sanitized_and_decides_the_text_of_the_mail_and_the_transcript(centre, mailbox):
    agent = serve(mailbox, quoteHistory=False)
    picture, label = agent.upload("map.png", png(1)), agent.upload("label.txt", b"label")
    html = f"""<p onclick="run()" style="display:none">Go <a href="javascript:run()">here</a><script>run()</script>
        <img src="cid:{picture}" alt="map.png" onerror="run()"><iframe src="https://far.example"></iframe></p>"""

    number = agent.reply("Something else", [picture, label], mail={"html": html})

    [mail] = mailbox.expect(1)
    multiparts = ["multipart/mixed", "multipart/alternative", "text/plain", "multipart/related"]
    assert structure(mail) == [*multiparts, "text/html", "image/png", "text/plain"]
    assert not any(word in html_of(mail) for word in ("run()", "display", "far.example", "<a"))
    assert (pictures_of(mail), mail.sent.files) == ([png(1)], [b"label"])
    assert text_of(mail) == agent.messages()[number - 1]["text"] == "Go here [map.png]"
    body = agent.user.api.get(f"{agent.path}/sent-mail", number=number)
    assert (body["inlineFiles"], body["images"][0]["url"]) == (["map.png"], data_url(png(1)))
    assert "html" not in agent.user.api.get(f"{agent.path}/channel")["sent"][0]["options"]["mail"]


def test_plain_text_stays_plain(mailbox):
    serve(mailbox, signature="Orders").reply("1 < 2")

    assert structure(mailbox.expect(1)[0]) == ["text/plain"]


def test_html_that_cannot_be_sent_is_refused_with_the_cause(mailbox):
    agent = serve(mailbox)
    label = agent.upload("label.txt", b"label")

    for source in ("cid:missing", f"cid:{label}", data_url(png(1))):
        response = agent.try_reply("", [label], mail={"html": f'<img src="{source}">'})
        refused(response, 422, "not-sendable")
        assert "is not an image among the email's files" in response.json()["detail"]
    assert pointers(agent.try_reply("", mail={"html": "x" * 100_001})) == ["/options/mail/html"]
    assert agent.try_reply("Text", mail={"html": "<script>run()</script>"}).status_code == 422
    assert len(agent.messages()) == 1


def test_a_reply_quotes_the_html_without_its_pictures(mailbox):
    question = mailbox.compose(ZOE, "It is broken.")
    question.add_alternative('It is <i>broken</i>.<img src="cid:photo@1">', "html")
    question.get_body().add_related(png(2), "image", "png", cid="<photo@1>")

    serve(mailbox, question).reply("", mail={"html": "<b>Sorry.</b>"})

    [mail] = mailbox.expect(1)
    written, quote = html_of(mail).split('<blockquote type="cite"')
    assert written.startswith("<b>Sorry.</b>") and f"{ZOE} wrote:" in written and "It is <i>broken</i>." in quote
    assert text_of(mail).endswith("> It is broken.") and "image/png" not in structure(mail)


def test_a_forward_keeps_the_originals_layout_and_pictures_but_runs_and_loads_nothing(mailbox):
    original = mailbox.compose(ZOE, "The order")
    original.add_alternative(
        f"""<style>@import "https://far.example/s";
        td.sum {{ color: red; background: url(https://far.example/b) }}</style>
        <table border="1"><td class="sum" style="font-weight: bold" onclick="run()">49 €</table><script>run()</script>
        <img src="cid:photo%401"><img src="{data_url(png(3))}"><img src="https://far.example/lamp" alt="Lamp">""",
        "html",
    )
    original.get_body().add_related(png(2), "image", "png", cid="<photo@1>")
    original.add_attachment(b"%PDF-1.7", "application", "pdf", filename="bill.pdf")

    serve(mailbox, original).reply("For <you>.", mail={"action": "forward", "to": [DEPOT]})

    [mail] = mailbox.expect(1)
    html = html_of(mail)
    assert "For &lt;you&gt;." in html and f"From: {ZOE}" in html and ".forwarded-mail td.sum{color:red}" in html
    assert '<table border="1"><tbody><tr><td class="sum" style="font-weight:bold">49 €' in html
    assert (
        "run()" not in html and html.count("far.example") == 1 and '<a href="https://far.example/lamp">[Lamp]' in html
    )
    assert (pictures_of(mail), mail.sent.files) == ([png(2), png(3)], [b"%PDF-1.7"])


def test_a_formatted_signature_is_checked_filled_as_text_and_has_its_logo(centre, mailbox):
    agent = serve(mailbox, quoteHistory=False)
    for html in ("<b>{{agent.phone}}</b>", "{{agent.<b>name</b>}}", '<img src="https://far.example/logo">'):
        assert pointers(agent.user.api.request("PUT", "/mail-signature", {"text": "", "html": html})) == ["/html"]
    html = f'<b onclick="run()">{{{{mailbox.name}}}}</b><img src="{data_url(png(4))}">'
    assert agent.user.api.put("/mail-signature", {"text": "", "html": html})["text"] == "{{mailbox.name}}"
    renamed = {"name": "<i>Orders</i>", "division": centre.division, "routing": {"queue": centre.queue()}}
    centre.admin.put(f"/mailboxes/{mailbox.id}", renamed | mailbox.settings())

    agent.reply("Soon.")

    [mail] = mailbox.expect(1)
    assert "<b>&lt;i&gt;Orders&lt;/i&gt;</b>" in html_of(mail) and pictures_of(mail) == [png(4)]
    assert text_of(mail) == "Soon.\n\n-- \n<i>Orders</i>"


def test_remote_pictures_are_fetched_only_on_request_and_only_if_they_are_images(mailbox):
    replies = {
        "/moved": Reply(b"", 302, {"Location": "/lamp"}),
        "/lamp": Reply(png(5)),
        "/page": Reply(b"<svg onload='run()'/>", headers={"Content-Type": "image/png"}),
        "/huge": Reply(png(5) + bytes(5 << 20)),
        "/loop": Reply(b"", 302, {"Location": "/loop"}),
        "/gone": Reply(b"", 404),
    }
    with JsonServer() as remote:
        remote.respond = lambda request: replies[request.path]
        question = mailbox.compose(ZOE, "See")
        images = "".join(f'<img src="{remote.url}{path}">' for path in replies)
        question.add_alternative(f'{images}<img src="{remote.url}/pixel" width="1" height="1">', "html")
        agent = serve(mailbox, question)
        agent.user.api.get(original_of(agent))
        assert remote.requests == []

        pictures = agent.user.api.post(f"{original_of(agent)}/remote-pictures")["pictures"]

    assert {each["source"].removeprefix(remote.url): each.get("url") or each["failure"] for each in pictures} == {
        "/moved": data_url(png(5)),
        "/lamp": data_url(png(5)),
        "/page": "The file is not a PNG, JPEG, GIF or WebP image.",
        "/huge": "The picture is larger than 4 MiB.",
        "/loop": "The address redirects more than 3 times.",
        "/gone": "The server responded with 404.",
    }


def test_a_picture_at_a_private_address_is_refused_also_after_a_redirect(mailbox):
    with socket.create_server(("127.0.0.2", 0)) as private, JsonServer() as remote:
        address = f"http://127.0.0.2:{private.getsockname()[1]}/lamp"
        remote.respond = lambda _: Reply(b"", 302, {"Location": address})
        question = mailbox.compose(ZOE, "See")
        question.add_alternative(f'<img src="{address}"><img src="{remote.url}/moved">', "html")
        agent = serve(mailbox, question)

        pictures = agent.user.api.post(f"{original_of(agent)}/remote-pictures")["pictures"]

        assert ["is not a public address" in each["failure"] for each in pictures] == [True, True]
        private.setblocking(False)
        with pytest.raises(BlockingIOError):
            private.accept()


def test_only_addresses_that_the_divisions_agents_have_entered_are_completed(other_centre, mailbox):
    word = uuid.uuid4().hex[:8]
    agent = serve(mailbox, mailbox.compose(f"zoe@{word}.example", "Where is it?", Cc=f"friend@{word}.example"))
    agent.expect_delivery(agent.reply("Soon.", mail={"action": "replyAll", "bcc": [f"depot@{word}.example"]}), "sent")

    assert agent.user.api.get(f"{agent.path}/mail-recipients", q=word.upper())["items"] == [
        {"address": f"depot@{word}.example"}
    ]
    with Mail(other_centre, "Sales") as sales:
        outsider = serve(sales)
        assert outsider.user.api.get(f"{outsider.path}/mail-recipients", q=word)["items"] == []
