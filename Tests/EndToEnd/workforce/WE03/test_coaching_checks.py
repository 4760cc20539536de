"""WE03: coaching, with and without workforce management."""

from datetime import datetime, timedelta

import pytest
from playwright.sync_api import expect

from support.api import pointers, refused
from support.performance import inbox

HALF_HOUR = timedelta(minutes=30)


def page_of(appointment):
    return appointment.replace("/coaching-appointments", "/activity/coaching")


def slots(performance, workforce, agent, **query):
    week = {"agent": agent.id, "from": str(workforce.start)}
    found = performance.supervisor.api.get("/coaching-slots", **week, **query)["slots"]
    return [datetime.fromisoformat(slot["start"]) for slot in found]


def test_WE03_check_6_ten_slots_are_offered_when_both_are_free_or_else_fewer(performance, workforce):
    ann, ben, cleo, day = workforce.agent("Ann"), workforce.agent("Ben"), workforce.agent("Cleo"), workforce.start
    workforce.published(
        workforce.shift(ann.id, day, "09:00", ("on-queue", 120), ("meal", 60), ("on-queue", 300)),
        workforce.shift(ben.id, day, "09:00", ("on-queue", 120)),
        workforce.shift(cleo.id, day, "09:00", ("on-queue", 60)),
    )
    # The supervisor is busy from 09:30 to 10:30.
    performance.appointment(ben, start=workforce.at(day, "09:30").isoformat(), minutes=60)
    free = [("09:00", "09:30"), ("10:30", "11:00"), ("12:00", "17:00")]

    offered = slots(performance, workforce, ann)

    assert len(set(offered)) == len(offered) == 10
    for start in offered:
        assert any(workforce.at(day, first) <= start <= workforce.at(day, end) - HALF_HOUR for first, end in free), (
            start
        )
    assert slots(performance, workforce, cleo) == [workforce.at(day, "09:00")]
    assert slots(performance, workforce, cleo, minutes=45) == []


@pytest.mark.main_path
def test_WE03_check_7_a_booking_is_in_both_schedules_and_both_inboxes(performance, workforce):
    ann = workforce.agent("Ann")
    workforce.published(workforce.shift(ann.id, workforce.start))
    start = slots(performance, workforce, ann)[3]

    path = performance.appointment(ann, start=start.isoformat())

    link = page_of(path)
    for user in (ann, performance.supervisor):
        [entry] = [entry for entry in workforce.own_schedule(user)["entries"] if entry["category"] == "coaching"]
        assert [datetime.fromisoformat(entry[edge]) for edge in ("start", "end")] == [start, start + HALF_HOUR]
        assert entry["link"] == link
        assert ("Coaching is scheduled", link) in inbox(user)
    assert [entry["category"] for entry in workforce.own_schedule(ann)["entries"]] == ["onQueue", "coaching", "onQueue"]


def test_WE03_check_8_without_workforce_management_an_appointment_has_no_slot(centre, performance):
    ann, supervisor = centre.agent("Ann"), performance.supervisor.api
    assert supervisor.get("/coaching-slots", agent=ann.id) == {"slots": []}

    plan = ann.api.get(performance.appointment(ann))["appointment"]["plan"]

    assert "start" not in plan and plan["date"]
    assert ann.api.get("/my-schedule")["entries"] == supervisor.get("/my-schedule")["entries"] == []
    timed = plan | {"start": f"{plan['date']}T12:00:00Z"}
    assert pointers(supervisor.request("POST", "/coaching-appointments", timed)) == ["/start"]


def test_WE03_check_9_a_private_note_is_hidden_from_the_other_party(centre, performance, people):
    ann, sue = centre.agent("Ann"), performance.supervisor
    path = performance.appointment(ann)

    def notes(api):
        return [note["text"] for note in api.get(path)["notes"]]

    [secret] = sue.api.post(f"{path}/notes", {"text": "Seems tired", "isPrivate": True})["notes"]
    ann.api.post(f"{path}/notes", {"text": "Ask for a raise", "isPrivate": True})
    sue.api.post(f"{path}/notes", {"text": "Good openings"})

    assert notes(ann.api) == ["Ask for a raise", "Good openings"]
    assert notes(sue.api) == ["Seems tired", "Good openings"]
    assert notes(centre.admin) == ["Good openings"]
    assert "tired" not in str([ann.api.get("/coaching-appointments"), ann.api.get("/alerts")])
    refused(ann.api.request("DELETE", f"{path}/notes/{secret['id']}"), 404)
    page = people.signed_in(ann, page_of(path))
    expect(page.locator(".activity-notes p")).to_have_text(["Ask for a raise", "Good openings"])
    expect(page.get_by_text("Seems tired")).to_have_count(0)
