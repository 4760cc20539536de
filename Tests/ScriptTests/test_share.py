"""CI's choice of end-to-end tests."""

import os
import subprocess
from collections import Counter

from testing import share
from testing.runner import ROOT
from testing.share import Area, choose

AREAS = [Area((f"src/{name}/",), (f"{name}/",)) for name in ("mail", "chat", "phone")]
FILES = [f"{name}/test_{number}.py" for name in ("mail", "chat", "phone") for number in range(10)]


def folders(files):
    return [file.partition("/")[0] for file in files]


def test_changed_tests_come_first_and_then_changed_areas_take_turns():
    changes = Counter({"phone/test_3.py": 2, "phone/test_7.py": 40, "src/mail/A.swift": 500, "src/chat/B.swift": 1})
    chosen = choose(FILES, AREAS, changes, "abc")
    assert chosen.changed[:2] == ["phone/test_7.py", "phone/test_3.py"]
    assert folders(chosen.changed[2:]) == ["mail", "chat"] * 10
    assert sorted(chosen.changed + chosen.rotating) == sorted(FILES)


def test_the_rest_is_fixed_for_a_commit_and_rotates_through_all_files():
    def first_fifth(commit):
        return choose(FILES, AREAS, Counter({"README.md": 3}), commit).rotating[:6]

    assert first_fifth("abc") == first_fifth("abc")
    assert {file for commit in range(30) for file in first_fifth(str(commit))} == set(FILES)


def test_a_change_to_everything_still_leaves_a_rotating_share():
    files = [f"mail/test_{number}.py" for number in range(100)]
    chosen = choose(files, AREAS, Counter(files), "abc")
    assert (len(chosen.changed), len(chosen.rotating)) == (60, 40)
    assert sorted(chosen.changed + chosen.rotating) == sorted(files)


def test_changes_are_those_of_the_last_hours_or_after_the_base(tmp_path):
    share.git(tmp_path, "init", "--quiet")
    for hour, name, content in [(1, "old", b"1\n"), (9, "a text", b"1\n2\n"), (10, "picture", b"\0")]:
        (tmp_path / name).write_bytes(content)
        share.git(tmp_path, "add", ".")
        command = ["git", "-c", "user.name=Test", "-c", "user.email=test@example.com", "commit", "-qm", name]
        date = {"GIT_COMMITTER_DATE": f"2020-01-01T{hour:02}:00:00Z"}
        subprocess.run(command, cwd=tmp_path, env=os.environ | date, check=True)

    assert share.recent_changes(tmp_path, None) == {"a text": 2, "picture": 1}
    assert share.recent_changes(tmp_path, "HEAD~1") == {"picture": 1}


def test_a_moved_file_counts_only_the_lines_that_changed(tmp_path):
    def commit():
        share.git(tmp_path, "add", ".")
        share.git(tmp_path, "-c", "user.name=Test", "-c", "user.email=test@example.com", "commit", "-qm", "Change")

    share.git(tmp_path, "init", "--quiet")
    for name in "ab":
        (tmp_path / name).write_text(f"a line of {name}\n" * 20)
    commit()
    (tmp_path / "a").rename(tmp_path / "moved")
    (tmp_path / "b").rename(tmp_path / "edited").write_text("a line of b\n" * 21)
    commit()

    assert share.recent_changes(tmp_path, "HEAD~1") == {"edited": 1}


def test_every_source_folder_has_an_area():
    listed = {folder for area in share.read_areas(ROOT) for folder in area.sources}
    parents = ("Sources", "Sources/Apps", "web/src", "web/src/features")
    present = {f"{parent}/{path.name}/" for parent in parents for path in (ROOT / parent).iterdir() if path.is_dir()}
    assert present - listed == {"Sources/Apps/", "web/src/features/"}


def test_every_use_case_has_a_main_path():
    cases = list((ROOT / share.END_TO_END).glob("*/[A-Z][A-Z][0-9][0-9]"))
    assert len(cases) == 31
    for case in cases:
        assert any("@pytest.mark.main_path" in path.read_text() for path in case.glob("test_*.py")), case.name
