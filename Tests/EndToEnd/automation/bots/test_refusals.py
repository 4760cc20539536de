"""A refusal to answer is never stored as a value, by a bot or by a flow."""

import pytest

from support.flow_authors import Author
from support.flow_runs import Caller, publish_flow, step
from support.knowledge import HAND_OVER, intent, slot

NAME = slot("name", "What is your name?", label="Name")
EMAIL = slot("email", "What is your email address?", "email", label="Email")
REFUSALS = {
    "en": [
        "no",
        "no thanks",
        "skip",
        "not telling",
        "I'd rather not say",
        "I don\u2019t want to give my name",
        "I don't want to give my email",
        "I'd prefer not",
        "I'm not willing to share that",
        "Sorry, I'm not giving you that.",
        "That's none of your business",
    ],
    "de": ["Nein danke", "Das möchte ich nicht sagen", "Ich möchte meinen Namen nicht nennen", "überspringen"],
    "es": ["No, gracias", "Prefiero no decirlo", "No quiero dar mi nombre"],
    "fr": ["Non merci", "Je préfère ne pas le dire", "Je ne veux pas donner mon nom"],
    "pt": ["Não", "Prefiro não dizer", "Não quero informar o meu nome"],
    "ar": ["لا شكرا", "أفضل ألا أقول", "لا أريد أن أذكر اسمي"],
    "ja": ["いいえ", "名前は教えたくありません", "スキップ"],
}


@pytest.fixture
def talk(centre):
    """Starts a task with these slots, sends the answers, and returns the bot's last turn."""
    api = Author(centre, centre.id("rita")).api

    def talk(slots, *answers, language="en"):
        intents = [
            intent("quote", "I want a quote", "Send me a price offer", slots=slots),
            intent("hours", "When are you open", "opening hours", reply="9 to 5"),
        ]
        bot = {"name": "Shop", "division": centre.division, "language": language, "confirms": True, "intents": intents}
        turn = api.post("/bot-trials", {"document": bot})
        for message in ("I want a quote", *answers):
            turn = api.post("/bot-trials", {"document": bot, "state": turn["state"], "message": message})
        return turn

    return talk


@pytest.mark.parametrize("language", REFUSALS)
def test_a_bot_hands_over_at_a_refusal(talk, language):
    def result(*answers):
        turn = talk([NAME, EMAIL], *answers, language=language)
        return turn["outcome"], turn.get("cause"), turn["task"]["slots"]

    texts = REFUSALS[language]
    assert {text: result(text) for text in texts} == dict.fromkeys(texts, ("agent", "valueRefused", {}))
    expected = ("agent", "valueRefused", {"name": "Ann"})
    assert {text: result("Ann", text) for text in texts} == dict.fromkeys(texts, expected)


def test_a_bot_goes_on_without_an_optional_value(talk):
    slots = [NAME | {"optional": True}, EMAIL]

    assert talk(slots, "I'd rather not say")["messages"] == [EMAIL["prompt"]]
    read_back = talk(slots, "skip", "ann@example.com")
    assert read_back["messages"] == ["Quote. Email: ann@example.com. Shall I go ahead?"]
    assert talk(slots, "skip", "skip")["messages"] == [HAND_OVER]


@pytest.mark.parametrize(
    ("question", "text", "value"),
    [
        (slot("value", "Any special requests?"), "no", "no"),
        (slot("value", "Is it urgent?", "yesNo"), "no", "false"),
        (slot("value", "Is it urgent?", "yesNo"), "I'd rather not say", None),
        (slot("value", "Age?", "list", values=[{"value": "Adult"}, {"value": "Private"}]), "private", "Private"),
        (slot("value", "What happened?"), "They would not say why it is late", "They would not say why it is late"),
        (slot("value", "Which company?"), "No Name Ltd", "No Name Ltd"),
    ],
)
def test_an_answer_that_resembles_a_refusal_stays_one(talk, question, text, value):
    assert talk([question], text)["task"]["slots"].get("value") == value


@pytest.mark.parametrize(
    ("fields", "text", "value"),
    [
        ({"text": "Your name?"}, "I'd rather not say", None),
        ({"text": "Your name?"}, "no", None),
        ({"text": "Your address?", "answer": "email"}, "no thanks", None),
        ({"text": "Is it urgent?", "answer": "yesNo"}, "I'd rather not say", None),
        ({"text": "Wie heißen Sie?", "language": "de"}, "Das möchte ich nicht sagen", None),
        ({"text": "Come si chiama?", "language": "it"}, "Preferisco non dirlo", None),
        ({"text": "Do you have a voucher?"}, "no", "no"),
        ({"text": "Your voucher? Type skip if you have none."}, "skip", "skip"),
    ],
)
def test_a_flows_question_takes_its_other_path_at_once(centre, fields, text, value):
    ask = step("ask", "ask", saveAs="value", invalid="end", **fields)
    flow = publish_flow(centre, ask, step("keep", "set", attributes={"value": "{{value}}"}), step("end", "end"))
    customer = Caller(centre, flow, centre.queue(), mediaType="chat")

    customer.answer(text)

    assert customer.ended("completed")["attributes"].get("value") == value
    assert customer.heard() == [fields["text"]]
