"""Answers that arrive after Dialogflow or Lex would have forgotten the dialog."""

import json
import math

import pytest

from support.bot_services import QUESTIONS, DialogflowCX, DialogflowES, Lex, booking_flow
from support.knowledge import QUESTION, BotChat
from support.waiting import until

pytestmark = pytest.mark.moves_clock

START_AGAIN = "Some time has passed, so we need to start again."


def pass_ten_minutes(stack, centre, conversation):
    """A longer jump would let the flow's lease lapse."""
    lease = centre.conversation(conversation)["lease"]
    stack.advance(minutes=10)
    until(lambda: centre.conversation(conversation)["lease"] != lease, "the renewal")


def waiting_chat(stack, knowledge, service, minutes):
    """Returns a chat whose bot asked for the day of arrival that long ago. It has no retry."""
    service.leeway = math.inf  # The stack's clock is ahead.
    flow = booking_flow(knowledge, service.bot(knowledge, retries=0), slots={"tier": "gold"}, timeoutSeconds=43_200)
    deployment = knowledge.centre.deployment(knowledge.queue, flow=flow, idleSeconds=86_400)
    chat = BotChat(knowledge.centre, deployment, "A hotel, please")
    assert chat.say("Rome") == [QUESTIONS["CheckIn"]]
    if isinstance(service, Lex):
        service.own_attributes = {}
    for _ in range(minutes // 10):
        pass_ten_minutes(stack, knowledge.centre, chat.conversation)
    stack.advance(minutes=minutes % 10)
    service.wait(minutes)
    return chat


@pytest.mark.parametrize("stand_in", [DialogflowES, Lex])
def test_a_forgotten_task_starts_again_openly_with_the_flows_values_and_costs_no_retry(stack, knowledge, stand_in):
    with stand_in() as service:
        chat = waiting_chat(stack, knowledge, service, minutes=30)

        assert chat.say("2031-03-12") == [START_AGAIN, QUESTION]

        assert '"tier": "gold"' in json.dumps(service.turns[-1])
        assert chat.say("A hotel") == [QUESTIONS["City"]]


def test_cx_is_asked_to_remember_the_dialog(stack, knowledge):
    with DialogflowCX() as service:
        chat = waiting_chat(stack, knowledge, service, minutes=30)

        assert chat.say("2031-03-12") == [QUESTIONS["Nights"]]


def test_a_dialog_that_lex_still_has_continues_with_its_own_attributes(stack, knowledge):
    with Lex() as service:
        service.own_attributes = {"basket": "17"}
        chat = waiting_chat(stack, knowledge, service, minutes=3)

        assert chat.say("2031-03-12") == [QUESTIONS["Nights"]]

        assert service.attributes == {"tier": "gold", "basket": "17"}


def test_a_language_without_a_catalogue_needs_no_text_for_starting_again(centre, knowledge):
    document = knowledge.bot_document(languages=["pl"])

    gaps = centre.admin.post("/bot-language-checks", {"document": document, "language": "pl"})["items"]

    assert {"/texts/resume", "/texts/startAgain"} & {gap["pointer"] for gap in gaps} == {"/texts/resume"}
