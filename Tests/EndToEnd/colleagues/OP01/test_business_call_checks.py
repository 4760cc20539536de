"""OP01, business communications: calls to, between and with business users."""

from collections import Counter
from datetime import datetime

import pytest

from support.api import refused
from support.colleagues import BRIEF, forwards, wait_together
from support.providers.mail import Mail, text_of
from support.recordings import unstored_files
from support.report_api import figures
from support.telephony.carrier import RING
from support.telephony.tones import Tone
from support.waiting import until, until_equal

pytestmark = pytest.mark.voice


@pytest.mark.main_path
def test_OP01_check_1_a_call_to_a_direct_number_has_audio_both_ways(calls, colleagues):
    bob = colleagues.user("Bob")

    call = calls.call(bob.number)

    assert bob.phone.wait_ringing() == call.caller
    assert call.wait_ringing().status is None
    bob.phone.answer().wait_hears({Tone.CALLER})
    call.wait_hears({Tone.COLLEAGUE})
    call.hang_up()
    bob.phone.wait_ended()


def test_OP01_check_2_an_unanswered_call_rings_the_forward_number_and_then_reaches_voicemail(calls, colleagues):
    outside, mobile = colleagues.outside(RING), calls.outside_number()
    bob = colleagues.user("Bob")
    bob.handle_calls(ringSeconds=BRIEF, **forwards("unanswered", mobile, seconds=BRIEF))

    call = calls.call(bob.number)

    forwarded = outside.wait_call()
    assert (bob.phone.history(), bob.phone.wait_ended()) == ([call.caller], 487)
    assert (forwarded.called, forwarded.wait_ended()) == (mobile, 487)
    colleagues.leave_message(call)
    [message] = bob.recordings(1)
    assert (message["kind"], message["number"]) == ("voicemail", call.caller)


def test_OP01_check_3_a_voicemail_is_announced_and_playable(calls, centre, colleagues, ivr):
    ivr.speech.meanings[Tone.CALLER] = "Please call me about the invoice."
    bob = colleagues.user("Bob", None, email=centre.email("bob"))
    with Mail(centre) as mail:
        colleagues.voicemail_policy(provider=ivr.provider, mailbox=mail.connect(centre.queue("Mail")).id)
        call = calls.call(bob.number)

        colleagues.leave_message(call)

        [sent] = mail.expect(1)
    assert (sent.envelope.rcpt_tos, sent["Subject"]) == ([centre.email("bob")], f"Voicemail from {call.caller}")
    assert "Please call me about the invoice." in text_of(sent) and f"{centre.url}/calls/voicemail" in text_of(sent)
    [alert] = bob.api.get("/alerts")["items"]
    [detail] = until(lambda: bob.api.get("/phone/history")["items"], "the call's detail")
    assert (alert["title"], detail["result"]) == ("New voicemail", "voicemail")
    delay = datetime.fromisoformat(alert["raisedAt"]) - datetime.fromisoformat(detail["endedAt"])
    assert delay.total_seconds() <= 10
    [message] = bob.recordings(1)
    assert (message["transcript"], message["isHeard"]) == ("Please call me about the invoice.", False)
    assert bob.play(message) == {Tone.CALLER}


def test_OP01_check_5_caller_agent_and_expert_speak_before_the_agent_leaves(calls, centre, colleagues):
    queue = calls.queue()
    ann, bob = calls.agent("Ann", queue), colleagues.user("Bob", expertise=["Tax"])
    call, conversation = calls.connect(calls.number(queue=queue), ann)
    [expert] = ann.api.get("/directory", q=f"tax {bob.extension}")["items"]

    ann.command("consult", number=expert["number"])
    bob.phone.answer()
    wait_together(ann, bob)
    assert Tone.COLLEAGUE not in call.heard_tones()
    ann.command("conference")

    wait_together(call, ann, bob)
    ann.command("completeTransfer")
    ann.phone.wait_ended()
    wait_together(call, bob)
    centre.wait_for_state(conversation, "ended")


def test_OP01_check_6_presence_shows_an_expert_on_a_call(centre, colleagues):
    ann, bob = centre.agent("Ann"), colleagues.user("Bob")

    def presence():
        return colleagues.entry(bob, ann)["presence"]

    until_equal(presence, "available")
    call = colleagues.connect(bob)
    until_equal(presence, "onCall")
    call.hang_up()
    until_equal(presence, "available")


def test_OP01_check_8_all_three_in_a_conference_hear_each_other(colleagues):
    ann, bob = colleagues.user("Ann", Tone.AGENT), colleagues.user("Bob", auto_answer=True)
    cleo = colleagues.user("Cleo", Tone.PHONE, auto_answer=True)
    ann.phone.dial(bob.extension)
    ann.wait_for("state", "connected")

    ann.command("consult", number=cleo.extension)
    until(lambda: ann.call()["guest"]["isAnswered"], "Cleo to answer")
    ann.command("conference")

    wait_together(ann, bob, cleo)
    assert [party["name"] for party in bob.call()["parties"]] == ["Ann", "Cleo"]


def test_OP01_check_9_recording_on_demand_is_refused_without_permission(stack, colleagues):
    bob = colleagues.user("Bob")
    call = colleagues.connect(bob)

    response = bob.api.request("POST", f"/phone/calls/{bob.call()['id']}/commands", {"action": "startRecording"})

    assert "phone.record" in refused(response, 403)["detail"]
    call.wait_hears({Tone.COLLEAGUE})
    assert (bob.call()["recording"], unstored_files(stack), bob.recordings(0)) == ("off", [], [])


def test_OP01_check_10_the_call_detail_report_equals_the_list_of_calls(calls, centre, other_centre, colleagues):
    outside, supplier, queue = colleagues.outside(), calls.outside_number(), calls.queue()
    ann, bob = calls.agent("Ann", queue), colleagues.user("Bob")
    hotline, extension, sue = calls.number(queue=queue), calls.extension(ann), centre.user("Sue", ["supervisor"]).api
    made = []

    def end(party, *expected):
        party.hang_up()
        made.insert(0, expected)
        until_equal(lambda: len(sue.get("/call-details")["items"]), len(made))

    call = colleagues.connect(bob)
    end(call, "inbound", call.caller, bob.number, "answered", bob.id)
    call, _ = calls.connect(hotline, ann)
    end(call, "inbound", call.caller, hotline, "answered", ann.id)
    ann.phone.wait_ended()
    ann.phone.dial(bob.extension)
    bob.phone.answer().wait_hears({Tone.AGENT})
    end(bob.phone, "internal", extension, bob.extension, "answered", bob.id)
    bob.phone.dial(supplier).wait_hears({Tone.OUTSIDE})
    end(outside.wait_call(), "outbound", bob.extension, supplier, "answered", None)
    bob.phone.wait_ended()
    call = calls.call(bob.number)
    bob.phone.wait_ringing()
    end(call, "inbound", call.caller, bob.number, "missed", None)

    listed = sue.get("/call-details")["items"]
    fields = ("type", "origin", "destination", "result", "answeredBy")
    assert [tuple(map(each.get, fields)) for each in listed] == made
    assert [each["trunkSeconds"] > 0 for each in listed] == [False, True, False, True, True]
    for dimension, field in [("callType", "type"), ("callResult", "result")]:
        assert figures(sue, "callDetails", "calls", groupBy=[dimension]) == Counter(each[field] for each in listed)
    [seconds] = figures(sue, "callDetails", "trunkSeconds", groupBy=["division"]).values()
    assert seconds == pytest.approx(sum(each["trunkSeconds"] for each in listed), abs=0.1)
    own = [{name: value for name, value in each.items() if name != "answeredNumber"} for each in listed]
    assert bob.api.get("/phone/history")["items"] == [each for each in own if each["destination"] != hotline]
    assert other_centre.user("Sam", ["supervisor"]).api.get("/call-details")["items"] == []
