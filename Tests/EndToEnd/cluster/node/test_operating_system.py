"""File descriptors, the wall clock, failed syncs, host names and the data directory."""

import contextlib
import errno
import http.client
import os
import signal
import socket
import stat
import subprocess
from pathlib import Path

import psutil
import pytest

from support.api import Api
from support.instance import Instance
from support.operated_nodes import gauge
from support.processes import Child, program
from support.waiting import until

FEW_FILES = ["prlimit", "--nofile=128:400"]


@pytest.fixture(scope="module")
def faults(tmp_path_factory):
    """The start of a command that runs a program with faults.c."""
    library = tmp_path_factory.mktemp("faults") / "faults.so"
    subprocess.run(["clang", "-shared", "-fPIC", "-o", library, Path(__file__).with_name("faults.c")], check=True)
    return ["env", f"LD_PRELOAD={library}"]


def assert_writes_while_crowded(port, pid, token, limit):
    """Opens more connections than the server has descriptors, and writes through one that was there first."""
    process = psutil.Process(pid)
    headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
    with contextlib.ExitStack() as crowd:
        early = crowd.enter_context(contextlib.closing(http.client.HTTPConnection("127.0.0.1", port, timeout=60)))
        early.connect()
        for _ in range(420):
            client = crowd.enter_context(socket.socket())
            client.setblocking(False)
            client.connect_ex(("127.0.0.1", port))
        until(lambda: process.num_fds() > limit, "the server to reach its connection limit")
        for method, body, status in [("PUT", '{"name": "Crowded"}', 201), ("DELETE", None, 204)] * 5:
            early.request(method, "/api/v1/skills/crowded", body, headers)
            response = early.getresponse()
            assert response.status == status, response.read()
            response.read()
        assert process.num_fds() < limit + 150


def test_a_node_raises_its_file_limit_and_keeps_a_reserve(node):
    node.wrapper = FEW_FILES
    node.start("n1")
    assert_writes_while_crowded(node.port, node.pid("n1"), node.token, limit=200)
    assert (gauge(node.api, "process_max_fds"), gauge(node.api, "tandem_http_connection_limit")) == (400, 200)
    assert "400 open files allows 200 client connections" in node.log()
    assert "n1: can serve 200 connections" in node.doctor()


def test_the_applications_raise_their_file_limit_and_keep_a_reserve(stack):
    class Limited(Instance):
        def command(self):
            return [*FEW_FILES, *super().command()]

    with Limited(stack) as apps:
        assert_writes_while_crowded(apps.port, apps.process.pid, stack.token("admin"), limit=100)
        assert gauge(Api(apps.url, stack.token("admin")), "tandem_http_connection_limit") == 100


def test_a_lack_of_descriptors_is_waited_out_and_the_directory_is_private(node, faults):
    node.wrapper = [*faults, "EMFILE_COUNT=3"]
    node.configure(data={"directory": "var/lib/n1/"})
    node.start("n1")
    assert node.log().count("EMFILE\n") == 3
    assert stat.S_IMODE((node.directory / "var/lib/n1").stat().st_mode) == 0o700


def test_a_step_of_the_wall_clock_is_reported(node, faults):
    node.wrapper = [*faults, "STEP_CLOCK_FILE=step"]
    node.start("n1")
    assert "its machine's" not in node.doctor()
    (node.directory / "step").touch()
    assert gauge(node.api, "tandem_wall_clock_offset_seconds") == pytest.approx(600, abs=5)
    until(lambda: "critical  n1: its clock is 600 s behind its machine's" in node.doctor(), "the finding")


@pytest.mark.parametrize(
    ("call", "code", "path", "advice"),
    [("FDATASYNC", errno.ENOSPC, "/n1/", "free space"), ("FSYNC", errno.EINVAL, " failed", "ext4 or XFS")],
)
def test_a_failed_sync_names_the_path_and_the_error(node, faults, call, code, path, advice):
    node.wrapper = [*faults, f"{call}_ERRNO={code}"]
    node.configure(data={"directory": str(node.directory / "n1")})
    status, output = node.run("tandem-node", "--config", "n1.yaml")
    assert status == 1 and f"syncing {node.directory}{path}" in output, output
    assert os.strerror(code) in output and advice in output


def test_a_key_file_that_cannot_be_synced_is_removed(faults, tmp_path):
    command = [program("tandemctl"), "certs", "init", "--dir", tmp_path, "--cluster", "dev"]
    done = subprocess.run([*faults, f"FSYNC_ERRNO={errno.EIO}", *command], capture_output=True, text=True)
    assert "cannot sync" in done.stderr and not list(tmp_path.iterdir())


def test_an_ipv6_address_is_read_and_shown_in_brackets(node):
    listen = node.settings["listen"] | {"host": "[::1]"}
    node.configure(peers=[{"node": "n1", **listen}])
    # Without IPv6 on the machine, the address is only advertised.
    with contextlib.suppress(OSError), socket.create_server(("::1", 0), family=socket.AF_INET6):
        node.configure(listen=listen)
    node.start("n1")
    assert node.api.get("/cluster")["nodes"][0]["address"] == f"[::1]:{listen['port']}"


def test_an_unknown_host_name_is_waited_for(node):
    # The resolver refuses an empty label without sending a query.
    node.configure(listen={"host": "n1..invalid"})
    child = Child([program("tandem-node"), "--config", "n1.yaml"], node.directory / "n1.log", node.directory)
    try:
        until(lambda: "listen.host: the name n1..invalid cannot be resolved; waiting" in node.log(), "the warning")
        child.check_running()
    finally:
        child.stop(signal.SIGKILL)


@pytest.mark.parametrize("section", ["listen", "http"])
def test_a_port_in_use_names_its_setting(node, section):
    port = node.settings[section]["port"]
    with socket.create_server(("127.0.0.1", port)):
        status, output = node.run("tandem-node", "--config", "n1.yaml")
    assert status == 1 and f"{section}: cannot listen on port {port}" in output, output
