"""Facebook and Instagram beyond the adapter contract and CE19."""

import pytest

from support.api import refused
from support.channels import ChannelAgent
from support.images import png
from support.providers.facebook import FacebookPosts
from support.providers.instagram import InstagramPosts
from support.waiting import until, until_equal

pytestmark = pytest.mark.moves_clock


@pytest.fixture(params=[FacebookPosts, InstagramPosts])
def account(request, centre):
    with request.param(centre) as account:
        yield account.connect(centre.queue())


@pytest.fixture
def maria(account):
    return account.new_customer()


@pytest.fixture
def agent(centre):
    return ChannelAgent(centre, centre.queue())


def test_without_the_switch_only_private_messages_arrive(centre, account, maria, agent):
    account.connect(centre.queue(), publicPosts=False)
    account.comment(maria, "A comment")
    account.mention(maria, "A mention")
    account.message(maria, "Hello")

    conversation = centre.conversation(agent.accept())
    assert (conversation["mediaType"], conversation["attributes"]["visitorName"]) == ("message", "Maria Keller")
    assert account.status()["received"] == 1


def test_a_long_reply_is_split_and_has_receipts_but_no_echo(account, maria, agent):
    with account.failing():
        account.message(maria, "A failed lookup of my name does not stop this")
    agent.accept()
    text = "Grüße 世界 " * 300 + "!"
    agent.expect_delivery(number := agent.reply(text), "sent")
    assert "".join(account.texts(maria)) == text

    account.echo(account.sent()[0])
    account.event(maria, delivery={"mids": [sent.id for sent in account.sent()]})
    agent.expect_delivery(number, "delivered")
    account.read(account.sent()[-1])
    agent.expect_delivery(number, "read")
    assert account.status()["received"] == 1


def test_cards_and_quick_replies_return_their_payloads(centre, account, maria, agent):
    account.message(maria, "Hello")
    agent.accept()
    buttons = [{"label": "Buy", "payload": "buy"}, {"label": "Details", "url": "https://shop.example/tent"}]
    cards = [{"title": "Ridgeway", "text": "Sleeps two. " * 10, "buttons": buttons}]
    menu = {"from": "system", "text": "This one?", "cards": cards, "quickReplies": [{"label": "No", "payload": "no"}]}
    centre.admin.post(f"{agent.path}/messages", menu)
    until_equal(lambda: account.texts(maria), [f"Ridgeway\n{cards[0]['text']}", "This one?"])
    _, carousel, question = (body["message"] for body in account.accepted)

    account.message(maria, "No", quick_reply={"payload": question["quick_replies"][0]["payload"]})
    button = carousel["attachment"]["payload"]["elements"][0]["buttons"][0]
    account.event(maria, postback={"mid": "m_1", "title": "Buy", "payload": button["payload"]})

    until_equal(lambda: [item["choice"]["payload"] for item in agent.messages()[2:]], ["no", "buy"])


def test_the_window_is_a_day_or_with_the_human_agent_feature_a_week(stack, centre, account, maria, agent):
    account.message(maria, "Hello")
    agent.accept()
    account.windows.clear()
    assert "must write again" in agent.expect_delivery(agent.reply("Hi"), "failed")["reason"]
    stack.advance(hours=25)
    assert "24 hours" in refused(agent.try_reply("Hi"), 422)["detail"]

    account.connect(centre.queue(), humanAgent=True)
    agent.expect_delivery(agent.reply("Sorry for the wait"), "sent")


def test_a_comment_has_its_context_and_allows_one_private_reply(account, maria, agent):
    account.comment(maria, "Is it waterproof?")
    agent.accept()
    [received] = agent.user.api.get(f"{agent.path}/channel")["received"]
    assert received["details"]["parentText"] == account.own_post_text and received["details"]["url"]

    response = agent.try_reply("See", [agent.upload("tent.png", png(1))], visibility="private")
    assert "single message" in refused(response, 422)["detail"]
    agent.expect_delivery(agent.reply("Yes", visibility="private"), "sent")
    assert "only one private reply" in agent.expect_delivery(agent.reply("Really"), "failed")["reason"]
    account.delete_newest_post()
    for visibility in ("public", "private"):
        assert "deleted" in agent.expect_delivery(agent.reply("Hello?", visibility=visibility), "failed")["reason"]
    assert [(sent.text, sent.is_public) for sent in account.sent()] == [("Yes", False)]
    assert account.status()["faults"] == []


def test_a_mention_is_answered_only_in_public(centre, account, maria, agent):
    account.mention(maria, "Camping with @northwind")
    assert centre.transcript(agent.accept()) == [("customer", "Camping with @northwind")]

    assert "only a public reply" in refused(agent.try_reply("Hi", visibility="private"), 422)["detail"]
    agent.reply("Enjoy!")

    [sent] = until(account.sent, "the reply")
    assert (sent.to, sent.is_public) == (maria, True)
    account.echo(sent)
    assert account.status()["received"] == 1


@pytest.mark.parametrize("account", [InstagramPosts], indirect=True)
def test_a_mention_that_cannot_be_fetched_is_delivered_again(account, maria):
    entries = account.mention_entry(maria, "Ask @northwind", in_comment=True), account.comment_entry("1", maria, "Hi")
    with account.failing():
        account.notify(*entries, status=503)
    assert account.status()["received"] == 1

    account.notify(*entries)

    assert account.status()["received"] == 2


def test_only_a_social_account_subscribes_its_agent(centre, account, maria, agent):
    account.connect(centre.queue(), publicPosts=False)
    account.message(maria, "Hello")
    agent.accept()
    agent.end()
    with FacebookPosts(centre, "Social") as social:
        social.connect(centre.queue()).message(omar := social.new_customer(), "Hello")
        agent.accept()

        until_equal(lambda: [item["address"] for item in agent.user.api.get("/social-subscriptions")["items"]], [omar])
