"""Schedules that are checked and corrected by replay through the router."""

import pytest

MONDAY = {"days": ["monday"], "earliestStart": "09:00", "minimumPaidMinutes": 480}


def on_monday(contacts, until=17):
    return lambda day, hour: contacts * (day.weekday() == 0 and 9 <= hour < until)


def replayed(schedule, **request):
    """Returns the only group's coverage, with its service level in the replay and the number of shifts."""
    schedule.solve(**request)
    [group] = schedule.coverage()["groups"]
    level = sum(group["expected"]["inTime"]) / sum(group["expected"]["counted"])
    return group | {"level": level, "shifts": len(schedule.shifts())}


def by_formula(schedule):
    schedule.solve(replays=0)
    assert "expected" not in schedule.coverage()["groups"][0]
    return replayed(schedule, generates=False)


def test_the_replay_of_a_plain_queue_agrees_with_erlang_c(workforce):
    workforce.staff(10)
    workforce.work_plan(shifts=[MONDAY])
    schedule = workforce.schedule(forecast=workforce.forecast(on_monday(12)))

    checked = by_formula(schedule)

    # For 4 erlangs and 300 s, Erlang C answers 75 % within 20 s with six agents, and 89 % with seven.
    assert (checked["shifts"], checked["meetsGoal"]) == (7, True)
    assert checked["level"] == pytest.approx(0.89, abs=0.05)
    schedule.change(remove=[(shift["agent"], workforce.start) for shift in schedule.shifts()[:2]])
    assert schedule.read()["checkedRevision"] < schedule.read()["revision"]
    assert not replayed(schedule, generates=False)["meetsGoal"]


def test_replays_raise_the_need_of_a_bullseye_queue(workforce, centre):
    queue = centre.queue("Rings", routing={"then": "bullseye", "rings": [{"waitSeconds": 60}]})
    # The formulas count the outer ring's agents in full, although they get a call only after a minute.
    for outer in workforce.staff(3, queue):
        centre.admin.put(f"/queues/{queue}/members/{outer}", {"ring": 2})
    workforce.work_plan("Outer ring", shifts=[MONDAY], requiredDays=["monday"])
    workforce.work_plan("Inner ring", agents=workforce.staff(10, queue), shifts=[MONDAY])
    group = workforce.planning_group("Ring calls", queue=queue)
    schedule = workforce.schedule(forecast=workforce.forecast({group: on_monday(12)}))

    first, corrected = by_formula(schedule), replayed(schedule, replays=4)

    assert not first["meetsGoal"]
    assert sum(corrected["required"]) > sum(corrected["estimated"]) == sum(first["required"])
    assert corrected["shifts"] > first["shifts"]
    assert corrected["meetsGoal"], (first["level"], corrected["level"], corrected["shifts"])


def test_chats_at_once_need_fewer_agents_and_the_replay_catches_a_wrong_concurrency(workforce):
    workforce.staff(12, utilization={"media": {"chat": {"maximum": 2}}})
    workforce.work_plan(shifts=[MONDAY])

    def check(concurrency):
        group = workforce.planning_group("Chats", mediaType="chat", concurrency=concurrency)
        return by_formula(workforce.schedule(forecast=workforce.forecast({group: on_monday(15)})))

    single, true, hopeful = map(check, (1, 2, 4))

    assert single["shifts"] > true["shifts"] > hopeful["shifts"]
    assert (true["meetsGoal"], hopeful["meetsGoal"]) == (True, False)


def test_email_is_planned_as_a_backlog_within_the_staffed_hours(workforce):
    workforce.staff(12, utilization={"media": {"email": {"maximum": 1}}})
    workforce.work_plan(shifts=[MONDAY])
    goal = workforce.create("service-goals", "Same day", answeredPercent=90, withinSeconds=8 * 3600)
    hours = [{"days": ["monday"], "from": "09:00", "to": "17:00"}]
    group = workforce.planning_group("Mail", mediaType="email", serviceGoal=goal, hours=hours)
    # 20 hours of work arrive in one hour, so three agents can do it by the evening.
    forecast = workforce.forecast({group: on_monday(60, until=10)})

    usual = by_formula(workforce.schedule(forecast=forecast))
    schedule = workforce.schedule(forecast=forecast, backlog={group: 240})
    behind = by_formula(schedule)

    assert (usual["shifts"], usual["meetsGoal"]) == (3, True)
    assert not any(usual["required"][:36] + usual["required"][68:])
    assert behind["shifts"] >= 6
    assert sum(behind["expected"]["counted"]) > 1.5 * sum(usual["expected"]["counted"])
