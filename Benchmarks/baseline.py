"""Runs a measurement on this build and on an earlier commit in turns, and prints the results."""

import json
import os
import statistics
import sys
from collections.abc import Callable
from pathlib import Path

from releases import program_of

# The value and unit of each figure.
Figures = dict[str, tuple[float, str]]
Line = dict[str, object]


def compare(measure: Callable[[Path], Figures], folder: Path, programs: list[str], rounds: int) -> list[Line]:
    """Returns the medians of the rounds, and their ratios to those of the commit in `BASE` if that is set.

    `measure` receives the folder with the programs, and measures one round.
    """
    base = os.environ.get("BASE")
    folders = {"this build": folder}
    if base:
        built = os.environ.get("BASE_PROGRAMS")
        folders[base] = Path(built) if built else [program_of(base, name) for name in programs][0].parent
    results: dict[str, list[Figures]] = {side: [] for side in folders}
    for number in range(1, rounds + 1):
        for side, path in folders.items():
            print(f"round {number} of {rounds}: {side} …", file=sys.stderr, flush=True)
            results[side].append(measure(path))
    lines: list[Line] = []
    for figure, (_, unit) in results["this build"][0].items():
        # An earlier commit may lack a counter.
        sides = [side for side in results.values() if figure in side[0]]
        value, *others = (statistics.median(one[figure][0] for one in side) for side in sides)
        line: Line = {"figure": figure, "value": round(value, 2), "unit": unit, "peer": None}
        if others and others[0]:
            line |= {"peer": base, "peerValue": round(others[0], 2), "ratio": round(value / others[0], 3)}
        lines.append(line)
    return lines


def report(lines: list[Line]) -> None:
    """Prints a table, or with `JSON=1` one object on each line."""
    for line in lines:
        if os.environ.get("JSON") == "1":
            print(json.dumps(line), flush=True)
            continue
        peer = f"   {line['peer']} {line['peerValue']}   ratio {line['ratio']}" if line.get("peer") else ""
        note = f"   {line['note']}" if line.get("note") else ""
        print(f"{line['figure']:42} {line['value']:>12} {line['unit']}{peer}{note}", flush=True)
