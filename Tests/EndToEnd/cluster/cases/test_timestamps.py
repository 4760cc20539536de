"""Times and recurrence rules as people and calendars write them."""

from datetime import UTC, datetime, timedelta

import pytest

from support.api import pointers


@pytest.fixture(scope="module")
def journey(admin):
    return f"/customers/{admin.post('/customers', {'name': 'Anna'})['id']}/journey"


@pytest.mark.parametrize(
    "time", ["T11:00:00+0100", " 11:00:00+01:00", "T11:00+01:00", " 11:00:00,000+01", " 06:30:00 -0330", " 10:00 UTC"]
)
def test_variants_of_rfc_3339_are_read(admin, journey, time):
    day = datetime.now(UTC).date() - timedelta(days=1)
    assert admin.post(journey, {"type": "visit", "time": f"{day}{time}"})["time"] == f"{day}T10:00:00.000Z"


@pytest.mark.parametrize(
    "time",
    [
        "2026-12-28T11:00:00",
        "2026-12-28",
        "2026-02-30T11:00Z",
        "0000-01-01T00:00:00+10:00",
        "9999-12-31T23:59:59-10:00",
    ],
)
def test_a_time_without_a_zone_or_outside_the_calendar_is_refused(admin, journey, time):
    admin.put("/service-lines/always", {"name": "Always", "queue": "help"})
    assert pointers(admin.request("POST", journey, {"type": "visit", "time": time})) == ["/time"]
    assert pointers(admin.request("POST", "/service-lines/always/evaluate", {"at": time})) == ["/at"]


def test_a_callback_takes_the_time_of_a_browser_field(admin):
    day = datetime.now(UTC).date() + timedelta(days=2)
    body = {"queue": "help", "number": "+49301234567", "scheduledAt": f"{day}T10:00", "timeZone": "America/Vancouver"}
    assert admin.post("/callbacks", body)["callback"]["scheduledAt"] == f"{day}T17:00:00.000Z"


def schedule(rule):
    opening = {"start": "2027-01-04T09:00", "end": "2027-01-04T17:00", "recurrence": rule}
    return {"name": "Day", "timeZone": "Europe/Zurich", "openings": [opening]}


@pytest.mark.parametrize(
    ("rule", "day", "state"),
    [
        ("FREQ=WEEKLY;BYDAY=MO;UNTIL=20271227T080000Z", "2027-12-27", "open"),
        ("FREQ=WEEKLY;BYDAY=MO;UNTIL=20271227T075959Z", "2027-12-27", "closed"),
        ("FREQ=DAILY;UNTIL=20270104T080000Z", "2027-01-04", "open"),
        ("FREQ=YEARLY;BYWEEKNO=20", "2027-05-20", "open"),
    ],
)
def test_until_in_utc_follows_the_zone_and_a_numbered_week_has_all_its_days(admin, rule, day, state):
    assert admin.put("/schedules/day", schedule(rule))["openings"][0]["recurrence"] == rule
    admin.put("/service-lines/day", {"name": "Day", "queue": "help", "schedule": "day"})
    assert admin.post("/service-lines/day/evaluate", {"at": f"{day}T12:00Z"})["state"] == state


@pytest.mark.parametrize("part", ["INTERVAL=2,3", "COUNT=5,9"])
def test_interval_and_count_take_one_number(admin, part):
    assert pointers(admin.request("PUT", "/schedules/day", schedule(f"FREQ=DAILY;{part}"))) == [
        "/openings/0/recurrence"
    ]
