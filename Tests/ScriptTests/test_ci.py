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
    assert lines[0] == "== CI tests the quick build, because the cache has no optimized one"
    assert project.take("ran") == ["OPTIMIZE=0"]
    assert not (project.outside / "cache").exists()
    assert not (project.root / "Tests/Ledger").exists()
    project.run(".ci/run", status=2, STATUS="1")


def test_with_a_cache_it_tests_the_optimized_build_unless_that_fails(project):
    project.run("Scripts/build", "programs")
    assert project.run(".ci/run")[-1] == "== CI has tested the optimized build"
    project.write("Sources/main.swift", "syntax error")
    assert project.run(".ci/run")[-1].startswith("== CI has tested the quick build, because the optimized one failed")
    assert project.take("ran") == ["OPTIMIZE=1", "OPTIMIZE=0"]
