"""Loopback ports and client addresses that parallel test runs do not share."""

import fcntl
import itertools
import math
import os
import random
import socket
import tempfile
from collections.abc import Sequence
from pathlib import Path

from support.waiting import until

# Outside Linux's ephemeral range, so that no outgoing connection takes the port of a server that is restarting.
# Each size has its own pool, because scattered single ports would soon leave no gap for a wide block.
# The key is a pool's largest reservation. The third pool is for desk phones, of which each worker retains about ten.
_POOLS = {1: range(20000, 24500), 12: range(24500, 27500), 20: range(61000, 65000), math.inf: range(27500, 30000)}
# The stored installations in Tests/Released name these.
_FIXED_PORTS = {24011, *range(24940, 24951), *range(24990, 24997), 28021, *range(29000, 29027)}
# A worker can keep them for a whole module, because it takes them again at once after each test.
FIXED_PORT_SECONDS = 1200

_LOCKS = Path(tempfile.gettempdir()) / f"tandem-test-ports-{os.getuid()}"
_addresses = itertools.count()
_fixed_locks: dict[int, int] = {}
# The locks of each reservation, by the port that it has returned.
_reservations: dict[int, list[int]] = {}


def _reserve(port: int, reuse: bool = False) -> int | None:
    """Returns the descriptor of the port's lock, or None if the port is reserved or in use."""
    lock = os.open(_LOCKS / str(port), os.O_CREAT | os.O_RDWR, 0o600)
    try:
        fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        with socket.socket() as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, reuse)
            probe.bind(("127.0.0.1", port))
    except OSError:
        os.close(lock)
        return None
    return lock


def reserve_port(offsets: Sequence[int] = (0,)) -> int:
    """Returns a port P and reserves P + offset for every offset, until `release_port(P)` or this process's end."""
    _LOCKS.mkdir(exist_ok=True)
    pool = next(ports for largest, ports in _POOLS.items() if len(offsets) <= largest)
    for _ in range(200):
        port = random.SystemRandom().randrange(pool.start - min(offsets), pool.stop - max(offsets))
        if any(port + offset in _FIXED_PORTS for offset in offsets):
            continue
        locks = [lock for offset in offsets if (lock := _reserve(port + offset)) is not None]
        if len(locks) == len(offsets):
            _reservations[port] = locks
            return port
        for lock in locks:
            os.close(lock)
    raise RuntimeError(f"No free ports between {pool.start} and {pool.stop - 1}")


def release_port(port: int) -> None:
    for lock in _reservations.pop(port, []):
        os.close(lock)


def reserve_fixed_port(port: int) -> int:
    """Waits until no other process has this port, and reserves it until the test ends."""
    _LOCKS.mkdir(exist_ok=True)
    if port not in _fixed_locks:
        # The closed connections of the previous run would otherwise block the port for a minute.
        _fixed_locks[port] = until(lambda: _reserve(port, reuse=True), f"port {port} to be free", FIXED_PORT_SECONDS)
    return port


def release_fixed_ports() -> None:
    while _fixed_locks:
        os.close(_fixed_locks.popitem()[1])


def new_client_address() -> str:
    """Returns an unused loopback source address, so that each client has rate limits of its own."""
    number = next(_addresses)
    return f"127.0.{1 + number // 250 % 250}.{1 + number % 250}"
