"""A centre with TURN servers, and an office whose firewall can drop UDP, each in a network namespace of its own."""

import base64
import contextlib
import hmac
import signal
import socket

import psutil

from support.ports import reserve_port
from support.processes import ROOT, Child
from support.stack import Stack
from support.telephony.network import Namespace
from support.telephony.resources import Resources
from support.waiting import until

TURNSERVER = ROOT / ".build/coturn/usr/bin/turnserver"
CENTRE_ADDRESS, OFFICE_ADDRESS = "10.0.0.2", "10.0.0.3"
SECRET = "north-wind"
# The size in a UDP header of 20 ms of G.711 in plain RTP.
AUDIO_LENGTH = 180

# The options of docs/operator/relays.md.
TURN_OPTIONS = f"""
listening-ip={CENTRE_ADDRESS} relay-ip={CENTRE_ADDRESS} use-auth-secret static-auth-secret={SECRET} realm=tandem
fingerprint no-udp no-dtls no-tcp-relay no-cli no-tlsv1 no-tlsv1_1 no-multicast-peers no-software-attribute
denied-peer-ip=0.0.0.0-255.255.255.255 denied-peer-ip=::-ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff
log-file=stdout simple-log relay-threads=0
"""
# Browsers allow the microphone on 127.0.0.1, where the stack listens, so the office's port leads to the centre's.
FORWARDING = """
table ip nat {{
    chain forwarded {{
        type nat hook {hook} priority -100
        tcp dport {port} dnat to {target}
    }}
    chain leaving {{
        type nat hook postrouting priority 100
        oifname uplink masquerade
    }}
}}
"""


@contextlib.contextmanager
def dropping(namespace, **rules):
    """Drops the packets that match an nftables expression, by hook: `dropping(office, output="meta l4proto udp")`."""
    chains = "".join(
        f"chain {hook} {{\ntype filter hook {hook} priority 0\n{rule} drop\n}}\n" for hook, rule in rules.items()
    )
    table = "_".join(["dropping", *rules])
    namespace.run("nft", "-f", "-", text=f"table inet {table} {{\n{chains}}}\n")
    try:
        yield
    finally:
        namespace.run("nft", "delete", "table", "inet", table)


def credentials(name):
    """Returns the credentials of the TURN REST API for a user name that starts with its expiry."""
    return {
        "username": name,
        "credential": base64.b64encode(hmac.digest(SECRET.encode(), name.encode(), "sha1")).decode(),
    }


class Coturn(Resources):
    """A TURN server in the centre, which relays only to `peer`. `urls` has its addresses for "tcp" and "tls"."""

    def __init__(self, stack, *options, peer=CENTRE_ADDRESS):
        super().__init__()
        port, tls_port, folder, voice = reserve_port(), reserve_port(), self.folder(), stack.directory / "voice"
        self.urls = {
            "tcp": f"turn:{CENTRE_ADDRESS}:{port}?transport=tcp",
            "tls": f"turns:{CENTRE_ADDRESS}:{tls_port}?transport=tcp",
        }
        own = [f"listening-port={port}", f"tls-listening-port={tls_port}", f"allowed-peer-ip={peer}"]
        own += [f"cert={voice}/sip.pem", f"pkey={voice}/sip.key", f"pidfile={folder}/pid", f"userdb={folder}/users"]
        (folder / "turnserver.conf").write_text("\n".join([*TURN_OPTIONS.split(), *own, *options, ""]))
        self._child = Child([TURNSERVER, "-c", folder / "turnserver.conf"], folder / "turnserver.log")
        self.callback(self._child.stop, signal.SIGKILL)

        def is_listening():
            self._child.check_running()
            with socket.socket() as probe:
                return probe.connect_ex((CENTRE_ADDRESS, tls_port)) == 0

        until(is_listening, "coturn to listen")

    def bytes_written(self):
        return psutil.Process(self._child.pid).io_counters().write_chars

    def allocated_ports(self):
        return [connection.laddr.port for connection in psutil.Process(self._child.pid).net_connections("udp")]


class Office(Resources):
    """Starts a `stack` in the namespace `centre`, where the thread stays until it stops. Browsers go in `desks`."""

    def __init__(self, sample=False):
        super().__init__()
        self._sample = sample

    def __enter__(self):
        try:
            self.centre, self.desks = (self.enter_context(contextlib.closing(Namespace())) for _ in range(2))
            self.centre.configure(f"link add name uplink type veth peer name uplink netns {self.desks.path}")
            ends = [(self.centre, CENTRE_ADDRESS, OFFICE_ADDRESS), (self.desks, OFFICE_ADDRESS, CENTRE_ADDRESS)]
            for namespace, own, other in ends:
                namespace.run("sh", "-c", "echo 1 > /proc/sys/net/ipv4/conf/uplink/route_localnet")
                namespace.configure(
                    f"address add {own}/24 dev uplink", "link set uplink up", f"route add default via {other}"
                )
            self.enter_context(self.centre.entered())
            self.stack = self.enter_context(Stack(voice=True, sample=self._sample))
            port = self.stack.url.rpartition(":")[2]
            self.desks.run("nft", "-f", "-", text=FORWARDING.format(hook="output", port=port, target=CENTRE_ADDRESS))
            self.centre.run("nft", "-f", "-", text=FORWARDING.format(hook="prerouting", port=port, target="127.0.0.1"))
        except BaseException:
            self.close()
            raise
        return self

    def without_udp(self):
        """Drops the packets on their arrival, because a sender would notice a drop in its own namespace."""
        return dropping(self.centre, input="iifname uplink meta l4proto udp", output="oifname uplink meta l4proto udp")

    def at_desk(self, program):
        """Returns a script that runs a program in the office, for a launcher outside this thread."""
        script = self.folder() / "at-desk"
        script.write_text(f'#!/bin/sh\nexec nsenter --net={self.desks.path} {program} "$@"\n')
        script.chmod(0o700)
        return str(script)
