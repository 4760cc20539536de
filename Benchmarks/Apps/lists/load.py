"""Creates and abandons chats. The client speaks HTTP itself, which leaves most of the processor to the node."""

import asyncio
import json
import re
import time
from urllib.parse import urlsplit

CLIENTS = 128
CONTENT_LENGTH = re.compile(rb"content-length: (\d+)", re.IGNORECASE)


async def end_conversations(url: str, token: str, numbers: range, deadline: float) -> int:
    """Ends one chat for each number until the monotonic clock reaches the deadline, and returns how many it ended."""
    address = urlsplit(url)
    headers = f"Host: {address.netloc}\r\nAuthorization: Bearer {token}\r\nContent-Type: application/json"
    work = iter(numbers)

    async def client() -> int:
        reader, writer = await asyncio.open_connection(address.hostname, address.port)

        async def post(path: str, body: str = "") -> bytes:
            request = f"POST /api/v1{path} HTTP/1.1\r\n{headers}\r\nContent-Length: {len(body)}\r\n\r\n{body}"
            writer.write(request.encode())
            head = await reader.readuntil(b"\r\n\r\n")
            length = CONTENT_LENGTH.search(head)
            content = await reader.readexactly(int(length[1]) if length else 0)
            if not head.startswith(b"HTTP/1.1 2"):
                raise RuntimeError(f"POST {path} failed: {content.decode()}")
            return content

        count = 0
        for number in work:
            chat = json.dumps({"mediaType": "chat", "queue": "chat", "externalId": f"chat-{number}"})
            created = json.loads(await post("/conversations", chat))
            await post(f"/conversations/{created['id']}/abandon")
            count += 1
            if time.monotonic() > deadline:
                break
        writer.close()
        return count

    return sum(await asyncio.gather(*(client() for _ in range(CLIENTS))))
