"""Consults and transfers by and to business users. None of them may lose the caller."""

import pytest

from support.api import pointers, refused
from support.colleagues import BRIEF, wait_together
from support.telephony.tones import Tone
from support.waiting import until, until_equal

pytestmark = pytest.mark.voice


@pytest.fixture
def ann(colleagues):
    return colleagues.user("Ann", Tone.AGENT)


@pytest.fixture
def bob(colleagues):
    return colleagues.user("Bob")


@pytest.fixture
def consulted(colleagues, ann, bob):
    """The call of a caller who waits while Ann talks with Bob."""
    call = colleagues.connect(ann)
    ann.command("consult", number=bob.extension)
    assert bob.phone.wait_ringing() == ann.number
    bob.phone.answer()
    wait_together(ann, bob)
    call.wait_hears(set())
    call.wait_audio()
    return call


@pytest.fixture(params=["received", "placed"])
def either_call(request, calls, colleagues, ann):
    """Ann's call with an outside party, and that party's number."""
    if request.param == "received":
        call = colleagues.connect(ann)
        return call, call.caller
    calls.route(calls.carrier)
    ann.phone.dial(calls.outside_number())
    wait_together(call := calls.carrier.wait_call(), ann)
    return call, call.called


def test_a_completed_consult_hands_the_caller_over(consulted, ann, bob):
    assert Tone.COLLEAGUE not in consulted.heard_tones()

    ann.command("completeTransfer")

    ann.phone.wait_ended()
    wait_together(consulted, bob)
    bob.wait_for("number", consulted.caller)


def test_a_cancelled_consult_returns_to_the_caller(consulted, ann, bob):
    ann.command("dropGuest")

    bob.phone.wait_ended()
    wait_together(consulted, ann)


@pytest.mark.parametrize("leaver", ["caller", "ann", "bob"])
def test_the_other_two_talk_when_one_hangs_up_during_a_consult(consulted, ann, bob, leaver):
    parties = {"caller": consulted, "ann": ann, "bob": bob}
    party = parties.pop(leaver)

    (party if leaver == "caller" else party.phone).hang_up()

    wait_together(*parties.values())


def test_a_conference_outlasts_the_user_who_began_it(consulted, ann, bob):
    ann.command("conference")
    wait_together(consulted, ann, bob)

    ann.phone.hang_up()

    wait_together(consulted, bob)
    consulted.hang_up()
    bob.phone.wait_ended()


def test_a_transfer_completes_when_the_colleague_answers(colleagues, ann, bob):
    call = colleagues.connect(ann)

    ann.command("transfer", number=bob.extension)

    assert bob.phone.wait_ringing() == call.caller
    bob.phone.answer()
    ann.phone.wait_ended()
    wait_together(call, bob)


def test_a_party_whose_user_hangs_up_before_the_colleague_answers_reaches_the_colleague(either_call, ann, bob):
    call, _ = either_call
    ann.command("consult", number=bob.extension)
    bob.phone.wait_ringing()

    ann.phone.hang_up()
    until_equal(lambda: ann.api.get("/phone")["calls"], [])

    bob.phone.answer()
    wait_together(call, bob)


def test_a_caller_whose_user_has_hung_up_reaches_the_voicemail_of_a_colleague_who_does_not_answer(colleagues, ann, bob):
    call = colleagues.connect(ann)
    ann.command("transfer", number=bob.extension)
    bob.phone.wait_ringing()
    ann.phone.hang_up()
    until_equal(lambda: ann.api.get("/phone")["calls"], [])

    bob.phone.reject()

    colleagues.leave_message(call)
    assert bob.recordings(1)[0]["number"] == call.caller


@pytest.mark.parametrize(("action", "answers"), [("consult", True), ("transfer", False)])
def test_an_agent_who_hangs_up_while_a_colleague_rings_hands_the_caller_over(calls, colleagues, bob, action, answers):
    queue = calls.queue()
    ann = calls.agent("Ann", queue)
    call, conversation = calls.connect(calls.number(queue=queue), ann)
    ann.command(action, number=bob.extension)
    bob.phone.wait_ringing()

    ann.phone.hang_up()

    calls.centre.wait_for_state(conversation, "ended")
    if answers:
        bob.phone.answer()
        wait_together(call, bob)
    else:
        bob.phone.reject()
        colleagues.wait_greeted(call)


def test_a_user_transfers_the_other_party_to_a_queue(calls, centre, either_call, ann):
    (call, number), queue = either_call, calls.queue()
    agent = calls.agent("Cleo", queue, tone=Tone.PHONE)

    ann.command("transfer", number=calls.number(queue=queue))

    ann.phone.wait_ended()
    conversation = centre.conversation(agent.answer())
    wait_together(call, agent)
    assert (conversation["queue"], conversation["customer"]["phone"]) == (queue, number)


@pytest.mark.parametrize("by", ["agent", "businessUser"])
def test_a_transfer_to_a_colleague_who_cannot_answer_returns_the_caller(calls, colleagues, bob, by):
    if by == "agent":
        queue = calls.queue()
        ann = calls.agent("Ann", queue)
        call, _ = calls.connect(calls.number(queue=queue), ann)
    else:
        ann = colleagues.user("Ann", Tone.AGENT)
        call = colleagues.connect(ann)

    def expect_return(notice):
        until(lambda: notice in ann.api.get("/phone").get("notice", {}).get("text", ""), f"the notice '{notice}'")
        wait_together(call, ann)

    ann.command("transfer", number=bob.extension)
    bob.phone.reject()
    expect_return("busy")

    bob.handle_calls(ringSeconds=BRIEF)
    ann.command("transfer", number=bob.extension)
    expect_return("Nobody answered")

    bob.handle_calls(doNotDisturb=True)
    ann.command("transfer", number=bob.extension)
    expect_return("busy")

    ann.command("transfer", number=colleagues.user("Cleo", None).extension)
    expect_return("could not be connected")
    assert (len(bob.phone.history()), bob.recordings(0)) == (2, [])


def test_a_command_that_does_not_apply_is_refused(calls, consulted, ann, bob):
    def send(user, action, **fields):
        return user.api.request("POST", f"/phone/calls/{user.call()['id']}/commands", {"action": action, **fields})

    for number in (bob.extension, ann.number, calls.outside_number(), "nobody"):
        assert pointers(send(ann, "consult", number=number)) == ["/number"]
    refused(send(ann, "transfer", number=calls.number(queue=calls.queue())), 409)
    refused(send(ann, "pauseRecording"), 403)
    for action in ("dropGuest", "conference", "completeTransfer", "hold"):
        refused(send(bob, action), 409)
    wait_together(ann, bob)
