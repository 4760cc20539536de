"""Runs that are interrupted, or that run out of time."""

import os

import pytest

from testing import steps
from testing.progress import fingerprint
from testing.runner import Runner, Step
from testing.share import git


@pytest.fixture
def ran(tmp_path):
    return tmp_path / "ran"


def noting(ran, name, then="true", **fields):
    return Step(name, ["sh", "-c", f'echo {name} >> "$0"; {then}', str(ran)], **fields)


def write_tests(ran, module, **bodies):
    functions = [
        f"def test_{name}(request):\n    print('{name}', file=open('{ran}', 'a'), flush=True)\n    {body}\n"
        for name, body in bodies.items()
    ]
    (ran.parent / "pytest.ini").touch()
    (ran.parent / f"test_{module}.py").write_text("import os, time\n" + "".join(functions))


def test_a_resumed_run_repeats_only_builds_and_the_interrupted_step(tmp_path, ran, capfd):
    finished = [noting(ran, "build", is_build=True), noting(ran, "good"), noting(ran, "bad", "false")]
    runner = Runner(tmp_path / "logs", "key")
    runner.run(*finished)
    with pytest.raises(SystemExit):
        runner.run(noting(ran, "long", f"kill {os.getpid()}"))
    ran.unlink()

    runner = Runner(tmp_path / "logs", "key")
    for step in [*finished, noting(ran, "long")]:
        runner.run(step)

    assert ran.read_text().split() == ["build", "long"]
    assert runner.summarize() == 1
    assert capfd.readouterr().out.splitlines()[-1] == "2 passed, 1 failed, 0 skipped"


@pytest.mark.parametrize(("key", "has_ended"), [("other", False), (None, False), ("key", True)])
def test_another_run_or_one_that_ended_is_not_resumed(tmp_path, ran, key, has_ended):
    runner = Runner(tmp_path / "logs", "key")
    runner.run(noting(ran, "step"))
    if has_ended:
        runner.summarize()

    Runner(tmp_path / "logs", key).run(noting(ran, "step"))

    assert ran.read_text().split() == ["step", "step"]


def test_an_edit_or_another_choice_changes_the_key_and_an_ignored_file_does_not(tmp_path):
    git(tmp_path, "init", "--quiet")
    (tmp_path / ".gitignore").write_text("log\n")
    (tmp_path / "source").write_text("1")
    key = fingerprint(tmp_path, "unit")
    (tmp_path / "log").write_text("output")
    assert fingerprint(tmp_path, "unit") == key != fingerprint(tmp_path, "chaos")
    (tmp_path / "source").write_text("2")
    assert fingerprint(tmp_path, "unit") != key


def test_pytest_continues_with_the_unfinished_module_and_keeps_a_failure(tmp_path, ran, capfd):
    journal = tmp_path / "journal"
    write_tests(ran, "a", good="pass", flaky="assert False")
    write_tests(ran, "b", before="pass", killed="os.kill(os.getpid(), 9)")
    Runner(tmp_path / "logs").run(steps.pytest("Tests", str(tmp_path), f"--journal={journal}"))
    journal.write_text(journal.read_text() + '\n{"test": "test_b.py::test_ki')
    write_tests(ran, "a", good="pass", flaky="pass")
    write_tests(ran, "b", before="pass", killed="pass")
    ran.unlink()

    runner = Runner(tmp_path / "logs")
    runner.run(steps.end_to_end("Tests", str(tmp_path), f"--journal={journal}"))

    assert ran.read_text().split() == ["before", "killed"]
    assert runner.summarize() == 1
    assert capfd.readouterr().out.splitlines()[-1] == "3 passed, 1 failed, 0 skipped"


def test_tests_beyond_the_time_limit_are_listed_and_not_counted(tmp_path, ran, capfd):
    write_tests(ran, "z", first="request.config.option.start_until = time.time()", second="pass")
    write_tests(ran, "a", third="pass", fourth="pass")
    runner = Runner(tmp_path / "logs")

    runner.run(steps.pytest("Tests", f"{tmp_path}/test_z.py", f"{tmp_path}/test_a.py", "--start-until=1e12"))

    assert ran.read_text().split() == ["first"]
    assert runner.summarize() == 0
    lines = capfd.readouterr().out.splitlines()
    assert "test_a(2) test_z(1)" in lines
    assert lines[-1] == "1 passed, 0 failed, 0 skipped"
