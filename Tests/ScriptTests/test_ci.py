"""`.ci/run` chooses its build by the cache, and always runs `make test`."""

import pytest

from testing.runner import ROOT


@pytest.fixture
def project(project):
    project.write(".ci/run", (ROOT / ".ci/run").read_text())
    project.write("Scripts/setup", "#!/bin/sh\n")
    project.write("Makefile", 'test:\n\t@echo OPTIMIZE=$$OPTIMIZE >>"$$OUTSIDE/ran"; exit $${STATUS:-0}\n')
    return project


def test_without_a_cache_and_a_ledger_it_tests_the_quick_build_and_writes_neither(project):
    lines = project.run(".ci/run")
    assert lines[0] == "== CI tests the quick build, because the cache does not make the optimized one safe"
    assert project.take("ran") == ["OPTIMIZE=0"]
    assert not (project.outside / "cache").exists()
    assert not (project.root / "Tests/Ledger").exists()
    project.run(".ci/run", status=2, STATUS="1")


def test_it_builds_optimized_only_incrementally_and_with_a_quick_build_to_fall_back_on(project):
    def tested():
        return project.run(".ci/run")[-1].removeprefix("== CI has tested ")

    project.run("Scripts/build", "programs", "tests")
    assert tested() == "the optimized build"
    project.write("Sources/main.swift", "other")
    assert tested() == "the quick build, because the cache does not make the optimized one safe"
    project.run("Scripts/build", "--quick", "programs", "tests")
    project.write("../bin/timeout", "#!/bin/sh\nexit 124")
    assert tested() == "the quick build, because the optimized one failed or took over 20 minutes"
    (project.outside / "bin/timeout").unlink()
    assert tested() == "the optimized build"
    assert project.take("ran") == ["OPTIMIZE=1", "OPTIMIZE=0", "OPTIMIZE=0", "OPTIMIZE=1"]
