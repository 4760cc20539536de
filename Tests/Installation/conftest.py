"""Fixtures of the installation tests. docs/contributor/testing.md describes the tests.

An installation takes minutes, so the tests of a file share their machines, and run in order.
"""

import contextlib
import os
import shutil
from pathlib import Path

import pytest

from hosts.commands import run
from hosts.machine import Machine
from hosts.network import HOSTS, SERVERS, private_network
from releases import package_of
from support.browser import DESKTOP, chromium
from support.processes import PROGRAMS, ROOT
from support.waiting import TIMEOUT_SECONDS


@pytest.fixture(scope="session")
def dist(tmp_path_factory):
    """The packages of the current build, or those in the folder that TANDEM_DIST names."""
    if folder := os.environ.get("TANDEM_DIST"):
        return Path(folder)
    folder = tmp_path_factory.mktemp("dist")
    run(ROOT / "Scripts/package", folder, env={**os.environ, "COMPRESSION": "1", "TANDEM_PROGRAMS": str(PROGRAMS)})
    return folder


@pytest.fixture(scope="session")
def old_package():
    """The Debian package of the previous release, which is built once, or that in TANDEM_OLD_DIST."""
    return package_of()


@pytest.fixture(scope="module")
def network():
    with private_network():
        yield


@pytest.fixture(scope="module")
def workstation(network, dist):
    """A machine with the packages in its working directory."""
    with Machine() as machine:
        for file in dist.iterdir():
            shutil.copy(file, machine.path("."))
        yield machine


@pytest.fixture(scope="module")
def servers(workstation):
    """Three machines that the workstation reaches with ssh, by name or by address."""
    with contextlib.ExitStack() as stack:
        yield [stack.enter_context(Machine(name)) for name in SERVERS]


@pytest.fixture(scope="module")
def new_page():
    """Opens the page of a new person. Chromium does not verify the tests' certificates; curl and tandemctl do."""
    rules = ", ".join(f"MAP {name} {address}" for name, address in HOSTS.items())
    with chromium(f"--host-resolver-rules={rules}") as browser:

        def open_page():
            page = browser.new_page(viewport=DESKTOP, locale="en-GB", ignore_https_errors=True)
            page.set_default_timeout(TIMEOUT_SECONDS * 1000)
            return page

        yield open_page


@pytest.fixture
def git_url(tmp_path):
    """The URL of a repository that has the last commit as the branch main and the tag 1.0.0."""
    repository = tmp_path / "tandem.git"
    run("git", "init", "--bare", "--initial-branch=main", repository)
    run("git", "-C", repository, "fetch", "--update-shallow", "--no-tags", ROOT, "HEAD:refs/heads/main")
    run("git", "-C", repository, "tag", "--no-sign", "1.0.0", "main")
    return repository.as_uri()


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item):
    """Adds the ends of the servers' logs to the report of a failure."""
    report = yield
    if report.failed and report.when != "teardown":
        for machine in item.funcargs.get("servers", []):
            report.sections.extend(machine.log_tails().items())
    return report
