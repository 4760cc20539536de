"""The picture of a returning customer's history."""

from collections.abc import Callable

from playwright.sync_api import Browser, Page, expect

from support.api import Json
from support.browser import People
from support.centre import Centre
from support.desktop_page import DesktopPage
from support.history import Regular, finish, note, ready
from support.site import Site
from support.stack import Stack
from support.work import Work


def capture(browser: Browser, site: Site, save: Callable[[Page, str], None], screen: Json) -> None:
    with Stack() as stack, People(browser, stack.url, site) as people, Centre(stack, site.origin) as centre:
        codes = [centre.wrap_up_code(name) for name in ("Information given", "Voucher promised")]
        queue = centre.queue("Support", wrapUpCodes=codes, afterContactWork="mandatory")
        maya, work = Regular(centre, segment="gold"), Work(centre)
        ann = ready(centre, centre.agent("Ann Lee", queue))
        maya.contact(queue, media="voice")
        finish(centre, ann, centre.accept(ann), codes[0], "The lamp arrived broken. Asked for a photo.")
        earlier = maya.contact(queue, "I sent the photo. What happens now?")
        centre.accept(ann)
        ann.api.post(f"/conversations/{earlier}/messages", {"text": "You will get a voucher for 20 euros by Friday."})
        ann.api.post(f"/conversations/{earlier}/customer-notes", note("Prefers chat to calls."))
        finish(centre, ann, earlier, codes[1], "Voucher approved by Sue.")
        ann.go_off_queue()
        work.item(work.worktype(), "Send the voucher", customer={"email": maya.email})
        desktop = DesktopPage(people.signed_in(centre.agent("Sam Rivera", queue), **screen)).go_on_queue()
        maya.contact(queue, "Hello, I was promised a voucher. Where is it?")
        desktop.accept_offer()
        desktop.page.get_by_role("tab", name="History").click()
        desktop.page.get_by_role("button", name="Voucher approved").click()
        expect(desktop.page.get_by_role("region", name="Transcript")).to_contain_text("by Friday")
        save(desktop.page, "desktop-history.png")
