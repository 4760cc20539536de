"""The recorded time of a module includes the processes that its tests start."""

import json
import os
import subprocess
import sys
from pathlib import Path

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


def test_a_module_is_charged_for_its_ended_and_its_running_servers(tmp_path):
    (tmp_path / "test_busy.py").write_text(BUSY)
    (tmp_path / "test_waiting.py").write_text("import time\ndef test_waits(): time.sleep(0.5)")
    command = [sys.executable, "-m", "pytest", "-p", "testing.module_times", "--module-times=times.jsonl"]
    scripts = Path(__file__).parents[2] / "Scripts"
    subprocess.run(command, cwd=tmp_path, env={**os.environ, "PYTHONPATH": str(scripts)}, check=True)

    busy, waiting = map(json.loads, (tmp_path / "times.jsonl").read_text().splitlines())
    assert busy["test_busy.py"][1] >= 0.8
    elapsed, processor = waiting["test_waiting.py"]
    assert processor < 0.4 < elapsed
