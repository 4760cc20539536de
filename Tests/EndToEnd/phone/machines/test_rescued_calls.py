"""Calls that continue after their Asterisk is killed and started again."""

from support.call_languages import MENU, NEXT_IN_QUEUE, language_menu, spoken_by, voices_of
from support.flow_runs import step
from support.interruptions import wait_no_calls
from support.ivr import PATIENT
from support.payments import ASK_NUMBER, PAID, card_keys, payment_line
from support.rescues import crash_asterisk, expect_talk, outside_phone, wait_outcomes
from support.telephony.tones import Tone
from support.voice_proxies import proxied_cluster

stack = proxied_cluster(1)


def test_a_call_is_rescued_twice_and_behaves_like_any_other(stack, centre, calls, queue, number):
    caller, ann = outside_phone(calls), calls.agent("Ann", queue)
    caller.dial(number)
    conversation = ann.answer()
    expect_talk(caller, ann.phone)

    crash_asterisk(stack)

    wait_outcomes(centre, conversation, "rescued")
    expect_talk(caller, ann.phone)
    # The translation needs no memory, and the applications find the dialogs in the call's file.
    stack.machines[0].kill("kamailio")
    stack.repair()
    caller.hold()
    ann.phone.wait_hears(set())
    caller.resume()
    expect_talk(caller, ann.phone)
    ann.phone.hold()
    ann.wait_for("state", "held")
    ann.phone.resume()
    expect_talk(caller, ann.phone)
    origins = caller.edge.origins()
    assert [int(origin[2]) - int(origins[0][2]) for origin in origins] == [0, 1, 2, 3]
    stack.machines[0].kill("apps")
    stack.repair()

    crash_asterisk(stack)

    wait_outcomes(centre, conversation, "rescued", "rescued")
    expect_talk(caller, ann.phone)
    *earlier, last = caller.edge.origins()
    assert int(last[2]) > int(earlier[-1][2]) and len({(*one[:2], *one[3:]) for one in [*earlier, last]}) == 1
    caller.hang_up()
    ann.phone.wait_ended()
    wait_no_calls(centre)
    assert (len(caller.history()), len(ann.phone.history())) == (1, 1)


def test_a_card_entry_starts_again_and_takes_keys(stack, centre, calls, ivr, stripe):
    calls.carrier = calls.trunk(rescuesCalls=True, isPrivate=True)
    caller = ivr.call(payment_line(ivr, stripe.application(timeoutSeconds=30))).expect(ASK_NUMBER)
    caller.press(card_keys()[:6])

    crash_asterisk(stack)

    wait_outcomes(centre, caller.id, "rescued")
    caller.expect(ASK_NUMBER).press(card_keys()).expect(PAID)
    assert ([payment["state"] for payment in caller.payments()], len(stripe.charges)) == (["paid"], 1)
    # SIPp sends its BYE to the contact that it got first.
    caller.call.hang_up()
    wait_no_calls(centre)


def test_the_chosen_language_stays(stack, centre, calls, ivr):
    calls.carrier = calls.trunk(rescuesCalls=True)
    voices_of(ivr, "en", "de")
    ask = step("ask", "ask", text="Ihre Nummer?", answer="digits", saveAs="account", invalid="help", **PATIENT)
    transfer = step("help", "transfer", queue=calls.queue("help", calls={"announcesPosition": True}))
    caller = ivr.call(ivr.line(language_menu(), ask, transfer)).expect(*MENU).press("2").expect("Ihre Nummer?")

    crash_asterisk(stack)

    wait_outcomes(centre, caller.id, "rescued")
    caller.expect("Ihre Nummer?").press("12#").expect(NEXT_IN_QUEUE)
    assert spoken_by(ivr, "en") == set(MENU[:2])
    caller.call.hang_up()
    wait_no_calls(centre)


def test_a_consult_a_conference_an_outgoing_call_and_an_emergency_call_continue(stack, centre, calls, queue, number):
    carrier = calls.carrier = calls.trunk(rescuesCalls=True, tone=Tone.OUTSIDE)
    calls.route(carrier)
    ann = calls.agent("Ann", queue)
    bob = calls.desk_phone(centre.agent("Bob"), Tone.COLLEAGUE)
    sue = calls.desk_phone(centre.agent("Sue"), Tone.SUPERVISOR)
    location = {"numbers": ["112"], "trunks": [carrier.trunk], "callerId": number, "users": [sue.id]}
    centre.create("emergency-locations", "Berlin", address="Markt 1", alertedUsers=[ann.id], **location)
    call, conversation = calls.connect(number, ann, tone=Tone.CALLER)
    ann.command("consult", number=calls.outside_number())
    guest = carrier.wait_call()
    expect_talk(ann.phone, guest)
    crash_asterisk(stack)
    wait_outcomes(centre, conversation, "rescued")
    expect_talk(ann.phone, guest)
    ann.command("conference")
    bob.phone.dial(calls.outside_number())
    called = carrier.wait_call()
    sue.phone.dial("112")
    emergency = carrier.wait_call()
    groups = [(call, ann.phone, guest), (bob.phone, called), (sue.phone, emergency)]
    for group in groups:
        expect_talk(*group)

    crash_asterisk(stack)

    wait_outcomes(centre, conversation, "rescued", "rescued")
    for group in groups:
        expect_talk(*group)
    assert len(carrier.received) == 3
    for party in (call, bob.phone, emergency):
        party.hang_up()
    for party in (ann.phone, guest, called, sue.phone):
        party.wait_ended()
    wait_no_calls(centre)
