"""The organization's hours, and the form for a team's first schedule. The hours are global, so use an own stack."""

from datetime import UTC, date, datetime, timedelta

from playwright.sync_api import Page, expect

from support.api import Json
from support.centre import Centre
from support.workforce import SOLVE_SECONDS

ORGANIZATION = "organization-hours"
OFFICE = {"start": "2024-01-01T09:00", "end": "2024-01-01T17:00", "recurrence": "FREQ=WEEKLY;BYDAY=MO,TU,WE,TH,FR"}
ALWAYS = {"start": "2024-01-01T00:00", "end": "2024-01-02T00:00", "recurrence": "FREQ=DAILY"}


def holiday(first: date, days: int = 1, name: str = "Founders' Day") -> Json:
    end = first + timedelta(days)
    return {"name": name, "start": f"{first}T00:00", "end": f"{end}T00:00", "action": {"kind": "end"}}


def set_hours(centre: Centre, opening: Json = OFFICE, *holidays: Json, zone: str = "UTC", **fields: Json) -> None:
    centre.admin.put(f"/schedules/{ORGANIZATION}", {"name": "Organization", "timeZone": zone, "openings": [opening]})
    line = {"name": "Organization", "queue": "", "schedule": ORGANIZATION, "specialDays": holidays}
    centre.admin.put(f"/service-lines/{ORGANIZATION}", line | fields)


def close_for_a_holiday(centre: Centre) -> datetime:
    """Closes an organization that is otherwise always open. Returns when it opens again, one to two days later."""
    today = datetime.fromisoformat(centre.admin.get("/conversations", limit=1)["asOf"]).date()
    set_hours(centre, ALWAYS, holiday(today, days=2))
    return datetime.combine(today + timedelta(2), datetime.min.time(), UTC)


def clear_hours(centre: Centre) -> None:
    for kind in ("service-lines", "schedules"):
        centre.admin.discard(f"/{kind}/{ORGANIZATION}")


def create_first_schedule(page: Page, per_day: int = 200) -> None:
    """Submits the form at /workforce/start, and waits until the schedule has its shifts."""
    page.get_by_label("Conversations a day").fill(str(per_day))
    page.get_by_role("button", name="Create schedule").click()
    expect(page.get_by_role("button", name="Publish", exact=True)).to_be_enabled(timeout=SOLVE_SECONDS * 1000)
