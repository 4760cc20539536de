"""Time and memory of imports at two sizes, and the start of a campaign over each contact list."""

import csv
import random
import statistics
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

from dialer.workbook import write_workbook
from figures import Figure, progress, setting
from support.centre import Centre
from support.feed import sql
from support.memory import PeakGrowth
from support.outbound import Campaign, Outbound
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
POLL_SECONDS = 0.02
SORT_COLUMNS = ["balance", "name", "id", "city", "balance"]
# A registry is a do-not-contact list in the layout of the US registry.
FORMATS = ["csv", "xlsx", "registry"]
# The most by which ten times the contacts may multiply a figure.
TARGETS = {"import": 12, "memory": 1.5, "first_attempt": 2}


def rows(count: int) -> Iterator[list[str | float]]:
    """Keys and numbers are in random order, because sorted ones would be cheaper to index."""
    draw = random.Random(count)
    yield list(COLUMNS)
    for number in draw.sample(range(10**7), count):
        name, city = f"{draw.choice(LAST_NAMES)}, {draw.choice(FIRST_NAMES)}", draw.choice(list(CITIES))
        landline = f"{CITIES[city]} {draw.randrange(2 * 10**6, 10**7)}" if draw.random() < 0.5 else ""
        addresses = [f"0171 {draw.randrange(10**7):07}", landline, f"{draw.getrandbits(40):x}@example.org"]
        yield [f"C{number:07}", name, *addresses, city, "Europe/Berlin", round(draw.uniform(0, 2_000), 2)]


def write_file(path: Path, count: int) -> None:
    if path.suffix == ".csv":
        with path.open("w", encoding="utf-8", newline="") as file:
            csv.writer(file).writerows(rows(count))
    elif path.suffix == ".registry":
        numbers = sorted(random.Random(count).sample(range(2 * 10**6, 10**7), count))
        path.write_text("".join(f"206,{number}\n" for number in numbers))
    else:
        write_workbook(path, rows(count))


def load(outbound: Outbound, path: str, count: int, form: str) -> dict[str, float]:
    """Returns the import's seconds, and the growth of the applications' peak memory in MB."""
    with tempfile.NamedTemporaryFile(suffix=f".{form}") as file:
        write_file(Path(file.name), count)
        memory, start = PeakGrowth(outbound.centre.stack.process("apps").pid), time.monotonic()
        response = outbound.admin.request("POST", path, content=file, timeout=TIMEOUT_SECONDS)
        seconds = time.monotonic() - start
    if response.json().get("added") != count:
        raise RuntimeError(f"The import did not add {count} rows: {response.text[:1_000]}")
    return {f"{form}.import": seconds, f"{form}.memory": memory.megabytes()}


def start_campaign(outbound: Outbound, contact_list: str, smsc: Smsc, number: int) -> tuple[Campaign, float]:
    """Returns a sorted campaign, and the seconds from its creation to its first message."""
    order = [{"column": SORT_COLUMNS[number], "descending": True}]
    start = time.monotonic()
    campaign = outbound.messaging(contact_list, smsc, "Hi {{name}}", {"perMinute": 1}, name=f"Run {number}", sort=order)
    campaign.start()
    while not any(one["placed"] for one in campaign.attempts()):
        if time.monotonic() - start > TIMEOUT_SECONDS:
            raise RuntimeError("The campaign has made no attempt")
        time.sleep(POLL_SECONDS)
    return campaign, time.monotonic() - start


def measure_campaigns(outbound: Outbound, contact_list: str, smsc: Smsc) -> dict[str, float]:
    """Deletes each campaign but the last after its first attempt, so that no enrolment competes with a start."""
    campaign, seconds = start_campaign(outbound, contact_list, smsc, 0)
    times = [seconds]
    for number in range(1, len(SORT_COLUMNS)):
        campaign.stop()
        outbound.admin.request("DELETE", campaign.path, timeout=TIMEOUT_SECONDS).raise_for_status()
        campaign, seconds = start_campaign(outbound, contact_list, smsc, number)
        times.append(seconds)
    progress("First attempts after " + ", ".join(f"{one:.2f} s" for one in times))
    start = time.monotonic() - seconds
    enrolled = f"SELECT 1 FROM campaign_cursors WHERE campaign = '{campaign.id}' AND position > 0"
    until(lambda: sql(outbound.centre.stack, enrolled), "the enrolment", TIMEOUT_SECONDS)
    results = {"first_attempt": statistics.median(times), "enrolment": time.monotonic() - start}
    time.sleep(CACHE_SECONDS)
    start = time.monotonic()
    campaign.status()
    return results | {"status": 1_000 * (time.monotonic() - start)}


def measure_form(form: str, count: int) -> dict[str, float]:
    with Stack(on_disk=True) as stack, Centre(stack, stack.url) as centre, Outbound(centre) as outbound:
        if form == "registry":
            registry = outbound.do_not_contact("Registry", country="US")
            return load(outbound, f"/do-not-contact-lists/{registry}/imports", count, form)
        contact_list = outbound.contact_list(types=COLUMNS, country="DE")
        results = load(outbound, f"/contact-lists/{contact_list}/imports", count, form)
        if form == "csv":
            with Smsc(centre) as smsc:
                smsc.connect(centre.queue())
                results |= measure_campaigns(outbound, contact_list, smsc)
        return results


def measure() -> list[Figure]:
    large = setting("CONTACTS", 1_000_000)
    small = max(1, large // 10)
    results: dict[int, dict[str, float]] = {small: {}, large: {}}
    for form in FORMATS:
        for count, values in results.items():
            progress(f"Importing {count:,} rows ({form}) into a new installation")
            found = measure_form(form, count)
            progress(", ".join(f"{name} {value:.2f}" for name, value in found.items()))
            values.update(found)
    figures = []
    for name in results[large]:
        kind = name.split(".")[-1]
        unit = {"memory": "MB", "status": "ms"}.get(kind, "s")
        figures += [Figure(f"dialer.list.{count}.{name}", values[name], unit) for count, values in results.items()]
        if kind in TARGETS and results[small][name] > 0:
            ratio = results[large][name] / results[small][name]
            figures.append(Figure(f"dialer.list.{name}.ratio", ratio, "times", target=TARGETS[kind]))
    return figures
