"""Situations from the daily life of contact centres, each on an empty cluster."""

import json
from pathlib import Path

import pytest

from support.case_runner import CaseRunner
from support.zones import ZoneNodes

CASES = sorted((Path(__file__).parent / "reports").glob("*.json"))


@pytest.mark.parametrize("case", CASES, ids=lambda path: path.stem)
def test_report(case: Path) -> None:
    with ZoneNodes() as nodes, CaseRunner(nodes) as runner:
        for step in json.loads(case.read_text())["steps"]:
            runner.run(step)
