"""Transfers, consults, conferences and listening supervisors."""

import pytest
from playwright.sync_api import expect

from support.browser import assert_accessible
from support.phone_page import PhonePage
from support.telephony.tones import Tone
from support.waiting import until_equal

pytestmark = pytest.mark.voice


def test_an_outside_number_is_consulted_joined_and_given_the_call(calls, centre, number, ann, outside):
    call, conversation = ann.take_call(calls, number)
    expert = calls.outside_number()

    ann.call_in("Consult", expert)
    guest = outside.wait_call()
    ann.expect_talk(guest, Tone.OUTSIDE)
    assert Tone.AGENT not in call.hears()
    ann.act("Swap to customer")
    ann.expect_talk(call)
    ann.act(f"Swap to {expert}")
    ann.expect_talk(guest, Tone.OUTSIDE)
    ann.act("Conference")
    call.wait_hears({Tone.AGENT, Tone.OUTSIDE})
    ann.act("Complete transfer")

    call.wait_hears({Tone.OUTSIDE})
    expect(ann.call).to_have_count(0)
    assert centre.conversation(conversation)["transferredTo"] == expert


def test_a_refused_or_busy_transfer_leaves_the_caller_with_the_agent(calls, number, ann):
    calls.route(calls.trunk("Outside", response=486))
    call, _ = ann.take_call(calls, number)

    ann.call_in("Transfer", "+1 900 555 0100")
    expect(ann.page.get_by_role("dialog").get_by_role("alert")).to_contain_text("cannot be called")
    ann.page.keyboard.press("Escape")
    ann.call_in("Transfer", calls.outside_number())

    expect(ann.toasts).to_contain_text("The number is busy.")
    ann.expect_talk(call)


def test_a_consulted_agent_joins_a_conference_and_is_removed(calls, queue, number, ann):
    call, _ = ann.take_call(calls, number)
    bob = calls.agent("Bob", queue, tone=Tone.COLLEAGUE)

    ann.hand_over("Consult", "Bob")
    bob.answer()
    ann.expect_talk(bob.phone, Tone.COLLEAGUE)
    ann.act("Conference")
    call.wait_hears({Tone.AGENT, Tone.COLLEAGUE})
    ann.audio.wait_hears({Tone.CALLER, Tone.COLLEAGUE})
    ann.act("Remove Bob")

    bob.phone.wait_ended()
    ann.expect_talk(call)


def test_a_supervisor_monitors_coaches_and_barges_in(calls, centre, people, queue, number):
    """The supervisor's browser plays `Tone.AGENT`, and the agent's desk phone `Tone.COLLEAGUE`."""
    bob = calls.agent("Bob", queue, tone=Tone.COLLEAGUE)
    call, conversation = calls.connect(number, bob)
    user = centre.agent("Sue", roles=["supervisor", "agent"])
    sue = PhonePage(people, user, f"/live/connected?conversation={conversation}")
    listening = sue.page.get_by_role("region", name="Listen to the call")
    expect(listening.get_by_role("button", name="Monitor")).to_be_disabled()
    listening.get_by_role("button", name="Turn on").click()

    def choose(mode):
        listening.get_by_role("button", name=mode).click()
        expect(listening.get_by_role("button", pressed=True)).to_have_text(mode)

    start = call.mark()
    choose("Monitor")
    sue.audio.wait_hears({Tone.CALLER, Tone.COLLEAGUE})
    assert bob.phone.hears() == {Tone.CALLER}
    assert_accessible(sue.page)
    choose("Coach")
    bob.phone.wait_hears({Tone.CALLER, Tone.AGENT})
    choose("Monitor")
    bob.phone.wait_hears({Tone.CALLER})
    assert call.heard_tones(start) == {Tone.COLLEAGUE}
    choose("Barge in")
    call.wait_hears({Tone.COLLEAGUE, Tone.AGENT})
    listening.get_by_role("button", name="Stop").click()

    call.wait_hears({Tone.COLLEAGUE})
    expect(sue.call).to_have_count(0)


def test_a_supervisor_who_is_no_agent_listens_from_another_page(calls, centre, people, queue, number):
    call, conversation = calls.connect(number, calls.agent("Bob", queue, tone=Tone.COLLEAGUE))
    sue = PhonePage(people, centre.user("Sue", ["supervisor"]), f"/live/connected?conversation={conversation}")
    sue.turn_on().page.get_by_role("button", name="Monitor").click()
    sue.expect_call("Listening")

    sue.page.get_by_role("link", name="Reports").click()
    sue.audio.wait_hears({Tone.CALLER, Tone.COLLEAGUE})
    sue.control("Stop listening")

    until_equal(lambda: centre.conversation(conversation).get("participants") or [], [])
    assert call.hears() == {Tone.COLLEAGUE}
