"""`make test-full`, `make test-status` and CI's repeats, in a small project."""

import re
import shutil
import signal


def full(project, *arguments, status=0):
    return project.run("Scripts/test", "--full", *arguments, status=status)


def states(project, status=0):
    """Returns the lines after the budgets, without the durations."""
    lines = project.run("Scripts/test", "--status", status=status)
    return [re.sub(r" [\d.]+ min", "", line) for line in lines[lines.index("") + 1 :]]


def test_an_interrupted_run_continues_in_a_fresh_clone_without_the_cache(project):
    project.add_part("second", before='[ -e "$OUTSIDE/calm" ] || { kill -TERM $PPID; exec sleep 60; }')
    full(project, status=128 + signal.SIGTERM)
    project.commit()
    shutil.rmtree(project.outside / "cache")
    fresh = project.fresh_clone()
    assert states(fresh) == ["first current", "second never run", "1 current, 0 behind, 0 failed, 1 never run"]
    assert not (project.outside / "cache").exists()

    (project.outside / "calm").touch()
    full(fresh)
    assert fresh.take("ran") == ["first", "second"]
    assert states(fresh)[-1] == "2 current, 0 behind, 0 failed, 0 never run"


def test_a_run_tests_and_records_its_snapshot_while_the_clone_changes(project):
    project.add_part("first", before=f"echo wrong >{project.root}/Sources/main.swift")
    project.add_part("second", before="grep -q right Sources/main.swift || exit 1")
    full(project)
    assert states(project)[-1] == "0 current, 2 behind, 0 failed, 0 never run"
    project.write("Sources/main.swift", "right")
    assert states(project)[-1] == "2 current, 0 behind, 0 failed, 0 never run"


def test_a_part_is_behind_by_the_commits_that_change_the_product(project):
    full(project)
    for name in "docs/page.md", "Sources/README.md":
        project.write(name, "new")
        project.commit()
    assert states(project)[0] == "first current"
    for name in "Sources/one.swift", "Scripts/tool", "web/src/two.ts":
        project.write(name, "new")
        project.commit()
    assert states(project) == ["first behind by 2 product commits", "0 current, 1 behind, 0 failed, 0 never run"]


def test_a_broken_product_fails_with_the_test_and_its_logs_until_it_is_mended(project):
    project.write("Sources/main.swift", "wrong")
    *_, verdict, test, logs, total = full(project, status=1)
    assert [verdict, test, total] == ["first failed", "answer", "== Parts: 0 passed, 1 failed, 0 left for another run"]
    assert states(project, status=1) == ["first failed", "answer", "0 current, 0 behind, 1 failed, 0 never run"]

    project.write("Sources/main.swift", "right")
    full(project)
    assert states(project)[0] == "first current"
    assert 'message="wrong"' in (project.root / logs.removeprefix("logs: ") / "first.xml").read_text()


def test_a_pass_after_a_failure_with_the_same_inputs_is_flaky_until_the_cause_is_mended(project):
    (project.outside / "unlucky").touch()
    full(project, status=1)
    (project.outside / "unlucky").unlink()
    full(project, "first", "--mended", status=1)
    assert states(project, status=1)[:2] == ["first failed: flaky", "answer"]

    project.write("Scripts/tool", "an unrelated change")
    assert "first failed: flaky" in full(project, status=1)
    full(project, "first", "--mended")
    assert states(project)[0] == "first current"
    assert len((project.root / "Tests/Ledger/first.jsonl").read_text().splitlines()) == 4


def test_only_a_listed_skip_passes(project):
    project.add_part("first", cases="<testcase name='call'><skipped message='No Asterisk'/></testcase>")
    project.add_part("second", cases="<testcase name='mail'><skipped message='MAIL_SAMPLES is not set'/></testcase>")
    assert "call: unlisted skip: No Asterisk" in full(project, status=1)
    assert states(project, status=1)[:3] == ["first failed", "call", "second current"]


def test_a_test_in_no_part_fails(project):
    project.write("Tests/New/test_new.py", "")
    assert "Tests/New/test_new.py failed: it is in no part" in states(project, status=1)
    assert "Tests/New/test_new.py" in full(project, status=1)[-1]


def test_a_failed_build_records_nothing(project):
    project.write("Sources/main.swift", "syntax error")
    assert full(project, status=1)[-2].startswith("first could not start")
    assert states(project)[0] == "first never run"


def test_missing_parts_run_before_old_ones_and_only_within_the_time(project):
    project.add_part("second")
    full(project, "first")
    project.write("Scripts/tool", "new")
    assert full(project, "--minutes=5")[-1] == "== Parts: 1 passed, 0 failed, 1 left for another run"
    project.write("Scripts/tool", "newer")
    full(project, "*")
    full(project, "*")
    assert project.take("ran") == ["first", "first", "second", "first"]
    assert full(project, "third", status=1)[-1].startswith("There is no part third")


def test_ci_repeats_only_passed_parts_without_outside_data_and_keeps_its_time(project):
    def repeated(minute, status=0):
        project.run("Scripts/test", f"--repeat={minute * 60}", status=status)
        return sorted(project.take("ran"))

    assert repeated(0) == []
    for name in "second", "outside":
        project.add_part(name)
    project.add_part("failing", before="exit 1")
    full(project, status=1)
    project.add_part("new")
    project.take("ran")
    project.run("Scripts/build", "programs")
    entries = {path: path.read_text() for path in project.root.glob("Tests/Ledger/*")}

    assert repeated(20) == ["first", "second"]
    assert repeated(51) == []
    project.add_part("second", before='touch "$OUTSIDE/unlucky"')
    assert repeated(45, status=1) == ["second"]
    assert {path: path.read_text() for path in project.root.glob("Tests/Ledger/*")} == entries
