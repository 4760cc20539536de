"""The chat survives subdomains, and the ways in which sites and their frameworks change a page."""

import pytest
from playwright.sync_api import expect

from support.api import pointers
from support.widget_page import WidgetPage

RUN_SCRIPT_AGAIN = """const { src, dataset } = old.querySelector("script");
    const script = Object.assign(document.createElement("script"), { src });
    script.dataset.deployment = dataset.deployment;
    await new Promise((done) => document.body.append(Object.assign(script, { onload: done })));"""

# What each framework does to the document. `old` is the body before the change.
CHANGES = {
    "a new body, as by Astro": "old.replaceWith(document.createElement('body'))",
    "a snapshot of the body, as by Turbo": "old.replaceWith(old.cloneNode(true))",
    "the body's content, as by htmx": "old.innerHTML = '<main>Basket</main>'",
    "the body's own HTML": "old.innerHTML += '<p>Basket</p>'",
    "a failed hydration of the root": "old.parentNode.replaceWith(document.createElement('html')); await 0;"
    "document.documentElement.append(document.createElement('head'), document.createElement('body'))",
    "the script a second time": RUN_SCRIPT_AGAIN,
}


def test_the_chat_survives_each_replacement_of_the_page(start_chat):
    chat = start_chat()
    widget, page = chat.widget, chat.widget.page
    errors = []
    page.on("console", lambda message: message.type == "error" and errors.append(message.text))
    for number in range(15):
        chat.reply(f"Reply {number}")
    widget.composer.fill("My draft")

    for name, change in CHANGES.items():
        page.reload()
        expect(widget.texts("agent").last).to_be_in_viewport()
        page.evaluate(f"async () => {{ const old = document.body; {change} }}")
        expect(widget.root).to_have_count(1)
        expect(widget.texts("agent").last).to_be_in_viewport()
        chat.reply(name)
        expect(widget.texts("agent").last).to_have_text(name)
        expect(widget.composer).to_have_value("My draft")
    assert errors == []


def test_a_page_from_the_back_forward_cache_catches_up(start_chat):
    """Playwright turns that cache off, so this sends the events with which a browser freezes and restores a page."""
    chat = start_chat()
    transition = "(type) => dispatchEvent(new PageTransitionEvent(type, { persisted: true }))"
    chat.widget.page.evaluate(transition, "pagehide")
    assert chat.socket.expect("visitor")["presence"] == "away"
    chat.reply("Still there?")
    chat.widget.page.evaluate(transition, "pageshow")
    chat.widget.expect_messages(["Hello", "Still there?"])
    assert chat.socket.expect("visitor")["presence"] == "present"


def test_a_visitor_with_another_tab_has_not_left(centre):
    chat = centre.chat()
    first, second = chat.visitor.connect(), chat.visitor.connect()
    chat.agent_socket.watch(chat.id)
    first.close()
    second.send("typing")
    chat.agent_socket.expect("typing")
    assert chat.agent.api.get(f"{chat.path}/visitor")["present"]
    second.close()
    assert chat.agent_socket.expect("visitor")["presence"] == "away"
    assert not chat.agent.api.get(f"{chat.path}/visitor")["present"]


BLOCK_STORAGE = """for (const area of ["localStorage", "sessionStorage"])
    Object.defineProperty(window, area, { get() { throw new DOMException("Blocked", "SecurityError"); } });"""


@pytest.mark.parametrize("script", ["", BLOCK_STORAGE], ids=["with storage", "with blocked storage"])
def test_one_chat_continues_across_subdomains_until_the_sign_out(centre, people, script):
    queue, port = centre.queue(), centre.origin.rpartition(":")[2]
    origins = [f"http://*.shop.localhost:{port}"]
    page = people.anonymous()
    page.add_init_script(script)
    url = people.site_page(centre.deployment(queue, allowedOrigins=origins, cookieDomain="shop.localhost"), "")
    widget = WidgetPage(page)

    def visit(subdomain):
        page.goto(url.replace("127.0.0.1", f"{subdomain}.shop.localhost"))
        return widget.open()

    visit("www").send("Is the tent in stock?")
    visit("checkout").expect_messages(["Is the tent in stock?"])
    widget.send("And my voucher?")
    visit("www").expect_messages(["Is the tent in stock?", "And my voucher?"])
    centre.conversations(queue, 1)

    visit("checkout")
    page.evaluate("TandemChat.reset()")
    expect(visit("www").composer).to_be_visible()
    widget.expect_messages([])
    assert page.context.cookies() == []


def test_the_cookie_domain_must_belong_to_an_allowed_origin(centre):
    path = f"/web-deployments/{centre.deployment(centre.queue(), allowedOrigins=['https://www.shop.example'])}"
    for domain in ("other.example", "hop.example", "example", "https://shop.example"):
        document = centre.admin.get(path) | {"cookieDomain": domain}
        assert pointers(centre.admin.request("PUT", path, document)) == ["/cookieDomain"]
