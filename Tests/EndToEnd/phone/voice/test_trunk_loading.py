"""What the health of a trunk reports while Asterisk reads a large configuration."""

import socket

from support.fixtures import own_stack
from support.ports import new_client_address
from support.waiting import TIMEOUT_SECONDS

stack = own_stack(voice=True)


def add_trunk(centre, name):
    address = new_client_address()
    peer = {"host": address, "addresses": [address], "transport": "udp", "authentication": "address"}
    return centre.create("trunks", name, checksHealth=False, **peer), address


def options_status(stack, address):
    with socket.socket(type=socket.SOCK_DGRAM) as peer:
        peer.settimeout(TIMEOUT_SECONDS)
        peer.bind((address, 0))
        lines = [
            "OPTIONS sip:127.0.0.1 SIP/2.0",
            f"Via: SIP/2.0/UDP {address}:{peer.getsockname()[1]};branch=z9hG4bK{address}",
            f"From: <sip:carrier@{address}>;tag=1",
            "To: <sip:127.0.0.1>",
            f"Call-ID: {address}",
            "CSeq: 1 OPTIONS",
            "Content-Length: 0",
        ]
        peer.sendto("\r\n".join([*lines, "", ""]).encode(), ("127.0.0.1", stack.sip_port))
        return int(peer.recv(4096).split()[1])


def test_a_trunk_that_is_reported_as_loaded_recognises_its_carrier(stack, centre, calls):
    assert options_status(stack, new_client_address()) == 401
    for number in range(150):
        add_trunk(centre, f"Earlier {number}")

    statuses = []
    for number in range(20):
        trunk, address = add_trunk(centre, f"Carrier {number}")
        calls.wait_until_loaded("trunks", trunk)
        statuses.append(options_status(stack, address))

    assert statuses == [200] * 20
