"""Installs one machine's folder from tandemctl init, and starts its services."""

import argparse
import fcntl
import os
import re
import signal
from pathlib import Path

from deployment import (
    backups,
    database_files,
    etcd,
    keepalived,
    machine_files,
    nginx,
    postgres,
    private_trunks,
    release,
    voice,
    watch,
)
from deployment.drain import Drain, DrainLimit
from deployment.machine import Machine
from deployment.patroni import Patroni
from deployment.service import Service
from deployment.system import (
    ETC,
    PREFIX,
    STATE,
    Failure,
    create_folder,
    create_user,
    curl,
    is_ready,
    retry,
    run,
    run_program,
    write,
)


def node_service(machine: Machine) -> Service:
    files = [machine.node().path, machine.folder / "authority.pem"]
    return Service(f"tandem-node@{machine['node']}", PREFIX / "bin/tandem-node", *files)


def start_node(machine: Machine) -> None:
    machine_files.check_owner(machine)
    machine_files.check_release(machine)
    backups.check(machine)
    # The Debian package has done this already; the tarball and `make install` have not.
    create_user("tandem", STATE)
    run("systemctl", "daemon-reload")
    machine_files.check(machine)
    if not machine.has_node:
        machine_files.install(machine)
        return
    node, was_ready = node_service(machine), is_ready(machine["api"])
    if was_ready and not node.is_current():
        for peer in machine["peers"].split():
            if not is_ready(peer):
                raise Failure(f"{machine['node']} is not restarted while {peer} is not ready. {ETC} is unchanged.")
    for replaced in machine["replaces"].split():
        run("systemctl", "disable", "--now", f"tandem-node@{replaced}")
    machine_files.install(machine)
    node.activate()
    if machine.is_database_member:
        changed = database_files.install(machine)
        etcd.start(machine)
        Patroni(machine).start(changed)
    # The first node of a new cluster cannot be ready before the others have started.
    if was_ready:
        node.wait_until_ready(machine["api"])


def start_applications(machine: Machine, limit: DrainLimit, private: list[str]) -> None:
    if machine.has_node:
        node_service(machine).wait_until_ready(machine["api"])
    write(ETC / ".founded", "")
    if machine.is_database_member:
        etcd.update(machine)
        Patroni(machine).update()
        postgres.prepare(machine)
    create_folder(STATE / "backups", "tandem")
    if not machine.has("apps.yaml"):
        backups.activate(machine)
        return
    program = PREFIX / "bin/tandem-apps"
    applications = Service("tandem-apps", program, ETC / "apps.yaml", ETC / "authority.pem")
    if machine.carries_calls:
        voice.activate(machine, applications, limit, private)
    else:
        applications.activate()
        applications.wait_until_ready(machine["apps"])
        private_trunks.declare(machine, private)
        voice.deactivate()
    if machine.has("nginx.conf"):
        nginx.activate()
    watch.activate(machine)
    keepalived.activate(machine)
    files = machine.applications().section("files")
    if files.get("database") and files.get("directory"):
        print(f"Moving the files of {files['directory']} into the database")
        run(*postgres.AS_TANDEM, program, "--config", ETC / "apps.yaml", "--move-files")
    backups.activate(machine)
    setup = f"{machine['apps']}/api/v1/setup"
    if machine.has_node and "true" in retry(lambda: curl(setup, ETC / "authority.pem", "--fail-with-body"), setup):
        links = re.findall(r"^Create the administrator at .*", applications.log("--since=-24h"), re.MULTILINE)
        print(links[-1] if links else "Restart tandem-apps to get the link that creates the administrator.")


def lock() -> None:
    try:
        fcntl.flock(os.open("/run/tandem-activate.lock", os.O_CREAT, 0o600), fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        raise Failure("It is still running. Nothing was changed.") from None


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="tandem-activate", description=__doc__)
    commands = parser.add_subparsers(dest="command", required=True)
    node = commands.add_parser("node", help="check FOLDER, copy it to /etc/tandem, and start the node and the database")
    node.add_argument("folder", metavar="FOLDER", type=lambda text: Path(text).absolute())
    apps = commands.add_parser("apps", help="wait for the cluster and the database, then start the other services")
    DrainLimit.add_options(apps)
    private_trunks.add_option(apps)
    DrainLimit.add_options(commands.add_parser("drain", help="take no new calls, and wait until the others have ended"))
    commands.add_parser("resume", help="take calls again")
    commands.add_parser("switchover", help="make the synchronous standby the primary")
    commands.add_parser("release", help="print the newest version floor of the installed release")
    return parser.parse_args()


def main() -> None:
    arguments = parse_arguments()
    if arguments.command == "release":
        print(release.FLOOR)
        return
    if os.geteuid() != 0:
        raise Failure("Run this as root.")
    # The services' users may be unable to enter the current folder.
    os.chdir("/")
    # An interrupted run must resume the machine that it has drained.
    for number in (signal.SIGHUP, signal.SIGTERM):
        signal.signal(number, signal.default_int_handler)
    retry(lock, "another tandem-activate", seconds=30)
    if arguments.command == "node":
        start_node(Machine(arguments.folder))
    elif not (ETC / "machine.conf").exists():
        raise Failure("This machine is not configured. Run tandem-activate node FOLDER first.")
    elif arguments.command == "apps":
        limit = DrainLimit(arguments.drain_minutes, arguments.end_calls)
        start_applications(Machine(ETC), limit, arguments.private_trunks)
    elif arguments.command == "drain":
        Drain(Machine(ETC), DrainLimit(arguments.drain_minutes, arguments.end_calls)).until_resumed()
    elif arguments.command == "resume":
        Drain(Machine(ETC), DrainLimit()).resume()
    elif Machine(ETC).is_database_member:
        Patroni(Machine(ETC)).switch_over()
    else:
        raise Failure("This machine has no replicated database.")


if __name__ == "__main__":
    run_program("tandem-activate", main)
