"""The manual's pictures of a public reply and of the list of channels."""

from collections.abc import Callable

from playwright.sync_api import Browser, Page, expect

from support.api import Json
from support.browser import People
from support.centre import Centre
from support.desktop_page import DesktopPage
from support.providers.facebook import FacebookPosts
from support.providers.twilio import Twilio
from support.providers.whatsapp import WhatsApp
from support.site import Site
from support.stack import Stack


def capture(browser: Browser, site: Site, save: Callable[[Page, str], None], screen: Json) -> None:
    with (
        Stack() as stack,
        Centre(stack, stack.url) as centre,
        People(browser, stack.url, site) as people,
        Twilio(centre, "Delivery line") as sms,
        WhatsApp(centre, "Customer care") as whatsapp,
        FacebookPosts(centre, "Shop page") as facebook,
    ):
        queue = centre.queue()
        media = {"message": {"maximum": 3, "mayBeInterruptedBy": ["social"]}}
        agent = centre.agent("Alex Morgan", queue, utilization={"media": media})
        desktop = DesktopPage(people.signed_in(agent, **screen)).go_on_queue()
        whatsapp.customer_name, facebook.customer_name = "Tom Becker", "Maya Lindqvist"
        maya = facebook.new_customer()
        for provider, customer, text in [
            (sms, "+447700900123", "Can you deliver on Friday instead?"),
            (whatsapp, "+447700900456", "Do you have these boots in size 45?"),
            (facebook, maya, "Looks great, but the jacket I ordered last week still hasn't arrived."),
        ]:
            provider.connect(queue).write(customer, text)
            desktop.accept_offer(text)
        desktop.composer.fill("Sorry about that, Maya. When do you need it?")
        desktop.act("Post publicly")
        expect(desktop.log.get_by_text("Sent", exact=True)).to_be_visible()
        facebook.comment(maya, "By Saturday. I'm off to Scotland!")
        expect(desktop.page.get_by_label("Post to answer")).to_be_visible()
        desktop.composer.fill("We'll get it to you in time. I'm sending you a private message for the details.")
        save(desktop.page, "desktop-public-reply.png")

        page = people.signed_in(centre.user("Ada Novak", ["admin"]), "/admin/channels", **screen)
        expect(page.get_by_role("row", name="Shop page")).to_be_visible()
        save(page, "channels.png")
