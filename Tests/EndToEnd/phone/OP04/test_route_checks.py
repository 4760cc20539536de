"""OP04, voice services: which trunk an outgoing call takes, and the limits of trunks."""

import pytest

from support.api import refused
from support.telephony.peers import SilentPeer
from support.telephony.tones import Tone
from support.waiting import until_equal

pytestmark = pytest.mark.voice


@pytest.fixture
def ann(calls, centre):
    return calls.desk_phone(centre.agent("Ann"), Tone.AGENT)


def called(carrier):
    return [call.called for call in carrier.received]


def test_OP04_check_4_an_international_number_takes_its_own_trunk(calls, centre, ann):
    national = calls.trunk("National", tone=Tone.OUTSIDE)
    international = calls.trunk("International", tone=Tone.PHONE, plusPrefix="00")
    # Both numbers match the second plan, which comes later. The ending keeps it from other tests' numbers.
    ending = calls.prefix[-5:]
    home, abroad = f"{calls.prefix}{ending}", f"+4420794{ending}"
    calls.route(national)
    plan = centre.create("number-plans", "International", pattern=rf"\+(44|49)\d+{ending}", order=200)
    centre.create("outbound-routes", "International", plans=[plan], trunks=[international.trunk])
    own = calls.number(user=ann.id)

    for number, tone in [(abroad, Tone.PHONE), (home, Tone.OUTSIDE)]:
        ann.phone.dial(number).wait_hears({tone})
        ann.phone.hang_up()

    assert (called(international), called(national)) == ([f"00{abroad[1:]}"], [home])
    assert international.received[0].caller == own


def test_OP04_check_5_the_next_trunk_is_used_and_without_any_the_call_fails_clearly(calls, ann):
    first, second = calls.trunk("First", response=503), calls.trunk("Second", tone=Tone.OUTSIDE)
    calls.route(first, second)
    number = calls.outside_number()

    ann.phone.dial(number).wait_hears({Tone.OUTSIDE})
    assert called(first) == called(second) == [number]
    ann.phone.hang_up()

    second.response = 503
    assert ann.phone.dial(number).wait_ended() == 503
    assert called(first) == called(second) == [number, number]
    ann.wait_notice("The carrier refused the call: 503 Refused.")


def test_OP04_check_6_a_full_trunk_refuses_callers_and_passes_outgoing_calls_on(calls, centre, ann):
    limited = calls.trunk("Limited", tone=Tone.CALLER, maximumChannels=2)
    spare = calls.trunk("Spare", tone=Tone.OUTSIDE)
    calls.route(limited, spare)
    number = calls.number(queue=calls.queue())
    first, second = limited.calls([calls.outside_number(), calls.outside_number()], number)
    for call in (first, second):
        call.wait_connected()

    assert limited.call(calls.outside_number(), number).wait_ended() == 503
    ann.phone.dial(calls.outside_number()).wait_hears({Tone.OUTSIDE})
    assert limited.received == []

    # A free channel is used again, and an outgoing call counts against the limit.
    ann.phone.hang_up()
    first.hang_up()
    centre.wait_for_state(calls.conversation_of(first), "ended")
    ann.phone.dial(calls.outside_number()).wait_hears({Tone.CALLER})
    assert limited.call(calls.outside_number(), number).wait_ended() == 503
    until_equal(lambda: calls.health("trunks", limited.trunk)["channels"], 2)


def test_a_busy_number_is_not_tried_on_the_next_trunk(calls, ann):
    first, second = calls.trunk("First", response=486), calls.trunk("Second")
    calls.route(first, second)

    assert ann.phone.dial(calls.outside_number()).wait_ended() == 486
    assert second.received == []


def test_a_trunk_that_does_not_respond_is_given_up(calls, ann):
    silent = calls.trunk_to(SilentPeer(), "Silent")
    calls.route(silent, calls.trunk("Second", tone=Tone.OUTSIDE))

    ann.phone.dial(calls.outside_number()).wait_hears({Tone.OUTSIDE})

    assert "INVITE" in silent.methods


def test_a_trunk_that_fails_its_health_check_is_skipped_and_raises_an_alarm(calls, centre, ann):
    silent = calls.trunk_to(SilentPeer(), "Silent", checksHealth=True)
    healthy = calls.trunk("Healthy", tone=Tone.OUTSIDE, checksHealth=True)
    calls.route(silent, healthy)

    def alarms():
        alerts = centre.admin.get("/alerts", state="open", limit=500)["items"]
        return [alert["title"] for alert in alerts if centre.division in alert["key"]]

    until_equal(alarms, ["The trunk Silent is down"])
    assert [calls.health("trunks", peer.trunk)["state"] for peer in (silent, healthy)] == ["offline", "online"]
    ann.phone.dial(calls.outside_number()).wait_hears({Tone.OUTSIDE})
    assert set(silent.methods) == {"OPTIONS"}


def test_an_outside_number_needs_a_route_for_the_callers_division(calls, centre, other_centre, ann):
    outside, number = calls.trunk("Outside"), calls.outside_number()

    def assert_refused(reason):
        assert ann.phone.dial(number).wait_ended() == 403
        (error,) = refused(ann.api.request("POST", "/phone/calls", {"to": number}), 422)["errors"]
        assert error["pointer"] == "/to" and reason in error["detail"]

    assert_refused("No number plan allows")
    plan = centre.create("number-plans", "Outside", pattern=rf"\{number}")
    assert_refused("No outbound route allows")
    centre.create("outbound-routes", "Outside", plans=[plan], trunks=[outside.trunk], divisions=[other_centre.division])
    assert_refused("No outbound route allows")
    assert outside.received == []


def test_a_call_from_a_trunk_never_goes_out_again(calls):
    outside = calls.trunk("Outside")
    calls.route(outside)

    assert calls.call(calls.outside_number()).wait_ended() == 404
    assert outside.received == []
