"""The progress of a solver's run, and its end by a cancellation or a kill."""

import contextlib
from itertools import combinations

import psutil
import pytest

from support.api import refused
from support.fixtures import own_stack
from support.processes import is_running
from support.waiting import until
from support.workforce import WEEK, office_hours

stack = own_stack()

# A child process that runs on for this long has not been stopped.
STOP_SECONDS = 10


def child(stack, name):
    """Waits for a program that the applications have started."""

    def find():
        with contextlib.suppress(psutil.NoSuchProcess):
            return next((one for one in stack.process("apps").children(recursive=True) if one.name() == name), None)

    return until(find, f"{name} to start")


def long_run(workforce, program):
    """Returns a schedule and a request that keep the program busy for a long time."""
    if program == "tandem-lab":
        workforce.staff(20)
        workforce.work_plan()
        forecast = workforce.forecast(lambda day, hour: 1800 * (day == workforce.start), handle_seconds=5)
        return workforce.schedule(forecast=forecast), {"replays": 1}
    queues = [workforce.centre.queue(f"Queue {number}") for number in range(5)]
    shift = {"days": WEEK, "earliestStart": "00:00", "latestStart": "23:45", "startStepMinutes": 15}
    shift |= {"minimumPaidMinutes": 240, "maximumPaidMinutes": 600}
    for served in [*combinations(queues, 2), *combinations(queues, 3)]:
        workforce.staff(1, *served)
    workforce.work_plan(shifts=[shift], maximumWorkdays=5)
    volumes = {workforce.planning_group(queue, queue=queue): lambda day, hour: hour % 7 for queue in queues}
    return workforce.schedule(forecast=workforce.forecast(volumes)), {"replays": 0}


def test_progress_rises_through_named_steps(workforce):
    workforce.staff(3)
    workforce.work_plan()
    schedule, seen = workforce.schedule(forecast=workforce.forecast(), solve={"replays": 1}), []

    until(lambda: seen.append(schedule.read()) or "step" not in seen[-1], "the run to end")

    percents = [state["percent"] for state in seen]
    assert percents == sorted(percents) and percents[-1] == 100 and len(set(percents)) > 2
    assert any("round" in state.get("step", "") for state in seen)
    assert seen[-1]["checkedRevision"] == seen[-1]["revision"]
    assert seen[-1]["result"]["cost"] >= seen[-1]["result"]["bound"] > 0


@pytest.mark.parametrize("program", ["cbc", "tandem-lab"])
def test_cancelling_ends_the_child_process_and_keeps_the_shifts(workforce, stack, program):
    admin, (schedule, request) = workforce.admin, long_run(workforce, program)
    schedule.change([workforce.shift(workforce.members[0], workforce.start)])
    before = schedule.shifts()
    admin.post(f"{schedule.path}/solve", request)
    process = child(stack, program)
    refused(admin.request("POST", f"{schedule.path}/solve", request), 409)
    refused(admin.request("POST", f"{schedule.path}/publish", {"revision": schedule.read()["revision"]}), 409)

    cancelled = admin.post(f"{schedule.path}/cancel")

    until(lambda: not is_running(process), f"{program} to end", STOP_SECONDS)
    assert "step" not in cancelled and "error" not in schedule.read()
    assert schedule.shifts() == before
    schedule.publish()


@pytest.mark.parametrize("program", ["cbc", "tandem-lab"])
def test_a_kill_of_the_applications_leaves_no_child_process(workforce, stack, program):
    schedule, request = long_run(workforce, program)
    workforce.admin.post(f"{schedule.path}/solve", request)
    process = child(stack, program)

    stack.kill("apps")

    try:
        until(lambda: not is_running(process), f"{program} to end", STOP_SECONDS)
    finally:
        with contextlib.suppress(psutil.NoSuchProcess):
            process.kill()
        stack.wait_until_ready()
        workforce.admin.post(f"{schedule.path}/cancel")


def test_a_run_is_finished_after_a_kill(workforce, stack):
    workforce.staff(4)
    workforce.work_plan(requiredDays=WEEK[:5])
    forecast = workforce.forecast(lambda day, hour: 4 * office_hours(day, hour))
    schedule = workforce.schedule(forecast=forecast)
    revision = schedule.read()["revision"]
    workforce.admin.post(f"{schedule.path}/solve", {"replays": 1})
    child(stack, "tandem-lab")

    stack.kill("apps")
    stack.wait_until_ready()

    finished = schedule.wait()
    assert finished["revision"] == finished["checkedRevision"] == revision + 1
    assert len(schedule.shifts()) == 4 * 5
