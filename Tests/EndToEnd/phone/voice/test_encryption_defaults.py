"""New trunks, desk phones and SMPP numbers are encrypted, and stored ones keep their choice."""

import pytest

from support.calls import PHONE_PASSWORD
from support.ports import new_client_address


@pytest.fixture(params=["trunks", "desk-phones"])
def save(request, centre):
    """Saves a SIP peer, and returns whether it has SRTP."""
    address = new_client_address()
    trunk = {"host": address, "authentication": "address", "addresses": [address], "enabled": False}
    peer = trunk if request.param == "trunks" else {"user": centre.agent("Ann").id, "password": PHONE_PASSWORD}

    def save(**fields):
        return centre.admin.get(f"/{request.param}/{centre.create(request.param, 'Peer', **peer | fields)}")["srtp"]

    return save


def test_a_peer_has_srtp_from_when_it_has_tls(save):
    assert [save(), save(transport="udp"), save(transport="tls")] == [True, False, True]


def test_a_peer_without_srtp_keeps_that_when_it_is_saved_without_the_field(save):
    assert [save(srtp=False), save(), save(srtp=True), save()] == [False, False, True, True]


def test_a_new_smpp_number_has_tls_and_a_stored_one_keeps_its_value(centre):
    account = {"host": "127.0.0.1", "systemId": centre.division, "password": "secret", "paused": True}
    number = account | {"number": "80808", "division": centre.division, "routing": {"queue": centre.queue()}}

    def save(**fields):
        return centre.admin.get(f"/smpp-numbers/{centre.create('smpp-numbers', 'Texts', **number | fields)}")["tls"]

    assert [save(), save(tls=False), save()] == [True, False, False]
