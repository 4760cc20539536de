"""The demo shop's pages with the sample's tracked site."""

import re

from playwright.sync_api import expect

from support.browser import assert_accessible
from support.desktop_page import DesktopPage
from support.fixtures import own_stack
from support.tracked_shop import ShopPage
from support.waiting import until, until_equal

stack = own_stack(sample=True)


def visits(stack):
    return stack.admin.get("/tracking-sites/demo/visits")["items"]


def test_a_doubting_shopper_gets_a_chat_buys_and_is_forgotten(stack, people):
    desktop = DesktopPage(people.signed_in(stack.sample_user("alex"))).go_on_queue()
    until(lambda: stack.admin.get("/queues/shop-sales/ewt", mediaType="chat").get("ewt"), "an estimate")
    shop = ShopPage(people.anonymous(), stack.url).go("/demo")
    page = shop.page

    def follow(name):
        page.get_by_role("link", name=name).first.click()
        assert_accessible(page)

    assert page.context.cookies() == []
    page.get_by_role("button", name="Allow tracking").click()
    page.get_by_role("searchbox").fill("boots")
    page.get_by_role("button", name="Search").click()
    expect(shop.offer).to_have_accessible_name("Between two sizes?")
    shop.accept()
    page.get_by_role("button", name="Add to cart: Moorland boot").click()
    follow("Cart")
    follow("returns policy")

    expect(shop.offer).to_have_accessible_name("Not sure about your order?")
    shop.accept()
    shop.widget.start("Robin Visitor").send("Can I exchange boots?")
    desktop.accept_offer()
    desktop.page.get_by_role("tab", name="Customer").click()
    expect(desktop.page.get_by_role("region", name="Site visit")).to_contain_text("Cart abandoner")

    shop.widget.minimise()
    follow("Back to your cart")
    follow("Go to checkout")
    for label, value in [
        ("Full name", "Robin Visitor"),
        ("Email address", "robin@example.com"),
        ("Street", "1 Fell Rd"),
    ]:
        page.get_by_label(label).fill(value)
    page.get_by_role("button", name="Pay now").click()
    expect(page.get_by_role("heading", name="Thank you for your order")).to_be_visible()
    until_equal(lambda: [outcome["name"] for outcome in visits(stack)[0]["outcomes"]], ["Purchase"])
    assert visits(stack)[0]["email"] == "robin@example.com"
    assert "4242 4242" not in str(shop.requests)

    page.get_by_role("button", name="Forget me").click()
    expect(page.locator("#privacy")).to_contain_text("We have erased your visits")
    assert visits(stack) == [] and page.context.cookies() == []


def test_a_visitor_who_turns_to_leave_the_returns_policy_is_offered_the_bot(stack, people):
    shop = ShopPage(people.anonymous(), stack.url).go("/demo/returns")
    shop.page.get_by_role("button", name="Allow tracking").click()

    shop.page.dispatch_event("html", "mouseout", {"clientY": -1})
    shop.accept()
    shop.widget.start().send("How long do refunds take?")

    expect(shop.widget.log).to_contain_text("original payment method")
    shop.widget.minimise()
    shop.page.get_by_role("button", name="Share this page with a code").click()
    expect(shop.page.get_by_role("textbox", name="code")).to_be_visible()


def test_a_subscriber_becomes_a_lead_in_the_sample_crm(stack, people):
    page = ShopPage(people.anonymous(), stack.url).go("/demo/products/moorland-boot").page
    link = page.get_by_role("link", name="See your lead in the CRM")

    def subscribe(email):
        page.get_by_label("Address for the newsletter").fill(email)
        page.get_by_label("Address for the newsletter").press("Enter")
        expect(page.locator("#newsletter-status")).to_contain_text("Thank you")

    subscribe("untracked@example.com")
    expect(link).to_have_count(0)
    page.get_by_role("button", name="Allow tracking").click()
    page.get_by_role("button", name="Add to cart: Moorland boot").click()
    subscribe("Kim+trail@example.com")
    with page.context.expect_page() as opened:
        link.click()

    expect(opened.value.get_by_role("cell")).to_have_text(
        ["LD-5001", "Newsletter subscription", "shop-open-cart", re.compile(r"^0\.\d\d$")]
    )
    assert_accessible(opened.value)
    assert stack.admin.get("/sample-crm/leads", email="untracked@example.com") == {"leads": []}
    assert stack.admin.get("/sample-crm/leads") == {"leads": []}
