"""The widget on a site: its JavaScript API and the site's styles."""

from playwright.sync_api import expect

from support.widget_page import WidgetPage

SITE_STYLES = """() => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(`html { font-size: 40px; direction: rtl }
        * { color: red !important; font: italic 31px serif !important; letter-spacing: 4px !important }
        body > * { transform: scale(2) !important; opacity: 0.5 !important }`);
    document.adoptedStyleSheets = [sheet];
}"""


def test_the_site_sets_details_opens_the_chat_and_resets_it(centre, people):
    queue = centre.queue()
    topics = [{"id": name.lower(), "label": name, "queue": queue} for name in ("Orders", "Returns")]
    widget = WidgetPage(people.visitor(centre.deployment(queue, askName=True, topics=topics)))
    page = widget.page
    page.add_init_script("""(window.tandemChatReady ??= []).push((chat) => {
        chat.setVisitor({name: "<i>Zoe</i>", topic: "returns"});
        chat.setAttributes({basket: 42, coupon: "SUN"});
        chat.setAttributes({coupon: null});
        chat.subscribe((state) => { window.chatState = state; });
        chat.open();
    });""")
    page.goto(f"{page.url}?secret=1")

    expect(widget.panel.get_by_role("textbox", name="Name")).to_have_value("<i>Zoe</i>")
    assert page.evaluate("chatState") == {"isAvailable": True, "isOpen": True, "unread": 0}
    widget.start_button.click()
    widget.send("Hello")
    [conversation] = centre.conversations(queue, 1)
    attributes = centre.conversation(conversation)["attributes"]
    assert {"visitorName": "<i>Zoe</i>", "topic": "Returns", "basket": "42"}.items() <= attributes.items()
    assert "coupon" not in attributes and attributes["page"] == page.url.partition("?")[0]

    page.evaluate("TandemChat.close()")
    expect(widget.panel).to_be_hidden()
    page.evaluate("TandemChat.reset()")
    assert page.evaluate("localStorage.length") == 0
    expect(widget.open().panel.get_by_role("textbox", name="Name")).to_have_value("")
    widget.expect_messages([])


def test_neither_the_sites_styles_nor_a_new_body_change_the_widget(centre, people):
    widget = WidgetPage(people.visitor(centre.deployment(centre.queue(), welcomeMessage="Welcome!"))).open()
    parts = (widget.panel, widget.welcome, widget.composer)

    def appearance():
        style = "e => ['color', 'font', 'letterSpacing', 'direction'].map(name => getComputedStyle(e)[name])"
        return [(part.bounding_box(), part.evaluate(style)) for part in parts]

    before = appearance()
    widget.page.evaluate(SITE_STYLES)
    assert appearance() == before

    widget.page.evaluate("document.body.replaceWith(document.createElement('body'))")
    assert appearance() == before


def test_an_unknown_deployment_shows_nothing_and_logs_the_reason(people):
    page = people.visitor("no-such-shop")
    with page.expect_console_message(lambda message: message.text.startswith("Tandem chat:")) as logged:
        page.reload()
    assert "no-such-shop" in logged.value.text
    expect(page.locator("tandem-chat")).to_have_count(0)
