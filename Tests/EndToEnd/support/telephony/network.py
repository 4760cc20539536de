"""A centre behind a NAT router, and the carriers' side of it, each in a network namespace without a route outside.

The namespaces have no names, so they end with the last of their processes and descriptors.
"""

import contextlib
import ctypes
import os
import subprocess

CLONE_NEWNET = 0x40000000
PRIVATE_ADDRESS, PUBLIC_ADDRESS, DNS_ADDRESS = "10.0.0.2", "198.51.100.1", "198.51.100.2"

NAT = """
table ip nat {{
    chain incoming {{
        type nat hook prerouting priority dstnat
        iifname outside tcp dport {tls_port} dnat to {private}
        iifname outside udp dport 10000-19999 dnat to {private}
    }}
    chain outgoing {{
        type nat hook postrouting priority srcnat
        oifname outside masquerade
    }}
}}
"""

_libc = ctypes.CDLL(None, use_errno=True)


def _check(result):
    if result != 0:
        raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()))


def _current():
    return os.open("/proc/thread-self/ns/net", os.O_RDONLY)


@contextlib.contextmanager
def _returning():
    previous = _current()
    try:
        yield
    finally:
        _libc.setns(previous, CLONE_NEWNET)
        os.close(previous)


def can_make_namespaces():
    with _returning():
        return _libc.unshare(CLONE_NEWNET) == 0


class Namespace:
    def __init__(self):
        with _returning():
            _check(_libc.unshare(CLONE_NEWNET))
            self._descriptor = _current()
        self.path = f"/proc/{os.getpid()}/fd/{self._descriptor}"
        self.configure("link set lo up")

    def close(self):
        os.close(self._descriptor)

    @contextlib.contextmanager
    def entered(self):
        """Moves this thread here. Its new sockets, threads and processes stay here afterwards."""
        with _returning():
            _check(_libc.setns(self._descriptor, CLONE_NEWNET))
            yield

    def run(self, *command, text=""):
        with self.entered():
            subprocess.run(command, input=text, text=True, check=True)

    def configure(self, *lines):
        self.run("ip", "-batch", "-", text="\n".join(lines) + "\n")


class Network(contextlib.ExitStack):
    """The router sends all other addresses to `carriers`, which has the DNS server and the given `addresses`."""

    def __init__(self, addresses):
        super().__init__()
        self.centre, self._router, self.carriers = (
            self.enter_context(contextlib.closing(Namespace())) for _ in range(3)
        )
        self._router.configure(
            f"link add name inside type veth peer name uplink netns {self.centre.path}",
            f"link add name outside type veth peer name uplink netns {self.carriers.path}",
            "address add 10.0.0.1/24 dev inside",
            f"address add {PUBLIC_ADDRESS}/24 dev outside",
            "link set inside up",
            "link set outside up",
            f"route add default via {DNS_ADDRESS}",
        )
        self._router.run("sh", "-c", "echo 1 > /proc/sys/net/ipv4/ip_forward")
        self.centre.configure(
            f"address add {PRIVATE_ADDRESS}/24 dev uplink", "link set uplink up", "route add default via 10.0.0.1"
        )
        own = [f"address add {address} dev uplink" for address in (f"{DNS_ADDRESS}/24", *addresses)]
        self.carriers.configure(*own, "link set uplink up")

    def start_nat(self, tls_port):
        """Forwards only SIP over TLS and the media ports. SIP over UDP must use the mapping of its own requests."""
        self._router.run("nft", "-f", "-", text=NAT.format(tls_port=tls_port, private=PRIVATE_ADDRESS))

    def launcher(self, folder):
        """Returns the start of a command whose processes see only this network's DNS server."""
        resolver = folder / "resolv.conf"
        resolver.write_text(f"nameserver {DNS_ADDRESS}\n")
        resolver.chmod(0o644)
        return ["unshare", "--mount", "sh", "-c", 'mount --bind "$0" /etc/resolv.conf && exec "$@"', str(resolver)]
