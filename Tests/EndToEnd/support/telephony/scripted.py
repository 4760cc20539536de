"""A SIP peer that a test drives message by message, for exchanges that SIPp's scenarios do not have."""

import re
import secrets
import select
import socket
import threading

from support.ports import new_client_address
from support.telephony.media import EVENTS, FRAME_SECONDS, Media
from support.telephony.peers import md5_of
from support.telephony.resources import Resources
from support.telephony.sipp import Message
from support.waiting import until

RESPONSES = {"INVITE": "100 Trying", "BYE": "200 OK", "OPTIONS": "405 Method Not Allowed"}


class Stream(Media):
    """One port of the peer's audio. It sends from `start` until `stop`."""

    def __init__(self, address, port, tone):
        super().__init__(address, port, tone)
        self.is_sending = False

    def start(self, message):
        """Sends to the address in the server's session description."""
        self._peer, self.is_sending = message.media_address, True
        return self

    def stop(self):
        self.is_sending = False

    def description(self, version=1):
        address, port = self._socket.getsockname()
        lines = ["v=0", f"o=- 1 {version} IN IP4 {address}", "s=-", f"c=IN IP4 {address}", "t=0 0"]
        lines += [f"m=audio {port} RTP/AVP 0 {EVENTS}", f"a=rtpmap:{EVENTS} telephone-event/8000"]
        return "\r\n".join([*lines, ""])


def _identity(message):
    return message.headers["call-id"], message.headers["cseq"], message.status


class ScriptedPeer(Resources):
    """Sends the `RESPONSES` by itself, and keeps each received message in `messages`."""

    def __init__(self, address=None, port=None):
        super().__init__()
        self.address, self.port = address or new_client_address(), port
        self.messages = []
        self._taken = set()
        self._streams = []
        self._closed = threading.Event()

    def __enter__(self):
        self.port = self.port or self.ports()
        self._socket = self.enter_context(socket.socket(type=socket.SOCK_DGRAM))
        self._socket.bind((self.address, self.port))
        # The streams must outlast the thread that reads them.
        self._sockets = self.enter_context(Resources())
        thread = threading.Thread(target=self._run, daemon=True)
        thread.start()
        self.callback(thread.join)
        self.callback(self._closed.set)
        return self

    def stream(self, tone):
        self._streams.append(stream := Stream(self.address, self._sockets.ports(2), tone))
        self._sockets.enter_context(stream._socket)
        return stream

    def has_new(self, method, status=None):
        return self._next(method, status) is not None

    def expect(self, method, status=None):
        """Waits for the next request with this method, or for a response to one. Repetitions are left out."""
        message = until(lambda: self._next(method, status), f"{status or 'the request'} {method} at {self.address}")
        self._taken.add(_identity(message))
        return message

    def register(self, server, user, password):
        """Registers as a desk phone with the SIP port `server`."""
        uri, id = "sip:127.0.0.1", secrets.token_hex(8)

        def send(sequence, *headers):
            via = f"Via: SIP/2.0/UDP {self.address}:{self.port};rport;branch=z9hG4bK{id}{sequence}"
            dialog = [f"From: <sip:{user}@127.0.0.1>;tag=1", f"To: <sip:{user}@127.0.0.1>", f"Call-ID: {id}"]
            lines = [f"REGISTER {uri} SIP/2.0", via, "Max-Forwards: 70", *dialog, f"CSeq: {sequence} REGISTER"]
            self._send([*lines, *headers], "", ("127.0.0.1", server))

        send(1)
        asked = dict(re.findall(r'(\w+)="([^"]*)"', self.expect("REGISTER", 401).headers["www-authenticate"]))
        secret = md5_of(user, asked["realm"], password)
        digest = md5_of(secret, asked["nonce"], "00000001", id, asked.pop("qop"), md5_of("REGISTER", uri))
        fields = asked | {"username": user, "uri": uri, "cnonce": id, "response": digest}
        quoted = ", ".join(f'{name}="{value}"' for name, value in fields.items())
        send(2, f"Authorization: Digest {quoted}, qop=auth, nc=00000001")
        self.expect("REGISTER", 200)

    def respond(self, request, status, *headers, body="", tag="peer"):
        copied = [f"{name}: {request.headers[name.lower()]}" for name in ("Via", "From", "Call-ID", "CSeq")]
        to = request.headers["to"] + ("" if ";tag=" in request.headers["to"] else f";tag={tag}")
        self._send([f"SIP/2.0 {status}", *copied, f"To: {to}", *headers], body, request.sender)

    def _next(self, method, status):
        fitting = (message for message in self.messages if (message.method, message.status) == (method, status))
        return next((message for message in fitting if _identity(message) not in self._taken), None)

    def _send(self, lines, body, receiver):
        if not any(line.startswith("Contact:") for line in lines):
            lines = [*lines, f"Contact: <sip:peer@{self.address}:{self.port}>"]
        lines = [*lines, *["Content-Type: application/sdp"] * bool(body), f"Content-Length: {len(body)}"]
        self._socket.sendto("\r\n".join([*lines, "", body]).encode(), receiver)

    def _run(self):
        # `select.select` refuses the high descriptors of a long run.
        arrivals = select.poll()
        arrivals.register(self._socket, select.POLLIN)
        while not self._closed.is_set():
            if arrivals.poll(1000 * FRAME_SECONDS):
                self._receive(*self._socket.recvfrom(65536))
            for stream in self._streams:
                stream._exchange_packets(stream.is_sending)

    def _receive(self, data, sender):
        message = Message(data.decode(), is_sent=False)
        message.sender = sender
        if message.status is None and message.method in RESPONSES:
            self.respond(message, RESPONSES[message.method])
        self.messages.append(message)
