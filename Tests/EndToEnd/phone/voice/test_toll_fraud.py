"""Call limits, and wrong SIP passwords."""

import pytest

from support.calls import PHONE_PASSWORD
from support.telephony.carrier import Carrier
from support.telephony.tones import Tone

pytestmark = pytest.mark.voice


def test_call_limits_bound_destinations_and_volume(calls, centre):
    carrier = calls.trunk(response=486)
    ending = calls.prefix[-5:]
    premium, british, french = f"+4490987{ending}", f"+4420794{ending}", f"+331990{ending}"
    calls.route(carrier, pattern=rf"\+(4490987|4420794|331990){ending}")
    ann = calls.desk_phone(centre.agent("Ann"), Tone.AGENT)
    calls.number(user=ann.id)

    def refusal(number):
        return centre.admin.post("/telephony/dial-test", {"number": number, "division": centre.division}).get("reason")

    assert refusal(premium) == f'The call limit "Default" forbids premium-rate and satellite numbers such as {premium}.'
    assert refusal(french) is None

    centre.create("call-limits", "Tight", divisions=[centre.division], countries=["GB"], callsAbroadPerHour=1)
    # Asterisk gets a later trunk only once the calls have the new limit.
    calls.trunk("Later")

    assert [ann.phone.dial(number).wait_ended() for number in (premium, french, british, british)] == [
        403,
        403,
        486,
        503,
    ]
    assert [call.called for call in carrier.received] == [british]
    reason = 'The call limit "Tight" is reached: calls abroad an hour (1).'
    ann.wait_notice(reason)
    assert calls.alert(f"voice/limits/{ann.id}")["detail"].startswith(reason)


def test_an_address_that_guesses_passwords_is_blocked_and_others_are_not(calls, centre, stack):
    account = calls.phone_account(centre.agent("Ann"))
    number = calls.number(queue=calls.queue())
    stranger, office = (calls.enter(Carrier(stack.sip_port)) for _ in range(2))

    def status(peer, password):
        return peer.call(account, number, credentials=(account, password)).wait_status()

    assert status(office, PHONE_PASSWORD) == 200
    for peer in (office, stranger):
        guesses = peer.calls([account] * 10, number, credentials=(account, "a-wrong-password"))
        assert {guess.wait_status() for guess in guesses} == {401}

    assert calls.alert(f"voice/passwords/{stranger.address}/")["detail"].endswith("It is blocked for 10 minutes.")
    assert (status(stranger, PHONE_PASSWORD), status(office, PHONE_PASSWORD)) == (403, 200)
    assert "It is not blocked" in calls.alert(f"voice/passwords/{office.address}/")["detail"]
