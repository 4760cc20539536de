"""A TCP proxy between nodes that does what bad networks do to connections: what it carries is TLS, which it cannot read.

Connections to the ports that `route` gives go to the node behind them, until the proxy is closed. Each draws its own trouble,
first of those that have not struck yet. A trouble has struck when it did something to bytes: a connection may end or be idle before.
"""
import asyncio
import itertools
import random
import socket
import struct
import threading

# Trouble, and how often connections have it.
TROUBLES = {"none": 2, "delay": 3, "drip": 1, "trickle": 1, "corrupt": 2, "silence": 2, "reset": 2, "deaf": 1,
            "reorder": 2, "duplicate": 2, "preamble": 1, "handshake": 2}
# These let a connection work for so many seconds first.
LATE = ("trickle", "corrupt", "silence", "reset", "reorder", "duplicate")
GRACE = (0.5, 8.0)
# These strike one chunk: (way, which of its chunks), way 0 being that from the caller. `preamble` puts noise before the first byte
# of TLS; `handshake` flips a bit of the caller's hello, of the answer to it, or of the flight with the caller's certificate.
EARLY = {"preamble": ((0, 0), (1, 0)), "handshake": ((0, 0), (1, 0), (0, 1))}
LONGEST_PREAMBLE = 64
CHUNK = 16_384
# These pass on so many bytes, then wait for so many seconds: some 12 KB a second, and one byte a second.
SLOW = {"drip": (64, 0.005), "trickle": (1, 1.0)}


class Proxy:
    """Runs in a thread of its own, from `with` to its end."""

    def __init__(self, host, seed):
        self.host = host
        self.dice = random.Random(seed)
        self.loop = asyncio.new_event_loop()
        self.thread = threading.Thread(target=self.loop.run_forever, daemon=True)
        # The connections that each trouble has struck, by their numbers.
        self.struck = {trouble: set() for trouble in TROUBLES if trouble != "none"}
        self.connections = 0
        self.due = []
        self.tasks = set()
        self.servers = []

    def __enter__(self):
        self.thread.start()
        return self

    def __exit__(self, *_):
        asyncio.run_coroutine_threadsafe(self.close(), self.loop).result(10)
        self.loop.call_soon_threadsafe(self.loop.stop)
        self.thread.join(10)
        self.loop.close()

    def route(self, address, port):
        """A port of this machine that leads to another address."""
        return asyncio.run_coroutine_threadsafe(self.open(address, port), self.loop).result(10)

    def lacking(self):
        """The troubles that have not struck yet."""
        return [trouble for trouble, connections in self.struck.items() if not connections]

    def draw(self):
        if not self.due:
            self.due = self.lacking()
            self.dice.shuffle(self.due)
        return self.due.pop() if self.due else self.dice.choices(list(TROUBLES), TROUBLES.values())[0]

    async def open(self, address, port):
        server = await asyncio.start_server(lambda *ends: self.carry(address, port, *ends), self.host, 0)
        self.servers.append(server)
        return server.sockets[0].getsockname()[1]

    async def close(self):
        for server in self.servers:
            server.close()
        for task in list(self.tasks):
            task.cancel()
        await asyncio.gather(*self.tasks, return_exceptions=True)

    async def carry(self, address, port, near_reader, near_writer):
        """One connection, to its end."""
        self.tasks.add(asyncio.current_task())
        self.connections += 1
        number, trouble = self.connections, self.draw()
        writers = [near_writer]
        try:
            if trouble == "deaf":
                # Taken, and never read.
                self.struck[trouble].add(number)
                await asyncio.sleep(3_600)
            far_reader, far_writer = await asyncio.open_connection(address, port)
            writers.append(far_writer)
            hit, only = self.dice.choice(EARLY[trouble]) if trouble in EARLY else (None, None)
            # Both ways; when one ends, so does the other.
            ways = [asyncio.ensure_future(self.pump(*ends, number, trouble if hit in (None, way) else "none", only))
                    for way, ends in enumerate(((near_reader, far_writer), (far_reader, near_writer)))]
            try:
                await asyncio.wait(ways, return_when=asyncio.FIRST_COMPLETED)
            finally:
                for way in ways:
                    way.cancel()
                await asyncio.gather(*ways, return_exceptions=True)
        except (OSError, asyncio.CancelledError):
            # Nobody waits for this task, and a server of asyncio would print that it was cancelled.
            pass
        finally:
            for writer in writers:
                self.drop(writer, with_reset=trouble == "reset")
            self.tasks.discard(asyncio.current_task())

    async def pump(self, reader, writer, number, trouble, only):
        """One way of a connection; with `only`, no other chunk than that has the trouble."""
        onset = self.loop.time() + (self.dice.uniform(*GRACE) if trouble in LATE else 0.0)
        chunks = itertools.count()
        while data := await reader.read(CHUNK):
            if trouble == "none" or self.loop.time() < onset or only not in (None, next(chunks)):
                writer.write(data)
                await writer.drain()
                continue
            if trouble == "reorder":
                # Held until there is another to overtake it.
                later = await reader.read(CHUNK)
                if not later:
                    return
                data = later + data
            self.struck[trouble].add(number)
            if trouble == "delay":
                await asyncio.sleep(self.dice.uniform(0.0, 0.2))
            elif trouble in SLOW:
                size, pause = SLOW[trouble]
                for place in range(0, len(data), size):
                    writer.write(data[place:place + size])
                    await writer.drain()
                    await asyncio.sleep(pause)
                continue
            elif trouble == "duplicate":
                data += data
            elif trouble == "preamble":
                data = self.dice.randbytes(self.dice.randint(1, LONGEST_PREAMBLE)) + data
            elif trouble in ("corrupt", "handshake"):
                place = self.dice.randrange(len(data))
                data = data[:place] + bytes([data[place] ^ (1 << self.dice.randrange(8))]) + data[place + 1:]
            elif trouble == "silence":
                # Half open: both ends stand, and nothing arrives any more.
                await asyncio.sleep(3_600)
            elif trouble == "reset":
                return
            writer.write(data)
            await writer.drain()

    @staticmethod
    def drop(writer, with_reset):
        if with_reset and not writer.transport.is_closing():
            writer.get_extra_info("socket").setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        writer.transport.abort()
