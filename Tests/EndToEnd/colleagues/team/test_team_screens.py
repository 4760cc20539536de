"""Team chat in the browser."""

from playwright.sync_api import expect

from support.browser import PHONE, assert_accessible
from support.desktop_page import DesktopPage
from support.images import png
from support.team import TeamChat, colleagues
from support.team_page import TeamPage
from support.waiting import until_equal

GIVE_FILE = """(field, [kind, name]) => {
    const data = new DataTransfer();
    data.items.add(new File(["note"], name));
    const options = { bubbles: true, cancelable: true, clipboardData: data, dataTransfer: data };
    field.dispatchEvent(kind === "paste" ? new ClipboardEvent(kind, options) : new DragEvent(kind, options));
}"""


def test_two_colleagues_chat_with_files_on_a_desktop_and_a_phone(centre, people):
    ann_user, ben_user = colleagues(centre, "Ann Lee", "Ben Ito")
    ann = TeamPage(people.signed_in(ann_user, "/team"))
    ben = TeamPage(people.signed_in(ben_user, "/team", viewport=PHONE))
    expect(ben.page.get_by_text("No chats yet")).to_be_visible()

    ann.press("New chat")
    ann.pick("Ben Ito")
    ann.send("Is <b>VAT</b> refunded?")

    expect(ben.toasts).to_contain_text("Ann Lee: Is <b>VAT</b> refunded?")
    expect(ben.rail).to_contain_text("1 unread")
    assert_accessible(ben.page)
    ben.chats.click()
    expect(ben.rail).not_to_contain_text("unread")
    ben.page.locator("input[type=file]").set_input_files({"name": "a.png", "mimeType": "image/png", "buffer": png(9)})
    for kind, name in [("paste", "pasted.txt"), ("drop", "dropped.txt"), ("drop", "run.exe")]:
        ben.composer.evaluate(GIVE_FILE, [kind, name])
    expect(ben.page.get_by_role("alert")).to_contain_text("run.exe: This type of file is not allowed")
    ben.composer.fill("Yes")
    ben.press("Send")
    expect(ann.log.get_by_role("img")).to_have_js_property("naturalWidth", 8)
    expect(ann.log.get_by_role("link")).to_contain_text(["dropped.txt", "pasted.txt"])

    ben.choose("Message actions", "Edit")
    ben.page.get_by_role("dialog").get_by_label("Message").fill("Yes, always")
    ben.press("Save")
    expect(ann.texts).to_have_text(["Is <b>VAT</b> refunded?", "Yes, always"])
    assert_accessible(ann.page)
    assert_accessible(ben.page)
    ann.choose("Message actions", "Delete")
    ann.press("Delete")
    expect(ben.log).to_contain_text("A message from Ann Lee was deleted")
    expect(ben.texts).to_have_text(["Yes, always"])


def test_a_group_is_created_changed_and_left(centre, people):
    user, ben, cleo = colleagues(centre, "Ann Lee", "Ben Ito", "Cleo Roy")
    ann = TeamPage(people.signed_in(user, "/team"))

    ann.press("New group")
    ann.page.get_by_label("Group name").fill("Tax")
    ann.pick("Ben Ito")
    assert_accessible(ann.page)
    ann.press("Create group")
    ann.choose("Group actions", "Members")
    ann.pick("Cleo Roy")
    ann.press("Remove Ben Ito")
    expect(ann.page.get_by_role("list", name="Members").get_by_role("listitem")).to_have_text(["Ann Lee", "Cleo Roy"])
    ann.press("Close")
    ann.choose("Group actions", "Rename")
    ann.page.get_by_label("Group name").fill("VAT")
    ann.press("Rename")
    expect(ann.log).to_contain_text("Ann Lee renamed the group to VAT")
    address = ann.page.url
    ann.choose("Group actions", "Leave the group")
    ann.press("Leave the group")

    expect(ann.page.get_by_text("No chats yet")).to_be_visible()
    assert [[chat["name"] for chat in each.api.get("/team-chats")["items"]] for each in (ben, cleo)] == [[], ["VAT"]]
    ann.page.goto(address)
    expect(ann.page.get_by_text("This chat is not available")).to_be_visible()


def test_history_is_paged_and_searched(centre, people):
    user, ben = colleagues(centre, "Ann Lee", "Ben Ito")
    chat, texts = TeamChat(user, ben), [f"Order {number}." for number in range(1, 53)]
    for text in texts:
        chat.send(ben, text)
    ann = TeamPage(people.signed_in(user, f"/team?with={ben.id}"))

    expect(ann.texts).to_have_text(texts[2:])
    ann.press("Load older messages")
    expect(ann.texts).to_have_text(texts)
    ben.api.put(f"{chat.path}/messages/1", {"text": "Corrected"})
    expect(ann.texts.first).to_have_text("Corrected")
    ann.press("Search this chat")
    ann.page.get_by_role("searchbox", name="Search this chat").fill("2.")
    results = ann.page.get_by_role("region", name="Search results").locator(".message-text")
    expect(results).to_have_text(texts[:0:-10])


def test_a_draft_and_unconfirmed_messages_survive_a_reload_and_arrive_once(centre, people):
    user, ben = colleagues(centre, "Ann Lee", "Ben Ito")
    chat = TeamChat(user, ben)
    ann = TeamPage(people.signed_in(user, chat.page))

    def lose_response(route):
        route.fetch()
        route.abort()

    ann.page.route("**/team-chats/*/messages", lose_response)
    ann.send("One")
    ann.send("Two")
    ann.composer.fill("Three")
    expect(ann.log).to_contain_text("Sending…")
    expect(ann.log.locator(".message:not([data-delivery])")).to_have_count(1)
    ann.page.goto("about:blank")
    ann.page.unroute_all(behavior="ignoreErrors")
    assert chat.texts(ben) == ["One"]
    ann.page.goto(chat.page)

    expect(ann.composer).to_have_value("Three")
    until_equal(lambda: chat.texts(ben), ["One", "Two"])
    expect(ann.texts).to_have_text(["One", "Two"])


def test_two_tabs_share_a_draft_and_neither_keeps_it_once_it_is_sent(centre, people):
    user, ben = colleagues(centre, "Ann Lee", "Ben Ito")
    chat = TeamChat(user, ben)
    first = TeamPage(people.signed_in(user, chat.page))
    second = TeamPage(first.page.context.new_page())
    second.page.goto(chat.page)
    expect(second.composer).to_be_visible()

    first.composer.fill("Lunch?")
    expect(second.composer).to_have_value("Lunch?")
    second.composer.press("Enter")

    expect(first.composer).to_have_value("")
    until_equal(lambda: chat.texts(ben), ["Lunch?"])


def test_an_agent_asks_colleagues_beside_a_conversation(centre, people):
    customer = centre.chat("Is VAT refunded?")
    sue, ben = centre.user("Sue Park", ["supervisor"]), centre.user("Ben Ito", ["businessUser"])
    desktop = DesktopPage(people.signed_in(customer.agent, f"/desktop/{customer.id}"))
    pane = TeamPage(desktop.page, desktop.page.get_by_role("region", name="Ask a colleague"))

    desktop.more("Ask a colleague")
    pane.pick("Sue Park")
    pane.send("Do you know?")
    pane.press("Ask another colleague")
    pane.pick("Ben Ito")
    pane.send("Do you know?")
    expect(pane.log.get_by_role("button", name="Customer conversation")).to_be_visible()
    TeamChat(ben, customer.agent).send(ben, "It is")

    expect(pane.texts).to_have_text(["Do you know?", "It is"])
    assert_accessible(desktop.page)
    desktop.send("Yes, it is")
    for user, shown in [(sue, "Is VAT refunded?"), (ben, "You have no access to this conversation")]:
        reader = people.signed_in(user, f"/team?with={customer.agent.id}")
        reader.get_by_role("button", name="Customer conversation").click()
        expect(reader.get_by_role("dialog")).to_contain_text(shown)
