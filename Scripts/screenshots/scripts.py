"""The manual's pictures of the sample's script, its editor and the embedded desktop."""

from collections.abc import Callable

from playwright.sync_api import Browser, Page, expect

from support.api import Json
from support.browser import People
from support.desktop_page import DesktopPage
from support.site import Site
from support.stack import Stack


def capture(browser: Browser, site: Site, save: Callable[[Page, str], None], screen: Json) -> None:
    with Stack(sample=True, test_clock=True) as stack, People(browser, stack.url, site) as people:
        play(stack, people, save, screen)


def play(stack: Stack, people: People, save: Callable[[Page, str], None], screen: Json) -> None:
    admin, sam = stack.sample_user("admin"), stack.sample_user("sam")
    admin.api.put("/embedded-desktops/crm", {"name": "CRM", "allowedParents": ["https://crm.example"]})
    embedded = people.signed_in(sam, "/embed/crm", viewport={"width": 380, "height": 640}, **screen)
    embedded.get_by_role("button", name="Sign in").click()
    compact = DesktopPage(embedded).go_on_queue()
    attributes = {"visitorName": "Maya Lindqvist", "topic": "Orders and delivery", "crmId": "c-1001", "tier": "Gold"}
    request = {"mediaType": "chat", "queue": "shop-support", "skills": [{"skill": "orders"}], "attributes": attributes}
    channel = stack.api("integration")
    id = channel.post("/conversations", request)["id"]
    channel.post(f"/conversations/{id}/messages", {"from": "customer", "text": "Order FW-23881 hasn't arrived."})
    expect(compact.offer("FW-23881")).to_contain_text("Gold")
    save(embedded, "embedded-desktop.png")
    compact.accept_offer()
    compact.send("Sorry about that, Maya. Let me look it up.")

    desktop = people.signed_in(sam, f"/desktop/{id}", **screen)
    desktop.get_by_label("Order number").fill("FW-23881")
    desktop.get_by_role("button", name="Look up").click()
    expect(desktop.get_by_role("button", name="Report a problem")).to_be_visible()
    save(desktop, "script-panel.png")

    editor = people.signed_in(admin, "/automation/scripts/order-help", **screen)
    editor.get_by_label("attributes.tier").fill("Gold")
    editor.get_by_role("button", name="Button Look up").click()
    expect(editor.get_by_role("complementary")).to_contain_text("Gold members")
    save(editor, "script-editor.png")
