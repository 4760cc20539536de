"""Runs parts: for the ledger in the cache's tree, and without recording them for CI."""

import dataclasses
import fnmatch
import hashlib
import json
import os
import sys
import time
from collections.abc import Sequence
from pathlib import Path

from testing import cache, steps
from testing.ledger import Attempt, Ledger
from testing.part import BUNDLE, STACK, Part, Run
from testing.parts import all_parts, files_in_no_part
from testing.runner import ROOT, Runner, Step
from testing.snapshot import Snapshot, git
from testing.status import PART_SECONDS, describe_failure

# The time that a part without a record is expected to take.
USUAL_SECONDS = 10 * 60
# Ends a part that hangs.
LIMIT_SECONDS = 2 * PART_SECONDS
CI_AIM_SECONDS, CI_END_SECONDS, CI_PART_SECONDS = 40 * 60, 70 * 60, 20 * 60
# These would make a part test something else than the snapshot.
DROPPED_VARIABLES = (
    "BIN",
    "DEBUG_INFO",
    "PYTEST_ADDOPTS",
    "TANDEM_DIST",
    "TANDEM_LANGUAGES",
    "TANDEM_PROGRAMS",
    "TANDEM_WEB",
)


def run_in_snapshot(arguments: Sequence[str]) -> None:
    """Replaces this process with the snapshot's own Scripts/test. The clone may then change."""
    variables = {name: value for name, value in os.environ.items() if name not in DROPPED_VARIABLES}
    with cache.tree_with(Snapshot(ROOT)):
        print(f"== Testing a snapshot in {cache.TREE}", flush=True)
        command = [sys.executable, str(cache.TREE / "Scripts/test"), *arguments, f"--clone={ROOT}"]
        os.execve(sys.executable, command, variables | {"OPTIMIZE": "1"})


def choose(parts: Sequence[Part], names: Sequence[str], keys: dict[str, str], ledger: Ledger) -> list[Part]:
    """Returns the named parts. A pattern, or no name, stands for those that have not run with today's inputs."""

    def urgency(part: Part) -> tuple[int, str]:
        last = ledger.last(part.name)
        return (0, "") if last is None else (2 if last.has_passed else 1, last.time)

    chosen: dict[str, Part] = {}
    for name in names or ["*"]:
        matching = [part for part in parts if fnmatch.fnmatchcase(part.name, name)]
        if not matching:
            raise SystemExit(f"There is no part {name}. `make test-status` lists the parts.")
        for part in sorted(matching, key=urgency):
            last = ledger.last(part.name)
            if part.name == name or last is None or last.key != keys[part.name]:
                chosen.setdefault(part.name, part)
    return list(chosen.values())


def until(end: float, step: Step) -> Step:
    return dataclasses.replace(step, limit_seconds=min(step.limit_seconds, max(1, round(end - time.monotonic()))))


def attempt_part(part: Part, key: str, commit: str, clone: Path, logs: Path, limit_seconds: float) -> Attempt:
    print(f"== Part {part.name}", flush=True)
    runner, began = Runner(logs, allows_any_skip=False), time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
    run = Run(seed=int(key[:7], 16), clone=clone, times_file=logs / "module-times.jsonl")
    for group in part.plan(run):
        together = group if isinstance(group, list) else [group]
        runner.run(*(until(runner.began + limit_seconds, step) for step in together))
    runner.summarize()
    results = [(step.name, result) for step, result, _ in runner.finished]
    ids = sorted(name for step, result in results for name in result.ids or [step])
    lines = run.times_file.read_text().splitlines() if run.times_file.exists() else []
    return Attempt(
        time=began,
        commit=commit,
        key=key,
        seconds=round(time.monotonic() - runner.began),
        tests=hashlib.sha256("\n".join(ids).encode()).hexdigest()[:16],
        passed=sum(result.passed for _, result in results),
        skipped=sum(len(result.skipped) for _, result in results),
        failed=[name for step, result in results if result.failures for name in result.failed_ids or [step]],
        modules={module: times for line in sorted(lines) for module, times in json.loads(line).items()},
    )


class Preparations:
    """Runs each set-up and build at most once, and stops it at the end of the run. The next run continues it."""

    def __init__(self, logs: Path, end: float) -> None:
        self.runner = Runner(logs)
        self.end = end
        self.outcomes: dict[str, bool] = {}

    def first_missing(self, part: Part) -> Step | None:
        for need in part.needs:
            if need.name not in self.outcomes:
                self.outcomes[need.name] = self.runner.run(until(self.end, need))
            if not self.outcomes[need.name]:
                return need
        return None


def run_full(clone: Path, names: Sequence[str], minutes: float | None, is_mended: bool) -> int:
    """Runs parts of this snapshot, and records each in the clone's ledger as soon as it has ended."""
    end = time.monotonic() + 60 * (minutes or 1e6)
    ledger, snapshot, parts = Ledger(clone), Snapshot(ROOT), all_parts(ROOT)
    if strays := files_in_no_part(snapshot, parts):
        raise SystemExit(f"These tests are in no part, so nothing was run: {' '.join(strays)}")
    keys, commit = {part.name: part.key(snapshot) for part in parts}, git(ROOT, "rev-parse", "HEAD^")
    if is_mended and not (names and set(names) <= set(keys)):
        raise SystemExit("MENDED=1 needs the full names of the mended parts in PARTS.")
    chosen = choose(parts, names, keys, ledger)
    ledger.keep_only(list(keys))
    logs = clone / ".build/test-full-logs" / f"{time.strftime('%Y%m%d-%H%M%S')}-{os.getpid()}"
    preparations = Preparations(logs / "preparations", end)
    passed, faults = 0, []

    def fits(part: Part) -> bool:
        last = ledger.last(part.name)
        return time.monotonic() + (last.seconds if last and not last.failed else USUAL_SECONDS) <= end

    try:
        for part in filter(fits, chosen):
            missing = preparations.first_missing(part)
            if not fits(part):
                continue
            if missing:
                faults.append(f"{part.name} could not start: see {missing.log(preparations.runner.logs)}")
                continue
            attempt = attempt_part(part, keys[part.name], commit, clone, logs / part.name, LIMIT_SECONDS)
            attempt = ledger.record(part.name, attempt, is_mended)
            if attempt.has_passed:
                passed += 1
            else:
                faults.append(f"{part.name} {describe_failure(part.name, attempt)}\n    logs: {logs / part.name}")
    finally:
        left = len(chosen) - passed - len(faults)
        print(*faults, f"== Parts: {passed} passed, {len(faults)} failed, {left} left for another run", sep="\n")
    return 1 if faults else 0


def repeat_for_ci(seconds_used: float) -> int:
    """Repeats parts that last passed and need nothing beyond `make test`. Old ones come first, shuffled by commit."""
    began = time.monotonic() - seconds_used
    ledger, snapshot, commit = Ledger(ROOT), Snapshot(ROOT), git(ROOT, "rev-parse", "HEAD")
    candidates = []
    for part in all_parts(ROOT):
        last = ledger.last(part.name)
        is_ready = all(need in (*STACK, BUNDLE) for need in part.needs)
        is_suited = steps.IS_OPTIMIZED or part.runs_on_any_build
        if last and last.has_passed and last.seconds <= CI_PART_SECONDS / 2 and is_ready and is_suited:
            key = part.key(snapshot)
            order = (last.key == key, hashlib.sha256(f"{commit} {part.name}".encode()).digest())
            candidates.append((order, part, key, last.seconds))
    repeated, failed = 0, []
    for _, part, key, seconds in sorted(candidates, key=lambda candidate: candidate[0]):
        used = time.monotonic() - began
        # The first is repeated even after the aim, which `make test` alone can miss on a new machine.
        if used + CI_PART_SECONDS <= CI_END_SECONDS and (not repeated or used + seconds <= CI_AIM_SECONDS):
            repeated += 1
            if attempt_part(part, key, commit, ROOT, ROOT / ".build/ci-logs" / part.name, CI_PART_SECONDS).failed:
                failed.append(part.name)
    print(f"== Repeated {repeated} of {len(candidates)} suitable parts; failed: {' '.join(failed) or 'none'}")
    return 1 if failed else 0
