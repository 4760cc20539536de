"""Generates weeks through the API, with and without replays."""

import time
from dataclasses import dataclass

from figures import Figure, progress
from support.api import Json
from support.centre import Centre
from support.stack import Stack
from support.waiting import until
from support.workforce import Workforce, WorkSchedule
from wfm.centres import MULTI_SKILL, SEVEN_DAYS, Design, build, weekly_hours

SMALL_SIZE, LARGE_SIZE, MULTI_SKILL_SIZE = 200, 1_500, 45
GOAL_PERCENT = 80
# Longer than a test waits, so that a slow machine still gives figures.
SOLVE_SECONDS = 1_800


@dataclass(frozen=True)
class Week:
    schedule: WorkSchedule
    seconds: float
    paid_hours: float
    percent_above_bound: float


class Sample:
    """A generated centre with a week's forecast."""

    def __init__(self, stack: Stack, design: Design, size: int) -> None:
        progress(f"Creating {size:,} agents")
        self.workforce = Workforce(Centre(stack, stack.url))
        self.forecast = build(self.workforce, design, size)
        self.least, self.most = weekly_hours(design, size)

    def generate(self, request: Json) -> Week:
        schedule = self.workforce.schedule(forecast=self.forecast)
        start = time.perf_counter()
        schedule.api.post(f"{schedule.path}/solve", request)
        until(lambda: "step" not in schedule.read(), "the solver", SOLVE_SECONDS)
        seconds = time.perf_counter() - start
        result = schedule.wait()["result"]
        # The notes report broken work plans, and weeks without a bound.
        if result["notes"]:
            raise RuntimeError(" ".join(result["notes"]))
        paid = schedule.coverage()["paidHours"]
        if not self.least < paid < self.most:
            raise RuntimeError(
                f"The work plans, not the need, decided the {paid:g} paid hours: they allow {self.least} to {self.most}"
            )
        return Week(schedule, seconds, paid, 100 * (result["cost"] / result["bound"] - 1))


def measure_sizes(stack: Stack) -> list[Figure]:
    figures, times = [], []
    for size, target in (SMALL_SIZE, 1), (LARGE_SIZE, None):
        sample = Sample(stack, SEVEN_DAYS, size)
        progress("Generating their week")
        week, name = sample.generate({"replays": 0}), f"wfm.week.{size}"
        times.append(week.seconds)
        figures += [
            Figure(f"{name}.above_bound", week.percent_above_bound, "%", target),
            Figure(f"{name}.time", week.seconds, "s"),
            Figure(f"{name}.paid", week.paid_hours, "h"),
            Figure(f"{name}.plans_minimum", sample.least, "h"),
            Figure(f"{name}.plans_maximum", sample.most, "h"),
        ]
    return [*figures, Figure("wfm.week.time_ratio", times[1] / times[0], "times", 10)]


def service(case: str, week: Week, target: float | None) -> list[Figure]:
    figures = [Figure(f"wfm.{case}.paid", week.paid_hours, "h"), Figure(f"wfm.{case}.time", week.seconds, "s")]
    for group in week.schedule.coverage()["groups"]:
        level = 100 * sum(group["expected"]["inTime"]) / sum(group["expected"]["counted"])
        figures.append(Figure(f"wfm.{case}.service_level.{group['name']}", level, "%", target, is_minimum=True))
    return figures


def measure_replays(stack: Stack) -> list[Figure]:
    sample = Sample(stack, MULTI_SKILL, MULTI_SKILL_SIZE)
    progress("Generating their week by Erlang C, and checking it by replay")
    formulas = sample.generate({"replays": 0})
    formulas.schedule.solve(generates=False)
    progress("Generating it with replays")
    replays = sample.generate({})
    saved = formulas.paid_hours - replays.paid_hours
    return [
        *service("erlang", formulas, None),
        *service("replays", replays, GOAL_PERCENT),
        # A quarter-hour is the least by which two schedules can differ.
        Figure("wfm.replays.saved", saved, "h", 0.25, is_minimum=True),
        Figure("wfm.replays.saved_share", 100 * saved / formulas.paid_hours, "%"),
    ]
