"""Limits, the waiting list and the edge cases of time off."""

from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta

from support.api import pointers, refused
from support.report_api import report
from support.workforce import days, notifications, request_time_off, time_off_states

MORNING = {"from": "08:00", "to": "12:00"}


def test_simultaneous_requests_do_not_exceed_the_limit(workforce):
    agents, day = workforce.staff(8), str(workforce.start)
    workforce.time_off_plan(16)

    with ThreadPoolExecutor(8) as pool:
        made = list(
            pool.map(lambda id: workforce.admin.post("/time-off-requests", {"agent": id, "dates": [day]}), agents)
        )

    assert sorted(request.get("position", 0) for request in made) == [0, 0, 1, 2, 3, 4, 5, 6]
    [left] = workforce.admin.get("/time-off-days", agent=agents[0], days=1, **{"from": day})["items"]
    assert (left["limitMinutes"], left["approvedMinutes"], left["waiting"]) == (960, 960, 6)
    totals = report(workforce.supervisor.api, "timeOff")["totals"]
    assert totals == {"requested": 8, "approved": 2, "waitlisted": 6, "denied": 0, "approvedSeconds": 16 * 3600}


def test_a_short_request_does_not_overtake_and_a_higher_limit_serves_the_list(workforce):
    ann, bob, cy = map(workforce.agent, ("Ann", "Bob", "Cy"))
    workforce.time_off_plan(8)
    day = workforce.start
    request_time_off(ann, day, **MORNING)
    request_time_off(bob, day)
    assert request_time_off(cy, day, **MORNING)["position"] == 2

    workforce.create("time-off-limits", "Daily limit", hoursPerDay=8, exceptions=[{"date": str(day), "hours": 12}])

    assert time_off_states(bob) + time_off_states(cy) == [("approved", None), ("waitlisted", 1)]


def test_a_request_that_waits_for_one_day_does_not_block_its_other_days(workforce):
    ann, bob, cy = map(workforce.agent, ("Ann", "Bob", "Cy"))
    workforce.time_off_plan(8)
    monday, tuesday = days(workforce.start, 2)
    request_time_off(ann, monday)

    assert request_time_off(bob, monday, tuesday)["state"] == "waitlisted"
    assert request_time_off(cy, tuesday)["state"] == "approved"


def test_a_changed_request_frees_its_day_and_is_decided_again(workforce):
    ann, bob = workforce.agent("Ann"), workforce.agent("Bob")
    workforce.time_off_plan(8, daysAhead=30)
    far = workforce.today + timedelta(40)
    first, _ = request_time_off(ann, far), request_time_off(bob, far)

    ann.api.put(f"/time-off-requests/{first['id']}", {"dates": [str(workforce.start)]})

    assert time_off_states(ann) + time_off_states(bob) == [("pending", None), ("approved", None)]
    assert notifications(workforce.supervisor) == ["Ann has requested time off"]
    assert "Your time off was approved" not in notifications(ann)


def test_under_a_manual_plan_a_cancellation_frees_one_place(workforce):
    ann, bob, cy = map(workforce.agent, ("Ann", "Bob", "Cy"))
    workforce.time_off_plan(8, automatic=False)
    first = f"/time-off-requests/{request_time_off(ann, workforce.start)['id']}"
    workforce.admin.post(f"{first}/approve", {})
    for agent in (bob, cy):
        request_time_off(agent, workforce.start)

    ann.api.post(f"{first}/cancel")

    assert time_off_states(bob) + time_off_states(cy) == [("pending", None), ("waitlisted", 1)]


def test_a_new_limit_counts_the_time_that_is_already_approved(workforce):
    ann, bob = workforce.agent("Ann"), workforce.agent("Bob")
    workforce.admin.post(f"/time-off-requests/{request_time_off(ann, workforce.start)['id']}/approve", {})

    workforce.time_off_plan(8)

    assert request_time_off(bob, workforce.start)["state"] == "waitlisted"


def test_time_off_that_has_begun_is_not_approved_automatically(workforce):
    ann = workforce.agent("Ann")
    workforce.time_off_plan(8)

    assert request_time_off(ann, workforce.today, **{"from": "00:00", "to": "01:00"})["state"] == "pending"


def test_a_supervisor_exceeds_the_limit_only_on_purpose(workforce):
    ann, bob = workforce.agent("Ann"), workforce.agent("Bob")
    workforce.time_off_plan(8, automatic=False)
    first, second = (f"/time-off-requests/{request_time_off(agent, workforce.start)['id']}" for agent in (ann, bob))
    supervisor = workforce.supervisor.api
    supervisor.post(f"{first}/approve", {})

    refused(supervisor.request("POST", f"{second}/approve", {}), 409, "time-off-limit")
    assert supervisor.post(f"{second}/approve", {"exceedsLimit": True})["decidedBy"] == "Sue Supervisor"
    assert notifications(workforce.supervisor) == []

    refused(supervisor.request("DELETE", first), 409)
    assert supervisor.post(f"{first}/deny", {"reason": "Audit"})["reason"] == "Audit"
    assert notifications(ann) == ["Your time off was denied"]
    refused(supervisor.request("POST", f"{first}/approve", {}), 409)
    supervisor.delete(first)
    assert time_off_states(ann) == []


def test_time_off_lies_over_a_published_night_shift_until_it_is_cancelled(workforce):
    ann, (monday, tuesday) = workforce.agent("Ann"), days(workforce.start, 2)
    workforce.time_off_plan(8)
    workforce.published(workforce.shift(ann.id, monday, "22:00"))

    def agenda():
        return [
            (entry["start"][11:16], entry["end"][11:16], entry["code"])
            for entry in workforce.own_schedule(ann)["entries"]
        ]

    whole = request_time_off(ann, monday)
    assert agenda() == [("22:00", "06:00", "time-off")]
    ann.api.post(f"/time-off-requests/{whole['id']}/cancel")
    request_time_off(ann, tuesday, **{"from": "01:00", "to": "03:00"})
    assert agenda() == [("22:00", "01:00", "on-queue"), ("01:00", "03:00", "time-off"), ("03:00", "06:00", "on-queue")]


def test_bad_requests_are_refused(workforce, centre):
    ann, bob, day = workforce.agent("Ann"), workforce.agent("Bob"), workforce.start
    own = request_time_off(ann, day, **MORNING)

    def send(agent=ann, /, **fields):
        return agent.api.request("POST", "/time-off-requests", {"dates": [str(day)], **fields})

    for dates in ([], [workforce.today - timedelta(1)], [day + timedelta(800)]):
        assert pointers(send(dates=list(map(str, dates)))) == ["/dates"]
    assert pointers(send(dates=["2031-02-30"])) == ["/dates/0"]
    assert pointers(send(code="meeting")) == ["/code"]
    for times in ({"from": "13:00"}, {"to": "13:00"}, {"from": "14:00", "to": "13:00"}):
        assert pointers(send(**times)) == ["/to"]
    assert str(day) in refused(send(), 409)["detail"]
    assert "no management unit" in refused(send(centre.agent("Cy")), 409)["detail"]
    refused(send(agent=bob.id), 403)
    refused(bob.api.request("POST", f"/time-off-requests/{own['id']}/cancel"), 404)
    assert (time_off_states(ann), time_off_states(bob)) == ([("pending", None)], [])
    assert send(**{"from": "12:00", "to": "24:00"}).is_success
