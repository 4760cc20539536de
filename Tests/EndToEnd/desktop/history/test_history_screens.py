"""History, the customer card and mentions on a laptop's screen."""

from playwright.sync_api import expect

from support.browser import LAPTOP, assert_accessible
from support.channels import ChannelAgent
from support.desktop_page import DesktopPage
from support.history import Regular, basic_agent, finish, note
from support.providers.mail import Mail
from support.waiting import until
from support.work import Work


def at_work(people, agent):
    return DesktopPage(people.signed_in(agent, viewport=LAPTOP)).go_on_queue()


def test_an_agent_reads_what_a_colleague_promised_without_leaving_the_conversation(centre, people):
    solved = centre.wrap_up_code("Voucher promised")
    queue = centre.queue(wrapUpCodes=[solved], afterContactWork="mandatory")
    centre.create("copilots", "Copilot", division=centre.division, queues=[queue])
    maya, work, ann = Regular(centre, segment="gold"), Work(centre), ChannelAgent(centre, queue)
    with Mail(centre) as mail:
        mail.connect(queue).send(maya.email, "Hello,\n\nthe lamp of order 4711 arrived broken.", "Broken lamp")
        finish(centre, ann.user, ann.accept(), solved, "Asked for a photo")
        earlier = maya.contact(queue, "I sent the photo of the lamp last week. What happens now?")
        path = f"/conversations/{centre.accept(ann.user)}"
        ann.user.api.post(f"{path}/messages", {"text": "I am sorry. You will get a voucher for 20 euros by Friday."})
        ann.user.api.post(f"{path}/notes", note("Second breakage this year"))
        finish(centre, ann.user, earlier, solved, "Promised a voucher of 20 euros")
        ann.user.api.post(f"{path}/wrap-up-proposal")
        ann.user.go_off_queue()
        work.item(work.worktype(), "Send the voucher", description="20 euros", customer={"email": maya.email})
        desktop = at_work(people, centre.agent("Sam Rivera", queue))
        page, requested = desktop.page, []
        page.on("request", lambda request: requested.append(request.url))
        maya.contact(queue, "Where is my voucher?")
        desktop.accept_offer()
        desktop.composer.fill("One moment")
        assert not [url for url in requested if "/history" in url]

        page.get_by_role("tab", name="History").click()

        history = page.get_by_role("complementary", name="Customer history")
        expect(history.get_by_role("region", name="Open")).to_contain_text("Send the voucher")
        entry = history.get_by_role("button", name="Promised a voucher of 20 euros")
        expect(entry).to_contain_text("Voucher promised · Ann Lee")
        assert not [url for url in requested if earlier in url]
        entry.click()
        transcript = history.get_by_role("region", name="Transcript")
        for text in ("a voucher for 20 euros by Friday", "Second breakage this year", "Promised a voucher of 20 euros"):
            expect(transcript).to_contain_text(text)
        expect(transcript.get_by_role("article", name="Ann Lee")).to_be_visible()
        assert_accessible(page)
        history.get_by_role("button", expanded=True).click()
        history.get_by_role("button", name="Broken lamp").click()
        expect(transcript).to_contain_text("order 4711 arrived broken")
        history.get_by_role("button", name="Enlarge").click()
        expect(page.get_by_role("dialog")).to_contain_text("order 4711 arrived broken")
        assert_accessible(page)
        page.keyboard.press("Escape")
        page.get_by_role("tab", name="Customer", exact=True).click()
        desktop.details.get_by_role("list", name="Journey").get_by_role("button", name="Chat").click()
        expect(page.get_by_role("dialog")).to_contain_text("Second breakage this year")
        page.keyboard.press("Escape")
        expect(desktop.composer).to_have_value("One moment")


def test_an_agent_creates_edits_annotates_and_corrects_the_customer_on_the_card(centre, people):
    queue, zoe = centre.queue(), Regular(centre, "Zoe Park")
    desktop = at_work(people, centre.agent("Ann Lee", queue))
    centre.visitor(centre.deployment(queue), name="Noor").say("Hello")
    id = desktop.accept_offer()
    card, dialog = desktop.details, desktop.page.get_by_role("dialog")

    card.get_by_role("button", name="New customer").click()
    expect(dialog.get_by_label("Name", exact=True)).to_have_value("Noor")
    dialog.get_by_label("Email").fill(zoe.email)
    dialog.get_by_role("button", name="Save").click()
    expect(dialog).to_contain_text("belongs to another customer")
    assert_accessible(desktop.page)
    dialog.get_by_label("Email").fill(centre.email("noor"))
    dialog.get_by_role("button", name="Save").click()
    card.get_by_role("button", name="Edit").click()
    dialog.get_by_label("Name", exact=True).fill("Noor Haddad")
    dialog.get_by_role("button", name="Save").click()
    expect(card.get_by_role("heading", name="Noor Haddad")).to_be_visible()
    noor = centre.conversation(id)["customerId"]

    card.get_by_role("button", name="Add a customer note").click()
    card.get_by_label("Note about the customer").fill("Hard of hearing: write, do not call")
    desktop.page.reload()
    card.get_by_role("button", name="Save note").click()
    expect(card.get_by_role("article", name="Note by Ann Lee")).to_contain_text("Hard of hearing")
    assert_accessible(desktop.page)

    card.get_by_role("button", name="Wrong customer?").click()
    dialog.get_by_role("textbox").fill(zoe.email)
    dialog.get_by_role("button", name="Link", exact=True).click()
    expect(card.get_by_role("heading", name="Zoe Park")).to_be_visible()
    expect(card).not_to_contain_text("Hard of hearing")
    card.get_by_role("button", name="Wrong customer?").click()
    dialog.get_by_role("button", name="Remove the link").click()
    expect(card.get_by_role("button", name="New customer")).to_be_visible()

    record = people.signed_in(centre.user("Sue Park", ["supervisor"]), f"/customers/{noor}", viewport=LAPTOP)
    record.get_by_role("button", name="Delete note").click()
    record.get_by_role("dialog").get_by_role("button", name="Delete note").click()
    expect(record.get_by_role("article")).to_have_count(0)
    assert centre.admin.get(f"/customers/{noor}/notes")["items"] == []


def test_a_mention_is_completed_and_leads_the_colleague_to_the_conversation(centre, people):
    queue, maya = centre.queue(), Regular(centre)
    centre.agent("Samira Khan")
    sam = basic_agent(centre, "Sam Rivera", adding=("conversations.share",))
    desktop, reader = at_work(people, centre.agent("Ann Lee", queue)), people.signed_in(sam, viewport=LAPTOP)
    id = maya.contact(queue, "Is VAT refunded on the lamp?")
    desktop.accept_offer()
    desktop.conversation.get_by_role("tab", name="Internal note").click()
    field = desktop.conversation.get_by_role("textbox", name="Internal note", exact=True)
    options = desktop.page.get_by_role("listbox", name="Colleagues to mention").get_by_role("option")

    field.press_sequentially("Please check, @sam")
    expect(options.filter(has_text="Sam")).to_have_count(2)
    assert_accessible(desktop.page)
    field.press("ArrowDown")
    expect(options.filter(has_text="Samira Khan")).to_have_attribute("aria-selected", "true")
    field.press("ArrowUp")
    field.press("Enter")
    expect(field).to_have_value("Please check, @Sam Rivera ")
    field.press("Enter")

    expect(desktop.log.locator("mark")).to_have_text("@Sam Rivera")
    expect(desktop.log).to_contain_text("Notified Sam Rivera")
    expect(reader.get_by_role("region", name="Notifications")).to_contain_text("Ann Lee mentioned you")
    reader.get_by_role("link", name="Alerts").click()
    reader.get_by_role("link", name="Ann Lee mentioned you").click()
    expect(reader.get_by_role("region", name="Transcript")).to_contain_text("Is VAT refunded on the lamp?")
    assert reader.url.endswith(f"/conversations/{id}")
    until(lambda: not sam.api.get("/alerts")["items"], "the mention to be acknowledged")
    reply = reader.get_by_role("textbox", name="Internal note")
    reply.press_sequentially("Yes it is, @ann")
    reader.get_by_role("option", name="Ann Lee").click()
    reply.press("Enter")
    expect(desktop.log).to_contain_text("Yes it is, @Ann Lee")
    assert_accessible(reader)

    reader.goto(f"{centre.url}/conversations/{centre.abandoned()}")
    expect(reader.get_by_text("You have no access to this conversation")).to_be_visible()


def test_the_read_only_page_follows_the_conversation_until_its_share_is_withdrawn(centre, people):
    chat, sam = centre.chat("My parcel is late"), basic_agent(centre, "Sam Rivera")
    chat.add_note("@Sam Rivera, can you check?")
    reader = people.signed_in(sam, chat.path, viewport=LAPTOP)
    transcript = reader.get_by_role("region", name="Transcript")
    reply = reader.get_by_role("textbox", name="Internal note")
    reply.fill("I am asking the carrier")

    for number in range(12):
        chat.agent.api.post(f"{chat.path}/messages", {"text": f"Step {number} of the search"})
    chat.visitor.say("Is there any news?")

    expect(transcript.get_by_text("Is there any news?")).to_be_in_viewport()
    expect(reply).to_have_value("I am asking the carrier")

    desktop = DesktopPage(people.signed_in(chat.agent, f"/desktop/{chat.id}", viewport=LAPTOP))
    desktop.more("Shared with")
    dialog = desktop.page.get_by_role("dialog", name="Shared with")
    expect(dialog.get_by_role("listitem")).to_contain_text("Shared by Ann Lee")
    assert_accessible(desktop.page)
    dialog.get_by_role("button", name="Withdraw from Sam Rivera").click()

    expect(dialog).to_contain_text("Not shared with anyone")
    expect(reader.get_by_text("You have no access to this conversation")).to_be_visible()
    expect(reader.get_by_role("heading", name="Details")).to_have_count(0)
