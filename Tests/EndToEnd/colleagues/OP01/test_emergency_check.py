"""OP01, business communications: emergency calls."""

import pytest

from support.telephony.tones import Tone

pytestmark = pytest.mark.voice


def test_OP01_check_12_an_emergency_call_passes_restrictions_shows_its_location_and_alerts_staff(calls, centre):
    failing = calls.trunk("Failing", response=404)
    carrier = calls.trunk("Full", tone=Tone.OUTSIDE, maximumChannels=1, callsPerSecond=1)
    warden = centre.agent("Wes Warden")
    ann, bob = centre.agent("Ann Lee"), centre.agent("Bob Ray")
    numbers = {"Berlin": calls.outside_number(), "Hamburg": calls.outside_number()}
    common = {"numbers": ["112"], "trunks": [failing.trunk, carrier.trunk], "alertedUsers": [warden.id]}
    for name, people in [("Berlin", {"divisions": [centre.division]}), ("Hamburg", {"users": [bob.id]})]:
        centre.create("emergency-locations", name, address="Markt 1", callerId=numbers[name], **common | people)
    # No route allows any call, the limit allows none, and a caller fills the trunk.
    centre.create("call-limits", "None", divisions=[centre.division], callsPerHour=0)
    ann, bob = calls.desk_phone(ann, Tone.AGENT), calls.desk_phone(bob, Tone.COLLEAGUE)
    calls.number("Ann", user=ann.id)
    carrier.call(calls.outside_number(), calls.number(queue=calls.queue())).wait_connected()
    assert ann.phone.dial("4711").wait_ended() == 403

    ann.phone.dial("112").wait_hears({Tone.OUTSIDE})

    call = carrier.wait_call()
    call.wait_hears({Tone.AGENT})
    assert (call.called, call.caller) == ("112", numbers["Berlin"])
    alert = calls.alert("emergency/", warden)
    assert (alert["severity"], alert["title"]) == ("critical", "Emergency call: Ann Lee has dialled 112")
    assert alert["detail"].startswith(f"Location: Berlin, Markt 1. The call shows {numbers['Berlin']}.")

    bob.api.post("/phone/calls", {"to": "112"})
    bob.phone.answer().wait_hears({Tone.OUTSIDE})
    assert carrier.wait_call().caller == numbers["Hamburg"]
