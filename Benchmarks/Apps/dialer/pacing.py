"""Abandon rates and talk time of the dialing modes, from `tandem-apps simulate-dialer`."""

import json
import os
import statistics
import subprocess
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

from figures import Figure, progress, setting
from support.processes import program

CAP_PERCENT = 3
# With fewer agents every mode is progressive, so those days do not test the cap.
MINIMUM_AGENTS = 7
PACED_MODES = ("power", "predictive")


@dataclass(frozen=True)
class Case:
    agents: int
    # The answer rate before and after midday, in percent.
    early: int
    late: int

    def __str__(self) -> str:
        return f"{self.agents}.{self.early}" + ("" if self.early == self.late else f"to{self.late}")


@dataclass(frozen=True)
class Day:
    abandon_percent: float
    talk_share: float


CASES = [Case(agents, *rates) for agents in (5, 20, 100) for rates in ((10, 10), (30, 30), (60, 60), (10, 60))]
TALK_TARGETS = {("predictive", Case(20, 30, 30)): 1.3}
JUMP = ("predictive", Case(20, 10, 60))


def simulate(mode: str, case: Case) -> list[Day]:
    options = {
        "mode": mode,
        "agents": case.agents,
        "answer-percent": case.early,
        "later-answer-percent": case.late,
        "abandon-percent": CAP_PERCENT,
        "minimum-agents": MINIMUM_AGENTS,
        "days": setting("JUMP_DAYS", 100) if (mode, case) == JUMP else setting("DAYS", 8),
        "seed": setting("SEED", 1) * len(CASES) + CASES.index(case),
    }
    command = [str(program("tandem-apps")), "simulate-dialer", *(f"--{key}={value}" for key, value in options.items())]
    days = json.loads(subprocess.check_output(command))
    return [Day(100 * day["abandoned"] / day["liveAnswers"], day["talkShare"]) for day in days]


def talk_share(days: list[Day]) -> float:
    return statistics.mean(day.talk_share for day in days)


def worst_day(name: str, days: list[Day]) -> Figure:
    return Figure(f"{name}.worst_day", max(day.abandon_percent for day in days), "% abandoned")


def cap_figures(name: str, days: list[Day]) -> list[Figure]:
    held = 100 * statistics.mean(day.abandon_percent <= CAP_PERCENT for day in days)
    return [
        Figure(f"{name}.days", len(days), "days"),
        Figure(f"{name}.held", held, "%", target=99, is_guarantee=True, is_minimum=True),
        worst_day(name, days),
    ]


def measure() -> list[Figure]:
    runs = [(mode, case) for case in CASES for mode in ("progressive", *PACED_MODES)]
    progress(f"Simulating {len(CASES)} cases in three dialing modes")
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        results = dict(zip(runs, pool.map(lambda run: simulate(*run), runs), strict=True))
    figures, paced = [], []
    for case in CASES:
        baseline = talk_share(results["progressive", case])
        figures.append(Figure(f"dialer.{case}.progressive.talk", 100 * baseline, "% of the day"))
        for mode in PACED_MODES:
            name, days, target = f"dialer.{case}.{mode}", results[mode, case], TALK_TARGETS.get((mode, case))
            ratio = talk_share(days) / baseline
            figures.append(Figure(f"{name}.talk_ratio", ratio, "times", target, is_guarantee=True, is_minimum=True))
            figures.append(worst_day(name, days))
            if case.agents >= MINIMUM_AGENTS:
                paced += days
    return [*figures, *cap_figures("dialer.cap.all", paced), *cap_figures("dialer.cap.jump", results[JUMP])]
