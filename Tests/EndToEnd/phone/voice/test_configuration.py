"""Bad input for the kinds of telephony. These tests need no Asterisk, so nothing connects to their hosts."""

import secrets

from support.api import pointers, refused
from support.telephony import tones
from support.telephony.tones import Tone

TRUNK = {"host": "127.0.0.1", "authentication": "address", "addresses": ["127.0.0.1"]}


def assert_refused(centre, kind, valid, cases):
    """Each case is a change of the valid document, the field that it spoils, and a part of the reason."""
    path = f"/{kind}/{centre.id('Bad')}"
    for change, pointer, reason in cases:
        errors = refused(centre.admin.request("PUT", path, {"name": "Bad"} | valid | change), 422)["errors"]
        assert [(error["pointer"], reason in error["detail"]) for error in errors] == [(pointer, True)], (
            change,
            errors,
        )
    refused(centre.admin.request("GET", path), 404)
    centre.create(kind, "Bad", **valid)


def test_phone_numbers(calls, centre, other_centre):
    queue = calls.queue()
    draft = centre.create("flows", "Draft", division=centre.division, steps=[{"id": "done", "type": "end"}])

    cases = [
        ({"number": "030 123"}, "/number", "international number"),
        ({"number": calls.number()}, "/number", "already used by the phone number"),
        ({"user": centre.agent("Ann").id}, "/user", "only one of"),
        ({"queue": None, "user": "missing"}, "/user", "names no enabled user"),
        ({"queue": "missing"}, "/queue", "names none of the queues"),
        ({"queue": other_centre.queue()}, "/queue", "another division"),
        ({"queue": None, "serviceLine": "missing"}, "/serviceLine", "names none of the service lines"),
        ({"flow": draft}, "/flow", "no published flow"),
        ({"provider": "missing"}, "/provider", "names none of the model providers"),
        ({"language": "EN_gb"}, "/language", "such as en"),
        ({"recording": "always"}, "/recording", "announce"),
    ]
    valid = {"number": calls.outside_number(), "queue": queue, "division": centre.division}
    assert_refused(centre, "phone-numbers", valid, cases)


def test_number_plans_and_outbound_routes(calls, centre):
    pattern = rf"\{calls.prefix}\d+"
    plan, trunk = centre.create("number-plans", "First", pattern=pattern), centre.create("trunks", "Carrier", **TRUNK)

    cases = [
        ({"pattern": "+49.*"}, "/pattern", r"write a plus as \+"),
        ({"pattern": "(49"}, "/pattern", "is not a regular expression"),
        ({"pattern": "1)|(2"}, "/pattern", "is not a regular expression"),
        ({"pattern": pattern}, "/pattern", "already used by the number plan"),
    ]
    assert_refused(centre, "number-plans", {"pattern": secrets.token_hex()}, cases)
    cases = [
        ({"plans": ["missing"]}, "/plans/0", "names none of the number plans"),
        ({"trunks": [trunk, "missing"]}, "/trunks/1", "names none of the trunks"),
        ({"trunks": []}, "/trunks", "1"),
    ]
    assert_refused(centre, "outbound-routes", {"plans": [plan], "trunks": [trunk]}, cases)
    for path in (f"/number-plans/{plan}", f"/trunks/{trunk}"):
        assert centre.id("Bad") in refused(centre.admin.request("DELETE", path), 409)["detail"]

    def dial(number):
        return centre.admin.post("/telephony/dial-test", {"number": number})

    number = calls.outside_number()
    assert dial(f"{number[:3]} {number[3:]}") == {"kind": "outside", "number": number, "plan": plan, "trunks": [trunk]}
    assert dial("help") == {"kind": "refused", "reason": '"help" is not a phone number.'}
    assert pointers(centre.admin.request("POST", "/telephony/dial-test", {})) == ["/number"]


def test_call_settings_of_queues(calls, centre, other_centre):
    foreign = other_centre.create("voice-prompts", "Music", division=other_centre.division)

    cases = [
        ({"queue": "missing"}, "/queue", "names none of the queues"),
        ({"queue": calls.queue("First", calls={})}, "/queue", "already used"),
        ({"music": foreign}, "/music", "in the same division"),
        ({"callerId": "Shop"}, "/callerId", "international number"),
        ({"intervalSeconds": 0}, "/intervalSeconds", "1"),
        ({"transcriptionProvider": "missing"}, "/transcriptionProvider", "names none of the model providers"),
        ({"secureFlows": ["missing"]}, "/secureFlows/0", "no published flow"),
    ]
    assert_refused(centre, "voice-queues", {"queue": calls.queue(), "division": centre.division}, cases)


def test_prompts_and_their_audio(calls, centre):
    prompt = calls.prompt("Welcome!", seconds=1)
    path, wav = f"/voice-prompts/{prompt}/audio", tones.wav_of(tones.tone(Tone.MUSIC))
    cases = [({"text": "welcome"}, "/text", "already used by the prompt")]
    assert_refused(centre, "voice-prompts", {"division": centre.division}, cases)

    for content, status, reason in [
        (b"Welcome!", 415, "Send WAV"),
        (wav[:30], 400, "no audio that can be read"),
        (tones.wav_of(tones.tone(None, 601)), 413, "longer than 10 minutes"),
    ]:
        assert reason in refused(centre.admin.request("PUT", path, content=content), status)["detail"]

    assert tones.tones_in(tones.samples_of(centre.admin.request("GET", path).content)) == {Tone.PROMPT}
    refused(centre.admin.request("PUT", "/voice-prompts/missing/audio", content=wav), 404)
    refused(centre.admin.request("GET", f"/voice-prompts/{centre.id('Bad')}/audio"), 404)
