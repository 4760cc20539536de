"""The progress of a build."""

import json
import re
import subprocess

from testing.runner import ROOT

OUTPUT = """Building for production...
[3/170] Write sources
[4/170] Compiling CShims shims.c
[9/171] Compiling Queues Arrival Rates.swift
Queue.swift:3:1: error: expected declaration
"""


def progress(folder):
    command = [ROOT / "Scripts/build-progress", folder, "tandem-node"]
    output = subprocess.run(command, input=OUTPUT, capture_output=True, text=True, check=True).stdout
    return re.sub(r"(?m)^ +\d+:\d\d +", "", output).splitlines()


def test_it_counts_the_modules_that_the_target_still_needs_and_shows_errors(tmp_path):
    modules = tmp_path / "linux/release/Modules"
    modules.mkdir(parents=True)
    (modules / "Built.swiftmodule").touch()
    names = ["Built", "Queues", "Unused", "tandem_node"]
    plan = {
        "targetDependencyMap": {"tandem_node": ["Built", "CShims", "Queues"]},
        "swiftCommands": {name: {"moduleOutputPath": f"{modules}/{name}.swiftmodule"} for name in names},
    }
    (modules.parent / "description.json").write_text(json.dumps(plan))

    assert progress(tmp_path) == ["module 1 of 2: Queues", "Queue.swift:3:1: error: expected declaration"]


def test_without_a_plan_it_shows_no_total(tmp_path):
    assert progress(tmp_path)[0] == "module 1: Queues"
