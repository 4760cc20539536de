"""Creates and abandons chats."""

import asyncio
import json
import time

from raw_http import RawClient

CLIENTS = 128


async def end_conversations(url: str, token: str, numbers: range, deadline: float) -> int:
    """Ends one chat for each number until the monotonic clock reaches the deadline, and returns how many it ended."""
    work = iter(numbers)

    async def client() -> int:
        node = RawClient(url, {"Authorization": f"Bearer {token}"})
        count = 0
        for number in work:
            chat = json.dumps({"mediaType": "chat", "queue": "chat", "externalId": f"chat-{number}"})
            created = json.loads(await node.call("POST", "/conversations", chat))
            await node.call("POST", f"/conversations/{created['id']}/abandon")
            count += 1
            if time.monotonic() > deadline:
                break
        node.close()
        return count

    return sum(await asyncio.gather(*(client() for _ in range(CLIENTS))))
