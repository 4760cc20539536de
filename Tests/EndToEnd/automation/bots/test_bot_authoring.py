"""Saving, trying and analysing bots, proposed intents, and the checks and tests of flows with a bot."""

import pytest

from support.api import pointers, refused
from support.flow_authors import Author, events, say
from support.flow_runs import CONCEALED, step
from support.knowledge import (
    ANYTHING_ELSE,
    BALANCE,
    FAILURE,
    FLIGHT,
    GOODBYE,
    HOURS,
    QUESTION,
    REFUND_ANSWER,
    REFUND_QUESTION,
    Knowledge,
    intent,
    slot,
)
from support.waiting import until


@pytest.fixture
def author(centre):
    return Author(centre, centre.id("rita"))


def trial(author, document, *messages, **fields):
    """Starts a trial, sends the messages, and returns the last response."""
    turn = author.api.post("/bot-trials", {"document": document, **fields})
    for message in messages:
        turn = author.api.post("/bot-trials", {"document": document, "state": turn["state"], "message": message})
    return turn


def test_mistakes_in_a_bot_are_named(centre, other_centre, knowledge, author):
    def mistakes(**fields):
        return pointers(author.api.request("PUT", f"/bots/{centre.id('Helper')}", knowledge.bot_document(**fields)))

    assert mistakes(intents=[intent("a"), intent("b", "Hello"), intent("c", "hello!")]) == [
        "/intents/0/examples",
        "/intents/2/examples/0",
    ]
    slots = [slot("intent", "?"), slot("size", "{{later}}", "list"), slot("order", "?", "pattern", formats=[r"\d{6}"])]
    assert mistakes(intents=[HOURS | {"slots": slots}]) == [
        f"/intents/0/slots/{field}" for field in ("0/name", "1/prompt", "1/values", "2/formats/0")
    ]
    assert mistakes(intents=[BALANCE | {"reply": "{{account}}", "wrapUpCode": "other"}]) == [
        "/intents/0/reply",
        "/intents/0/wrapUpCode",
    ]
    assert mistakes(recognition="engine") == ["/engineUrl"]
    assert mistakes(answerMode="generate", knowledgeBases=[Knowledge(other_centre).base()], wrapUpCodes=["none"]) == [
        "/knowledgeBases/0",
        "/provider",
        "/wrapUpCodes/0",
    ]


def test_a_document_in_use_is_not_deleted(centre, knowledge, model):
    provider = model.provider()
    base = knowledge.base(articles={}, provider=provider)
    bot = knowledge.bot(knowledgeBases=[base])
    flow = knowledge.flow(bot)
    paths = [f"/flows/{flow}", f"/bots/{bot}", f"/knowledge-bases/{base}", f"/model-providers/{provider}"]

    for user, path in zip([flow, bot, base], paths[1:], strict=True):
        assert user in refused(centre.admin.request("DELETE", path), 409)["detail"]
    for path in paths:
        centre.admin.delete(path)


def test_a_trial_runs_an_unsaved_bot_and_records_nothing(centre, knowledge, author):
    base = knowledge.base()
    document = knowledge.bot_document([FLIGHT | {"label": "Flights"}, BALANCE, HOURS], knowledgeBases=[base])

    start = trial(author, document)
    assert (start["messages"], start["choices"]) == ([QUESTION], ["Flights"])
    assert trial(author, document, "Flights")["choices"] == ["Paris", "Rome", "Berlin"]
    assert trial(author, document, REFUND_QUESTION)["messages"] == [REFUND_ANSWER, ANYTHING_ELSE]
    asked = trial(author, document, "Show my balance")
    assert asked["sensitive"] and asked["guess"]["intent"] == "balance" and 0.6 <= asked["guess"]["confidence"] <= 1
    done = trial(author, document, "Show my balance", "ac 123456")
    assert (done["outcome"], done["task"]["slots"]) == ("task", {"account": CONCEALED})

    assert knowledge.report(base)["totals"]["queries"] == 0 and author.api.get("/bot-statistics")["items"] == []
    foreign = {"document": document, "state": done["state"]}
    assert pointers(Author(centre, "sam").api.request("POST", "/bot-trials", foreign)) == ["/state"]
    broken = {"document": knowledge.bot_document([intent("empty")])}
    assert pointers(author.api.request("POST", "/bot-trials", broken)) == ["/document/intents/0/examples"]


def test_slots_read_values_as_customers_write_them(knowledge, author):
    cases = [
        ({"type": "number"}, "we are three", "3"),
        ({"type": "amount"}, "about €1,250 I think", "1250"),
        ({"type": "amount"}, "12.50 euros", "12.5"),
        ({"type": "date"}, "the 3rd of March 2031", "2031-03-03"),
        ({"type": "date"}, "March 3, 2031", "2031-03-03"),
        ({"type": "date"}, "01/02/2031", None),
        ({"type": "email"}, "It's ada@example.com.", "ada@example.com"),
        ({"type": "phone"}, "+49 30 1234567", "+49301234567"),
        ({"type": "phone"}, "Call me on +49 30 1234567", "+49301234567"),
        ({"type": "pattern", "formats": ["ORD-######"]}, "order ord 004711, thanks", "ORD-004711"),
        ({"type": "pattern", "formats": ["ORD-######"]}, "ORD-0047112", None),
        ({"type": "list", "values": [{"value": "York"}, {"value": "New York"}]}, "new york", "New York"),
        ({"type": "list", "values": [{"value": "York"}, {"value": "Leeds"}]}, "2", "Leeds"),
        ({"type": "yesNo"}, "yes please", "true"),
        ({"type": "text"}, "Zoë O'Neill", "Zoë O'Neill"),
    ]

    def read(fields, text):
        document = knowledge.bot_document([FLIGHT | {"reply": "Done.", "slots": [slot("value", "Well?") | fields]}])
        return trial(author, document, "I want to book a flight", text)["task"]["slots"].get("value")

    assert [(fields, text, read(fields, text)) for fields, text, _ in cases] == cases


def test_everyday_phrases_are_understood(knowledge, author):
    document = knowledge.bot_document()
    state = trial(author, document, "When are you open?")["state"]
    outcomes = {
        "I don't want a bot, I want a human": "agent",
        "I need an agent to help with my refund": "agent",
        "My travel agent lost the ticket": "question",
        "I do not want to talk to an agent": "question",
        "No, that's it, thank you": "done",
        "Nope, have a nice day": "done",
        "That was all": "done",
        "No flights today?": "question",
    }

    assert {text: trial(author, document, state=state, message=text)["outcome"] for text in outcomes} == outcomes
    assert trial(author, document, "Book a flight", "to paris tomorrow")["task"]["isComplete"]


def test_a_trial_sends_the_saved_token_only_to_the_saved_engine(knowledge, author, engine, model):
    engine.keywords = {"open": "opening-hours"}
    bot = knowledge.bot(**engine.settings())
    document = knowledge.bot_document(**engine.settings(engineToken=None))

    assert trial(author, document, id=bot, message="Open?")["messages"][0] == HOURS["reply"]
    moved = trial(author, document | {"engineUrl": model.url}, id=bot, message="Open?")

    assert (moved["messages"], moved["outcome"]) == ([FAILURE], "failure") and "401" in moved["failure"]
    assert "authorization" not in model.requests[0].headers


def test_the_analysis_names_the_intents_that_are_confused(knowledge, author):
    twin = intent("shop-hours", *(f"{example} today" for example in HOURS["examples"]))

    clear, muddled = (
        author.api.post("/bot-analyses", {"document": knowledge.bot_document([FLIGHT, BALANCE, HOURS, *others])})
        for others in ([], [twin])
    )

    assert (clear["sentences"], muddled["sentences"]) == (18, 24)
    assert clear["accuracy"] >= 0.8 and muddled["accuracy"] < clear["accuracy"]
    worst = muddled["confused"][0]
    assert {worst["expected"], worst["predicted"]} == {"opening-hours", "shop-hours"} and worst["sentences"]


def test_unmatched_messages_are_proposed_as_intents_until_they_are_examples(centre, knowledge, author):
    bot = knowledge.bot(retries=5)
    chat = knowledge.chat(knowledge.flow(bot))
    lost = ["My suitcase is lost", "Lost suitcase AC-123456", "You lost our suitcase"]
    for text in [*lost, "my suitcase is LOST!", "Vegan meals"]:
        chat.say(text)

    group, *others = author.api.get(f"/bots/{bot}/proposals")["items"]

    sentences = [sentence["text"] for sentence in group["sentences"]]
    assert (group["count"], set(group["keywords"][:2]), len(sentences)) == (4, {"lost", "suitcase"}, 3)
    assert f"Lost suitcase {CONCEALED}" in sentences
    knowledge.bot(intents=[FLIGHT, BALANCE, HOURS, intent(group["id"], *sentences, reply="We will look for it.")])
    assert author.api.get(f"/bots/{bot}/proposals")["items"] == others
    assert chat.say("I have lost my suitcase")[0] == "We will look for it."


def test_old_transcripts_are_proposed_as_intents(centre, knowledge):
    deployment = centre.deployment(knowledge.queue)
    for text in ("Hello. My invoice is wrong.", "The invoice has a wrong amount"):
        visitor = centre.visitor(deployment)
        conversation = visitor.say(text)
        visitor.api.post("/widget/end")
        centre.wait_for_state(conversation, "ended")
    path = f"/bots/{knowledge.bot()}/proposals"

    [group] = until(
        lambda: [g for g in centre.admin.get(path, queue=knowledge.queue)["items"] if g["count"] == 2], "both"
    )

    assert {each["text"] for each in group["sentences"]} == {"My invoice is wrong.", "The invoice has a wrong amount"}


def test_the_checks_of_a_flow_know_its_bots(other_centre, knowledge, author):
    def findings(*others, **fields):
        return author.findings(
            step("bot", "bot", **{"bot": bot, "saveAs": "request", "agent": "done"} | fields), *others
        )

    bot, lesser = knowledge.bot(), knowledge.bot("Lesser", intents=[HOURS])
    task = {"intent": "balance", "next": "done"}

    assert findings(say("{{request.intent}} {{request.destination}}"), tasks=[task]) == []
    assert findings(say("{{request.account}}")) == ["sensitive /steps/1/text"]
    assert findings(say("{{request.destinaton}}")) == ["unknownVariable /steps/1/text"]
    assert findings(tasks=[task | {"intent": "balanse"}]) == ["contract /steps/0/tasks/0/intent"]
    assert findings(tasks=[task], challenger=lesser) == ["contract /steps/0/tasks/0/intent"]
    assert findings(tasks=[task, task]) == ["schema /steps/0/tasks/1/intent"]
    assert findings(agent=None) == ["missingPath /steps/0/agent"]
    assert findings(bot=Knowledge(other_centre).bot()) == ["unknownReference /steps/0/bot"]


def test_the_tests_of_a_flow_and_the_simulator_talk_to_the_real_bot(centre, knowledge, bank, author, crm):
    steps = knowledge.steps(knowledge.bot(), *bank.path(), tasks=[{"intent": "balance", "next": "find"}])
    test = {
        "name": "Balance",
        "replies": ["What is my balance?", "AC-123456", "no"],
        "results": [{"step": "find", "value": {"email": "ada@example.com", "balance": 7}}],
        "expect": {"says": [QUESTION, "is 7 euros", GOODBYE], "status": "ended"},
    }
    document = author.document(steps=steps, tests=[test])

    def findings():
        return [finding["code"] for finding in author.api.post("/flow-checks", {"document": document})["findings"]]

    assert findings() == []
    run = author.api.post("/flow-simulations", {"document": document})
    for text in ("What is my balance?", bank.account):
        run = author.api.post("/flow-simulations", {"document": document, "state": run["state"], "message": text})
    assert events(run, "say") == ["Your balance is 250 euros.", ANYTHING_ELSE] and bank.account not in str(run)
    knowledge.bot(intents=[BALANCE | {"label": "Kontostand", "examples": ["Kontostand bitte"]}, HOURS])
    assert set(findings()) == {"testFailed"}
    assert author.api.get("/bot-statistics")["items"] == []


def test_an_unmatched_opening_message_is_proposed(centre, knowledge):
    bot, question = knowledge.bot(), "Do you sell purple submarines?"

    chat = knowledge.chat(knowledge.flow(bot), question)

    assert chat.opening == ["Sorry, I did not understand that. Could you put it another way?"]
    [proposal] = centre.admin.get(f"/bots/{bot}/proposals")["items"]
    assert proposal["sentences"] == [{"text": question, "count": 1}]


def test_a_task_that_changes_another_system_is_read_back_unless_the_author_has_chosen(knowledge, crm):
    action = step("act", "dataAction", action=crm.case_action(), inputs={"contactId": "1", "subject": "x"}, next="bot")
    action |= {"failure": "agent"}

    def answer(*path, **fields):
        tasks = [{"intent": "balance", "next": path[0]["id"]}]
        chat = knowledge.chat(knowledge.flow(knowledge.bot(**fields), *path, tasks=tasks), "What is my balance?")
        return chat, chat.say("AC-123456")

    chat, [question] = answer(step("say", "say", text="One moment."), action)
    assert question.endswith("Shall I go ahead?") and not crm.requests
    assert chat.say("Yes")[0] == "One moment."
    until(lambda: crm.requests, "the action")
    assert answer(step("say", "say", text="One moment."), action, confirms=False)[1][0] == "One moment."
    sure = step("sure", "ask", text="Sure?", answer="yesNo", saveAs="sure", invalid="agent")
    assert answer(sure, action)[1] == ["Sure?"]
