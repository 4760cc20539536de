"""Time and memory of a contact list's import at two sizes, and the start of a campaign over each."""

import random
import tempfile
import time
from typing import IO

from figures import Figure, progress, setting
from memory import PeakGrowth
from support.centre import Centre
from support.outbound import Outbound
from support.providers.smpp import Smsc
from support.stack import Stack
from support.waiting import until

COLUMNS = {
    "id": "key",
    "name": "text",
    "mobile": "phone",
    "landline": "phone",
    "email": "email",
    "city": "text",
    "timeZone": "timeZone",
    "balance": "number",
}
FIRST_NAMES = ["Anna", "Jörg", "Mehmet", "Sofia", "Lukas", "Zoë", "Piotr", "Amira"]
LAST_NAMES = ["Müller", "Schmidt", "Yılmaz", "Nowak", "Rossi", "Becker", "Groß"]
CITIES = {"Berlin": "030", "Hamburg": "040", "Frankfurt": "069", "München": "089"}
# The server caches the counts of a large list for ten seconds.
CACHE_SECONDS = 11
TIMEOUT_SECONDS = 1_800


def write_contacts(file: IO[bytes], count: int) -> None:
    """Keys and numbers are in random order, because sorted ones would be cheaper to index."""
    draw = random.Random(count)
    file.write(f"{','.join(COLUMNS)}\r\n".encode())
    for number in draw.sample(range(10**7), count):
        name, city = f"{draw.choice(LAST_NAMES)}, {draw.choice(FIRST_NAMES)}", draw.choice(list(CITIES))
        landline = f"{CITIES[city]} {draw.randrange(2 * 10**6, 10**7)}" if draw.random() < 0.5 else ""
        cells = [f"C{number:07}", f'"{name}"', f"0171 {draw.randrange(10**7):07}", landline]
        cells += [f"{draw.getrandbits(40):x}@example.org", city, "Europe/Berlin", f"{draw.uniform(0, 2_000):.2f}"]
        file.write(f"{','.join(cells)}\r\n".encode())
    file.seek(0)


def load(outbound: Outbound, contact_list: str, count: int) -> tuple[float, float]:
    """Returns the import's seconds, and the growth of the applications' peak memory in MB."""
    with tempfile.TemporaryFile() as file:
        write_contacts(file, count)
        memory, start = PeakGrowth(outbound.centre.stack.process("apps").pid), time.monotonic()
        path = f"/contact-lists/{contact_list}/imports"
        response = outbound.admin.request("POST", path, content=file, timeout=TIMEOUT_SECONDS)
        seconds = time.monotonic() - start
    if response.json().get("added") != count:
        raise RuntimeError(f"The import did not add {count} contacts: {response.text[:1_000]}")
    return seconds, memory.megabytes()


def start_campaign(outbound: Outbound, contact_list: str, smsc: Smsc) -> tuple[float, float]:
    """Returns the seconds until the first message has left, and the milliseconds of an uncached status request."""
    smsc.connect(outbound.centre.queue())
    order = [{"column": "balance", "descending": True}]
    campaign = outbound.messaging(contact_list, smsc, "Hello {{name}}", {"perMinute": 1}, sort=order)
    start = time.monotonic()
    campaign.start()
    until(lambda: any(one["placed"] for one in campaign.attempts()), "the first attempt", TIMEOUT_SECONDS)
    first = time.monotonic() - start
    time.sleep(CACHE_SECONDS)
    start = time.monotonic()
    campaign.status()
    return first, 1_000 * (time.monotonic() - start)


def measure() -> list[Figure]:
    large = setting("CONTACTS", 1_000_000)
    figures, times = [], []
    for count in (max(1, large // 10), large):
        progress(f"Importing {count:,} contacts into a new installation, and starting a campaign")
        with (
            Stack(on_disk=True) as stack,
            Centre(stack, stack.url) as centre,
            Smsc(centre) as smsc,
            Outbound(centre) as outbound,
        ):
            contact_list = outbound.contact_list(types=COLUMNS, country="DE")
            seconds, memory = load(outbound, contact_list, count)
            first, status = start_campaign(outbound, contact_list, smsc)
        times.append(seconds)
        figures += [
            Figure(f"dialer.list.{count}.import", seconds, "s"),
            Figure(f"dialer.list.{count}.memory", memory, "MB"),
            Figure(f"dialer.list.{count}.first_attempt", first, "s"),
            Figure(f"dialer.list.{count}.status", status, "ms"),
        ]
    return [*figures, Figure("dialer.list.import.ratio", times[1] / times[0], "times", target=12)]
