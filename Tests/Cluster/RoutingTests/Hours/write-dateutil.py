#!/usr/bin/env python3
"""Writes dateutil.txt beside this file: what python-dateutil 2.9 makes of 2,000 random rules (RFC 5545) over both clock changes of 2026.

A line: zone | start by its wall clock | rule | how many recurrences there are in the 20 days around each clock change | the sum of their
number times their second since 1970, modulo 1000000007. Wall times that clocks leap over are moved as dateutil's resolve_imaginary does.

And dateutil-weeks.txt, of 300 rules with BYWEEKNO. A line: start | rule | count and sum as above, in UTC, from 2026 until 2040 begins.
"""
import datetime as dt
import pathlib
import random

from dateutil import rrule, tz

DAYS = ["MO", "TU", "WE", "TH", "FR", "SA", "SU"]
ZONES = {  # both clock changes of 2026, in local days
    "Europe/Zurich": [(3, 29), (10, 25)],
    "America/New_York": [(3, 8), (11, 1)],
    "Australia/Sydney": [(4, 5), (10, 4)],
    "America/Santiago": [(4, 5), (9, 6)],
    "Australia/Lord_Howe": [(4, 5), (10, 4)],
}
RULES = 2000
MODULUS = 1_000_000_007


def numbers(choices, most):
    return ",".join(str(n) for n in random.sample(choices, random.randint(1, most)))


def weekdays(counts):
    days = random.sample(DAYS, random.randint(1, 5))
    if counts and random.random() < 0.5:
        return ",".join(random.choice(["1", "2", "3", "-1", "-2"]) + day for day in days)
    return ",".join(days)


def rule():
    frequency = random.choice(["DAILY", "WEEKLY", "MONTHLY", "YEARLY"])
    parts = ["FREQ=" + frequency]
    if random.random() < 0.4:
        parts.append(f"INTERVAL={random.randint(2, 4)}")
    if random.random() < 0.2:
        parts.append(f"COUNT={random.randint(1, 400)}")
    elif random.random() < 0.2:
        parts.append(f"UNTIL=2026{random.randint(3, 12):02}{random.randint(1, 28):02}T120000")
    if random.random() < 0.3:
        parts.append("BYMONTH=" + numbers(range(1, 13), 6))
    named = False
    if frequency != "WEEKLY" and random.random() < 0.3:
        parts.append("BYMONTHDAY=" + numbers([1, 4, 5, 8, 15, 25, 28, 29, 30, 31, -1, -3, -7], 5))
        named = True
    if frequency == "YEARLY" and not named and random.random() < 0.2:
        parts.append("BYYEARDAY=" + numbers([60, 67, 88, 95, 100, 277, 298, 305, -61, -68, -90], 6))
        named = True
    if random.random() < 0.6:
        parts.append("BYDAY=" + weekdays(frequency in ("MONTHLY", "YEARLY") and not named))
        named = True
    if named and frequency in ("MONTHLY", "YEARLY") and random.random() < 0.2:
        parts.append("BYSETPOS=" + numbers([1, 2, 3, -1, -2], 2))
    if frequency == "WEEKLY" and random.random() < 0.5:
        parts.append("WKST=" + random.choice(DAYS))
    return ";".join(parts)


def week_rule():
    weeks = random.sample([1, 2, 51, 52, 53, -1, -2, -52, -53, random.randint(3, 50), -random.randint(3, 51)], random.randint(1, 3))
    parts = ["FREQ=YEARLY", "BYWEEKNO=" + ",".join(map(str, weeks))]
    # Not where dateutil misnumbers the part of a week that lies in another year (decision 0019).
    wrong = {1 if week > 0 else 12 for week in weeks if abs(week) >= 52}
    if wrong:
        parts.append("BYMONTH=" + ",".join(str(month) for month in range(1, 13) if month not in wrong))
    for chance, part in [
        (0.3, f"INTERVAL={random.randint(2, 4)}"), (0.2, f"COUNT={random.randint(10, 90)}"),
        (0.6, "BYDAY=" + weekdays(False)), (0.1, "BYMONTHDAY=" + numbers([1, 2, 8, 15, 29, -1], 4)),
        (0.2, "BYSETPOS=" + numbers([1, 2, -1, -2], 2)), (0.6, "WKST=" + random.choice(DAYS)),
    ]:
        if random.random() < chance:
            parts.append(part)
    return ";".join(parts)


def write_weeks():
    random.seed(8601)
    lines = []
    for _ in range(300):
        start = dt.datetime(random.randint(2023, 2027), random.randint(1, 12), random.randint(1, 28), 9)
        text = week_rule()
        times = rrule.rrulestr(text, dtstart=start).between(dt.datetime(2026, 1, 1), dt.datetime(2040, 1, 1))
        digest = sum((index + 1) * int(time.replace(tzinfo=tz.UTC).timestamp()) for index, time in enumerate(times)) % MODULUS
        lines.append(f"{start:%Y-%m-%dT%H:%M}|{text}|{len(times)}|{digest}")
    pathlib.Path(__file__).with_name("dateutil-weeks.txt").write_text("\n".join(lines) + "\n")


def main():
    random.seed(5545)
    lines = []
    while len(lines) < RULES:
        name = random.choice(list(ZONES))
        zone = tz.gettz(name)
        hour = random.randint(0, 3) if random.random() < 0.7 else random.randint(4, 23)
        start = dt.datetime(random.choice([2024, 2025, 2026]), random.randint(1, 12), random.randint(1, 28), hour,
                            random.choice([0, 15, 30]))
        text = rule()
        seconds = []
        times = rrule.rrulestr(text, dtstart=start)
        for month, day in ZONES[name]:
            change = dt.datetime(2026, month, day)
            for time in times.between(change - dt.timedelta(days=10), change + dt.timedelta(days=10), inc=True):
                seconds.append(int(tz.resolve_imaginary(time.replace(tzinfo=zone)).timestamp()))
        if not seconds and random.random() < 0.9:
            continue
        digest = sum((index + 1) * second for index, second in enumerate(seconds)) % MODULUS
        lines.append(f"{name}|{start:%Y-%m-%dT%H:%M}|{text}|{len(seconds)}|{digest}")
    path = pathlib.Path(__file__).with_name("dateutil.txt")
    path.write_text("\n".join(lines) + "\n")
    print(f"{path.name}: {len(lines)} rules")


main()
write_weeks()
