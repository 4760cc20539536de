"""Acceptance checks of CE41, voicebots, over real calls with a stand-in for the speech models."""

import statistics
import time
from functools import partial

import pytest

from support.airline import ASK_FLIGHT, COUNTER, NO_FLIGHT, ON_TIME
from support.api import refused
from support.flow_runs import publish_flow, step
from support.ivr import PATIENT
from support.knowledge import ANYTHING_ELSE, FAILURE, GOODBYE, HAND_OVER, NOT_UNDERSTOOD, QUESTION, RESUME
from support.speech_stand_in import sentences
from support.telephony.tones import Tone, tone
from support.waiting import until, until_equal

pytestmark = pytest.mark.voice

IN_ONE_SENTENCE = "What is the status of flight BA 117?"


def sessions(api, caller):
    """Waits until the bot's sessions have ended, and returns them."""

    def ended():
        found = api.get(f"{caller.path}/summaries")["botSessions"]
        return all("ending" in session for session in found) and found

    return until(ended, "the bot's sessions to end")


@pytest.mark.main_path
def test_CE41_check_1_the_back_end_is_queried_once_and_its_answer_is_spoken(airline, crm):
    caller = airline.call()

    caller.expect(QUESTION).say("Status of my flight.")
    caller.expect(ASK_FLIGHT).say("BA 117")

    caller.expect(ON_TIME)
    assert [request.query for request in crm.requests] == [{"account": "BA117"}]


def test_CE41_check_2_a_slot_in_the_first_sentence_is_not_asked_for(airline):
    caller = airline.call().expect(QUESTION).say(IN_ONE_SENTENCE)

    assert caller.expect(ANYTHING_ELSE).heard() == [QUESTION, ON_TIME, ANYTHING_ELSE]


def test_CE41_check_3_a_request_for_an_agent_queues_the_call_with_transcript_and_slots(centre, calls, airline):
    caller = airline.call().expect(QUESTION).say(IN_ONE_SENTENCE)

    caller.expect(ANYTHING_ELSE).say("I want to speak to an agent.")

    caller.expect(HAND_OVER).queued("agent")
    ann = calls.agent("Ann", centre.id("agent"))
    assert ann.answer() == caller.id
    caller.call.wait_hears({Tone.AGENT})
    shown = [message["text"] for message in reversed(ann.api.get(f"{caller.path}/messages")["items"])]
    assert shown == [QUESTION, IN_ONE_SENTENCE, ON_TIME, ANYTHING_ELSE, "I want to speak to an agent.", HAND_OVER]
    [session] = sessions(ann.api, caller)
    assert [(task["intent"], task["slots"]) for task in session["tasks"]] == [("flight-status", {"flight": "BA117"})]


def test_CE41_check_4_silence_beyond_the_retries_takes_the_configured_action(centre, airline):
    caller = airline.call(airline.bot(retries=1), timeoutSeconds=1)

    caller.expect(HAND_OVER).queued("agent")

    assert caller.heard() == sentences(QUESTION, NOT_UNDERSTOOD, HAND_OVER)
    assert [session["reason"] for session in sessions(centre.admin, caller)] == ["notUnderstood"]


def test_CE41_check_5_another_question_in_mid_task_is_answered_and_the_task_resumes(airline):
    caller = airline.call().expect(QUESTION).say("Status of my flight.")

    caller.expect(ASK_FLIGHT).say("Actually, where is your nearest ticket counter?")

    caller.expect(COUNTER, RESUME, ASK_FLIGHT).say("BA 117")
    caller.expect(ON_TIME)


def test_CE41_check_6_the_second_invocation_has_the_second_greeting(airline):
    first, second = "Welcome, what do you need?", "What else do you need?"
    caller = airline.call(airline.bot(texts={"question": first, "anythingElse": second}))

    caller.expect(first).say(IN_ONE_SENTENCE)

    assert caller.expect(second).heard() == [first, ON_TIME, second]
    assert [visit["step"] for visit in caller.run()["path"]] == ["bot", "find", "tell", "bot"]


def test_CE41_check_7_a_callback_is_offered_while_all_agents_are_busy(centre, calls, ivr, airline):
    number = ivr.line(*airline.steps())
    queue = calls.queue("agent", {"offersCallback": True})
    ivr.connect(ivr.number("Direct", queue=queue), calls.agent("Ann", queue))

    caller = ivr.call(number).expect(QUESTION).say("I want to speak to an agent.")

    caller.expect("To keep your place and be called back, press 1.").press("1")
    caller.expect("For another number, press 2.").press("1").call.wait_ended()
    conversation = caller.conversation()
    assert (conversation["mediaType"], conversation["queue"]) == ("callback", queue)
    assert conversation["callback"]["number"] == caller.call.caller


def test_CE41_check_8_a_payment_flow_with_a_third_party_bot_is_refused_at_publish(centre, airline, engine, stripe):
    pay = step("pay", "payment", application=stripe.application(), amount="10", next="bot", failure="bot")
    outside, own = airline.knowledge.bot("Outside", **engine.settings()), airline.bot()

    def steps(bot):
        return [pay, step("bot", "bot", bot=bot, agent="end"), step("end", "end")]

    flow = centre.create("flows", "Secure", division=centre.division, steps=steps(outside))

    [error] = refused(centre.admin.request("POST", f"/flows/{flow}/publish", {}), 422)["errors"]
    assert error["pointer"] == "/steps/1/bot" and "outside service" in error["detail"]
    publish_flow(centre, *steps(own), name="With the built-in bot")
    publish_flow(centre, *steps(outside)[1:], name="Without a payment")


def test_CE41_check_9_an_engine_that_disconnects_leads_to_the_failure_path(airline, engine):
    engine.fault = "down"

    caller = airline.call(airline.bot(**engine.settings())).expect(QUESTION).say("Status of my flight.")

    caller.expect(FAILURE).queued("help")
    assert "Status of my flight." in engine.texts()


def test_CE41_check_10_the_outcomes_of_20_calls_equal_their_script(centre, ivr, airline):
    tasks = [{"intent": "flight-status", "next": "start"}, {"intent": "ticket-counter", "next": "goodbye"}]
    flow = publish_flow(
        centre,
        step("bot", "bot", bot=airline.bot(), saveAs="request", tasks=tasks, agent="end", **PATIENT),
        step("goodbye", "say", text=GOODBYE, next="end"),
        step("start", "outcome", name="status", result="start"),
        airline.look_up(failure="sorry"),
        step("pause", "wait", seconds=2),
        step("done", "outcome", name="status", result="success"),
        step("tell", "say", text=ON_TIME, next="end"),
        step("sorry", "say", text=NO_FLIGHT),
        step("end", "end"),
    )
    number = ivr.number(flow=flow)
    ivr.speech.meanings = {
        Tone.CALLER: IN_ONE_SENTENCE,
        Tone.COLLEAGUE: "What is the status of flight ZZ 999?",
        Tone.OUTSIDE: "Where is the nearest ticket counter?",
    }
    script = [(Tone.CALLER, ON_TIME)] * 12 + [(Tone.COLLEAGUE, NO_FLIGHT)] * 5 + [(Tone.OUTSIDE, GOODBYE)] * 3

    callers = ivr.call_at_once(number, len(script))
    for caller in callers:
        caller.expect(QUESTION)
    began, durations = time.monotonic(), []
    for caller, (voice, _) in zip(callers, script, strict=True):
        caller.utter(tone(voice, 0.5))
    for caller in callers:
        caller.repeat_until(partial(caller.transcript, "customer"))
    for caller, (_, answer) in zip(callers, script, strict=True):
        caller.expect(answer)
        durations.append(time.monotonic() - began)

    until_equal(lambda: centre.admin.get(f"/flows/{flow}/statistics")["totals"]["completed"], 20)
    report = centre.admin.get(f"/flows/{flow}/statistics")
    [outcome] = report["outcomes"]
    assert next(each["entered"] for each in report["steps"] if each["step"] == "start") == 17
    assert (outcome["name"], outcome["success"], outcome["failure"]) == ("status", 12, 5)
    # The speech, and the pause that ends it, precede the start.
    assert 2 <= outcome["averageSeconds"] <= statistics.mean(durations[:12]) - 1


def test_CE41_check_11_noise_is_not_understood(centre, airline):
    caller = airline.call(airline.bot(retries=1))

    # Whisper describes a noise in brackets, or returns nothing.
    caller.expect(QUESTION).say("[flight status announcement]")
    caller.expect(NOT_UNDERSTOOD).say("")

    caller.expect(HAND_OVER).queued("agent")
    [session] = sessions(centre.admin, caller)
    assert (session["reason"], session["tasks"], caller.transcript("customer")) == ("notUnderstood", [], [])
