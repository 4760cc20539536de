"""Runs generated cases through the Swift test of case files (Tests/Apps/LibrariesTests/Expressions/README.md)."""

import json
import os
import subprocess
import tempfile

from support.processes import PROGRAMS, ROOT

BUNDLE = PROGRAMS / "tandemPackageTests.xctest"

Case = dict[str, object]


def disagreements(cases: list[Case]) -> list[str]:
    """Returns a line for each case whose outcome in Tandem is not the expected one."""
    with tempfile.NamedTemporaryFile("w", suffix=".jsonl") as file:
        file.writelines(json.dumps(case) + "\n" for case in cases)
        file.flush()
        command = [str(BUNDLE), "--testing-library", "swift-testing", "--filter", "ExpressionCaseTests"]
        variables = os.environ | {"EXPRESSION_CASES": file.name}
        run = subprocess.run(command, cwd=ROOT, env=variables, capture_output=True, text=True)
    output = run.stdout + run.stderr
    found = [line for line in output.splitlines() if "} gave " in line]
    assert found or (run.returncode == 0 and file.name in output), output
    return found
