"""Callers without an agent on a voice machine that is lost: in a queue, a voicemail or a payment."""

from support.flow_runs import step
from support.interruptions import APOLOGY, call_to, wait_outcome
from support.ivr import PhoneCaller
from support.marker import stored_files
from support.payments import ASK_NUMBER, PAID, UNCONFIRMED, card_keys, payment_line
from support.providers.stripe import AMEX, MASTERCARD
from support.recordings import recordings
from support.telephony.tones import Tone
from support.voice_machines import voice_cluster
from support.waiting import until, until_equal

stack = voice_cluster(3)


def counts(stack):
    return [machine["calls"] for machine in stack.listed(stack.machines[1]).values()]


def holders(stack, conversation):
    """Returns the surviving machines that have a file of the conversation's call."""

    def has(machine):
        try:
            return any(conversation in file.read_text() for file in machine.folder.glob("calls/call-*"))
        except FileNotFoundError:
            return has(machine)

    return [machine for machine in stack.machines[1:] if has(machine)]


def test_the_survivors_share_the_waiting_callers_and_one_who_calls_again_rejoins_anywhere(stack, centre, calls, number):
    calls.route(calls.carrier)
    calls.prompt(APOLOGY)
    waiting = [(one := calls.call(number), calls.wait_queued(one)) for _ in range(4)]
    until_equal(lambda: counts(stack), [4, 0, 0])

    stack.machines[0].kill()

    until_equal(lambda: counts(stack), [0, 2, 2])
    until_equal(lambda: [len(holders(stack, queued["id"])) for _, queued in waiting], [1] * 4)
    call, queued = waiting[1]
    [other] = set(stack.machines[1:]) - set(holders(stack, queued["id"]))
    calls.carrier.server = other.sip_port
    again = calls.call(number, call.caller)
    again.wait_heard(Tone.PROMPT)
    wait_outcome(centre, queued["id"], "redialled")
    until_equal(lambda: holders(stack, queued["id"]), [other])
    stack.repair()
    until_equal(lambda: sorted(counts(stack)), [0, 1, 3])
    assert [centre.conversation(one["id"])["position"] for _, one in waiting] == [1, 2, 3, 4]
    assert (len(centre.integration.get("/conversations")["items"]), calls.carrier.received) == (4, [])
    again.hang_up()
    until_equal(lambda: centre.conversation(queued["id"]).get("endReason"), "abandoned")
    for _, one in waiting[:1] + waiting[2:]:
        centre.integration.post(f"/conversations/{one['id']}/abandon")
        wait_outcome(centre, one["id"], "cancelled")
    until_equal(lambda: counts(stack), [0, 0, 0])


def test_a_voicemail_is_kept_as_far_as_it_was_stored(stack, centre, calls, ivr):
    lost = stack.machines[0]
    number = ivr.line(step("message", "voicemail", queue=ivr.queue, failure="end"), step("end", "end"))
    caller = ivr.call(number, tone=Tone.CALLER)
    conversation = caller.id
    [track] = until(lambda: list(lost.folder.glob("spool/recording/*.ulaw")), "the recording")
    until(lambda: stored_files(stack, track.name.removesuffix("in.ulaw")), "a piece")
    size = track.stat().st_size
    until(lambda: track.stat().st_size > size, "more audio")

    lost.kill()

    wait_outcome(centre, conversation, "voicemail")

    def callbacks():
        return [one for one in centre.integration.get("/conversations")["items"] if one["mediaType"] == "callback"]

    [callback] = until(callbacks, "the callback")
    [message] = recordings(centre.admin, callback["id"], 1)
    assert (message.details["isInterrupted"], message.tones()) == (True, [{Tone.CALLER}])
    written = track.stat().st_size
    stack.repair()
    until_equal(lambda: len(recordings(centre.admin, callback["id"], 1)[0].tracks[0]), written)


def test_only_the_lost_machines_payments_are_closed_and_no_card_is_charged_twice(stack, calls, ivr, stripe):
    carrier = calls.carrier
    calls.route(carrier)
    carrier.tone = None
    number = payment_line(ivr, stripe.application(timeoutSeconds=30))
    entering, charged = (ivr.call(number).expect(ASK_NUMBER) for _ in range(2))
    carrier.server = stack.machines[1].sip_port
    elsewhere = ivr.call(number).expect(ASK_NUMBER)
    stripe.faults = ["lost"]
    charged.press(card_keys())
    until(lambda: stripe.charges, "the charge")

    stack.machines[0].kill()

    def states():
        return [[payment["state"] for payment in caller.payments()] for caller in (entering, charged)]

    until(lambda: states()[0][0] == "abandoned" and states()[1] == ["unknown"], "the payments to be closed")
    assert "abandoned" not in [payment["state"] for payment in elsewhere.payments()]
    # The card whose outcome is unknown would be refused.
    elsewhere.press(card_keys(MASTERCARD)).expect(PAID)
    again = PhoneCaller(ivr, call_to(carrier, entering.call.caller)).expect(APOLOGY)
    again.expect(ASK_NUMBER).press(card_keys(AMEX, code="0737")).expect(PAID)
    back = PhoneCaller(ivr, call_to(carrier, charged.call.caller)).expect(APOLOGY, UNCONFIRMED)
    assert charged.queued("Support")["paymentResult"] == "unknown"
    assert (states(), len(stripe.charges)) == ([["abandoned", "paid"], ["unknown"]], 3)
    assert ASK_NUMBER not in back.heard()
