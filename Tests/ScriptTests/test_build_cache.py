"""Programs and test bundles are built once for each version of their inputs."""

import pytest


def programs(project, folder=".build"):
    return (project.root / folder / "release/tandem-apps").read_text()


def stored(project):
    return [line.split("/")[-2] for line in project.run("Scripts/build-cache") if line.startswith("stored")]


def test_a_fresh_clone_takes_the_programs_and_their_licences_from_the_cache(project):
    project.run("Scripts/build", "programs")
    assert project.take("compiled") == [f"{project.outside}/cache/tree Programs"]

    fresh = project.fresh_clone()
    fresh.run("Scripts/build", "programs")
    assert fresh.take("compiled") == []
    assert programs(fresh) == "right"
    assert (fresh.root / ".build/release/checkouts/library/LICENSE").exists()


def test_an_uncommitted_change_is_built_and_taking_it_back_is_not(project):
    project.run("Scripts/build", "programs")
    unchanged = project.outside / "cache/tree/Scripts/build"
    written = unchanged.stat().st_mtime_ns
    for text in "other", "right":
        project.write("Sources/main.swift", text)
        project.run("Scripts/build", "programs")
        assert programs(project) == text
    assert len(project.take("compiled")) == 2
    assert unchanged.stat().st_mtime_ns == written


def test_the_key_has_the_sources_the_toolchain_and_the_flags_but_no_page_or_test(project):
    def compiles(**variables):
        project.run("Scripts/build", "programs", **variables)
        return bool(project.take("compiled"))

    assert compiles()
    for name in "docs/page.md", "Sources/README.md", "Tests/Apps/New.swift", "web/src/app.ts":
        project.write(name, "new")
    assert not compiles()
    assert compiles(SWIFT_VERSION="6.4")
    assert compiles(DEBUG_INFO="dwarf")
    for name in "Package.swift", "Sources/new.c":
        project.write(name, "new")
        assert compiles()


@pytest.mark.parametrize("part", ["programs", "tests"])
def test_a_failed_build_fails_again_and_stores_nothing(project, part):
    project.write("Sources/main.swift", "syntax error")
    for _ in range(2):
        project.run("Scripts/build", part, status=1)
    assert stored(project) == []


def test_a_fresh_clone_takes_the_quick_build_of_another_until_a_swift_test_changes(project):
    project.run("Scripts/build", "--quick", "programs", "tests")
    assert project.take("compiled") == [f"{project.root} Programs", f"{project.root} tandemPackageTests"]
    fresh = project.fresh_clone()
    # The first clone goes on, which must not change the stored files.
    project.write("Sources/main.swift", "other")
    project.run("Scripts/build", "--quick", "programs")
    project.take("compiled")

    for name in "docs/page.md", "Tests/EndToEnd/test_new.py", "Tests/Cluster/Cases/new.json":
        fresh.write(name, "new")
    fresh.run("Scripts/build", "--quick", "servers", "programs", "tests")
    assert fresh.take("compiled") == []
    assert (fresh.root / ".build-quick/release/tandemPackageTests.xctest").read_text() == "right"

    fresh.write("Tests/Apps/New.swift", "new")
    fresh.run("Scripts/build", "--quick", "programs", "tests")
    assert fresh.take("compiled") == [f"{fresh.root} tandemPackageTests"]
    assert programs(fresh, ".build-quick") == "right"


def test_a_quick_build_is_not_stored_if_a_source_changed_meanwhile(project):
    project.run("Scripts/build", "--quick", "programs", EDIT="new")
    assert not list(project.outside.glob("cache/store/*/*"))


@pytest.mark.parametrize("unusable", ["../cache", ".git/index"])
def test_a_quick_build_needs_neither_the_cache_nor_git(project, unusable):
    project.write(unusable, "damaged")
    project.run("Scripts/build", "--quick", "programs")
    assert programs(project, ".build-quick") == "right"
