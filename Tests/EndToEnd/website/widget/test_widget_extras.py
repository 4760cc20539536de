"""Sound and title, the rating, the transcript copy, emoji, markup and redaction."""

from playwright.sync_api import expect

from support.api import pointers, refused
from support.browser import assert_accessible
from support.browser_chat import connect_chat
from support.report_api import figures
from support.waiting import until, until_equal

COUNT_TONES = """window.tones = 0;
    const start = OscillatorNode.prototype.start;
    OscillatorNode.prototype.start = function () { window.tones += 1; start.call(this); };"""

# A headless browser has no background tabs.
SET_HIDDEN = """(value) => {
    Object.defineProperty(document, "hidden", { value, configurable: true });
    document.dispatchEvent(new Event("visibilitychange"));
}"""


def test_a_reply_in_a_background_tab_rings_and_changes_the_title_unless_muted(start_chat):
    chat = start_chat(init_script=COUNT_TONES)
    widget, page = chat.widget, chat.widget.page
    page.evaluate(SET_HIDDEN, True)
    chat.reply("One")
    expect(page).to_have_title("(1) New message · Test shop")
    until_equal(lambda: page.evaluate("tones"), 1)

    widget.choose_option("Turn sound off")
    page.evaluate("document.title = 'Basket'")
    chat.reply("Two")
    expect(page).to_have_title("(2) New messages · Basket")
    # Timers run in order, so this one follows the one that would ring.
    assert page.evaluate("new Promise((done) => setTimeout(() => done(tones), 700))") == 1
    page.evaluate(SET_HIDDEN, False)
    expect(page).to_have_title("Basket")

    page.reload()
    widget.choose_option("Turn sound on")
    widget.minimise()
    chat.reply("Three")
    until_equal(lambda: page.evaluate("tones"), 1)


def test_a_rating_reaches_the_agent_and_the_reports(centre, people):
    queue = centre.queue(wrapUpCodes=[centre.wrap_up_code("Solved")], afterContactWork="mandatory")
    agent = centre.agent("Ann Lee", queue)
    chat = connect_chat(people, agent, centre.deployment(queue, askRating=True))
    chat.widget.end()

    chat.widget.rating.get_by_role("button", name="2 of 5").click()
    expect(chat.desktop.page.get_by_text("rated this conversation 2 of 5")).to_be_visible()
    assert_accessible(chat.widget.page)
    chat.widget.rate(4, "Quick, <b>kind</b>")

    expect(chat.desktop.page.get_by_text("rated this conversation 4 of 5")).to_contain_text("Quick, <b>kind</b>")
    reports = centre.stack.api("reporting", divisions=[centre.division])
    for view in ("chatRatings", "agents"):
        assert list(figures(reports, view, "averageChatRating", period="last30Days").values()) == [4]

    def timeline():
        return centre.admin.request("GET", f"/reports/interactions/{chat.id}").text

    until(lambda: "The visitor rated Ann Lee 4 of 5" in timeline(), "the rating in the timeline")
    chat.desktop.page.goto(f"/conversations/{chat.id}")
    expect(chat.desktop.page.get_by_role("definition").filter(has_text="Quick, <b>kind</b>")).to_be_visible()
    chat.widget.page.reload()
    expect(chat.widget.rating).to_have_text("Thank you for your feedback.", use_inner_text=True)
    chat.widget.new_chat_button.click()
    expect(chat.widget.rating).to_be_hidden()


def test_only_an_ended_conversation_with_an_agent_can_be_rated(centre):
    def rate(visitor, score=5):
        return visitor.api.request("PUT", "/widget/rating", {"score": score})

    chat = centre.chat(askRating=True)
    refused(rate(chat.visitor), 409)
    refused(rate(centre.chat(name="Bob Ray").visitor), 403)
    unserved = centre.visitor(centre.deployment(centre.queue("Unstaffed"), askRating=True))
    conversation = unserved.say("Hello")
    unserved.api.post("/widget/end")
    centre.wait_for_state(conversation, "ended")
    refused(rate(unserved), 409)
    assert "rating" not in unserved.status()

    chat.visitor.api.post("/widget/end")
    until_equal(lambda: chat.visitor.status().get("rating"), "wanted")
    assert pointers(rate(chat.visitor, 6)) == ["/score"]
    assert rate(chat.visitor).is_success and chat.visitor.status()["rating"] == "given"


def test_an_agents_markup_is_rendered_and_the_copy_has_plain_text(start_chat):
    chat = start_chat()
    widget = chat.widget
    chat.reply("**Friday**, see [tracking](https://shop.example/t) <img src=x>\n- tent\n- pegs")
    expect(widget.log.locator("strong")).to_have_text("Friday")
    expect(widget.log.get_by_role("link", name="tracking")).to_have_attribute("href", "https://shop.example/t")
    expect(widget.log.get_by_role("listitem")).to_have_text(["tent", "pegs"])
    widget.send("**as typed**")
    widget.expect_messages(["Hello", "**as typed**"], "customer")
    expect(widget.receipt).not_to_have_text("Sending…")

    until(lambda: "**as typed**" in widget.transcript(), "the last message in the copy")
    title, *messages = widget.transcript().strip().split("\n\n")
    assert title == "Chat with us"
    assert [(message.partition(",")[0], message.partition("\n")[2]) for message in messages] == [
        ("You", "Hello"),
        ("Ann Lee", "Friday, see tracking (https://shop.example/t) <img src=x>\n- tent\n- pegs"),
        ("You", "**as typed**"),
    ]


def test_markup_and_links_work_in_a_text_without_spaces(start_chat):
    chat = start_chat()

    chat.reply("请在**周五**之前查看[订单](https://shop.example/o/1)、或打开https://shop.example/help。谢谢")

    expect(chat.widget.log.locator("strong")).to_have_text("周五")
    expect(chat.widget.log.get_by_role("link")).to_have_text(["订单", "https://shop.example/help"])


def test_an_emoji_is_inserted_at_the_cursor_by_keyboard(start_chat):
    widget = start_chat().widget
    widget.composer.fill("Thanks!")
    widget.composer.press("ArrowLeft")
    widget.panel.get_by_role("button", name="Emoji").press("Enter")
    expect(widget.panel.get_by_role("button", name="😀")).to_be_focused()
    assert_accessible(widget.page)
    for key in ("ArrowRight", "ArrowRight", "Enter"):
        widget.page.keyboard.press(key)
    expect(widget.composer).to_have_value("Thanks🙂!")
    expect(widget.composer).to_be_focused()

    widget.panel.get_by_role("button", name="Options").click()
    widget.panel.get_by_role("button", name="Turn sound off").press("Escape")
    expect(widget.panel.get_by_role("button", name="Options")).to_be_focused()


def test_a_deployment_chooses_the_file_types(centre):
    files = {"damage.HEIC": b"\0\0\0\x18ftypheic", "damage.mov": b"\0\0\0\x14ftypqt  ", "voice.ogg": b"OggS"}
    queue = centre.queue()

    def accepted(name, **fields):
        visitor = centre.visitor(centre.deployment(queue, name, **fields))
        return [visitor.upload(*file).json().get("contentType") for file in files.items()]

    assert accepted("Usual") == ["image/heic", "video/quicktime", None]
    assert accepted("Voice", fileTypes=["audio"]) == [None, None, "audio/ogg"]


def test_a_redacted_message_or_file_vanishes_from_the_open_widget_also_after_the_end(start_chat, centre):
    chat = start_chat()
    widget, path = chat.widget, f"/conversations/{chat.id}"
    widget.attach({"name": "passport.txt", "mimeType": "text/plain", "buffer": b"P123"})
    widget.send("My password is hunter2")
    chat.reply("Noted: hunter2")
    widget.expect_messages(["Hello", "My password is hunter2", "Noted: hunter2"])

    centre.admin.post(f"{path}/redactions", {"message": 2, "file": 0})
    expect(widget.log).not_to_contain_text("passport.txt")
    centre.admin.post(f"{path}/redactions", {"message": 2})
    widget.expect_messages(["Hello", "[Redacted]", "Noted: hunter2"])
    chat.agent.api.post(f"{path}/end")
    expect(widget.new_chat_button).to_be_visible()
    centre.admin.post(f"{path}/redactions", {"message": 3})

    widget.expect_messages(["Hello", "[Redacted]", "[Redacted]"])
    assert "hunter2" not in widget.transcript()
