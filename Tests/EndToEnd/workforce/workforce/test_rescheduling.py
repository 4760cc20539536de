"""Solving parts of a schedule again, preferences, manual changes and publishing."""

from datetime import datetime, timedelta

from support.api import pointers, refused
from support.work_plan_checker import WorkPlanChecker
from support.workforce import OFFICE_SHIFT, WEEK, days, notifications, request_time_off

FLEXIBLE = {"days": WEEK, "earliestStart": "06:00", "latestStart": "18:00", "minimumPaidMinutes": 240}


def from_hour(first):
    return lambda day, hour: 20 * (first <= hour < first + 4)


def start_hours(schedule):
    return {
        row["agent"]: [datetime.fromisoformat(one["start"]).hour for one in row["shifts"]] for row in schedule.rows()
    }


def test_rescheduling_changes_only_the_chosen_days_and_agents(workforce):
    ann, bob = workforce.staff(2)
    workforce.work_plan(shifts=[FLEXIBLE], requiredDays=WEEK)
    schedule = workforce.generated(from_hour(6))
    workforce.admin.put(schedule.path, {"forecast": workforce.forecast(from_hour(18))})

    schedule.solve(**{"from": str(workforce.start + timedelta(5))})
    assert start_hours(schedule) == dict.fromkeys((ann, bob), 5 * [6] + 2 * [18])

    schedule.solve(agents=[bob])
    assert start_hours(schedule) == {ann: 5 * [6] + 2 * [18], bob: 7 * [18]}
    for request, pointer in (
        ({"agents": ["nobody"]}, "/agents/0"),
        ({"from": str(workforce.start + timedelta(7))}, "/from"),
    ):
        assert pointers(workforce.admin.request("POST", f"{schedule.path}/solve", request)) == [pointer]


def test_new_shifts_leave_rest_after_kept_shifts_and_before_a_published_week(workforce):
    [ann], monday = workforce.staff(1), workforce.start
    plan = {"shifts": [FLEXIBLE], "minimumHoursBetweenShifts": 11, "maximumConsecutiveDays": 5}
    workforce.work_plan(**plan)
    following = [workforce.shift(ann, day, "06:00", ("on-queue", 240)) for day in days(monday + timedelta(7), 4)]
    workforce.published(*following)
    kept = workforce.shift(ann, monday, "18:00", ("on-queue", 240))
    forecast = workforce.forecast(lambda day, hour: from_hour(6 if day.weekday() == 1 else 18)(day, hour))
    schedule = workforce.schedule(forecast=forecast)
    schedule.change([kept])

    schedule.solve(**{"from": str(monday + timedelta(1))})

    assert len(schedule.shifts()) >= 4
    assert WorkPlanChecker(plan, workforce.zone, monday, weeks=2).breaches(schedule.shifts() + following) == []


def test_a_published_schedule_keeps_its_shifts_up_to_today(workforce):
    workforce.staff(1)
    workforce.work_plan(shifts=[FLEXIBLE], requiredDays=WEEK)
    monday = workforce.week_of(workforce.today)
    schedule = workforce.generated(from_hour(6), monday, weeks=2)
    schedule.publish()
    workforce.admin.put(schedule.path, {"forecast": workforce.forecast(from_hour(18), monday, weeks=2)})

    earliest = workforce.today
    schedule.solve()

    [hours] = start_hours(schedule).values()
    kept = hours.index(18)
    assert earliest < monday + timedelta(kept) <= workforce.today + timedelta(1)
    assert hours == kept * [6] + (14 - kept) * [18]


def test_preferred_hours_decide_who_takes_which_shift(workforce):
    ann, bob = workforce.agent("Ann"), workforce.agent("Bob")
    shift = OFFICE_SHIFT | {"earliestStart": "06:00", "latestStart": "14:00"}
    workforce.work_plan(shifts=[shift], requiredDays=shift["days"])
    forecast = workforce.forecast(lambda day, hour: 0.1 * (day.weekday() < 5 and 6 <= hour < 22))
    schedule = workforce.schedule(forecast=forecast)

    for early, late in ((ann, bob), (bob, ann)):
        early.api.put("/my-schedule/preferences", {"latestEnd": "15:00"})
        late.api.put("/my-schedule/preferences", {"earliestStart": "12:00"})
        schedule.solve()

        assert start_hours(schedule) == {early.id: 5 * [6], late.id: 5 * [14]}


def test_preferred_days_off_are_given_unless_the_service_would_suffer(workforce):
    ann = workforce.agent("Ann")
    workforce.work_plan(shifts=[FLEXIBLE], minimumWorkdays=5)
    ann.api.put("/my-schedule/preferences", {"daysOff": ["monday", "tuesday", "saturday"]})

    schedule = workforce.generated(lambda day, hour: (day.weekday() == 1) * from_hour(9)(day, hour))

    assert [datetime.fromisoformat(shift["start"]).weekday() for shift in schedule.shifts()] == [1, 2, 3, 4, 6]


def test_time_off_for_a_part_of_a_day_moves_the_work_to_a_colleague(workforce):
    ann, bob = workforce.agent("Ann"), workforce.agent("Bob")
    workforce.work_plan(shifts=[FLEXIBLE])
    workforce.time_off_plan(8)
    monday, tuesday = days(workforce.start, 2)
    for agent, day in ((ann, monday), (bob, tuesday)):
        request_time_off(agent, day, **{"from": "09:00", "to": "11:00"})

    schedule = workforce.generated(lambda day, hour: 0.1 * (day <= tuesday and 9 <= hour < 13))

    assert [(shift["agent"], shift["date"]) for shift in schedule.shifts()] == [
        (ann.id, str(tuesday)),
        (bob.id, str(monday)),
    ]


def test_a_bad_change_alters_nothing(workforce):
    [ann], (monday, tuesday) = workforce.staff(1), days(workforce.start, 2)
    schedule, shift = workforce.schedule(), workforce.shift
    night, revision = shift(ann, monday, "22:00"), schedule.read()["revision"]

    def change(*shifts):
        return workforce.admin.request("POST", f"{schedule.path}/shifts", {"revision": revision, "set": shifts})

    for bad, field in (
        (shift(ann, tuesday, "05:55"), "start"),
        (shift(ann, tuesday) | {"date": str(tuesday + timedelta(1))}, "start"),
        (shift(ann, monday - timedelta(1)), "date"),
        (shift("stranger", tuesday), "agent"),
        (shift(ann, tuesday, "09:00", ("nap", 30)), "activities/0/code"),
    ):
        assert pointers(change(night, bad)) == [f"/set/1/{field}"]
    assert schedule.shifts() == []

    assert change(night, shift(ann, tuesday, "06:00")).is_success
    refused(change(night), 409)


def test_one_schedule_is_published_for_a_week_and_only_affected_agents_are_notified(workforce):
    ann, bob, monday = workforce.agent("Ann"), workforce.agent("Bob"), workforce.start
    old, new = (
        workforce.published(workforce.shift(ann.id, monday), workforce.shift(bob.id, monday)),
        workforce.schedule(),
    )
    new.change([workforce.shift(ann.id, monday), workforce.shift(bob.id, monday, "12:00")])
    request = {"revision": new.read()["revision"]}
    refused(workforce.admin.request("POST", f"{new.path}/publish", request), 409, "schedule-overlap")
    refused(workforce.admin.request("DELETE", old.path), 409)

    new.publish(replaces=True)
    workforce.admin.delete(old.path)

    assert (workforce.own_starts(ann), notifications(ann)) == (["Mon 09:00"], ["Your schedule is published"])
    assert (workforce.own_starts(bob), notifications(bob)) == (["Mon 12:00"], ["Your schedule has changed"])
    workforce.admin.post(f"{new.path}/withdraw")
    assert (workforce.own_starts(ann), notifications(ann)) == ([], ["Your schedule was withdrawn"])
