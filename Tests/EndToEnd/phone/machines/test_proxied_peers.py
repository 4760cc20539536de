"""Trunks and phones at a floating address. The tests of a single machine apply too, and are imported."""

import contextlib
import secrets
import socket
import ssl
import subprocess
import threading

import pytest

from phone.OP04.test_route_checks import (
    ann,
    test_a_trunk_that_does_not_respond_is_given_up,
    test_a_trunk_that_fails_its_health_check_is_skipped_and_raises_an_alarm,
)
from phone.OP04.test_trunk_checks import (
    digest,
    secure_carrier,
    test_a_phone_with_a_wrong_password_neither_registers_nor_calls,
    test_a_phone_with_tls_and_srtp_calls_out_over_an_encrypted_trunk,
    test_a_trunk_that_is_known_by_its_address_admits_no_other,
    test_OP04_check_2_a_tls_trunk_carries_calls_and_refuses_plain_udp,
    test_OP04_check_3_wrong_credentials_make_no_call,
)
from phone.voice.test_carrier_signals import test_early_media_is_heard_and_the_carriers_reason_is_passed_on
from phone.voice.test_peer_responses import (
    redirect_to_a_trunk_without_a_route,
    test_a_phone_that_forwards_or_is_not_to_be_disturbed_declines_its_offer,
    test_a_trunk_withdraws_a_registration_that_it_no_longer_has,
)
from phone.voice.test_return_path import (
    Entrance,
    test_an_incoming_call_is_hung_up_at_an_address_whose_certificate_has_the_trunks_name,
    test_the_hang_up_of_an_incoming_call_reaches_no_server_with_a_wrong_certificate,
)
from support.calls import PHONE_PASSWORD
from support.ports import new_client_address
from support.telephony.carrier import Carrier
from support.telephony.peers import Registrar, SilentPeer
from support.telephony.phone import Phone
from support.telephony.stream_peer import StreamPeer, carrier_certificate
from support.telephony.tones import Tone
from support.voice_proxies import FRONT_ADDRESS, proxied_cluster
from support.waiting import TIMEOUT_SECONDS, until, until_equal

stack = proxied_cluster(2, floats=True)


@pytest.fixture
def entrance(stack):
    def has_refused(server):
        text = f"The certificate of {server.address}:{server.port} is not valid"
        return text in stack.holder.log("kamailio").read_text()

    return Entrance(FRONT_ADDRESS, stack.certificate, has_refused)


def status_of(method, uri, receiver, *headers, source=None, to_tag=""):
    """Sends one request over UDP, and returns the final status."""
    with contextlib.closing(socket.socket(type=socket.SOCK_DGRAM)) as peer:
        peer.bind((source or new_client_address(), 0))
        peer.settimeout(TIMEOUT_SECONDS)
        id = secrets.token_hex(8)
        lines = [f"{method} {uri} SIP/2.0", f"Via: SIP/2.0/UDP 127.0.0.1;rport;branch=z9hG4bK{id}", "Max-Forwards: 9"]
        lines += ["From: <sip:a@peer.test>;tag=1", f"To: <sip:b@peer.test>{to_tag}", f"Call-ID: {id}"]
        peer.sendto(
            "\r\n".join([*lines, f"CSeq: 1 {method}", *headers, "Content-Length: 0", "", ""]).encode(), receiver
        )
        while (status := int(peer.recv(65536).split()[1])) < 200:
            pass
        return status


def test_the_proxy_relays_nothing_for_outsiders_and_asterisk_accepts_only_the_voice_machines(stack, calls):
    target, machine = calls.enter(SilentPeer()), stack.machines[0]
    address = f"{target.address}:{target.port}"
    uri, outer, inner = f"sip:1@{address}", (FRONT_ADDRESS, stack.sip_port), (FRONT_ADDRESS, stack.inner_port)
    asterisk = (machine.address, machine.sip_port)
    probe = 'Authorization: Digest username="proxy~probe", realm="proxy"'

    def route(key):
        return f"Route: <sip:{FRONT_ADDRESS};lr;tandem={key};machine={address};peer=trunk;over=udp>"

    right = route(machine.secret("key"))
    assert status_of("INVITE", uri, outer, right) == 401
    assert status_of("OPTIONS", uri, outer, probe) == 401
    assert status_of("BYE", f"{uri};machine={address.encode().hex()}", outer, right, to_tag=";tag=2") == 481
    assert status_of("INVITE", uri, inner, right) == 403
    assert status_of("INVITE", uri, inner, route("wrong"), source=machine.address) == 403
    assert status_of("OPTIONS", f"sip:{machine.address}", asterisk, probe) == 403
    assert status_of("OPTIONS", f"sip:{machine.address}", asterisk, probe, source=machine.address) == 200
    assert target.methods == []


def test_a_trunk_cannot_hide_a_header_from_the_proxy_that_asterisk_would_read(stack, calls, centre, number):
    phone = f'Authorization: Digest username="{calls.phone_account(centre.agent("Ann"))}", realm="proxy"'
    secure = calls.trunk("Secure", transport="tls", srtp=False)

    def status(header):
        uri, contact = f"sip:{number}@{FRONT_ADDRESS}", f"Contact: <sip:a@{secure.address}>"
        return status_of("INVITE", uri, (FRONT_ADDRESS, stack.sip_port), contact, header, source=secure.address)

    assert status("Subject: AT&T: Sales") == 403
    for hidden in ("Tandem-Transport: tls", phone, "v : SIP/2.0/UDP 127.0.0.1", "record-route: <sip:127.0.0.1;lr>"):
        for cover in ("Min-Expires: 1&", "Subject: a\r", "Subject: a\0\r"):
            assert status(cover + hidden) == 400, cover + hidden


def test_internal_headers_neither_come_from_outside_nor_go_there(stack, calls, centre, number, ann):
    forged = {"Tandem-Transport": "tls", "Tandem-Key": "forged", "X-Tandem-Test": "1", "X-Case": "7"}
    secure = calls.trunk("Secure", transport="tls", srtp=False)
    assert secure.call(calls.outside_number(), number, headers=forged).wait_ended() == 403
    incoming = calls.call(number, headers=forged)
    attributes = calls.wait_queued(incoming)["attributes"]
    assert {name for name in attributes if name.startswith("sip")} == {"sipXCase"}

    calls.route(calls.carrier)
    ann.phone.dial(calls.outside_number())

    for headers in (calls.carrier.wait_call().headers, incoming.wait_connected()._answer.headers):
        assert "tandem-" not in " ".join(headers) and stack.machines[0].secret("key") not in str(headers)
        assert f"{FRONT_ADDRESS}:{stack.sip_port};" in headers["contact"]


def test_the_target_of_a_redirection_is_not_called(calls):
    assert redirect_to_a_trunk_without_a_route(calls).messages == []


def test_the_proxy_blocks_an_address_that_guesses_passwords(stack, calls, centre, number):
    account = calls.phone_account(centre.agent("Ann"))
    stranger, office = (calls.enter(Carrier(stack.sip_port)) for _ in range(2))

    guesses = stranger.calls([account] * 10, number, credentials=(account, "a-wrong-password"))

    assert {guess.wait_status() for guess in guesses} == {401}
    alert = calls.alert(f"voice-machines/{stack.holder.name}/passwords/{stranger.address}/")
    assert alert["detail"].endswith("It is blocked for 10 minutes.")
    proxy = (FRONT_ADDRESS, stack.sip_port)
    until_equal(lambda: status_of("OPTIONS", f"sip:{FRONT_ADDRESS}", proxy, source=stranger.address), 403)
    assert office.call(account, number, credentials=(account, PHONE_PASSWORD)).wait_status() == 200


def test_a_tls_phone_cannot_register_unencrypted_and_is_offline_once_its_connection_ends(stack, calls, centre):
    id = calls.phone_account(centre.agent("Ann"), transport="tls")
    assert calls.enter(Phone(stack.sip_port, id, PHONE_PASSWORD)).registration == 403

    def states():
        return {stack.peer(machine, "phones", id)["state"] for machine in stack.machines}

    phone = calls.enter(Phone(stack.tls_port, id, PHONE_PASSWORD, transport="tls"))
    until_equal(states, {"online"})
    phone._child.stop(9)
    until_equal(states, {"offline"}, 30)


@pytest.mark.parametrize("fault", ["name", "authority"])
def test_a_carrier_with_a_wrong_certificate_gets_no_call(stack, calls, ann, tmp_path, fault):
    name, issuer = ("DNS:elsewhere.test", stack.certificate) if fault == "name" else ("IP:127.0.0.1", None)
    both = carrier_certificate(tmp_path, name, issuer)
    peer = Phone(stack.tls_port, calls.outside_number(), register=False, transport="tls", certificate=both)
    calls.route(calls.trunk_to(peer, "Impostor", transport="tls", addresses=[new_client_address()]))

    assert ann.phone.dial(peer.user).wait_ended() == 503
    assert peer.history() == []
    assert f"The certificate of 127.0.0.1:{peer.port} is not valid" in stack.holder.log("kamailio").read_text()


def test_a_tls_carrier_that_ignores_options_gets_calls(stack, calls, ann, tmp_path):
    peer = StreamPeer(carrier_certificate(tmp_path, "IP:127.0.0.1", stack.certificate))
    calls.route(calls.trunk_to(peer, "Terse", transport="tls", addresses=[new_client_address()]))

    assert ann.phone.dial(calls.outside_number()).wait_ended() == 486


def test_a_trunk_registers_again_when_the_carrier_closes_its_connection(calls, centre, digest):
    account = digest | {"transport": "tcp", "addresses": [new_client_address()]}
    peer = calls.trunk_to(StreamPeer(), "Provider", **account, registers=True)
    until_equal(lambda: calls.health("trunks", peer.trunk)["state"], "online")
    registrations = peer.methods.count("REGISTER")

    peer.disconnect()

    until(lambda: peer.methods.count("REGISTER") > registrations, "another registration")
    centre.create("trunks", "Provider", host=peer.address, **account, enabled=False)


def test_the_certificate_is_renewed_while_peers_connect(stack):
    trusting = ssl.create_default_context()
    trusting.check_hostname, trusting.verify_mode = False, ssl.CERT_NONE
    file, is_over = stack.certificate, threading.Event()

    def handshake(context):
        connection = socket.create_connection((FRONT_ADDRESS, stack.tls_port), TIMEOUT_SECONDS)
        with context.wrap_socket(connection, server_hostname=FRONT_ADDRESS) as peer:
            return peer.getpeercert(binary_form=True)

    def distrust():
        while not is_over.wait(0.01):
            with contextlib.suppress(OSError):
                handshake(ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT))

    stranger = threading.Thread(target=distrust)
    stranger.start()
    try:
        for days in ("90", "91"):
            renewal = ["openssl", "x509", "-in", file, "-key", file.with_suffix(".key"), "-days", days]
            renewed = subprocess.check_output(renewal, text=True)
            file.with_suffix(".new").write_text(renewed)
            file.with_suffix(".new").replace(file)
            until_equal(lambda: handshake(trusting), ssl.PEM_cert_to_DER_cert(renewed))
    finally:
        is_over.set()
        stranger.join()
    assert "qm_free" not in stack.holder.log("kamailio").read_text()


def test_a_trunk_with_the_longest_id_receives_calls(calls, number):
    assert calls.trunk("Long" * 16).call(calls.outside_number(), number).wait_status() == 200


def test_calls_and_a_trunks_registration_follow_the_floating_address(stack, calls, centre, queue, number, digest):
    registrar = calls.trunk_to(Registrar(digest["username"], digest["password"]), "Provider", **digest, registers=True)
    contact = until(lambda: registrar.contact, "the registration")
    ann, bob = calls.agent("Ann", queue), calls.agent("Bob", queue, on_queue=False)
    first, conversation = calls.connect(number, ann)
    bob.go_on_queue()
    second, _ = calls.connect(number, bob)
    successor = next(machine for machine in stack.machines if machine is not stack.holder)

    stack.move_address(successor)

    def holders():
        return [proxy["id"] for proxy in centre.admin.get("/telephony/health")["proxies"] if proxy["holdsAddress"]]

    until_equal(holders, [successor.name])
    ann.phone.hold()
    centre.wait_for_state(conversation, "held")
    first.hang_up()
    bob.phone.hang_up()
    assert (ann.phone.wait_ended(), second.wait_ended()) == (200, 200)
    until_equal(lambda: registrar.bindings, [(contact, "600")] * 2)
    calls.call(number).wait_connected()
