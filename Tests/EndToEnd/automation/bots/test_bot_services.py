"""Bots whose dialog Dialogflow or Amazon Lex conducts."""

import json

import pytest

from support.action_flow import open_alerts
from support.api import pointers
from support.bot_services import (
    CONNECTING,
    FAREWELL,
    HOTEL,
    PARDON,
    PARKING,
    QUESTIONS,
    SERVICES,
    WELCOME,
    DialogflowES,
    Lex,
    booking_flow,
)
from support.flow_runs import CONCEALED, step
from support.json_server import Reply
from support.knowledge import ANYTHING_ELSE, FAILURE, GOODBYE, HAND_OVER, QUESTION, REFUND_ANSWER, REFUND_QUESTION, slot
from support.waiting import until, until_equal
from support.zone import ZONE

dialogflow = pytest.mark.parametrize("service", ["dialogflow-es", "dialogflow-cx"], indirect=True)
lex = pytest.mark.parametrize("service", ["lex"], indirect=True)


@pytest.fixture(params=SERVICES)
def service(request):
    with SERVICES[request.param]() as service:
        yield service


@pytest.fixture
def trial(centre, knowledge, service):
    """Talks with an unsaved bot, and returns the last response."""

    def talk(*messages, **fields):
        usual = {"intents": [HOTEL], "engineTimeoutSeconds": 10} | service.fields()
        body, response = {"document": knowledge.bot_document(**usual | fields)}, {}
        for message in messages:
            response = centre.admin.post("/bot-trials", body | ({"message": message} if message else {}))
            body["state"] = response["state"]
        return response

    return talk


def test_an_agent_takes_over_with_the_intent_and_the_slots_so_far(knowledge, service):
    chat = knowledge.chat(booking_flow(knowledge, service.bot(knowledge)))
    assert chat.opening == [QUESTION]
    chat.say("A hotel, please")
    assert chat.say("1") == [QUESTIONS["CheckIn"]]

    assert chat.say("agent please") == [HAND_OVER]

    assert len(service.turns) == 3
    [session] = chat.sessions(knowledge.take_over(chat.conversation))
    [task] = session["tasks"]
    assert (session["reason"], task["intent"], task["confidence"]) == ("requested", "book-hotel", 0.91)
    assert (task["slots"], task["missing"]) == ({"city": "Paris"}, ["check_in", "nights"])


def test_the_services_own_intents_are_answered_and_misses_end_in_a_hand_over(knowledge, service):
    chat = knowledge.chat(booking_flow(knowledge, service.bot(knowledge)), "Is there parking?")
    assert chat.opening[0] == PARKING

    assert chat.say("My parrot is green") == [PARDON]
    assert chat.say("It talks too") == [HAND_OVER]

    [session] = chat.sessions()
    assert (session["reason"], session["tasks"]) == ("notUnderstood", [])
    assert session["unanswered"] == ["My parrot is green", "It talks too"]


def test_a_question_that_the_service_keeps_repeating_ends_in_a_hand_over(trial):
    assert trial("hotel", "Atlantis")["messages"] == [QUESTIONS["City"]]
    assert trial("hotel", "Atlantis", "Mordor")["outcome"] == "agent"


def test_the_service_gets_masked_text_of_its_length_the_zone_and_the_flows_values(knowledge, service):
    bot = service.bot(knowledge, retries=5)
    chat = knowledge.chat(booking_flow(knowledge, bot, slots={"tier": "gold"}))

    assert chat.say("My card is 4111 1111 1111 1111. " + "Zoë waits. " * 200) == [PARDON]

    first, second = map(json.dumps, service.turns)
    assert '"tier": "gold"' in first and "gold" not in second
    assert "My card is" in second and "4111" not in second and ZONE.key in second


def test_a_value_that_does_not_fit_its_slot_is_a_failure_and_no_task(trial, service):
    response = trial("hotel", "Rome", "2031-03-12", "many", *(["yes"] if isinstance(service, Lex) else []))

    assert response["outcome"] == "failure" and "slot nights does not fit its type, number" in response["failure"]


@lex
def test_a_denied_confirmation_is_no_task(trial):
    response = trial("hotel", "Rome", "2031-03-12", "2", "no")

    assert (response["outcome"], response["messages"]) == ("question", ["No booking, then.", ANYTHING_ELSE])
    assert response["task"]["isCancelled"]


@dialogflow
def test_dialogflow_greets_hands_over_and_ends_the_dialog(knowledge, service, trial):
    assert trial(None)["messages"] == [QUESTION] and not service.turns
    assert trial(None, **service.fields(welcomeEvent="WELCOME", environment="live"))["messages"] == [WELCOME]

    flow = booking_flow(knowledge, service.bot(knowledge))
    chat = knowledge.chat(flow, "I have a complaint")
    assert chat.opening == [CONNECTING] and chat.ended()["queue"] == knowledge.queue
    assert knowledge.chat(flow, "Farewell, dear bot").opening == [FAREWELL, GOODBYE]


@dialogflow
def test_a_token_is_reused_until_it_is_refused(service, trial):
    trial("hotel", "Rome")
    assert len(service.tokens) == 1

    service.tokens.clear()
    assert trial("hotel")["messages"] == [QUESTIONS["City"]] and len(service.tokens) == 1


def test_wrong_credentials_and_names_are_reported_with_their_cause(service, trial):
    fields = service.fields()
    if isinstance(service, Lex):
        assert "403 (InvalidSignatureException" in trial("hotel", secretAccessKey="wrong")["failure"]
        assert "There is no such bot" in trial("hotel", lex=fields["lex"] | {"botId": "OTHERBOT01"})["failure"]
    else:
        key = json.loads(service.secret) | {"client_email": "other@example.com"}
        assert "invalid_grant" in trial("hotel", serviceAccountKey=json.dumps(key))["failure"]
        assert "No agent was found" in trial("hotel", **service.fields(project="other"))["failure"]


def test_unusable_responses_and_silence_are_failures(service, trial):
    faults = {
        "status 429": service.error(429, "Throttled", "Too many requests about hotel"),
        "no JSON object": Reply(b"<html>"),
        "at most 1 MB": Reply({"padding": "x" * 2**20}),
        "has no": Reply({}),
        "status 302": Reply({}, 302, {"Location": service.url}),
    }
    if isinstance(service, DialogflowES):
        faults["webhook"] = Reply({"queryResult": {"fulfillmentText": "Booked."}, "webhookStatus": {"code": 4}})
    for cause, service.fault in faults.items():
        response = trial("hotel")
        assert response["messages"] == [FAILURE] and cause in response["failure"] and "hotel" not in response["failure"]
    assert len(service.turns) == len(faults)

    service.gate.clear()
    assert "did not respond within 1 s" in trial("hotel", engineTimeoutSeconds=1)["failure"]


@lex
def test_an_outage_takes_the_failure_path_and_raises_an_alert_until_it_ends(centre, knowledge, service):
    sorry = step("sorry", "say", text="Please call us.", next="end")
    flow = knowledge.flow(service.bot(knowledge), sorry, failure="sorry")
    service.fault = service.error(500, "InternalServerException", "")

    for _ in range(3):
        assert knowledge.chat(flow, "I need a hotel").opening == [FAILURE, "Please call us."]

    [alert] = until(lambda: open_alerts(centre), "the alert")
    assert "Amazon Lex responded with status 500" in alert["detail"]
    service.fault = None
    assert knowledge.chat(flow, "I need a hotel").opening == [QUESTIONS["City"]]
    until_equal(lambda: open_alerts(centre), [])


def test_credentials_are_write_only_and_follow_no_other_address(centre, knowledge, service):
    id = service.bot(knowledge)
    given = knowledge.bot_document() | service.fields()
    stored = {key: value for key, value in centre.admin.get(f"/bots/{id}").items() if key in given}
    assert not {"secretAccessKey", "serviceAccountKey"} & set(stored)
    stored |= {"engineTimeoutSeconds": 10}

    def tried(document):
        return centre.admin.post("/bot-trials", {"id": id, "document": document, "message": "hotel"})

    centre.admin.put(f"/bots/{id}", stored | {"name": "Renamed"})
    assert tried(stored)["messages"] == [QUESTIONS["City"]]
    with type(service)() as other:
        kind = stored["recognition"]
        moved = stored | {kind: stored[kind] | {"endpoint": other.url}}
        assert "The bot has no" in tried(moved)["failure"]
        centre.admin.put(f"/bots/{id}", moved)
        assert "The bot has no" in tried(moved)["failure"] and not other.requests


def test_mistakes_in_the_connection_are_shown_at_their_fields(centre, knowledge):
    def refused(**fields):
        document = knowledge.bot_document(**{"intents": [HOTEL]} | fields)
        return sorted(pointers(centre.admin.request("PUT", f"/bots/{centre.id('Wrong')}", document)))

    names = {"region": "eu-west-1", "botId": "HOTELBOT01", "aliasId": "TSTALIASID", "accessKeyId": "TESTKEY1"}
    assert refused(recognition="lex") == ["/lex"]
    wrong = names | {"region": "eu/west", "botId": "Hotel", "localeId": "en-US"}
    assert refused(recognition="lex", lex=wrong) == ["/lex/botId", "/lex/localeId", "/lex/region"]
    assert refused(recognition="lex", lex=names | {"endpoint": "ftp://127.0.0.1"}) == ["/lex/endpoint"]
    assert refused(recognition="lex", lex=names, sessionToken="two words") == ["/sessionToken"]
    agent = {"edition": "cx", "project": "projects/hotel", "location": "Europe West"}
    assert refused(recognition="dialogflow", dialogflow=agent, serviceAccountKey="{}") == [
        *["/dialogflow/agent", "/dialogflow/location", "/dialogflow/project", "/serviceAccountKey"]
    ]


@lex
def test_a_slots_own_question_is_asked_if_the_service_sends_none(service, trial):
    state = {"dialogAction": {"type": "ElicitSlot", "slotToElicit": "CheckIn"}, "intent": {"name": "BookHotel"}}
    service.fault = Reply({"sessionState": state})

    assert trial("hotel")["messages"] == ["When?"]


def test_the_answer_for_a_sensitive_slot_reaches_only_the_service(centre, knowledge, service):
    secret = HOTEL | {"slots": [HOTEL["slots"][0], slot("check_in", "When?", "date", sensitive=True)]}
    chat = knowledge.chat(knowledge.flow(service.bot(knowledge, intents=[secret])), "I need a hotel")
    chat.say("Paris")

    assert chat.say("2031-03-12") == [QUESTIONS["Nights"]]
    chat.say("agent")

    assert "2031-03-12" in json.dumps(service.turns[-1])
    [session] = chat.sessions()
    assert session["tasks"][0]["slots"] == {"city": "Paris", "check_in": CONCEALED}
    assert "2031" not in str([centre.transcript(chat.conversation), chat.run(), session])


@lex
def test_a_sensitive_value_that_the_service_repeats_is_masked(service, trial):
    secret = HOTEL | {"slots": [slot("pin", "PIN?", sensitive=True)]}
    intent = {"name": "BookHotel", "slots": {"Pin": {"value": {"interpretedValue": "blue moon"}}}}
    messages = [{"contentType": "PlainText", "content": "Is Blue Moon right?"}]
    state = {"dialogAction": {"type": "ConfirmIntent"}, "intent": intent}
    service.fault = Reply({"sessionState": state, "messages": messages})

    assert trial("hotel", intents=[secret])["messages"] == [f"Is {CONCEALED} right?"]


@lex
def test_temporary_credentials_send_their_signed_token(service, trial):
    service.token = "IQoJb3/session+token=="

    assert "403" in trial("hotel")["failure"]
    assert trial("hotel", sessionToken=service.token)["messages"] == [QUESTIONS["City"]]


def test_an_article_answers_what_the_service_does_not_understand(knowledge, trial):
    bases = [knowledge.base()]

    assert trial(REFUND_QUESTION, knowledgeBases=bases)["messages"] == [REFUND_ANSWER, ANYTHING_ELSE]
    assert trial("My parrot is green", knowledgeBases=bases)["messages"] == [PARDON]


@lex
def test_a_further_language_has_its_own_locale(centre, knowledge, service):
    fields = {"intents": [], "languages": ["de"], "translations": {"de": {"en_US": "de_DE"}}} | service.fields()

    centre.admin.post("/bot-trials", {"document": knowledge.bot_document(**fields), "language": "de", "message": "Ei"})

    assert "/botLocales/de_DE/" in service.requests[-1].path
