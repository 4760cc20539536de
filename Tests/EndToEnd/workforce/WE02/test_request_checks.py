"""WE02's checks of time off and shift trades."""

from datetime import timedelta

from support.api import refused
from support.workforce import OFFICE_SHIFT, notifications, offer_shift, request_time_off, time_off_states


def test_WE02_check_10_a_request_beyond_the_limit_waits_and_moves_up(workforce):
    ann, bob, cy = map(workforce.agent, ("Ann", "Bob", "Cy"))
    workforce.time_off_plan(hours_per_day=8)
    first, *_ = (request_time_off(agent, workforce.start) for agent in (ann, bob, cy))
    assert list(map(time_off_states, (ann, bob, cy))) == [
        [("approved", None)],
        [("waitlisted", 1)],
        [("waitlisted", 2)],
    ]

    ann.api.post(f"/time-off-requests/{first['id']}/cancel")

    assert list(map(time_off_states, (bob, cy))) == [[("approved", None)], [("waitlisted", 1)]]
    assert notifications(bob) == ["Your time off was approved"]
    assert workforce.own_schedule(bob)["daysOff"] == [str(workforce.start)]


def test_WE02_check_11_only_a_trade_within_the_work_plan_is_approved_automatically(workforce):
    ann, bob = workforce.agent("Ann"), workforce.agent("Bob")
    workforce.management_unit(trading={"enabled": True})
    workforce.work_plan(
        shifts=[OFFICE_SHIFT | {"earliestStart": "06:00", "latestStart": "15:00"}], minimumHoursBetweenShifts=11
    )
    monday, thursday, friday = (workforce.start + timedelta(n) for n in (0, 3, 4))
    workforce.published(
        *(workforce.shift(ann.id, day, "06:00") for day in (monday, thursday, friday)),
        *(workforce.shift(bob.id, day, "15:00") for day in (monday, thursday)),
    )

    fitting = bob.api.post(f"{offer_shift(ann, monday)}/match", {"date": str(monday)})
    breaking = bob.api.post(f"{offer_shift(ann, thursday)}/match", {"date": str(thursday)})

    assert (fitting["state"], fitting.get("decidedBy")) == ("approved", None)
    assert (breaking["state"], breaking["reasons"]) == ("matched", ["Ann: Fewer than 11 hours between two shifts."])
    assert workforce.own_starts(ann) == ["Mon 15:00", "Thu 06:00", "Fri 06:00"]
    assert workforce.own_starts(bob) == ["Mon 06:00", "Thu 15:00"]


def test_WE02_check_15_approving_time_off_needs_the_right_to_administer(workforce, centre):
    ann = workforce.agent("Ann")
    editor = centre.user("Ed", [centre.create("roles", "Editor", permissions=["workforce.read", "timeOff.edit"])])
    path = f"/time-off-requests/{request_time_off(ann, workforce.start)['id']}"

    for user in (editor, ann):
        assert "timeOff.administer" in refused(user.api.request("POST", f"{path}/approve", {}), 403)["detail"]
        assert time_off_states(user) == [("pending", None)]

    assert workforce.supervisor.api.post(f"{path}/approve", {})["state"] == "approved"
