"""Acceptance checks of CE31, chatbots."""

import json
from concurrent.futures import ThreadPoolExecutor

import pytest
from playwright.sync_api import expect

from support.api import pointers
from support.author_page import AuthorPage
from support.bank import ACCOUNT_QUESTION, TOLD, UNAVAILABLE
from support.channels import ChannelAgent
from support.events import read_feed
from support.flow_runs import CONCEALED, step
from support.knowledge import (
    ANYTHING_ELSE,
    BALANCE,
    FAILURE,
    FLIGHT,
    GOODBYE,
    HAND_OVER,
    HOURS,
    NOT_UNDERSTOOD,
    QUESTION,
    slot,
)
from support.marker import traces
from support.providers.open_messaging import OpenMessaging
from support.visitor import Visitor, message
from support.waiting import until, until_equal
from support.widget_page import WidgetPage


@pytest.mark.main_path
def test_CE31_check_1_identification_precedes_the_balance(centre, knowledge, bank, crm):
    chat = knowledge.chat(bank.flow(before=[step("welcome", "say", text="Welcome.")]))
    assert chat.opening == ["Welcome.", QUESTION]

    assert chat.say("I want to check my balance") == [ACCOUNT_QUESTION]
    assert not crm.requests
    assert chat.say(bank.account) == [TOLD, ANYTHING_ELSE]

    path = [visit["step"] for visit in chat.run()["path"]]
    assert path == ["welcome", "bot", "find", "identify", "tell", "told", "bot"]
    [ada] = until(lambda: centre.admin.get("/customers", email=bank.email)["items"], "the customer")
    assert centre.conversation(chat.conversation)["customerId"] == ada["id"]


def test_CE31_check_2_unrecognised_text_reaches_the_queue_with_its_transcript(knowledge):
    chat = knowledge.chat(knowledge.flow(knowledge.bot()))

    assert chat.say("My parrot swallowed the remote control") == [NOT_UNDERSTOOD]
    assert chat.say("The parrot is green") == [HAND_OVER]

    assert chat.ended()["queue"] == knowledge.queue
    agent = knowledge.take_over(chat.conversation)
    assert chat.shown_to(agent) == [
        *["Hi", QUESTION, "My parrot swallowed the remote control"],
        *[NOT_UNDERSTOOD, "The parrot is green", HAND_OVER],
    ]
    assert [(each["ending"], each["reason"]) for each in chat.sessions(agent)] == [("handedOver", "notUnderstood")]


def test_CE31_check_3_a_request_for_an_agent_in_mid_task_silences_the_bot(centre, knowledge, smsc):
    smsc.connect(knowledge.queue, routing={"flow": knowledge.flow(knowledge.bot())})
    customer = smsc.new_customer()
    smsc.write(customer, "I want to book a flight to Rome")
    until_equal(lambda: smsc.texts(customer), ["On which day?"])

    smsc.write(customer, "agent please")

    agent = ChannelAgent(centre, knowledge.queue)
    agent.accept()
    smsc.write(customer, "When are you open?")
    until(lambda: agent.messages()[-1]["text"] == "When are you open?", "the customer's next message")
    agent.reply("Until five.")
    until_equal(lambda: smsc.texts(customer), ["On which day?", HAND_OVER, "Until five."])
    [session] = agent.user.api.get(f"{agent.path}/summaries")["botSessions"]
    [task] = session["tasks"]
    assert (task["intent"], task["slots"], task["isComplete"]) == ("book-flight", {"destination": "Rome"}, False)


def test_CE31_check_4_a_sensitive_slot_is_masked_in_the_transcript_and_the_events(stack, centre, knowledge, bank, crm):
    position = centre.admin.get("/feed", after="now")["next"]
    secret = f"tiger {centre.division[::-1]}"
    intent = BALANCE | {"slots": [*BALANCE["slots"], slot("password", "Your password?", sensitive=True)]}
    chat = knowledge.chat(bank.flow(knowledge.bot(intents=[intent, HOURS])), "What is my balance?")

    chat.say(f"It is {bank.account}")
    assert chat.say(secret) == [TOLD, ANYTHING_ELSE]
    chat.say("agent")

    agent = knowledge.take_over(chat.conversation)
    assert crm.requests[0].query == {"account": bank.account}
    assert chat.shown_to(agent)[1:6] == [ACCOUNT_QUESTION, CONCEALED, "Your password?", CONCEALED, TOLD]
    [session] = chat.sessions(agent)
    assert session["tasks"][0]["slots"] == {"account": CONCEALED, "password": CONCEALED}
    events = json.dumps(read_feed(centre.admin, after=position)[0])
    assert chat.conversation in events
    shown = events + json.dumps([session, chat.run(), chat.visitor.messages(), centre.conversation(chat.conversation)])
    for value in (bank.account, secret):
        assert value not in shown and traces(stack, value) == []


def test_CE31_check_5_an_outstanding_balance_hands_over_without_the_open_question(centre, knowledge, bank, crm):
    crm.add_contact("Ben", email=centre.email("ben"), balance=-80)
    search = {"action": bank.action, "inputs": {"email": "{{customer.email}}"}, "saveAs": "profile"}
    before = [
        step("profile", "dataAction", failure="bot", **search),
        step("owes", "branch", cases=[{"when": "profile.balance >= 0", "next": "bot"}]),
        step("notice", "say", text="You have an outstanding balance.", next="agent"),
    ]
    flow = bank.flow(before=before)

    ben, ada = (knowledge.chat(flow, email=centre.email(name)) for name in ("ben", "ada"))

    assert (ben.ended()["queue"], ben.heard()) == (knowledge.queue, ["You have an outstanding balance."])
    assert "bot" not in ben.exits()
    assert ada.opening == [QUESTION]


def test_CE31_check_6_each_step_goes_to_its_engine_and_context_is_kept(knowledge, engine):
    engine.keywords = {"hotel": "book-hotel"}
    slots = [slot("city", "In which city?"), slot("nights", "For how many nights?", "number")]
    hotel = {"id": "book-hotel", "slots": slots, "reply": "{{nights}} nights in {{city}}."}
    other = knowledge.bot("Hotels", intents=[hotel], **engine.settings())
    known = {"city": "{{request.destination}}"}
    second = step(
        "hotels", "bot", bot=other, text="What else for the trip?", slots=known, next="goodbye", agent="agent"
    )
    flow = knowledge.flow(own := knowledge.bot(), second, tasks=[{"intent": "book-flight", "next": "hotels"}])

    chat = knowledge.chat(flow, "Book a flight to Paris on 2031-05-04")
    assert chat.opening == ["Booked: Paris on Sunday, 4 May 2031.", "What else for the trip?"]
    assert not engine.requests
    assert chat.say("A hotel, please") == ["For how many nights?"]
    assert chat.say("3") == ["3 nights in Paris.", ANYTHING_ELSE]
    assert chat.say("no") == [GOODBYE]

    [request] = [request.json for request in engine.requests]
    assert (request["text"], request["slots"]) == ("A hotel, please", {"city": "Paris"})
    assert (request["session"], request["intents"]) == (chat.conversation, ["book-hotel"])
    served = [(each["bot"], each["tasks"][0]["intent"], each["ending"]) for each in chat.sessions()]
    assert served == [(own, "book-flight", "completed"), (other, "book-hotel", "completed")]


@pytest.mark.timeout(900)
def test_CE31_check_7_a_split_gives_each_bot_half_of_1000_sessions(centre, knowledge):
    knows, lacks = knowledge.bot("A"), knowledge.bot("B", intents=[HOURS | {"reply": None}, FLIGHT])
    flow = knowledge.flow(knows, challenger=lacks, challengerPercent=50, timeoutSeconds=1)
    deployment = centre.deployment(knowledge.queue, flow=flow)

    def visit(_):
        visitor = Visitor(centre.url, centre.origin, deployment)
        conversation = visitor.say("When are you open?")
        until(lambda: len(visitor.messages()) > 1, "the bot's reply")
        return conversation

    with ThreadPoolExecutor(8) as pool:
        conversations = list(pool.map(visit, range(1000)))

    first, second = knowledge.statistics(knows), knowledge.statistics(lacks)
    assert first["sessions"] + second["sessions"] == 1000
    assert 475 <= first["sessions"] <= 525
    assert (first["containmentPercent"], second["containmentPercent"]) == (100, 0)
    assert centre.admin.get("/bot-statistics", flow=flow)["items"] == [first, second]
    for conversation in conversations:
        # Later tests share the stack, and need no long waiting list.
        centre.admin.request("POST", f"/conversations/{conversation}/abandon")


@pytest.mark.parametrize("fault", ["slow", "error"])
def test_CE31_check_8_a_failing_engine_leads_to_a_message_and_the_queue(knowledge, engine, fault):
    chat = knowledge.chat(knowledge.flow(knowledge.bot(**engine.settings(engineTimeoutSeconds=1))))
    engine.fault = fault

    assert chat.say("When are you open?") == [FAILURE]

    assert chat.ended()["queue"] == knowledge.queue
    assert chat.visitor.texts()[-1] == FAILURE
    assert [session["reason"] for session in chat.sessions()] == ["failure"]


def test_CE31_check_9_the_survey_runs_only_if_its_condition_is_true(centre, knowledge, people):
    centre.customer("Ada", emails=[centre.email("ada")], segment="gold")
    until(lambda: centre.admin.get("/customers", email=centre.email("ada"))["items"], "the address to be known")
    flow = knowledge.flow(
        knowledge.bot(),
        step("decide", "branch", cases=[{"when": "customer.segment == 'gold'", "next": "rate"}], next="goodbye"),
        step("rate", "survey", name="satisfaction", text="How did we do?", next="goodbye"),
        next="decide",
    )
    deployment = centre.deployment(knowledge.queue, "Asks for the address", flow=flow, askEmail=True, routeByClaim=True)
    widget = WidgetPage(people.visitor(deployment)).start(email=centre.email("ada"))

    widget.send("When are you open?")
    widget.log.get_by_role("button", name="No", exact=True).click()
    widget.log.get_by_role("button", name="4", exact=True).click()

    widget.expect_messages(["When are you open?", HOURS["reply"], ANYTHING_ELSE, "No", "How did we do?", "4", GOODBYE])
    assert knowledge.chat(flow, "When are you open?", email=centre.email("ben")).say("no") == [GOODBYE]
    scores = {"name": "satisfaction", "responses": 1, "average": 4, "scores": {"4": 1}}
    assert centre.admin.get(f"/flows/{flow}/statistics")["surveys"] == [scores]


def test_CE31_check_10_out_of_hours_the_configured_message_appears(centre, knowledge):
    past = {"start": "2020-01-06T08:00", "end": "2020-01-06T17:00"}
    schedule = centre.create("schedules", "Once", timeZone="UTC", openings=[past])
    line = centre.create("service-lines", "Help", division=centre.division, queue=knowledge.queue, schedule=schedule)
    flow = knowledge.flow(
        knowledge.bot(texts={"handOver": "Let me look for a colleague."}),
        step("hours", "hours", serviceLine=line, next="agent", closed="closed", failure="agent"),
        step("closed", "say", text="Our team is back at 8.", next="end"),
        agent="hours",
    )
    chat = knowledge.chat(flow)

    assert chat.say("I want to speak to a human") == ["Let me look for a colleague.", "Our team is back at 8."]

    assert chat.ended("completed")["state"] == "ended"


def test_CE31_check_11_containment_and_outcomes_equal_a_count(centre, knowledge, bank, people):
    flow = bank.flow(bot := knowledge.bot())
    sessions = [
        *[["What is my balance?", bank.account, "no"]] * 2,
        ["What is my balance?", bank.account, "agent"],
        ["What is my balance?", "AC-000000"],
        ["When are you open?", "no thanks"],
    ]
    last = []
    for opening, *others in sessions:
        chat = knowledge.chat(flow, opening)
        last += [chat.say(text) for text in others][-1]
    assert last == [GOODBYE, GOODBYE, HAND_OVER, UNAVAILABLE, GOODBYE]

    counts = knowledge.statistics(bot)

    assert [counts[name] for name in ("sessions", "completed", "handedOver", "containmentPercent")] == [5, 3, 2, 60]
    assert counts["reasons"] == {"requested": 1, "flow": 1}
    assert [(each["intent"], each["started"]) for each in counts["intents"]] == [("balance", 4), ("opening-hours", 1)]
    report = centre.admin.get(f"/flows/{flow}/statistics")
    assert (report["totals"]["completed"], report["totals"]["transferred"]) == (3, 2)
    assert report["outcomes"] == [{"name": "balance", "success": 3, "failure": 1, "averageSeconds": 0}]

    # The browser computes the other percentages.
    page = people.signed_in(centre.user("Ada Admin", ["admin"]), f"/automation/bot-reports?bots={bot}")
    screen = AuthorPage(page)
    expect(screen.figure_value("Containment")).to_have_text("60%")
    expect(screen.figure_value("Handed over")).to_have_text("40%")
    expect(screen.cells("Intents")).to_have_text(["balance", "4", "100%", "opening-hours", "1", "100%"])
    page.goto(f"/automation/flow-reports/{flow}?tab=outcomes")
    expect(screen.figure_value("Completed")).to_have_text("60%")
    expect(screen.figure_value("Transferred")).to_have_text("40%")
    expect(screen.cells("Outcomes")).to_have_text(["balance", "4", "3", "75%", "1", "25%", "0:00"])


def test_CE31_check_12_a_huge_message_or_control_characters_do_not_break_the_session(centre, knowledge):
    flow = knowledge.flow(knowledge.bot(retries=5, knowledgeBases=[knowledge.base()]))
    chat = knowledge.chat(flow, "I want to book a flight")

    for text in ("z" * 10_000, "\x00"):
        assert pointers(chat.visitor.api.request("POST", "/widget/messages", message(text))) == ["/text"]
    for text in ("z" * 4_000, "qu 1 " * 800, "\x01\x07\x1b[2J\u202ezzz\x7f\ufffe"):
        assert chat.say(text)[-1] == "Where to?"
    assert chat.say("Rome\x07") == ["On which day?"]

    # Unlike the widget, a messaging channel has to take any length.
    with OpenMessaging(centre) as account:
        account.connect(knowledge.queue, routing={"flow": flow})
        customer = account.new_customer()
        account.write(customer, "qu\x01 1 z" * 1_430)
        until(lambda: account.texts(customer), "the bot's question")
        account.write(customer, "When are you open?")
        until_equal(lambda: account.texts(customer)[-2:], [HOURS["reply"], f"{ANYTHING_ELSE}\n\n1. Yes\n2. No"])
