"""Calls that outlive their Asterisk, on a `proxied_cluster`."""

from support.interruptions import interruptions
from support.telephony.edge import PASSWORD, Edge
from support.telephony.phone import Phone
from support.telephony.tones import Tone, wait_all_hear
from support.waiting import until, until_equal


def carrying(stack):
    """Waits until exactly one running machine has calls, and returns it."""

    def find():
        listed = stack.listed(next(machine for machine in stack.machines if "apps" in machine.programs))
        busy = [machine for machine in stack.machines if listed.get(machine.name, {}).get("calls")]
        return len(busy) == 1 and "asterisk" in busy[0].programs and busy[0]

    return until(find, "one machine to carry the calls")


def crash_asterisk(stack):
    """Kills the Asterisk that has the calls, and starts it again, as systemd does."""
    machine = carrying(stack)
    machine.kill("asterisk")
    machine.start("asterisk")


def dispatch_to(stack, machine):
    """Makes new calls go to this machine. A drained one still takes over the calls of a failed one."""
    for other in stack.machines:
        stack.drain(other.name, other is not machine)
    expected = [other is machine for other in stack.machines]
    for asked in stack.machines:
        until_equal(lambda asked=asked: [one["state"] == "up" for one in stack.listed(asked).values()], expected)


def outside_phone(calls, policy="accept", **fields):
    """Returns a phone behind a carrier's proxy, which is its `edge`. By default its trunk rescues calls."""
    fields = {"rescuesCalls": True, "username": calls.centre.id("edge"), "password": PASSWORD} | fields
    edge = calls.trunk_to(Edge(calls.stack.sip_port, policy), "Edge", **fields)
    phone = calls.enter(Phone(edge.phone_port, calls.outside_number(), PASSWORD, tone=Tone.CALLER))
    phone.edge = edge
    return phone


def expect_talk(*parties):
    """Waits until each party hears exactly the others."""
    wait_all_hear(*((party, {other.tone for other in parties if other is not party}) for party in parties))


def answer_again(phone):
    """Waits until Tandem has hung up the phone's silent call and calls it again, and answers."""
    until_equal(lambda: (phone.is_ringing(), phone.open_calls()), (True, 1))
    phone.answer()


def wait_outcomes(centre, conversation, *outcomes):
    until_equal(lambda: [one.get("outcome") for one in interruptions(centre, conversation)], list(outcomes))
