"""Journeys that are long enough to fill archive files."""

from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from support.api import Api

FIRST_FILE = "00-0000000000000000.arc"
# More than one archive part, and less than two.
EVENTS = 450


def long_journey(api: Api) -> str:
    """Creates a customer with `EVENTS` events, and returns the path of the journey."""
    path = f"/customers/{api.post('/customers', {'name': 'Ada'})['id']}/journey"
    event = {"type": "visit", "attributes": dict.fromkeys("abc", "x" * 200)}
    with ThreadPoolExecutor(8) as pool:
        list(pool.map(lambda _: api.post(path, event), range(EVENTS)))
    return path


def damage(file: Path) -> None:
    """Flips a bit in the middle, which costs one block."""
    content = bytearray(file.read_bytes())
    content[len(content) // 2] ^= 1
    file.write_bytes(content)


def journey_length(api: Api, path: str) -> int | None:
    """Returns None while the journey is unavailable."""
    count = 0
    query: dict[str, str] = {}
    while (response := api.request("GET", path, params=query)).status_code != 503:
        page = response.raise_for_status().json()
        count += len(page["items"])
        if not page.get("nextCursor"):
            return count
        query = {"cursor": page["nextCursor"]}
    return None


def has_gap(api: Api, path: str) -> bool:
    return journey_length(api, path) not in (None, EVENTS)
