"""Voice machines that cannot reach each other or the cluster, but still reach PostgreSQL and the carrier."""

import contextlib
import time

import pytest

from support.api import Api
from support.feed import refusing
from support.interruptions import APOLOGY, call_to, wait_no_calls, wait_outcome
from support.ivr import PhoneCaller
from support.machine_calls import agent_on_all_machines, wait_configured
from support.payments import ASK_NUMBER, PAID, WAS_DECLINED, card_keys, payment_line
from support.providers.stripe import DECLINED, MASTERCARD
from support.relay import Relay
from support.telephony.carrier import RING
from support.telephony.tones import Tone
from support.voice_machines import VoiceCluster, voice_cluster
from support.waiting import until, until_equal


class RelayedCluster(VoiceCluster):
    """Requests to each machine pass its `peer_link`, and its requests to the cluster pass its `cluster_link`."""

    def __init__(self, machines):
        super().__init__(machines)
        self._links = contextlib.ExitStack()

    def __exit__(self, *_):
        with self._links:
            super().__exit__()

    def new_machine(self, number):
        machine = super().new_machine(number)
        machine.peer_link = self._links.enter_context(Relay(machine.instance.port))
        machine.cluster_link = self._links.enter_context(Relay(self.port + 1))
        machine.voice["machine"]["url"] = machine.peer_link.url
        machine.instance.settings["cluster"] = {"nodes": [machine.cluster_link.url]}
        return machine

    def separate(self):
        for machine in self.machines:
            machine.peer_link.cut()

    def repair(self):
        for machine in self.machines:
            machine.peer_link.restore()
            machine.cluster_link.restore()
        super().repair()


stack = voice_cluster(2, RelayedCluster)


@pytest.fixture
def callback(calls, centre, dialer):
    """Returns an agent, and the id and number of a callback that is offered to her."""
    dialer.response = RING
    ann, [number] = agent_on_all_machines(calls, "Ann", dialer.queue), dialer.numbers(1)
    return ann, centre.integration.post("/callbacks", {"queue": dialer.queue, "number": number})["id"], number


def test_machines_that_are_cut_off_from_each_other_dial_a_callback_once(stack, centre, dialer, callback):
    ann, id, number = callback
    stack.separate()
    for machine in stack.machines:
        until_equal(lambda asked=machine: sorted(one["state"] for one in stack.listed(asked).values()), ["down", "up"])

    ann.accept_callback()

    call = dialer.call_to(number)
    for machine in stack.machines:
        assert ann.user.sign_in(machine.url).request("POST", "/phone/calls", {"conversation": id}).status_code == 409
    stack.repair()
    dialer.talk(call.answer())
    centre.wait_for_state(id, "ended")
    assert dialer.dialled() == [number]


def test_machines_that_reach_each_other_dial_a_callback_without_the_database(stack, centre, dialer, callback):
    ann, id, number = callback

    with refusing(stack, "INSERT ON callback_claims", "true"):
        ann.accept_callback()
        dialer.talk(dialer.call_to(number).answer())

    centre.wait_for_state(id, "ended")
    assert dialer.dialled() == [number]


@pytest.mark.parametrize("was_declined", [False, True])
def test_a_woken_machine_that_knows_nothing_of_the_takeover_charges_no_card(stack, calls, ivr, stripe, was_declined):
    woken, carrier = stack.machines[0], calls.carrier
    calls.route(carrier)
    carrier.tone = None
    number = payment_line(ivr, stripe.application(timeoutSeconds=30))
    wait_configured(calls)
    first = ivr.call(number).expect(ASK_NUMBER)
    if was_declined:
        first.press(card_keys(DECLINED)).expect(WAS_DECLINED, ASK_NUMBER)
    until_equal(lambda: stack.listed(stack.machines[1])[woken.name]["calls"], 1)
    logged = len(woken.log("apps").read_text())

    stack.separate()
    woken.freeze()
    back = PhoneCaller(ivr, call_to(carrier, first.call.caller)).expect(APOLOGY)
    back.expect(ASK_NUMBER).press(card_keys()).expect(PAID)
    woken.cluster_link.cut()
    woken.wake()
    # The same card would be stopped earlier, as a repetition.
    first.press(card_keys(MASTERCARD))

    refusal = "The payment was cancelled after a failure."
    until(lambda: refusal in woken.log("apps").read_text()[logged:] or stripe.charges[1:], "the old call's charge")
    assert len(stripe.charges) == 1
    stack.repair()
    first.call.wait_ended()
    assert [one["state"] for one in first.payments()] == ["declined" if was_declined else "abandoned", "paid"]
    back.call.hang_up()
    wait_no_calls(calls.centre)


def test_a_call_is_continued_although_the_winner_of_its_machines_lock_has_failed_too(stack, centre, calls, number):
    lost, survivor = stack.machines
    calls.route(calls.carrier)
    call = calls.call(number)
    conversation = calls.wait_queued(call)["id"]
    until_equal(lambda: stack.listed(survivor)[lost.name]["calls"], 1)
    third = Api(stack.node_urls["n1"], stack.token("integration", subject="apps:third"))
    claim = {"holder": "third", "seconds": 4}

    survivor.freeze("apps")
    lost.kill()
    until(lambda: third.post("/cluster/locks/m.v1/acquire", claim)["holder"] == "third", "the lock")
    survivor.wake()

    until_equal(lambda: [one["calls"] for one in stack.listed(survivor).values()], [0, 1])
    calls.carrier.server = survivor.sip_port
    calls.call(number, call.caller)
    wait_outcome(centre, conversation, "redialled")


def test_a_call_that_ended_during_a_partition_is_not_continued_when_its_machine_fails(stack, centre, calls, queue):
    lost, survivor = stack.machines
    ann = agent_on_all_machines(calls, "Ann", queue)
    direct = calls.number("Ann", user=ann.id)
    calls.route(calls.carrier)
    call = calls.call(direct)
    call.wait_hears({Tone.AGENT})
    until_equal(lambda: stack.listed(survivor)[lost.name]["calls"], 1)
    logged = len(survivor.log("apps").read_text())

    stack.separate()
    time.sleep(10)  # Tandem trusts younger copies.
    call.hang_up()
    until(lambda: centre.admin.get("/call-details", user=ann.id)["items"], "the call's detail")
    lost.kill()

    until(lambda: "takes over its calls" in survivor.log("apps").read_text()[logged:], "the takeover")
    time.sleep(3)  # It waits up to 2 s for PostgreSQL.
    assert stack.listed(survivor)[survivor.name]["calls"] == 0
