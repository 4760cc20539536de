"""Phones behind an independent SMS centre, which smsc.pl builds on Net::SMPP."""

import contextlib
import itertools
import json
import secrets
import subprocess
import threading
from pathlib import Path

from support.channels import Provider, Sent
from support.ports import reserve_port
from support.waiting import until, until_equal

PASSWORD = "s3cr3tpw"
QUEUE_FULL, INVALID_DESTINATION, PROHIBITED = 0x14, 0x0B, 0x101


def new_mobile():
    return f"+491512{secrets.randbelow(10**7):07}"


class Smsc(Provider):
    kind = "smpp-numbers"
    channel = "sms"
    credential = "password"
    receives_files = False
    block_reason = "operation prohibited"

    def __enter__(self):
        super().__enter__()
        self.port = self.fixed_port or reserve_port()
        self.number = new_mobile()
        self._references = itertools.count()
        self._lock = threading.RLock()
        self._parts = []
        command = ["perl", Path(__file__).with_name("smsc.pl"), str(self.port), PASSWORD]
        self._process = self.enter_context(subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE))
        # The first response shows that it listens.
        self.call("is_bound")
        return self

    def settings(self):
        login = {"host": "127.0.0.1", "port": self.port, "systemId": f"t{self.port}", "password": PASSWORD}
        return {"number": self.number, "tls": False, "carrier": {"partsPerSecond": 1000}, **login}

    def new_customer(self):
        return new_mobile()

    def call(self, *command):
        with self._lock:
            line = json.dumps(command, default=lambda data: data.decode("latin-1"))
            self._process.stdin.write(f"{line}\n".encode())
            self._process.stdin.flush()
            return json.loads(self._process.stdout.readline())[0]

    def set(self, **modes):
        self.call("mode", modes)

    def drop(self, **modes):
        """Closes the connection, and changes the modes in the same step."""
        self.call("drop", modes)

    def deliver(self, customer, method="deliver_sm", **fields):
        """Queues one PDU. The fields have the names of the specification."""
        source = {"source_addr": customer.lstrip("+"), "source_addr_ton": 1}
        self.call("deliver", method, {**source, "destination_addr": self.number.lstrip("+"), **fields})

    def segments(self, text):
        """Returns the fields of each part. Like some gateways, it cuts through escapes and surrogate pairs."""
        if (septets := self.call("gsm", text)) is not None:
            data, coding, single, size = septets.encode("latin-1"), 0, 160, 153
        else:
            data, coding, single, size = text.encode("utf-16-be"), 8, 140, 134
        if len(data) <= single:
            return [{"short_message": data, "data_coding": coding}]
        pieces = [data[start : start + size] for start in range(0, len(data), size)]
        header = [5, 0, 3, next(self._references) % 256, len(pieces)]
        return [
            {"short_message": bytes([*header, number]) + piece, "data_coding": coding, "esm_class": 0x40}
            for number, piece in enumerate(pieces, 1)
        ]

    def write(self, customer, text, *, id=None, image=None, signed=True):
        """Queues the message, also while Tandem is down. Without `id` it has none, as at most carriers."""
        for fields in self.segments(text):
            self.deliver(customer, **fields, **({} if id is None else {"receipted_message_id": f"{id}\0"}))

    def settle(self):
        """Waits until Tandem is bound and has answered every delivery."""
        until(lambda: self.call("is_bound"), "the bind")
        until_equal(lambda: self.call("unacknowledged"), 0)

    def statuses(self):
        return [response["status"] for response in self.call("log", "responses")]

    def parts(self):
        with self._lock:
            self._parts += self.call("log", "submits", len(self._parts))
            return list(self._parts)

    def sent(self):
        messages, partial = [], {}
        for part in self.parts():
            to = "+" * (part["dest_addr_ton"] == 1) + part["destination_addr"]
            reference, total, number = part["place"]
            texts = partial.setdefault((to, reference, total), {})
            texts[number] = part["text"]
            if len(texts) == total:
                messages.append(Sent(to, "".join(texts.pop(index + 1) for index in range(total)), part["id"]))
        return messages

    def failing(self, permanently=False):
        return self.responding(INVALID_DESTINATION if permanently else QUEUE_FULL)

    def blocked(self):
        return self.responding(PROHIBITED)

    @contextlib.contextmanager
    def responding(self, status):
        self.set(status=status)
        try:
            yield
        finally:
            self.set(status=0)


CONTRACT = [Smsc]
