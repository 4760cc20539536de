"""The parts of this project's ledger cover every test, and depend on the files that they read."""

import copy
from collections import Counter

import pytest

from drill.faults import FULL_PLAN, FULL_VOICE_PLAN
from testing import costs, steps
from testing.part import BUNDLE, STACK
from testing.parts import CENTRE_FAULTS, VOICE_FAULTS, all_parts, files_in_no_part
from testing.pytest_parts import end_to_end_parts
from testing.runner import ROOT
from testing.snapshot import Snapshot

PARTS = {part.name: part for part in all_parts(ROOT)}


@pytest.fixture(scope="module")
def snapshot():
    return Snapshot(ROOT)


def test_each_test_file_is_in_exactly_one_part(snapshot):
    assert len(PARTS) == len(all_parts(ROOT))
    assert files_in_no_part(snapshot, list(PARTS.values())) == []
    assert set(Counter(file for part in PARTS.values() for file in part.files).values()) == {1}


def test_the_parts_have_each_fault_of_the_whole_centre():
    assert sorted(" ".join(CENTRE_FAULTS.values()).split()) == sorted(FULL_PLAN)
    assert sorted(" ".join(VOICE_FAULTS.values()).split()) == sorted(FULL_VOICE_PLAN)


def test_each_area_has_a_budget():
    assert set(costs.BUDGETS) == {module.partition("/")[0] for module in steps.end_to_end_modules()}


def test_a_module_joins_a_part_by_its_path_unless_it_needs_a_further_build(tmp_path):
    texts = {
        "phone/voice/test_a.py": "",
        "phone/new/test_b.py": "",
        "phone/voice/test_c.py": "support.previous_release",
    }
    for module, text in texts.items():
        (tmp_path / steps.END_TO_END / module).parent.mkdir(parents=True, exist_ok=True)
        (tmp_path / steps.END_TO_END / module).write_text(text)
    parts = {
        part.name: ([file[-9:] for file in part.files], part.needs == [*STACK]) for part in end_to_end_parts(tmp_path)
    }
    assert parts == {
        "e2e-phone-voice": (["test_a.py"], True),
        "e2e-phone": (["test_b.py"], True),
        "e2e-previous-release": (["test_c.py"], False),
    }


def test_a_first_run_starts_with_the_parts_that_need_only_the_programs():
    first = next(iter(PARTS.values()))
    assert list(first.needs) == [*STACK]
    assert [name for name, part in PARTS.items() if BUNDLE in part.needs and "swift" not in name] == ["e2e-peers"]


SAMPLE = ["e2e-channels-mail", "e2e-phone-voice", "e2e-phone-machines-a-p", "swift-cluster", "chaos-kills"]


@pytest.mark.parametrize(
    ("path", "affected"),
    [
        ("Sources/Domain/New.swift", SAMPLE),
        ("unclassified", SAMPLE),
        ("Sources/Apps/New.swift", SAMPLE[:3]),
        ("web/src/new.ts", SAMPLE[:3]),
        ("Tests/EndToEnd/support/stack.py", SAMPLE[:3]),
        ("Tests/EndToEnd/phone/voice/test_carriers.py", SAMPLE[1:3]),
        ("Tests/Cluster/RoutingTests/New.swift", ["swift-cluster"]),
        ("chaos/kill-all", ["chaos-kills"]),
        ("Tests/Ledger/web.jsonl", []),
    ],
)
def test_a_change_alters_the_keys_of_the_parts_that_read_the_file(snapshot, path, affected):
    changed = copy.copy(snapshot)
    changed.files = snapshot.files | {path: "other contents"}
    assert [name for name in SAMPLE if PARTS[name].key(changed) != PARTS[name].key(snapshot)] == affected


def test_pages_count_only_for_the_parts_that_read_some(snapshot):
    changed = copy.copy(snapshot)
    changed.files = snapshot.files | {"docs/operator/mail.md": "other contents"}
    affected = {name for name, part in PARTS.items() if part.key(changed) != part.key(snapshot)}
    assert {"e2e-channels-mail", "install-three-machines", "swift-logic"} <= affected
    assert not affected & {"swift-cluster", "chaos-kills"}
    assert any(name.startswith("e2e-") for name in set(PARTS) - affected)
