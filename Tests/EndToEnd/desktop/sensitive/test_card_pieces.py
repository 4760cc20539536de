"""Cards in the names of files, and cards whose number or code is spread over several messages."""

import base64
import uuid

import pytest

from support.cards import Card
from support.channels import ChannelAgent
from support.feed import refusing, sql
from support.images import png
from support.providers.mail import Mail, html_of, parse, text_of
from support.providers.open_messaging import OpenMessaging
from support.sms import expect_received, serve
from support.team import TeamChat, colleagues
from support.waiting import until, until_equal

REDACTED_HALF, HIDDEN_HALF = "•" * 9, "•••• ••••"


def halves(card):
    return card.text[:9], card.text[10:]


def file_names(api, path):
    return [file["name"] for item in api.get(f"{path}/messages")["items"][::-1] for file in item["attachments"]]


def original_of(agent, index):
    received = agent.user.api.get(f"{agent.path}/channel")["received"][index]
    return parse(agent.user.api.request("GET", f"{agent.path}/files/{received['details']['original']}").content)


def test_no_upload_keeps_a_card_in_its_name(stack, centre):
    card, chat = Card(), centre.chat()
    api, team = chat.agent.api, TeamChat(chat.agent, *colleagues(centre, "Expert"))
    chat.send_file(f"IMG_{card.digits}.png", png(1))
    chat.send_file(f"order_{(order := Card().digits)}.png", png(1))
    own = api.upload(f"{chat.path}/files", f"{card.text}.png", png(2)).json()
    outside = {"name": f"visa-{card.digits}.png", "contentType": "image/png", "url": "https://shop.example/a.png"}
    centre.integration.post(f"{chat.path}/messages", {"text": "", "attachments": [outside]})
    shared = api.upload(f"{team.path}/files", f"{card.digits}.txt", b"note").json()

    assert file_names(api, chat.path) == [f"IMG_{card.masked}.png", f"order_{order}.png", f"visa-{card.masked}.png"]
    assert (own["name"], shared["name"]) == (f"{card.masked}.png", f"{card.masked}.txt")
    assert card.traces(stack) == []


def test_a_messenger_keeps_no_card_in_a_files_name(stack, centre):
    card = Card()
    stored = {"name": f"{card.digits}.png", "contentType": "image/png", "content": base64.b64encode(png(1)).decode()}
    with OpenMessaging(centre) as provider:
        customer, agent = serve(provider)
        provider.write(customer, "See", files=[stored])
        until_equal(lambda: file_names(agent.user.api, agent.path), [f"{card.masked}.png"])
    assert card.traces(stack) == []


@pytest.mark.parametrize("name", ["scan_{digits}.png", "Rückseite {text}.png"])
def test_a_mail_keeps_no_card_in_a_files_name_in_the_spool_or_its_original(stack, centre, name):
    card = Card()
    masked = name.format(digits=card.masked, text=card.masked)
    with Mail(centre) as mail:
        mail.connect(centre.queue())
        message = mail.compose(mail.new_customer(), "See")
        message.add_attachment(png(1), "image", "png", filename=name.format(digits=card.digits, text=card.text))
        with refusing(stack, "INSERT ON files", f"NEW.owner LIKE '%{mail.id}'"):
            mail.deliver(message)
            [row] = sql(stack, f"SELECT content FROM mail_spool WHERE mailbox = '{mail.id}'")
        agent = ChannelAgent(centre, centre.queue())
        agent.accept()

        for stored in (parse(base64.b64decode(row)), original_of(agent, 0)):
            assert [(part.get_filename(), part.get_content()) for part in stored.iter_attachments()] == [
                (masked, png(1))
            ]
        assert file_names(agent.user.api, agent.path) == [masked]
    assert card.traces(stack) == []


def test_a_split_card_is_hidden_in_a_chat_but_order_and_phone_numbers_are_not(centre):
    card, chat = Card(), centre.chat()
    others = ["My order is 4111 1111", "1111 1111", "Call me on 4111 1111", "1111 1111"]
    for text in [*others, *card.text.split(), "737"]:
        chat.visitor.say(text)
    for text in halves(card):
        chat.reply(text)

    hidden = ["••••", "••••", "••••", "••••", "•••", REDACTED_HALF, HIDDEN_HALF]
    assert [text for _, text in centre.transcript(chat.id)] == ["Hello", *others, *hidden]


def test_the_rest_of_a_card_is_not_stored_in_notes_or_team_chat(centre):
    (first, second), chat = halves(Card()), centre.chat()
    team = TeamChat(chat.agent, *colleagues(centre, "Expert"))
    for path in (f"{chat.path}/notes", f"{team.path}/messages"):
        stored = [
            chat.agent.api.post(path, {"clientId": uuid.uuid4().hex, "text": each}) for each in (first, second, "737")
        ]
        assert [each["text"] for each in stored] == [first, HIDDEN_HALF, "•••"]


def test_a_code_and_the_rest_of_a_card_are_masked_while_they_wait_in_the_inbox(stack, centre):
    (first, second), card = halves(Card()), Card()
    with OpenMessaging(centre) as provider:
        customer, agent = serve(provider, card.text)
        person = centre.conversation(agent.conversation)["customerId"]
        with refusing(stack, "INSERT ON inbound_messages", f"NEW.conversation = '{agent.conversation}'"):
            for text in ["737", "Or this one", first, second, "12/28 737"]:
                provider.write(customer, text)
            waiting = centre.admin.get(f"/customers/{person}/export")["applications"]["waitingMessages"]

        assert [each["text"] for each in waiting] == ["•••", "Or this one", first, HIDDEN_HALF, "12/28 •••"]
        expect_received(agent, card.masked, "•••", "Or this one", REDACTED_HALF, HIDDEN_HALF, "12/28 •••")


@pytest.mark.parametrize("is_split", [False, True])
def test_a_reply_that_quotes_is_masked_in_the_spool_and_its_original(stack, centre, is_split):
    card = Card()
    start, rest, hidden = (*halves(card), HIDDEN_HALF) if is_split else (card.text, "737", "•••")
    with Mail(centre) as mail:
        customer = mail.new_customer()
        first = mail.connect(centre.queue()).send(customer, start)
        agent = ChannelAgent(centre, centre.queue())
        agent.accept()
        quote = "On Mon, 2 Mar 2026 at 10:00, Shop <help@shop.example> wrote:"
        answer = mail.compose(customer, f"{rest}\n\n{quote}\n> And the rest?", "Re: My order", answering=first)
        answer.add_alternative(f"<p>{rest}</p><blockquote>And the rest?</blockquote>", "html")
        with refusing(stack, "INSERT ON files", f"NEW.owner LIKE '%{mail.id}'"):
            mail.deliver(answer)
            [row] = sql(stack, f"SELECT content FROM mail_spool WHERE mailbox = '{mail.id}' ORDER BY id DESC LIMIT 1")
        expect_received(agent, REDACTED_HALF if is_split else card.masked, hidden)
        until(lambda: len(agent.user.api.get(f"{agent.path}/channel")["received"]) == 2, "the answer's facts")

        for stored in (parse(base64.b64decode(row)), original_of(agent, 1)):
            assert text_of(stored) == f"{hidden}\n\n{quote}\n> And the rest?"
            assert html_of(stored) == f"<p>{hidden}</p><blockquote>And the rest?</blockquote>"


def test_an_agents_mail_leaves_without_the_rest_of_a_card(centre):
    first, second = halves(Card())
    with Mail(centre) as mail:
        _, agent = serve(mail)
        agent.expect_delivery(agent.reply(first), "sent")
        agent.reply("", mail={"html": f"<p>{second}</p>", "subject": "The rest"})
        sent = mail.expect(2)[1]
    assert (sent["Subject"], text_of(sent)) == ("The rest", HIDDEN_HALF) and HIDDEN_HALF in html_of(sent)


@pytest.mark.parametrize("length", [1, 2])
def test_a_last_piece_of_any_length_completes_a_card(centre, length):
    card, chat = Card(), centre.chat()
    first = card.text[:-length]
    for text in [f"my card is {first}", card.text[-length:], "cvv 737"]:
        chat.visitor.say(text)

    assert chat.visitor.texts()[1:] == [f"my card is {'•' * len(first)}", "•" * length, "cvv •••"]


def test_a_short_last_piece_completes_a_card_on_a_messenger(centre):
    card = Card()
    with OpenMessaging(centre) as provider:
        customer, agent = serve(provider, f"my card is {card.text[:-2]}")
        provider.write(customer, card.text[-2:])
        expect_received(agent, f"my card is {'•' * 17}", "••")


def test_a_mistyped_card_and_its_code_are_masked_beside_a_word_about_payment(centre):
    chat = centre.chat()
    for text in ["my card 4111 1111 1111 1112 exp 12/28 cvv 123", "My order is 4111 1111 1111 1112"]:
        chat.visitor.say(text)

    assert chat.visitor.texts()[1:] == ["my card •••• 1112 exp 12/28 cvv •••", "My order is 4111 1111 1111 1112"]
