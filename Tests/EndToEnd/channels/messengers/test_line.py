"""LINE, from the customer's app to the agent's screen."""

import httpx
import pytest
from playwright.sync_api import expect

from support.admin_page import advanced, confirm, review
from support.api import refused
from support.browser import assert_accessible
from support.channels import ChannelAgent
from support.desktop_page import DesktopPage
from support.flow_runs import publish_flow, step
from support.images import png
from support.knowledge import ANYTHING_ELSE, HAND_OVER, QUESTION
from support.providers.line import MONTHLY_LIMIT, Line, actions, new_id
from support.waiting import until, until_equal

pytestmark = pytest.mark.moves_clock
VIDEO = b"\0\0\0\x18ftypmp42\0\0\0\0mp42isom"
PDF = b"%PDF-1.7\n"


@pytest.fixture
def line(centre):
    with Line(centre) as line:
        yield line.connect(centre.queue())


@pytest.fixture
def yuki(line):
    return line.new_customer()


@pytest.fixture
def agent(centre, line, yuki):
    agent = ChannelAgent(centre, centre.queue())
    line.notify(line.message(yuki, "text", "1001", text="こんにちは"))
    agent.accept()
    return agent


def texts(agent):
    return [message["text"] for message in agent.messages()]


def send(agent, text, files=(), **options):
    agent.expect_delivery(agent.reply(text, files, **options), "sent")


def test_CE31_check_17_a_bot_serves_a_customer_on_line_and_hands_over(centre, knowledge, people):
    options = [{"label": "Ask the bot", "next": "bot"}, {"label": "An agent", "next": "agent"}]
    menu = step("menu", "menu", text="Welcome.", options=options, invalid="agent")
    flow = knowledge.flow(knowledge.bot(), before=[menu])
    desktop = DesktopPage(people.signed_in(centre.agent("Ann Lee", knowledge.queue))).go_on_queue()
    page = people.signed_in(centre.user("Ada Novak", ["admin"]), "/admin/channels")
    with Line(centre) as line:
        page.get_by_role("link", name="Add a channel").first.click()
        page.get_by_role("link", name="LINE account").click()
        advanced(page)
        labels = ["Basic ID", "Channel ID", "Channel secret", "API URL", "Content API URL"]
        fields = dict(zip(labels, line.settings().values(), strict=True))
        for label, value in ({"Name": line.id, "Division": centre.division} | fields).items():
            page.get_by_label(label, exact=True).fill(value)
        page.get_by_label("Queue", exact=True).select_option(knowledge.queue)
        page.get_by_label("Flow").select_option(flow)
        review(page)
        confirm(page)
        page.get_by_role("button", name="Test connection").click()
        expect(page.get_by_text("Set LINE's webhook URL to")).to_be_visible()
        line.webhook = {"endpoint": line.status()["webhookUrl"], "active": True}
        page.get_by_role("button", name="Test connection").click()
        expect(page.get_by_text("0 of this month's 200 push messages are used")).to_be_visible()
        assert_accessible(page)

        line.write(yuki := line.new_customer(), "Hi")
        until_equal(lambda: line.texts(yuki), ["Welcome."])
        line.select(yuki, "Ask the bot")
        until_equal(lambda: line.texts(yuki), ["Welcome.", QUESTION])
        line.write(yuki, "When are you open?")
        until_equal(lambda: line.texts(yuki)[2:], ["We are open from 9 to 5.", ANYTHING_ELSE])
        line.write(yuki, "I want to talk to an agent")

        expect(desktop.offer()).to_contain_text("LINE")
        expect(desktop.offer()).to_contain_text("Yuki Sato")
        desktop.accept_offer()
        desktop.expect_messages(["Hi", "Ask the bot", "When are you open?", "I want to talk to an agent"], "customer")
        desktop.send("お待たせしました。")
        until_equal(lambda: line.texts(yuki)[4:], [HAND_OVER, "お待たせしました。"])
        assert "reply" in line.ways()


def test_every_kind_of_message_arrives_once_and_other_events_do_not(line, yuki, agent):
    video = line.message(yuki, "video", file=VIDEO)
    line.converting.add(video["message"]["id"])
    sticker = {"packageId": "1", "stickerId": "2", "stickerResourceType": "STATIC"}
    events = [
        line.message(yuki, "sticker", keywords=["Thanks", "Bow", "Happy", "Brown"], **sticker),
        line.message(yuki, "location", title="Shinjuku", latitude=35.5, longitude=139.75),
        line.event("postback", yuki, postback={"data": "visit", "params": {"date": "2030-04-01"}}),
        line.event("beacon", yuki, beacon={"hwid": "d41d8cd98f", "type": "enter"}),
        line.message(yuki, "file", file=PDF, fileName="請求書.pdf", fileSize=len(PDF)),
        line.message(yuki, "audio", file=VIDEO + b"a"),
        video,
    ]
    line.notify()
    line.notify(*events)
    line.notify(*[event | {"deliveryContext": {"isRedelivery": True}} for event in events])
    line.write(yuki, "Last")

    notes = ["[Sticker: Thanks, Bow, Happy]", "[Location: Shinjuku, 35.5, 139.75]", "2030-04-01"]
    until_equal(lambda: texts(agent)[1:], [*notes, "", "", "", "Last"])
    assert agent.messages()[3]["payload"] == "visit"
    files = [file for message in agent.messages() for file in message["attachments"]]
    assert [(file["name"], file["contentType"]) for file in files] == [
        *[("請求書.pdf", "application/pdf"), ("voice.m4a", "audio/mp4"), ("video.mp4", "video/mp4")]
    ]
    path = f"{agent.path}/files/{files[2]['url'].rsplit('/')[-1]}"
    until_equal(lambda: agent.user.api.request("GET", path).content, VIDEO)


def test_long_texts_files_cards_and_buttons_fit_lines_formats(centre, line, yuki, agent):
    files = {"a.png": png(1), "b.mp4": VIDEO, "規約.pdf": PDF, "damaged.png": png(2)[:8] + bytes(1_000_000)}
    send(agent, "😀" * 2_501, [agent.upload(*file) for file in files.items()])

    assert [[message["type"] for message in messages] for _, messages in line.accepted] == [
        *[["text", "text", "image", "video", "text"], ["text"]]
    ]
    assert [file for message in line.sent() for file in message.files] == [png(1), VIDEO]
    name, link = line.texts(yuki)[2].split("\n")
    assert (name, httpx.get(link, timeout=60).content) == ("規約.pdf", PDF)

    buttons = [
        {"label": "Buy", "payload": "buy-tent"},
        {"label": "Details", "url": "https://shop.example/tent?size=2|3"},
    ]
    cards = [
        {"title": "Tent", "text": "For two", "imageUrl": "https://shop.example/tent.png", "buttons": buttons},
        {"title": "Mat"},
    ]
    for label in ("Neither", "Neither of these, thank you"):
        replies = [{"label": label, "payload": "none"}]
        content = {"from": "system", "text": "Which?", "cards": cards, "quickReplies": replies}
        agent.expect_delivery(centre.admin.post(f"{agent.path}/messages", content)["number"], "sent")
    (_, short), (_, long) = line.accepted[2:]
    assert [action["label"] for action in actions(short[-1]["quickReply"])] == ["Neither"]
    assert [message["type"] for message in long] == ["text", "flex", "flex"]
    assert actions(long)[1]["uri"] == "https://shop.example/tent?size=2%7C3"
    for label, payload in [("Buy", "buy-tent"), ("Neither of these, thank you", "none")]:
        line.select(yuki, label)
        until_equal(lambda: agent.messages()[-1].get("choice", {}).get("payload"), payload)


def test_quotes_pass_both_ways_and_edits_and_unsent_messages_are_marked(line, yuki, agent):
    send(agent, "Monday or Friday?", inReplyTo=1)
    assert line.accepted[0][1][0]["quoteToken"] == "quote-1001"

    line.notify(line.message(yuki, "text", "1002", text="Monday", quotedMessageId=line.sent()[0].id))
    edit = line.message(yuki, "text", "1002", text="Friday") | {"type": "messageEdited"}
    line.notify(edit, line.event("unsend", yuki, replies=False, unsend={"messageId": "1001"}))

    def marks():
        context = {item["number"]: item for item in agent.user.api.get(f"{agent.path}/channel")["context"]}
        first, answer, edited = (context.get(number, {}) for number in (1, 3, 4))
        return first.get("isDeleted"), edited.get("quote", {}).get("number"), answer.get("replacedBy")

    until_equal(marks, (True, 2, 4))
    assert texts(agent)[3] == "Friday"


def test_reply_tokens_come_before_push_messages_and_a_lost_response_repeats_neither(stack, line, yuki, agent):
    line.write(yuki, "Two")
    line.tokens.clear()
    send(agent, "One")
    for text in ("Two", "Three"):
        line.lost_responses = 1
        send(agent, text)
    assert line.texts(yuki) == ["One", "Two", "Three"]
    assert line.ways() == ["reply", "reply", "push"]

    line.write(yuki, "Another program uses this token")
    line.reply_tokens.clear()
    send(agent, "Four")
    line.write(yuki, "This token expires")
    stack.advance(minutes=1)
    send(agent, "Five")
    assert (line.texts(yuki)[3:], line.ways()[3:]) == (["Four", "Five"], ["push", "push"])


def test_the_monthly_quota_holds_push_messages_and_free_replies_go_on(centre, line, yuki, agent):
    line.quota = 0
    send(agent, "Free")
    paid = agent.reply("Paid")
    (fault,) = until(lambda: line.status()["faults"], "the fault")
    assert MONTHLY_LIMIT in fault["reason"] and agent.delivery(paid)["state"] == "pending"
    assert not centre.admin.post(f"{line.path}/test")["succeeded"]

    line.write(yuki, "Are you there?")
    agent.expect_delivery(paid, "sent")
    later = agent.reply("Later")
    assert line.ways() == ["reply", "reply"] and line.status()["faults"]

    line.quota = 200
    centre.admin.post(f"{line.path}/resume")
    agent.expect_delivery(later, "sent")
    assert line.texts(yuki) == ["Free", "Paid", "Later"]
    until_equal(lambda: line.status()["faults"], [])


def test_a_block_stops_replies_until_the_customer_returns_but_never_lifts_a_stop(centre, line, yuki, agent):
    def follow(**fields):
        line.notify(line.event("follow", yuki, follow={"isUnblocked": True}, **fields))

    def state():
        return [each["state"] for each in centre.admin.get("/consents", q=yuki)["items"]]

    for come_back in (follow, lambda: line.write(yuki, "Me again")):
        line.notify(line.event("unfollow", yuki, replies=False))
        follow(age=3_600)
        refused(agent.try_reply("Hello?"), 422, "not-sendable")
        come_back()
        assert state() == ["optedIn"]
    send(agent, "Welcome back")

    line.write(yuki, "STOP")
    line.notify(line.event("unfollow", yuki, replies=False))
    follow()
    assert state() == ["optedOut"]


def test_a_group_is_answered_from_a_mention_until_its_conversation_ends(centre, line, yuki):
    agent, group, ken = ChannelAgent(centre, centre.queue()), new_id("C"), line.new_customer("Ken")
    line.names[group] = "Camping club"
    mention = {"mentionees": [{"type": "user", "index": 0, "length": 5, "isSelf": True}]}

    def write(member, text, **fields):
        return line.message(member, "text", group=group, text=text, **fields)

    for event in (write(ken, "Lunch?"), write(yuki, "@Shop Any tents?", mention=mention), write(ken, "STOP")):
        line.notify(event)
    agent.accept()
    until_equal(lambda: texts(agent), ["Any tents?", "STOP"])
    until_equal(lambda: [each["details"]["fromName"] for each in agent.channel()["received"]], ["Yuki Sato", "Ken"])
    assert centre.conversation(agent.conversation)["attributes"]["visitorName"] == "Camping club"
    send(agent, "Three models")
    assert line.texts(group) == ["Three models"]

    agent.end()
    line.notify(write(ken, "Dinner?"))
    assert line.status()["received"] == 2


def test_members_of_a_group_answer_a_menu_by_number_and_the_agent_sees_who(centre, people):
    options = [{"label": "Tents", "next": "again"}, {"label": "Boots", "next": "agent"}]
    flow = publish_flow(
        centre,
        step("menu", "menu", text="Which?", options=options[::-1], invalid="agent"),
        step("again", "menu", text="And then?", options=options, invalid="agent"),
        step("agent", "transfer", queue=centre.queue()),
    )
    desktop = DesktopPage(people.signed_in(centre.agent("Ann Lee", centre.queue()))).go_on_queue()
    with Line(centre) as line:
        line.connect(centre.queue(), {"flow": flow})
        group, ken = new_id("C"), line.new_customer("Ken")
        line.names[group] = "Camping club"

        def write(text, index=None):
            mentionees = [{"type": "user", "index": index, "length": 5, "isSelf": True}]
            mention = {} if index is None else {"mention": {"mentionees": mentionees}}
            line.notify(line.message(ken, "text", group=group, text=text, **mention))

        write("Hello 😀! @Shop", 10)
        until_equal(lambda: line.texts(group), ["Which?"])
        write("2")
        until_equal(lambda: line.texts(group), ["Which?", "And then?"])
        write("@Shop 2", 0)

        desktop.accept_offer()
        desktop.expect_messages(["Hello 😀!", "2", "2"], "customer")
        expect(desktop.log.get_by_text("Ken", exact=True)).to_have_count(3)
        assert line.texts(group) == ["Which?", "And then?"]


def test_a_webhook_call_does_not_wait_for_a_name(centre, line, yuki):
    line.answers_profiles.clear()
    line.write(yuki, "Hello")
    line.answers_profiles.set()

    [id] = centre.conversations(centre.queue(), 1)
    assert centre.conversation(id)["attributes"]["visitorName"] == "Yuki Sato"
