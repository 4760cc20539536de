"""The list of work, the thread and the composer."""

import base64
import re

from playwright.sync_api import expect

from support.waiting import until, until_equal

PNG = "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mP8z8BQDwAEhQGAhKmMIQAAAABJRU5ErkJggg=="

DELIVER_FILE = """(element, [how, name, content]) => {
  const data = new DataTransfer();
  data.items.add(new File([Uint8Array.from(atob(content), (letter) => letter.charCodeAt(0))], name));
  const options = { bubbles: true, cancelable: true, clipboardData: data, dataTransfer: data };
  element.dispatchEvent(how === "paste" ? new ClipboardEvent(how, options) : new DragEvent(how, options));
}"""


def wait_for_requests(page, requests, count):
    """Playwright calls route handlers only while it is called itself, hence the title."""
    until(lambda: page.title() and len(requests) >= count, f"{count} requests")


def test_several_conversations_keep_their_unread_counts_and_drafts_across_a_reload(desk):
    zoe, first = desk.chat("First question")
    desk.ui.composer.fill("Half a reply to Zoe")
    desk.chat("Second question", name="Max Ito")
    desk.ui.composer.fill("Half a reply to Max")
    desk.page.keyboard.insert_text("word " * 200_000)
    expect(desk.ui.conversation.get_by_role("alert")).to_contain_text("too long")
    zoe.say("Are you there?")
    zoe.say("Hello?")
    row = desk.ui.work.filter(has_text="Zoe Park")
    expect(row).to_contain_text(re.compile(r"Hello\?\s*2 unread"))

    desk.page.reload()
    expect(desk.ui.composer).to_have_value("Half a reply to Max")
    expect(row).to_contain_text("2 unread")
    expect(desk.page).to_have_title("(2) Desktop · Tandem")
    desk.page.keyboard.press("Alt+ArrowUp")
    expect(desk.ui.composer).to_have_value("Half a reply to Zoe")
    expect(row).not_to_contain_text("unread")
    until_equal(lambda: zoe.status()["agentRead"], 3)

    # Another agent who signs in at the same browser and takes over does not get Ann's draft.
    bob = desk.centre.agent("Bob Stone", desk.queue)
    desk.page.context.clear_cookies()
    desk.ui.sign_in(bob.url, bob.username, bob.password).go_on_queue()
    desk.agent.api.post(f"/conversations/{first}/transfer", {"agent": bob.id})
    desk.ui.accept_offer("First question")
    expect(desk.ui.composer).to_have_value("")


def test_typing_and_read_marks_travel_both_ways(desk):
    visitor, _ = desk.chat()
    desk.ui.composer.press_sequentially("Hi")
    visitor.socket.expect("typing")
    desk.ui.composer.press("Enter")
    reply = desk.ui.log.locator(".message[data-from=agent]")
    expect(reply).to_contain_text("Pending")

    visitor.api.put("/widget/read-mark", {"message": visitor.messages()[-1]["id"]})
    expect(reply).to_contain_text("Read")
    visitor.socket.send("typing")
    expect(desk.ui.typing).to_have_text("Zoe Park is typing…")


def test_older_history_loads_on_request(desk, centre):
    _, conversation = desk.chat("1")
    texts = [str(number) for number in range(1, 56)]
    desk.page.goto("/gallery")
    for text in texts[1:]:
        centre.integration.post(f"/conversations/{conversation}/messages", {"text": text})
    desk.page.goto(f"/desktop/{conversation}")
    desk.ui.expect_messages(texts[-50:])
    desk.ui.act("Load older messages")
    desk.ui.expect_messages(texts)
    expect(desk.page.get_by_role("button", name="Load older messages")).to_have_count(0)
    desk.ui.act("Jump to latest")
    expect(desk.ui.texts().last).to_be_in_viewport()


def test_replies_survive_lost_responses_and_a_reload_once_and_in_order(desk, centre):
    _, conversation = desk.chat()
    keys = []

    def lose_response(route):
        if route.request.method != "POST":
            return route.fallback()
        keys.append(route.request.headers["idempotency-key"])
        route.fetch()
        return route.abort()

    desk.page.route("**/messages", lose_response)
    for text in ["One", "Two", "Two"]:
        desk.ui.send(text, wait=False)
    wait_for_requests(desk.page, keys, 2)
    expect(desk.ui.unsent).to_have_count(2)
    desk.ui.expect_messages(["One", "Two", "Two"], "agent")
    assert len(set(keys)) == 1

    desk.page.goto("about:blank")
    desk.page.unroute_all(behavior="ignoreErrors")
    desk.page.goto(f"/desktop/{conversation}")
    expected = [("customer", "Hello"), ("agent", "One"), ("agent", "Two"), ("agent", "Two")]
    until_equal(lambda: centre.transcript(conversation), expected)
    expect(desk.ui.unsent).to_have_count(0)
    desk.ui.expect_messages(["One", "Two", "Two"], "agent")


def test_a_stalled_reply_is_retried_under_its_key_and_a_refused_one_says_why(desk, centre):
    visitor, conversation = desk.chat()
    keys = []
    desk.page.on("request", lambda request: request.url.endswith("/messages") and keys.append(request.headers))
    desk.page.route("**/messages", lambda route: route.fulfill(status=500))
    desk.ui.send("Still there?", wait=False)
    expect(desk.ui.unsent).to_contain_text("Waiting to send")
    desk.page.evaluate("() => { const now = Date.now; Date.now = () => now() + 121_000; }")
    expect(desk.ui.unsent).to_contain_text("Not confirmed")
    expect(desk.ui.work).to_contain_text("Not sent")
    desk.page.unroute_all()
    desk.ui.act("Retry")
    expect(desk.ui.unsent).to_have_count(0)
    assert len(keys) >= 2 and len({headers["idempotency-key"] for headers in keys}) == 1

    held = []
    desk.page.route("**/messages", lambda route: held.append(route))
    desk.ui.send("Too late", wait=False)
    wait_for_requests(desk.page, held, 1)
    visitor.api.post("/widget/end")
    centre.wait_for_state(conversation, "ended")
    held[0].continue_()
    expect(desk.ui.unsent).to_contain_text("Not sent. The conversation has ended")
    assert [text for sender, text in centre.transcript(conversation) if sender == "agent"] == ["Still there?"]


def test_files_are_picked_pasted_and_dropped_and_bad_ones_refused(desk):
    visitor, _ = desk.chat()
    desk.ui.attach({"name": "tool.exe", "mimeType": "application/octet-stream", "buffer": b"MZ"})
    expect(desk.ui.conversation.get_by_role("alert")).to_contain_text("tool.exe was not attached. The allowed types")
    desk.ui.attach({"name": "fake.png", "mimeType": "image/png", "buffer": b"<script>alert(1)</script>"})
    expect(desk.ui.conversation.get_by_role("alert")).to_contain_text("fake.png was not attached.")

    desk.ui.attach({"name": "label.txt", "mimeType": "text/plain", "buffer": b"Return label"})
    desk.ui.composer.evaluate(DELIVER_FILE, ["paste", "pasted.png", PNG])
    desk.ui.log.evaluate(DELIVER_FILE, ["drop", "dropped.png", PNG])
    chips = desk.page.get_by_role("list", name="Attached files")
    expect(chips.get_by_role("listitem")).to_have_count(3)
    expect(chips.get_by_role("status")).to_have_count(0)
    desk.ui.send("Here you are")
    assert {file["name"] for file in visitor.messages()[-1]["attachments"]} == {
        "label.txt",
        "pasted.png",
        "dropped.png",
    }
    with desk.page.expect_download() as download:
        desk.ui.log.get_by_role("link", name="label.txt").click()
    assert download.value.path().read_bytes() == b"Return label"

    visitor.say("", [visitor.upload("damage.png", base64.b64decode(PNG)).json()["id"]])
    expect(desk.ui.log.get_by_role("img", name="damage.png")).to_have_js_property("naturalWidth", 1)


def test_markup_stays_text_and_only_web_addresses_become_links(desk, centre):
    text = "<img src=x onerror=alert(1)> javascript:alert(1) https://shop.example/a?b=1."
    _, conversation = desk.chat(text, name="<b>Zoe</b>")
    outside = {"name": "photo.png", "contentType": "image/png", "url": "https://cdn.example/photo.png"}
    centre.integration.post(f"/conversations/{conversation}/messages", {"text": "", "attachments": [outside]})

    desk.ui.expect_messages([text])
    expect(desk.ui.conversation.get_by_role("heading")).to_have_text("<b>Zoe</b>")
    links = desk.ui.log.get_by_role("link")
    expect(links).to_have_text(["https://shop.example/a?b=1", re.compile(r"photo\.png\s*cdn\.example")])
    expect(links.first).to_have_attribute("rel", "noopener noreferrer")
    expect(desk.ui.log.locator("img")).to_have_count(0)


def test_a_standard_response_is_filled_in_and_an_unfilled_placeholder_is_not_sent(desk, centre):
    template = "Hi {{customer.firstName}}, {{agent.firstName}} of {{queue.name}} here. {{attributes.order}} is late."
    centre.standard_response("Late parcel", template, shortcut="zlate")
    visitor, _ = desk.chat()

    desk.page.keyboard.type("/usr")
    desk.page.keyboard.press("Escape")
    expect(desk.ui.composer).to_have_value("/usr")
    desk.ui.composer.fill("")
    desk.page.keyboard.type("/zlate")
    expect(desk.ui.response_names).to_have_text(["Late parcel"])
    desk.page.keyboard.press("Enter")
    expect(desk.ui.composer).to_have_value("Hi Zoe, Ann of Support here. {{attributes.order}} is late.")
    desk.page.keyboard.press("Enter")
    expect(desk.ui.conversation.get_by_role("alert")).to_contain_text("Fill in {{attributes.order}}")
    desk.page.keyboard.type("FW-1\n")
    until_equal(visitor.texts, ["Hello", "Hi Zoe, Ann of Support here. FW-1 is late."])


def test_wrapping_up_keeps_a_note_that_is_not_saved_yet(open_desk, centre):
    desk = open_desk(wrapUpCodes=[centre.wrap_up_code("Solved")], afterContactWork={"kind": "mandatory"})
    _, conversation = desk.chat()
    desk.page.route("**/notes", lambda route: route.abort() if route.request.method == "POST" else route.continue_())

    desk.ui.conversation.get_by_role("tab", name="Internal note").click()
    desk.ui.conversation.get_by_role("textbox", name="Internal note", exact=True).fill("Call back on Monday")
    desk.page.keyboard.press("Enter")
    desk.ui.end()
    desk.ui.wrap_up_form.get_by_role("radio", name="Solved").check()
    desk.ui.wrap_up_form.get_by_role("button", name="Finish wrap-up").click()

    expect(desk.page.get_by_text("A note has not been saved yet.")).to_be_visible()
    expect(desk.ui.work).to_have_count(1)
    desk.page.unroute("**/notes")
    expect(desk.ui.unsent).to_have_count(0)
    notes = desk.agent.api.get(f"/conversations/{conversation}/notes")["items"]
    assert [note["text"] for note in notes] == ["Call back on Monday"]


def test_an_erasure_removes_the_thread_from_an_open_desktop(desk, centre):
    _, conversation = desk.chat("My secret")
    customer = centre.customer("Zoe Park")
    centre.admin.put(f"/conversations/{conversation}/customer", {"customer": customer})
    desk.ui.write("Internal note", "Her secret")
    desk.ui.end()

    centre.admin.delete(f"/customers/{customer}")

    expect(desk.ui.details).to_contain_text("The customer's data was erased")
    expect(desk.ui.log).to_contain_text("The conversation ended")
    expect(desk.page.get_by_text("secret")).to_have_count(0)
