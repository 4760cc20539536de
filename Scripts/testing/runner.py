"""Runs steps as child processes, keeps their output in log files, and adds up their results."""

import collections
import contextlib
import os
import re
import shutil
import signal
import subprocess
import sys
import time
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path

from testing.results import Result, read_report

ROOT = Path(__file__).resolve().parents[2]
IDLE = str(Path(__file__).with_name("idle"))
STOP_GRACE_SECONDS = 30


@dataclass(frozen=True)
class Step:
    name: str
    command: list[str]
    environment: dict[str, str] = field(default_factory=dict)
    # The option that makes the command write a JUnit report. Without one, the whole step counts as one test.
    report_option: str | None = None
    # A build counts only when it fails.
    is_build: bool = False
    # Ends a step that hangs. Several times what the slowest step needs.
    limit_seconds: float = 30 * 60

    def log(self, folder: Path) -> Path:
        return folder / f"{re.sub(r'[^a-z0-9]+', '-', self.name.lower()).strip('-')}.log"


class RunningStep:
    """A step's process. It leads a process group, so that stopping it also stops its children."""

    def __init__(self, step: Step, logs: Path, is_idle: bool) -> None:
        self.step = step
        self.log = step.log(logs)
        self.report = self.log.with_suffix(".xml")
        self.began = time.monotonic()
        self.seconds = 0.0
        # An idle step can spend most of its time waiting for the others.
        self.limit_seconds = step.limit_seconds * (3 if is_idle else 1)
        command = step.command + ([step.report_option, str(self.report)] if step.report_option else [])
        with self.log.open("wb") as log:
            self.process = subprocess.Popen(
                [IDLE, *command] if is_idle else command,
                cwd=ROOT,
                env={**os.environ, "PYTHONUNBUFFERED": "1", **step.environment},
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=subprocess.STDOUT,
                start_new_session=is_idle,
                process_group=None if is_idle else 0,
            )

    def wait(self, allows_any_skip: bool) -> Result:
        try:
            status = self.process.wait(self.limit_seconds)
        except subprocess.TimeoutExpired:
            self.stop()
            stopped = Result(failures=(f"stopped at its limit of {self.limit_seconds:g} s",))
            return stopped + read_report(self.report, 0, allows_any_skip) if self.report.exists() else stopped
        finally:
            self.seconds = time.monotonic() - self.began
        if self.step.report_option:
            return read_report(self.report, status, allows_any_skip)
        if status != 0:
            return Result(failures=(f"ended with status {status}",))
        return Result(passed=0 if self.step.is_build else 1)

    def show_output(self) -> None:
        """Copies the log to standard output until the process has ended."""
        print(f"== {self.step.name}", flush=True)
        with self.log.open("rb") as log:
            while True:
                has_ended = self.process.returncode is not None
                shutil.copyfileobj(log, sys.stdout.buffer)
                sys.stdout.flush()
                if has_ended:
                    return
                time.sleep(0.1)

    def stop(self) -> None:
        """Interrupts the step so that it can clean up, then kills what is left of it."""
        if self.process.returncode is not None:
            return
        with contextlib.suppress(ProcessLookupError, subprocess.TimeoutExpired):
            os.killpg(self.process.pid, signal.SIGINT)
            self.process.wait(STOP_GRACE_SECONDS)
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self.process.pid, signal.SIGKILL)
        self.process.wait()


class Runner:
    """One run of tests, which empties its folder of logs. A failed step does not prevent later steps."""

    def __init__(self, logs: Path, allows_any_skip: bool = True) -> None:
        self.logs = logs
        self.allows_any_skip = allows_any_skip
        self.began = time.monotonic()
        self.finished: list[tuple[Step, Result, float]] = []
        shutil.rmtree(logs, ignore_errors=True)
        logs.mkdir(parents=True)
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
            signal.signal(number, lambda received, _frame: sys.exit(128 + received))

    def run(self, *steps: Step) -> bool:
        """Runs the steps at the same time, and shows their output in order. Returns whether the first one passed."""
        with self._started(steps, is_idle=False):
            pass
        return self.has_passed(steps[0])

    def background(self, *steps: Step) -> contextlib.AbstractContextManager[None]:
        """Runs the steps on the processor time that the block leaves unused, and waits for them at its end."""
        return self._started(steps, is_idle=True)

    def has_passed(self, step: Step) -> bool:
        return any(finished is step and not result.failures for finished, result, _ in self.finished)

    @contextlib.contextmanager
    def _started(self, steps: Sequence[Step], is_idle: bool) -> Iterator[None]:
        running: list[RunningStep] = []
        with ThreadPoolExecutor(len(steps)) as pool:
            try:
                for step in steps:
                    running.append(RunningStep(step, self.logs, is_idle))
                pending = [pool.submit(process.wait, self.allows_any_skip) for process in running]
                yield
                for process, future in zip(running, pending, strict=True):
                    process.show_output()
                    self.finished.append((process.step, future.result(), process.seconds))
            finally:
                for process in running:
                    process.stop()

    def summarize(self) -> int:
        """Prints a line for each step and then the totals. Returns the exit status of the run."""
        total = sum((result for _, result, _ in self.finished), Result())
        print(f"== Summary after {time.monotonic() - self.began:.0f} s")
        for step, result, seconds in self.finished:
            verdict = "FAILED" if result.failures else "ok"
            print(f"{step.name:<44} {verdict:<6} {seconds:5.0f} s  {result if step.report_option else ''}".rstrip())
            for reason, count in collections.Counter(result.skipped).items():
                print(f"    {count} skipped: {reason}")
            for failure in result.failures:
                print(f"    {failure}")
            if result.failures:
                print(f"    output: {step.log(self.logs)}")
        print(total)
        return 1 if total.failures else 0
