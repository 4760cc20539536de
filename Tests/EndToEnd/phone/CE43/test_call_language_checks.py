"""CE43: the language of a call."""

from functools import partial

import pytest

from support.action_flow import open_alerts
from support.api import pointers
from support.call_languages import LANGUAGES, MENU, NEXT_IN_QUEUE, language_menu, spoken_by, voices_of
from support.flow_runs import publish_flow, step
from support.hosted_models import error
from support.ivr import PATIENT
from support.payments import card_keys, payment_line
from support.providers.stripe import VISA
from support.queue_flows import END, choose_flows
from support.references import strictly, would_break
from support.speech_stand_in import sentences
from support.telephony.tones import Tone
from support.waiting import until

pytestmark = pytest.mark.voice

JAPANESE = {"label": "日本語", "language": "ja"}
CALLBACK_OFFER = "Wenn Sie Ihren Platz behalten und zurückgerufen werden möchten, drücken Sie die 1."
RECORDING_NOTICE = "This call may be recorded."


def heard_languages(ivr):
    return {request.parts["language"].get_payload() for request in ivr.speech.transcribed()}


def add_survey(centre, queue):
    rate = step("rate", "survey", name="Satisfaction", text="Rate us from 1 to 5.", **PATIENT)
    german = {"Rate us from 1 to 5.": "Bewerten Sie uns von 1 bis 5.", "Thanks.": "Danke."}
    steps = [rate, step("thanks", "say", text="Thanks."), END]
    flow = publish_flow(centre, *steps, name="Rating", kind="afterAgent", translations={"de": german})
    choose_flows(centre, queue, afterAgentFlow=flow)


def test_CE43_check_19_prompts_announcements_and_recognition_use_the_chosen_language(centre, calls, ivr):
    voices_of(ivr, "en", "de")
    settings = {"message": "All agents are busy.", "announcesPosition": True, "offersCallback": True}
    settings |= {"translations": {"de": {"All agents are busy.": "Alle Plätze sind belegt."}}}
    queue = calls.queue("help", calls=settings | {"transcriptionProvider": ivr.provider}, afterContactWork="none")
    add_survey(centre, queue)
    ann = calls.agent("Ann", queue, on_queue=False)
    topics = [{"label": "Orders"}, {"label": "Billing"}]
    topic = step("topic", "menu", text="What is it about?", options=topics, speech=True, invalid="help", **PATIENT)
    german = {"What is it about?": "Worum geht es?", "Orders": "Bestellungen", "Billing": "Rechnungen"}
    keep = step("keep", "set", attributes={"topic": "{{topic}}"})
    steps = [language_menu(), topic | {"saveAs": "topic"}, keep, step("help", "transfer", queue=queue)]
    number = ivr.number(flow=publish_flow(centre, *steps, translations={"de": german}))
    question = ["Worum geht es?", "Für Bestellungen drücken Sie die 1.", "Für Rechnungen drücken Sie die 2."]
    announcement = [
        "Dieses Gespräch kann aufgezeichnet werden.",
        "Alle Plätze sind belegt.",
        "Gerade ist niemand erreichbar.",
        NEXT_IN_QUEUE,
        CALLBACK_OFFER,
    ]

    caller = ivr.call(number).expect(*MENU).press("2").expect(*question).say("Rechnungen, bitte.")

    attributes = caller.expect(*announcement).queued("help")
    assert (attributes["language"], attributes["topic"]) == ("de", "Billing")
    ann.go_on_queue()
    assert ann.answer() == caller.id
    caller.call.wait_hears({Tone.AGENT})
    caller.say("Meine Rechnung ist falsch.")
    ann.phone.hang_up()
    caller.expect("Bewerten Sie uns von 1 bis 5.").press("5").expect("Danke.").call.wait_ended()
    assert spoken_by(ivr, "en") == set(MENU[:2])
    assert spoken_by(ivr, "de") == {MENU[2], *question, *announcement, "Bewerten Sie uns von 1 bis 5.", "Danke."}
    assert heard_languages(ivr) == {"de"}


def test_a_german_number_serves_its_caller_from_greeting_to_callback(calls, ivr):
    voices_of(ivr, "en", "de")
    outside = calls.trunk("Outside", tone=None)
    calls.route(outside)
    settings = {"offersCallback": True, "callerId": calls.outside_number(), "recordsOutbound": True}
    queue = calls.queue(calls=settings)
    ann = calls.agent("Ann", queue, on_queue=False)
    number = ivr.number(queue=queue, language="de", greeting="Guten Tag.", recording="announce")
    opening = ["Guten Tag.", "Dieses Gespräch kann aufgezeichnet werden.", CALLBACK_OFFER]
    which = "Für einen Rückruf an die Nummer, von der Sie anrufen, drücken Sie die 1."
    other = "Für eine andere Nummer drücken Sie die 2."
    promise = "Vielen Dank. Wir rufen Sie zurück. Auf Wiederhören."

    caller = ivr.call(number).expect(*opening)
    conversation = caller.id
    caller.press("11").expect(promise).call.wait_ended()
    ann.go_on_queue()
    assert ann.accept_callback() == conversation
    ann.phone.answer()

    returned = ivr.answered(outside.wait_call()).expect(opening[1])
    returned.call.wait_hears({Tone.AGENT})
    assert caller.conversation()["attributes"]["language"] == "de"
    assert spoken_by(ivr, "en") == set()
    assert spoken_by(ivr, "de") <= {*opening, which, other, *sentences(promise)}


def test_each_language_has_its_own_recording_of_a_text(centre, calls):
    calls.prompt(RECORDING_NOTICE, Tone.PROMPT)
    calls.prompt(RECORDING_NOTICE, Tone.SUPERVISOR, language="fr")
    calls.prompt("Dieses Gespräch kann aufgezeichnet werden.", Tone.PHONE, language="de")
    queue = calls.queue()
    # On a Spanish number, the recording without a language is taken to be Spanish.
    expected = {"en": Tone.PROMPT, "fr-CA": Tone.SUPERVISOR, "de": Tone.PHONE, "es": Tone.PROMPT}

    for language, tone in expected.items():
        call = calls.call(calls.number(language, queue=queue, language=language, recording="announce"))
        call.wait_heard(tone)
        call.hang_up()


def test_japanese_needs_a_voice_and_falls_back_to_english_when_that_fails(centre, calls, ivr):
    fields = {"name": "Tokyo", "number": "+81312345678", "division": centre.division, "queue": ivr.queue}
    steps = [language_menu([*LANGUAGES, JAPANESE]), step("help", "end")]
    flow = publish_flow(centre, *steps)
    voices_of(ivr, "en", "de")
    for more in [{"language": "ja"}, {"flow": flow}, {"flow": flow, "provider": ivr.provider}]:
        response = centre.admin.request("PUT", f"/phone-numbers/{centre.id('Tokyo')}", fields | more)
        assert pointers(response) == ["/provider"] and "a voice for Japanese" in response.text
    live = publish_flow(centre, language_menu(), step("help", "end"), name="Live")
    ivr.number(flow=live)
    centre.admin.put(f"/flows/{live}", {"name": "Live", "division": centre.division, "steps": steps})
    assert "a voice for Japanese" in str(would_break(strictly(centre.admin, "POST", f"/flows/{live}/publish", {})))

    ivr.provider = ivr.speech.speech_provider("Japanese")
    queue = calls.queue("Tokyo", calls={"announcesPosition": True})
    number = ivr.number("Tokyo", queue=queue, language="ja", recording="announce")
    ivr.call(number).expect("この通話は録音される場合があります。", "次にお客様をおつなぎします。")

    calls.prompt("You are number 2 in the queue.", Tone.SUPERVISOR, language="en")
    ivr.speech.fault = "error"
    ivr.call(number).call.wait_heard(Tone.SUPERVISOR)


def test_the_built_in_voice_speaks_arabic_and_german(centre, ivr):
    def records_of(caller):
        return centre.admin.get(f"{caller.path}/calls")["calls"]

    voices_of(ivr, "en")
    for language in ["ar", "de"]:
        caller = ivr.call(ivr.number(language, language=language, recording="announce"))
        caller.call.wait_audio(since=0)
        caller.queued("Support")
        # A notice that cannot be played switches the recording off.
        [record] = until(partial(records_of, caller), "the call's record")
        assert record["recording"] == "on"
    assert ivr.speech.spoken() == []


def test_a_payment_is_taken_in_the_chosen_language(ivr, stripe):
    number = payment_line(ivr, stripe.application(), language_menu())
    ask_number = "Bitte geben Sie Ihre Kartennummer ein und drücken Sie dann die Rautetaste."

    caller = ivr.call(number).expect(*MENU).press("2").expect("Der fällige Betrag ist 49,90 Euro.", ask_number)

    caller.press(f"{VISA}#").expect("Sie haben eingegeben:", "vier", "zwei")
    caller.press(card_keys().removeprefix(f"{VISA}#")).expect("Vielen Dank. Ihre Zahlung war erfolgreich.")
    assert len(stripe.charges) == 1


def test_a_reworded_language_is_spoken_and_its_agents_are_preferred(centre, calls, ivr):
    skill = centre.create("skills", "Swahili", kind="language")
    texts = [{"english": "You are next in the queue.", "text": "Wewe ndiye unayefuata."}]
    queue = calls.queue(calls={"announcesPosition": True})
    line = centre.create("service-lines", "Help", division=centre.division, queue=queue)
    calls.agent("Bob", queue)
    ann = calls.agent("Ann", queue, on_queue=False, skills=[{"skill": skill}])
    centre.admin.put("/customer-languages/sw", {"texts": texts, "skill": skill, "skillWaitSeconds": 3600})
    try:
        caller = ivr.call(ivr.number(queue=None, serviceLine=line, language="sw")).expect("Wewe ndiye unayefuata.")
        ann.go_on_queue()

        assert ann.answer() == caller.id
    finally:
        centre.admin.delete("/customer-languages/sw")


def test_a_campaign_offers_the_opt_out_in_its_language(dialer, ivr):
    [number] = dialer.numbers(1, 200)
    dialer.carrier.tone = None
    dialing = {"language": "es", "message": "Hola.", "speechProvider": ivr.provider}
    campaign = dialer.campaign([number], dialing=dialing).start()

    customer = ivr.answered(dialer.call_to(number)).expect("Hola.", "Para no recibir más llamadas, pulse 9.")

    customer.press("9").expect("No recibirá más llamadas como esta. Adiós.")
    campaign.wait_results(optOut=1)


@pytest.mark.parametrize("value", ["de", "ja", "vip"])
def test_a_flow_without_languages_keeps_its_own_when_it_sets_the_attribute(centre, ivr, value):
    voices_of(ivr, "en", "de")
    mark = step("mark", "set", attributes={"language": value})
    count = step("count", "ask", text="How many?", answer="number", speech=True, saveAs="count", invalid="help")
    keep = step("keep", "set", attributes={"count": "{{count}}"})
    number = ivr.line(mark, count | PATIENT, keep, ivr.transfer("help"))

    attributes = ivr.call(number).expect("How many?").say("Twenty.").queued("help")

    assert (attributes["language"], attributes["count"]) == (value, "20")
    assert spoken_by(ivr, "en") == {"How many?"} and heard_languages(ivr) == {"en"}


def test_a_model_that_refuses_the_language_is_not_asked_without_it(ivr, monkeypatch):
    ask = step("city", "ask", text="Wohin?", speech=True, saveAs="city", invalid="help", retries=0, **PATIENT)
    caller = ivr.call(ivr.line(ask, ivr.transfer("help"), language="de")).expect("Wohin?")
    serve, refusal = ivr.speech.serve, error(400, "'language' must be one of: en.", "invalid_value", "language")
    monkeypatch.setattr(ivr.speech, "serve", lambda sent: refusal if "transcriptions" in sent.path else serve(sent))

    caller.say("Nach Rom.").queued("help")

    assert ["language" in request.parts for request in ivr.speech.transcribed()] == [True]
    assert "must be one of: en" in str(caller.run())


def test_a_japanese_greeting_that_cannot_be_spoken_raises_an_alert(centre, ivr):
    number = ivr.number(language="ja", greeting="お電話ありがとうございます。")
    ivr.speech.fault = "error"

    ivr.call(number).queued("Support")

    until(lambda: "Callers did not hear texts in the language ja" in str(open_alerts(centre)), "the alert")
