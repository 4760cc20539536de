"""OP04, voice services: how trunks and phones prove who they are, and encrypt."""

import pytest

from support.calls import PHONE_PASSWORD
from support.telephony.carrier import Carrier
from support.telephony.peers import Registrar
from support.telephony.phone import Phone
from support.telephony.tones import Tone
from support.waiting import until

pytestmark = pytest.mark.voice

PASSWORD = "password-of-the-trunk"


@pytest.fixture
def digest(centre):
    return {"authentication": "digest", "username": centre.id("carrier"), "password": PASSWORD}


@pytest.fixture
def secure_carrier(stack, calls, digest, tmp_path):
    """A carrier with TLS and SRTP. It presents the stack's own certificate, which is the authority for carriers."""
    certificate, both = stack.directory / "voice/sip.pem", tmp_path / "carrier.pem"
    both.write_text(certificate.read_text() + certificate.with_suffix(".key").read_text())
    security = {"transport": "tls", "srtp": True}
    peer = Phone(
        stack.tls_port,
        calls.outside_number(),
        PASSWORD,
        auth_user=digest["username"],
        register=False,
        tone=Tone.OUTSIDE,
        ca_file=certificate,
        certificate=both,
        **security,
    )
    return calls.trunk_to(peer, "Secure", **digest, **security)


def test_OP04_check_2_a_tls_trunk_carries_calls_and_refuses_plain_udp(
    stack, calls, centre, queue, number, digest, secure_carrier
):
    ann = calls.agent("Ann", queue)
    plain = calls.enter(Carrier(stack.sip_port, address=secure_carrier.address))
    by_address = calls.trunk("By address", transport="tls", srtp=False)

    attempts = [
        plain.call(calls.outside_number(), number, credentials=(digest["username"], PASSWORD)),
        by_address.call(calls.outside_number(), number),
    ]

    # The first lacks SRTP too, which Asterisk notices first.
    assert [call.wait_ended() for call in attempts] == [488, 403]
    secure_carrier.dial(number)
    conversation = ann.answer()
    secure_carrier.wait_hears({Tone.AGENT})
    ann.phone.wait_hears({Tone.OUTSIDE})
    assert centre.conversations(queue, 1) == [conversation]


def test_OP04_check_3_wrong_credentials_make_no_call(stack, calls, centre, queue, number, digest):
    carrier, stranger = calls.trunk(**digest), calls.enter(Carrier(stack.sip_port))
    right = (digest["username"], PASSWORD)

    attempts = [
        carrier.call(calls.outside_number(), number, credentials=credentials)
        for credentials in [(digest["username"], "wrong"), ("nobody", PASSWORD), None]
    ]
    attempts.append(stranger.call(calls.outside_number(), number, credentials=right))

    assert {call.wait_ended() for call in attempts} <= {401, 403}
    accepted = calls.wait_queued(carrier.call(calls.outside_number(), number, credentials=right))
    assert centre.conversations(queue, 1) == [accepted["id"]]


def test_a_trunk_that_is_known_by_its_address_admits_no_other(stack, calls, centre, queue, number):
    accepted = calls.wait_queued(calls.call(number))

    assert calls.enter(Carrier(stack.sip_port)).call(calls.outside_number(), number).wait_ended() == 401
    assert centre.conversations(queue, 1) == [accepted["id"]]


def test_a_phone_with_a_wrong_password_neither_registers_nor_calls(stack, calls, centre, number):
    id = centre.create("desk-phones", "Ann", user=centre.agent("Ann").id, password=PHONE_PASSWORD, transport="udp")
    calls.wait_until_loaded("phones", id)

    phone = calls.enter(Phone(stack.sip_port, id, "a-wrong-password"))

    assert (phone.registration, phone.dial(number).wait_ended()) == (401, 401)
    assert calls.health("phones", id)["state"] == "offline"
    assert centre.integration.get("/conversations")["items"] == []


def test_a_phone_with_tls_and_srtp_calls_out_over_an_encrypted_trunk(stack, calls, centre, secure_carrier):
    calls.route(secure_carrier)
    id = centre.create("desk-phones", "Ann", user=centre.agent("Ann").id, password=PHONE_PASSWORD, srtp=True)
    calls.wait_until_loaded("phones", id)
    phone = calls.enter(Phone(stack.tls_port, id, PHONE_PASSWORD, tone=Tone.AGENT, transport="tls", srtp=True))

    phone.dial(secure_carrier.user)
    secure_carrier.answer()

    phone.wait_hears({Tone.OUTSIDE})
    secure_carrier.wait_hears({Tone.AGENT})


def test_a_trunk_registers_with_its_password(stack, calls, digest):
    username = digest["username"]
    registrar = calls.trunk_to(Registrar(username, PASSWORD), "Provider", **digest, registers=True)

    contact = until(lambda: registrar.contact, "the registration")

    assert contact.startswith(f"<sip:{username}@127.0.0.1:{stack.sip_port}")
