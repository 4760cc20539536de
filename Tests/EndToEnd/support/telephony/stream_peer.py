"""The far end of a trunk over TCP or TLS."""

import contextlib
import socket
import socketserver
import ssl
import subprocess
import threading

from support.ports import reserve_port
from support.telephony.resources import Resources
from support.telephony.sipp import header_fields


def carrier_certificate(folder, name, issuer=None):
    """Returns a file with a certificate and its key. Without an issuer, it is self-signed."""
    signer = ["-CA", issuer, "-CAkey", issuer.with_suffix(".key")] if issuer else []
    request = ["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=Carrier", "-keyout", "-"]
    both = folder / "carrier.pem"
    both.write_bytes(subprocess.check_output([*request, *signer, "-addext", f"subjectAltName={name}"]))
    return both


class StreamPeer(Resources):
    """Accepts each registration, ignores OPTIONS and refuses the rest. `methods` lists those of the requests,
    and `call_ids` their calls.

    With `certificate`, a file that also has the key, it speaks TLS.
    """

    address = "127.0.0.1"

    def __init__(self, certificate=None):
        super().__init__()
        self.port = reserve_port()
        self.methods = []
        self.call_ids = []
        self._certificate = certificate
        self._connections = []

    def __enter__(self):
        server = self.enter_context(socketserver.ThreadingTCPServer((self.address, self.port), self._serve))
        if self._certificate:
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(self._certificate)
            server.socket = context.wrap_socket(server.socket, server_side=True)
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.callback(self.disconnect)
        self.callback(server.shutdown)
        return self

    def disconnect(self):
        while self._connections:
            with contextlib.suppress(OSError):
                self._connections.pop().shutdown(socket.SHUT_RDWR)

    def _serve(self, connection, *_):
        self._connections.append(connection)
        with contextlib.suppress(OSError), connection.makefile("rb") as stream:
            while start := stream.readline():
                if start.strip():
                    headers = header_fields(iter(lambda: stream.readline().decode().strip(), ""))
                    stream.read(int(headers["content-length"]))
                    self._respond(connection, method := start.decode().split()[0], headers)
                    self.call_ids.append(headers["call-id"])
                    self.methods.append(method)

    @staticmethod
    def _respond(connection, method, headers):
        if method in ("OPTIONS", "ACK"):
            return
        lines = ["SIP/2.0 486 Busy Here" if method == "INVITE" else "SIP/2.0 481 Call Does Not Exist"]
        if method == "REGISTER":
            lines = ["SIP/2.0 200 OK", f"Contact: {headers['contact']};expires={headers['expires']}"]
        lines += [f"{name}: {headers[name.lower()]}" for name in ("Via", "From", "To", "Call-ID", "CSeq")]
        connection.sendall("\r\n".join([*lines, "Content-Length: 0", "", ""]).encode())
