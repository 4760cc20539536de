"""The connection on which Tandem hangs up an incoming TLS call, whose route names only an IP address."""

import contextlib
import secrets
import socket
import ssl
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

import pytest

from support.fixtures import own_stack
from support.ports import new_client_address, reserve_port
from support.telephony.sipp import header_fields
from support.telephony.stream_peer import StreamPeer, carrier_certificate
from support.waiting import TIMEOUT_SECONDS, until

stack = own_stack(voice=True)


@dataclass
class Entrance:
    """Where a stack takes calls, the authority that it trusts, and whether it has refused a carrier's server."""

    address: str
    authority: Path
    has_refused: Callable[[StreamPeer], bool]


@pytest.fixture
def entrance(stack):
    def has_refused(server):
        alerts = stack.admin.get("/alerts", state="open", limit=500)["items"]
        return any(alert["key"].startswith(f"voice/return-path/{server.trunk}") for alert in alerts)

    return Entrance("127.0.0.1", stack.directory / "voice/sip.pem", has_refused)


@contextlib.contextmanager
def answered_call(calls, entrance, server, name, number):
    """Places a call over a new trunk with this name, and yields its id. Its connection ends with the block."""
    source, id = new_client_address(), secrets.token_hex(8)
    calls.trunk_to(server, "Carrier", transport="tls", srtp=False, host=name, addresses=[source])
    context = ssl.create_default_context()
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    plain = socket.create_connection((entrance.address, calls.stack.tls_port), TIMEOUT_SECONDS, (source, 0))
    route = f"<sip:{server.address}:{server.port};transport=tls;lr>"
    media = ["v=0", f"o=- 1 1 IN IP4 {source}", "s=-", f"c=IN IP4 {source}", "t=0 0"]
    offer = "\r\n".join([*media, f"m=audio {reserve_port()} RTP/AVP 0", ""])

    with context.wrap_socket(plain) as connection, connection.makefile("rb") as stream:

        def send(method, uri, to, *headers, body=""):
            via = f"Via: SIP/2.0/TLS {source}:5061;rport;branch=z9hG4bK{id}{method}"
            dialog = [f"From: <sip:{calls.prefix}001@{name}>;tag=1", f"To: {to}", f"Call-ID: {id}", f"CSeq: 1 {method}"]
            lines = [f"{method} {uri} SIP/2.0", via, "Max-Forwards: 70", *dialog, *headers]
            connection.sendall("\r\n".join([*lines, f"Content-Length: {len(body)}", "", body]).encode())

        uri = f"sip:{number}@{entrance.address};transport=tls"
        contact = f"Contact: <sip:caller@{source};transport=tls>"
        send("INVITE", uri, f"<{uri}>", f"Record-Route: {route}", contact, "Content-Type: application/sdp", body=offer)
        status = 0
        while status < 200:
            status = int(stream.readline().split()[1])
            headers = header_fields(iter(lambda: stream.readline().decode().strip(), ""))
            stream.read(int(headers["content-length"]))
        assert status == 200
        send("ACK", headers["contact"].split("<")[1].split(">")[0], headers["to"])
        yield id


def hang_up_on(calls, entrance, server, name, meanwhile=lambda: None):
    """Returns the id of a call that an agent has answered and hung up."""
    queue = calls.queue()
    ann = calls.agent("Ann", queue)
    with answered_call(calls, entrance, server, name, calls.number(queue=queue)) as id:
        calls.centre.wait_for_state(ann.answer(), "connected")
    meanwhile()
    ann.phone.hang_up()
    return id


def test_an_incoming_call_is_hung_up_at_an_address_whose_certificate_has_the_trunks_name(calls, entrance, tmp_path):
    server = StreamPeer(carrier_certificate(tmp_path, "DNS:*.carrier.test", entrance.authority))

    id = hang_up_on(calls, entrance, server, "centre.carrier.test")

    until(lambda: (id, "BYE") in zip(server.call_ids, server.methods, strict=False), "the hang-up")


def test_a_call_from_before_a_restart_of_the_applications_is_hung_up_too(stack, calls, entrance, tmp_path):
    server = StreamPeer(carrier_certificate(tmp_path, "DNS:carrier.test", entrance.authority))

    def restart():
        stack.kill("apps")
        stack.wait_until_ready()

    id = hang_up_on(calls, entrance, server, "carrier.test", restart)

    until(lambda: (id, "BYE") in zip(server.call_ids, server.methods, strict=False), "the hang-up")


@pytest.mark.parametrize("fault", ["name", "authority"])
def test_the_hang_up_of_an_incoming_call_reaches_no_server_with_a_wrong_certificate(calls, entrance, tmp_path, fault):
    name = "centre.carrier.test"
    certified, issuer = ("elsewhere.test", entrance.authority) if fault == "name" else (name, None)
    server = StreamPeer(carrier_certificate(tmp_path, f"DNS:{certified}", issuer))

    id = hang_up_on(calls, entrance, server, name)

    until(lambda: id in server.call_ids or entrance.has_refused(server), "the attempt")
    assert id not in server.call_ids
