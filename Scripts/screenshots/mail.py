"""The manual's pictures of a mail in the desktop and of its review."""

from collections.abc import Callable

from playwright.sync_api import Browser, Page, expect

from support.api import Json
from support.browser import People
from support.centre import Centre
from support.channels import ChannelAgent
from support.desktop_page import DesktopPage
from support.mail_page import MailPage
from support.mail_replies import held
from support.providers.mail import Mail
from support.site import Site
from support.stack import Stack

TEXT = "The desk lamp arrived with a cracked shade.\n\nOn Monday, Orders wrote:\n> Your order has shipped."
HTML = """<p>Hello,</p><p>The desk lamp from order <b>FW-23881</b> arrived with a cracked shade.
Could you send a new one before Friday?</p><p style="color: #555">Maya Lindqvist<br>Studio Norr</p>
<img src="https://norr.example/pixel.gif" alt=""><blockquote type="cite">Your order has shipped.</blockquote>"""
REPLY = """<div>Hello Maya, I am sorry about the shade.</div><ul><li>A new one reaches you on <b>Thursday</b>.</li>
<li>You can <a href="https://shop.example/orders/FW-23881">follow the parcel</a>.</li></ul>"""


def capture(browser: Browser, site: Site, save: Callable[[Page, str], None], screen: Json) -> None:
    with Stack() as stack, People(browser, stack.url, site) as people, Centre(stack, site.origin) as centre:
        play(centre, people, save, screen)


def play(centre: Centre, people: People, save: Callable[[Page, str], None], screen: Json) -> None:
    with Mail(centre, "Orders") as mailbox:
        mailbox.address, queue = "orders@shop.example", centre.queue("Orders")
        mailbox.connect(queue, sending={"signature": "{{agent.name}}\nCustomer care", "review": [{}]})
        agent, supervisor = ChannelAgent(centre, queue), centre.user("Sue Park", ["supervisor"])
        mail = mailbox.compose("Maya Lindqvist <maya@norr.example>", TEXT, "Cracked lamp shade", Cc="jon@norr.example")
        mail.add_alternative(HTML, "html")
        mail.add_attachment(b"%PDF-1.7", "application", "pdf", filename="Delivery note.pdf")
        mailbox.deliver(mail)

        desktop = DesktopPage(people.signed_in(agent.user, f"/desktop/{agent.accept()}", **screen))
        writer = MailPage(desktop)
        expect(writer.editor).to_be_visible()
        writer.respond("Reply all")
        writer.paste(html=REPLY)
        writer.expect_saved()
        expect(desktop.log).to_contain_text("Show remote pictures")
        save(desktop.page, "mail-desktop.png")
        desktop.act("Send")

        page = people.signed_in(supervisor, f"/mail-review/{held(supervisor)['id']}", **screen)
        expect(page.get_by_text("Show remote pictures")).to_be_visible()
        save(page, "mail-review.png")
