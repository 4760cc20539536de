"""A session of libpq that a test can leave in any state of the protocol."""

import ctypes
import os
import struct
from typing import Self

LIBPQ = ctypes.CDLL("libpq.so.5")
LIBPQ.PQconnectdb.restype = ctypes.c_void_p
LIBPQ.PQexec.restype = ctypes.c_void_p
LIBPQ.PQerrorMessage.restype = ctypes.c_char_p


class PostgresSession:
    def __init__(self, url: str, application: str = "test") -> None:
        self._handle = ctypes.c_void_p(LIBPQ.PQconnectdb(f"{url}?application_name={application}".encode()))
        self.pid = LIBPQ.PQbackendPID(self._handle)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        LIBPQ.PQfinish(self._handle)

    def execute(self, script: str) -> None:
        LIBPQ.PQclear(ctypes.c_void_p(LIBPQ.PQexec(self._handle, script.encode())))
        assert LIBPQ.PQerrorMessage(self._handle) == b""

    def send(self, script: str) -> None:
        """Leaves the result unread."""
        assert LIBPQ.PQsendQuery(self._handle, script.encode()) == 1

    def send_half_a_request(self) -> None:
        """Sends a Parse message, and only the start of the Bind message with the parameters."""
        parse = b"\0SELECT $1::text\0\0\0"
        request = b"P" + struct.pack("!I", len(parse) + 4) + parse + b"B" + struct.pack("!I", 100_000)
        os.write(LIBPQ.PQsocket(self._handle), request)
