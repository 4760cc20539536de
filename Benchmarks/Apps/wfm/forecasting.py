"""Forecasts each of the last twelve weeks of a bank's calls from all the weeks before it."""

import csv
import os
import statistics
import subprocess
import tempfile
from collections.abc import Mapping, Sequence
from datetime import datetime, time, timedelta
from pathlib import Path

from figures import Figure, progress
from support.processes import program

TESTED_WEEKS = 12
HOLIDAYS = ["2003-05-26", "2003-07-04", "2003-09-01"]
# How many of the latest values of the same weekday and time each baseline averages.
BASELINES = {"last_week": 1, "four_weeks": 4, "all_weeks": None}

# Calls by the start of their quarter-hour, oldest first.
Calls = Mapping[datetime, float]


def read(path: Path) -> Calls:
    with path.open(newline="", encoding="utf-8") as file:
        return dict(
            sorted((datetime.fromisoformat(row["start"]), float(row["offered"])) for row in csv.DictReader(file))
        )


def trials(calls: Calls) -> list[tuple[datetime, Calls, Calls]]:
    """Returns each tested week's Monday, the calls before it, and its own calls."""
    last = max(calls)
    last_monday = datetime.combine(last.date() - timedelta(last.weekday()), time())
    return [
        (
            monday,
            {start: count for start, count in calls.items() if start < monday},
            {start: count for start, count in calls.items() if monday <= start < monday + timedelta(weeks=1)},
        )
        for monday in (last_monday - timedelta(weeks=back) for back in reversed(range(TESTED_WEEKS)))
    ]


def baseline(history: Calls, monday: datetime, weeks: int | None) -> Calls:
    earlier: dict[datetime, list[float]] = {}
    for start in reversed(list(history)):
        earlier.setdefault(monday + (start - monday) % timedelta(weeks=1), []).append(history[start])
    return {start: statistics.fmean(counts[:weeks]) for start, counts in earlier.items()}


def tandem(history: Calls, monday: datetime, holidays: Sequence[str]) -> dict[str, Calls]:
    """Returns the columns offered, low and high. The program gets no row of the tested week or a later one."""
    with tempfile.NamedTemporaryFile("w", suffix=".csv") as file:
        file.write("start,offered\n")
        file.writelines(f"{start:%Y-%m-%dT%H:%M},{count}\n" for start, count in history.items())
        file.flush()
        command = [str(program("tandem-apps")), "forecast", "--history", file.name, "--from", str(monday.date())]
        command += [f"--holiday={day}" for day in holidays]
        rows = list(csv.DictReader(subprocess.check_output(command, text=True).splitlines()))
    return {
        column: {datetime.fromisoformat(row["start"]): float(row[column]) for row in rows}
        for column in ("offered", "low", "high")
    }


def error(forecast: Calls, actual: Calls) -> float:
    """In percent. Days without data are not scored, and a quarter-hour without a forecast counts as 0."""
    return 100 * sum(abs(forecast.get(start, 0) - count) for start, count in actual.items()) / sum(actual.values())


def joined(weeks: Sequence[Calls]) -> Calls:
    return {start: count for week in weeks for start, count in week.items()}


def measure() -> list[Figure]:
    folder = os.environ.get("TANDEM_DATA", "")
    if not folder or not (path := Path(folder, "bank-calls.csv")).is_file():
        progress("Skipping forecasts: TANDEM_DATA names no folder with bank-calls.csv")
        return []
    weeks = trials(read(path))
    actual = joined([own for _, _, own in weeks])
    figures = []
    for case, holidays, target in ("tandem", [], 6.0), ("tandem_holidays", HOLIDAYS, None):
        progress(f"Forecasting {TESTED_WEEKS} weeks from {weeks[0][0].date()}, with {len(holidays)} holidays named")
        results = [tandem(history, monday, holidays) for monday, history, _ in weeks]
        offered, low, high = (joined([result[column] for result in results]) for column in ("offered", "low", "high"))
        held = sum(low.get(start, 0) <= count <= high.get(start, 0) for start, count in actual.items())
        figures += [
            Figure(f"wfm.forecast.{case}.error", error(offered, actual), "%", target),
            Figure(f"wfm.forecast.{case}.in_range", 100 * held / len(actual), "%"),
        ]
    for name, count in BASELINES.items():
        forecast = joined([baseline(history, monday, count) for monday, history, _ in weeks])
        figures.append(Figure(f"wfm.forecast.{name}.error", error(forecast, actual), "%"))
    return figures
