"""A card is typed only on an encrypted or private line."""

import pytest

from support.payments import ASK_NUMBER, card_keys, payment_line
from support.telephony.phone import Phone
from support.telephony.tones import Tone
from support.waiting import until

pytestmark = pytest.mark.voice


def is_asked_for_card(centre, ivr):
    """Waits until the test's only call is asked for its card, or has taken the failure path."""

    def has_failed():
        return any(one.get("queue") == centre.id("help") for one in centre.integration.get("/conversations")["items"])

    until(lambda: ASK_NUMBER in ivr.speech.spoken() or has_failed(), "the question or the refusal")
    return ASK_NUMBER in ivr.speech.spoken()


def test_a_payment_on_an_unencrypted_trunk_is_refused_until_the_trunk_is_declared_private(centre, calls, ivr, stripe):
    carrier = calls.carrier = calls.trunk("Open")
    number = payment_line(ivr, stripe.application())

    refused = ivr.call(number)

    assert not is_asked_for_card(centre, ivr)
    assert 'The call on the trunk "Open" is not encrypted.' in str(refused.run())
    assert (
        calls.alert(f"voice/unencrypted/{carrier.trunk}")["title"]
        == "Card payments and PINs on the trunk Open are refused"
    )

    path = f"/trunks/{carrier.trunk}"
    centre.admin.put(path, centre.admin.get(path) | {"isPrivate": True})
    # Asterisk gets a later trunk only once the calls have the change.
    calls.trunk("Later")
    ivr.call(number).expect(ASK_NUMBER).press(card_keys()).queued("paid")


@pytest.mark.parametrize(("is_required", "is_offered"), [(True, True), (False, True), (False, False)])
def test_a_tls_call_takes_a_card_only_if_its_audio_is_encrypted(
    stack, centre, calls, ivr, stripe, is_required, is_offered
):
    account = {"authentication": "digest", "username": centre.id("carrier"), "password": "password-of-the-trunk"}
    login = {"auth_user": account["username"], "register": False, "transport": "tls", "srtp": is_offered}
    peer = Phone(stack.tls_port, calls.outside_number(), account["password"], tone=Tone.OUTSIDE, **login)
    calls.trunk_to(peer, "Secure", transport="tls", srtp=is_required, **account)

    peer.dial(payment_line(ivr, stripe.application()))

    assert is_asked_for_card(centre, ivr) == is_offered


def test_an_unencrypted_desk_phone_takes_no_card(centre, calls, ivr, stripe):
    ann = calls.desk_phone(centre.agent("Ann"), Tone.AGENT)

    ann.phone.dial(payment_line(ivr, stripe.application()))

    assert not is_asked_for_card(centre, ivr)
