"""The recorded time of a module includes the processes that its tests start, and decides when it may run."""

import json
import os
import subprocess
import sys

import pytest

from testing import costs
from testing.ledger import Attempt, Ledger
from testing.runner import ROOT

BUSY = """
import subprocess, sys

BURN = "import time\\nwhile time.process_time() < 0.4: pass\\nprint(flush=True); input()"
running = []

def test_a_server_that_ends():
    subprocess.run([sys.executable, "-c", BURN], input=b"\\n", check=True)

def test_a_server_that_stays():
    running.append(subprocess.Popen([sys.executable, "-c", BURN], stdin=subprocess.PIPE, stdout=subprocess.PIPE))
    running[0].stdout.readline()
"""
# A light module ends only when three have started. A heavy one lasts long enough for an overlap to show.
COUNTING = """
import pathlib, time

def test_runs():
    def log(sign):
        with open("log", "a") as file:
            file.write(sign)
    log("+")
    time.sleep(0.3)
    for _ in range(1200 if "light" in __name__ else 0):
        if pathlib.Path("log").read_text().count("+") < 3:
            time.sleep(0.1)
    log("-")
"""


def run_pytest(folder, *options, launcher=()):
    command = [*launcher, sys.executable, "-m", "pytest", "-p", "testing.module_times", "--module-times=times.jsonl"]
    variables = {"PYTHONPATH": str(ROOT / "Scripts"), "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}
    subprocess.run([*command, *options], cwd=folder, env=os.environ | variables, check=True)


def test_a_module_is_charged_for_its_ended_and_its_running_servers(tmp_path):
    (tmp_path / "test_busy.py").write_text(BUSY)
    (tmp_path / "test_waiting.py").write_text("import time\ndef test_waits(): time.sleep(0.5)")
    run_pytest(tmp_path)

    busy, waiting = map(json.loads, (tmp_path / "times.jsonl").read_text().splitlines())
    assert busy["test_busy.py"][1] >= 0.8
    elapsed, processor = waiting["test_waiting.py"]
    assert processor < 0.4 < elapsed


@pytest.mark.parametrize(("kind", "processor", "log"), [("heavy", 10, "+-+-+-"), ("light", 2, "+++---")])
def test_modules_overlap_only_while_their_recorded_shares_fit_a_core(tmp_path, kind, processor, log):
    times = {f"test_{kind}_{number}.py": [10, processor] for number in range(3)}
    Ledger(tmp_path).record("part", Attempt("", "", "", 0, "", 3, 0, [], modules=times))
    for module in times:
        (tmp_path / module).write_text(COUNTING)
    one_core = ["taskset", "--cpu-list", str(min(os.sched_getaffinity(0)))]
    run_pytest(tmp_path, "--admit-by=.", "-p", "xdist.plugin", "-n3", "--dist=loadfile", launcher=one_core)
    assert (tmp_path / "log").read_text() == log


def test_long_modules_start_first_and_waiting_ones_get_more_workers(monkeypatch):
    monkeypatch.setattr(costs, "CAPACITY", 2 * costs.SHARES_OF_A_CORE)
    monkeypatch.setattr(costs, "MOST_WORKERS", 8)
    assert costs.longest_first(["short", "new", "long"], {"short": [5, 1], "long": [90, 1]}) == ["long", "new", "short"]
    modules = list("abcdefghij")
    workers = [costs.workers(modules, dict.fromkeys(modules, [60, processor])) for processor in (60, 27, 5)]
    assert [costs.workers(modules, {}), *workers] == [3, 2, 4, 8]
