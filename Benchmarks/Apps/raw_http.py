"""A minimal HTTP client for load generators, which leaves most of the processor to the servers."""

import asyncio
import re
from urllib.parse import urlsplit

CONTENT_LENGTH = re.compile(rb"content-length: (\d+)", re.IGNORECASE)


async def _read_content(reader: asyncio.StreamReader, head: bytes) -> bytes:
    if length := CONTENT_LENGTH.search(head):
        return await reader.readexactly(int(length[1]))
    chunks = []
    if b"transfer-encoding: chunked" in head.lower():
        while size := int(await reader.readuntil(b"\r\n"), 16):
            chunks.append((await reader.readexactly(size + 2))[:-2])
        await reader.readexactly(2)
    return b"".join(chunks)


class RawClient:
    """Sends JSON to paths below /api/v1. It opens a connection for each concurrent request, and keeps them open."""

    def __init__(self, url: str, headers: dict[str, str], source: str | None = None) -> None:
        self._server = urlsplit(url)
        self._source = (source, 0) if source else None
        fields = {"Host": self._server.netloc, "Content-Type": "application/json"} | headers
        self._headers = "".join(f"{name}: {value}\r\n" for name, value in fields.items())
        self._idle: list[tuple[asyncio.StreamReader, asyncio.StreamWriter]] = []

    async def request(self, method: str, path: str, body: str = "") -> tuple[int, bytes]:
        """Returns the status and the content. The body must be ASCII."""
        status, _, content = await self.exchange(method, path, body)
        return status, content

    async def exchange(self, method: str, path: str, body: str = "", fields: str = "") -> tuple[int, bytes, bytes]:
        """Returns the status, the head and the content. `fields` are further header lines, each with its CRLF."""
        reader, writer = await self._connection()
        start = f"{method} /api/v1{path} HTTP/1.1\r\n{self._headers}{fields}"
        try:
            writer.write(f"{start}Content-Length: {len(body)}\r\n\r\n{body}".encode())
            head = await reader.readuntil(b"\r\n\r\n")
            content = await _read_content(reader, head)
        except BaseException:
            writer.close()
            raise
        self._idle.append((reader, writer))
        return int(head[9:12]), head, content

    async def call(self, method: str, path: str, body: str = "") -> bytes:
        """Returns the content, and fails unless the request succeeds."""
        status, content = await self.request(method, path, body)
        if status >= 300:
            raise RuntimeError(f"{method} {path} failed: {content.decode()}")
        return content

    def close(self) -> None:
        while self._idle:
            self._idle.pop()[1].close()

    async def _connection(self) -> tuple[asyncio.StreamReader, asyncio.StreamWriter]:
        while self._idle:
            reader, writer = self._idle.pop()
            if not (reader.at_eof() or writer.is_closing()):
                return reader, writer
            writer.close()
        return await asyncio.open_connection(self._server.hostname, self._server.port, local_addr=self._source)
