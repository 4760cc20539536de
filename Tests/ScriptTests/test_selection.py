"""CASES and CHECK of `make acceptance`."""

import re

import pytest

from testing.selection import Selection, SelectionError, select


@pytest.fixture
def root(tmp_path):
    sources = {
        "Tests/Cluster/AcceptanceTests/XX01/XX01Tests.swift": "func `XX01 check 1: a`()\nfunc `XX01 check 13: b`()",
        "Tests/EndToEnd/phone/XX01/test_one.py": "def test_XX01_check_1_a():\ndef test_XX01_check_3_c():",
        "Tests/EndToEnd/tasks/XX02/test_two.py": "def test_XX02_check_3_a():",
    }
    for name, text in sources.items():
        (tmp_path / name).parent.mkdir(parents=True)
        (tmp_path / name).write_text(text)
    return tmp_path


def test_a_case_selects_its_tests_in_both_languages(root):
    selection = select(root, ["XX01", "XX02"], [])
    assert selection.pytest_arguments == ["Tests/EndToEnd/phone/XX01", "Tests/EndToEnd/tasks/XX02"]
    assert re.search(selection.swift_filter, "AcceptanceTests.XX01ClusterTests/`any name`()")
    assert not re.search(selection.swift_filter, "AcceptanceTests.XX03Tests/`any name`()")


def test_a_check_that_is_only_in_python_selects_no_swift_test(root):
    assert select(root, ["XX01"], ["3"]) == Selection(None, ["Tests/EndToEnd/phone/XX01", "-k", "_check_3_"])


def test_a_check_that_is_only_in_swift_selects_no_python_test(root):
    assert select(root, ["XX01"], ["13"]).pytest_arguments == []


def test_check_1_does_not_select_check_13(root):
    pattern = select(root, ["XX01"], ["1"]).swift_filter
    assert re.search(pattern, "AcceptanceTests.XX01Tests/`XX01 check 1: a`()")
    assert not re.search(pattern, "AcceptanceTests.XX01Tests/`XX01 check 13: b`()")


def test_an_unknown_case_is_rejected_with_the_known_ones(root):
    with pytest.raises(SelectionError, match="Unknown use case XX09. These have tests: XX01 XX02"):
        select(root, ["XX01", "XX09"], [])


def test_an_unknown_check_is_rejected_with_the_known_ones(root):
    with pytest.raises(SelectionError, match="XX01 has no test for check 2. These checks have tests: 1 3 13"):
        select(root, ["XX01"], ["2"])
