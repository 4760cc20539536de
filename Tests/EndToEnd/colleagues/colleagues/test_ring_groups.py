"""Ring groups: the order of their phones, and where an unanswered call goes."""

import pytest

from support.api import pointers, refused
from support.colleagues import BRIEF, new_extension, wait_together
from support.telephony.tones import Tone
from support.waiting import until

pytestmark = pytest.mark.voice


@pytest.fixture
def ann(colleagues):
    return colleagues.user("Ann", Tone.AGENT)


@pytest.fixture
def bob(colleagues):
    return colleagues.user("Bob")


def test_all_phones_ring_together_and_the_first_to_answer_gets_the_call(calls, colleagues, ann, bob):
    call = calls.call(colleagues.ring_group(ann, bob, order="together"))
    assert ann.phone.wait_ringing() == bob.phone.wait_ringing() == call.caller

    bob.phone.answer()

    assert ann.phone.wait_ended() == 487
    wait_together(call, bob)
    assert ann.api.get("/phone")["calls"] == []


def test_phones_ring_in_order_without_those_who_cannot_answer(calls, colleagues, ann, bob):
    absent, undisturbed = colleagues.user("Cleo", None), colleagues.user("Dan", calls={"doNotDisturb": True})
    call = calls.call(colleagues.ring_group(absent, bob, undisturbed, ann, order="inOrder"))
    bob.phone.wait_ringing()
    assert ann.phone.history() == []

    bob.phone.reject()

    ann.phone.answer()
    wait_together(call, ann)
    assert undisturbed.phone.history() == []


def test_a_random_order_rings_each_phone_once_and_varies(calls, colleagues, ann, bob):
    number, firsts = colleagues.ring_group(ann, bob, order="random"), set()

    def were_both_first():
        call = calls.call(number)
        [first] = until(lambda: [each for each in (ann, bob) if each.phone.is_ringing()], "a ringing phone")
        first.phone.reject()
        (bob if first is ann else ann).phone.reject()
        assert call.wait_ended() == 486
        firsts.add(first.id)
        return len(firsts) == 2

    until(were_both_first, "each phone to ring first")
    assert ann.phone.history() == bob.phone.history()


def test_a_member_who_calls_the_group_rings_only_the_others(colleagues, ann, bob):
    number = colleagues.ring_group(ann, bob)

    ann.phone.dial(number)

    bob.phone.answer()
    wait_together(ann, bob)
    assert ann.phone.history() == [number]


def test_an_unanswered_call_overflows_to_a_queue(calls, centre, colleagues, bob):
    queue = calls.queue()
    agent, hotline = calls.agent("Ann", queue), calls.number(queue=queue)

    call = calls.call(colleagues.ring_group(bob, ringSeconds=BRIEF, overflow=hotline))

    conversation = agent.answer()
    wait_together(call, agent)
    assert (bob.phone.history(), bob.phone.wait_ended()) == ([call.caller], 487)
    assert centre.conversation(conversation)["customer"]["phone"] == call.caller


def test_groups_that_overflow_to_each_other_end_in_the_first_ones_voicemail(calls, colleagues, ann, bob):
    first = new_extension()
    second = colleagues.ring_group(bob, ann, name="Second", overflow=first, voicemailUser=bob.id)
    call = calls.call(colleagues.ring_group(ann, name="First", number=first, overflow=second, voicemailUser=ann.id))

    ann.phone.reject()
    bob.phone.reject()

    colleagues.leave_message(call)
    assert ann.recordings(1)[0]["number"] == call.caller
    assert ann.phone.history() == bob.phone.history() == [call.caller]
    assert bob.recordings(0) == []


def test_a_bad_group_is_refused_and_one_with_a_number_is_not_deleted(centre, colleagues):
    bob = colleagues.user("Bob", None)
    colleagues.ring_group(bob)
    path, group = f"/ring-groups/{centre.id('Accounts')}", {"name": "Accounts", "members": [bob.id]}

    for change, pointer in [
        ({"members": []}, "/members"),
        ({"members": [bob.id, "missing"]}, "/members/1"),
        ({"overflow": "the hotline"}, "/overflow"),
        ({"voicemailUser": "missing"}, "/voicemailUser"),
        ({"ringSeconds": 1}, "/ringSeconds"),
    ]:
        assert pointers(centre.admin.request("PUT", path, group | change)) == [pointer]
    refused(centre.admin.request("DELETE", path), 409)
