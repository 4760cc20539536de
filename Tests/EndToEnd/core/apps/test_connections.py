"""HTTP connections as proxies and other clients with a connection pool use them."""

import contextlib
import http.client
import json

import pytest
from websockets.sync.client import connect

from support.waiting import TIMEOUT_SECONDS


@pytest.fixture
def connection(stack):
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", stack.port, timeout=TIMEOUT_SECONDS)) as connection:
        yield connection


def status_of(connection, path, **headers):
    connection.request("GET", path, headers=headers)
    response = connection.getresponse()
    response.read()
    return response.status


def test_a_websocket_opens_on_a_connection_that_has_served_requests(stack, centre, connection):
    visitor = centre.visitor(centre.deployment(centre.queue()))
    assert [status_of(connection, path) for path in ("/livez", "/api/v1/setup")] == [200, 200]
    url = f"ws://127.0.0.1:{stack.port}/api/v1/widget/events"

    with connect(url, sock=connection.sock, origin=centre.origin, open_timeout=TIMEOUT_SECONDS) as socket:
        socket.send(json.dumps({"type": "hello", "token": visitor.token}))

        assert json.loads(socket.recv(TIMEOUT_SECONDS)) == {"type": "ready"}


@pytest.mark.parametrize("protocol", ["h2c", "websocket"])
def test_an_upgrade_that_the_server_does_not_make_is_a_plain_request(connection, protocol):
    for _ in range(2):
        assert status_of(connection, "/livez", Connection="Upgrade", Upgrade=protocol) == 200


def test_a_mistyped_conversation_id_does_not_close_the_desktops_socket(centre):
    chat = centre.chat()

    assert chat.agent_socket.watch("not an id)", chat.id) == [chat.id]
