"""Copies each machine its part of FOLDER over ssh, and starts or updates Tandem there, one machine at a time."""

import argparse
from pathlib import Path

from deployment import conversion, private_trunks, remote, replacement, voice_addition
from deployment.drain import DrainLimit
from deployment.installation import Installation
from deployment.machine import Machine
from deployment.system import Failure, run_program
from deployment.upgrade import Choices, Upgrade


def check(installation: Installation, conditions: dict[str, remote.Condition]) -> bool:
    """Refuses an installation that needs another option first. Returns whether it has been started before."""
    if not any(condition.has_data for condition in conditions.values()):
        replacement.found_again(installation)
    is_running = any(condition.is_founded and condition.has_data for condition in conditions.values())
    for machine in installation.nodes:
        if machine["origin"] or machine["replaces"]:
            option = "--replicate" if machine["origin"] else f"--replace {machine.name}"
            raise Failure(f"An earlier run with {option} did not finish. Run that again.")
        is_added = machine.name == machine["node"] and "join" in machine.node().values
        if is_running and not conditions[machine.name].has_data and not is_added:
            raise Failure(
                f"{machine['host']} has no data of {machine['node']}: it is empty, or runs another node. "
                f"Nothing was changed. If its disk is lost, add --replace {machine.name}."
            )
    return is_running


def add_voice(installation: Installation, arguments: argparse.Namespace, is_running: bool) -> None:
    with installation.edit() as draft:
        voice_addition.extend(draft, arguments.voice_machines, arguments.public_addresses)
        if is_running and any(machine.runs_proxy for machine in draft.machines):
            voice_addition.require_floor(installation)
        for folder in draft.folder.glob("machines/[!.]*"):
            if not (installation.folder / "machines" / folder.name).exists():
                remote.inspect(Machine(folder))
    installation.roll_out(arguments.package)
    installation.apply_relay_servers()
    print(f"The installation carries calls. Back up {installation.folder} again: it has new keys.")


def deploy(installation: Installation, arguments: argparse.Namespace) -> None:
    """An upgrade comes before the other tasks, which take their settings from this release."""
    conditions = installation.inspect()
    is_resumed = arguments.replicate and bool(installation.machines[0]["origin"])
    is_running = is_resumed or check(installation, conditions)
    choices = Choices(arguments.yes, arguments.keep_rollback, arguments.private_trunks)
    has_data = any(condition.has_data for condition in conditions.values())
    upgrade = Upgrade(installation, has_data, arguments.package, choices)
    if not (arguments.replicate or arguments.add_voice):
        upgrade.run()
        return
    is_upgraded = upgrade.is_due and not is_resumed
    if is_upgraded:
        upgrade.run()
    if arguments.add_voice:
        add_voice(installation, arguments, is_running)
    else:
        conversion.replicate(installation, arguments.floating_address, None if is_upgraded else arguments.package)


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="tandem-deploy", description=__doc__, allow_abbrev=False)
    parser.add_argument("folder", metavar="FOLDER", type=Path, help="the output of tandemctl init")
    parser.add_argument("package", metavar="PACKAGE.deb", type=Path, nargs="?", help="a package to install first")
    task = parser.add_mutually_exclusive_group()
    task.add_argument("--replace", metavar="MACHINE", help="rebuild a machine that has lost its disk")
    task.add_argument("--replicate", action="store_true", help="replicate the first machine's database and files")
    task.add_argument("--switchover", action="store_true", help="only move PostgreSQL's primary to its standby")
    task.add_argument("--add-voice", action="store_true", help="carry phone calls, or carry them on more machines")
    task.add_argument(
        "--drain", metavar="MACHINE", help="only keep new calls away from a machine, and wait for its calls"
    )
    task.add_argument("--resume", metavar="MACHINE", help="only let a drained machine take calls again")
    parser.add_argument("--yes", action="store_true", help="accept what an upgrade changes, without a question")
    parser.add_argument("--keep-rollback", action="store_true", help="do not raise the version floor after an upgrade")
    private_trunks.add_option(parser)
    DrainLimit.add_options(parser)
    for option in ("--voice-machines", "--public-addresses"):
        parser.add_argument(option, metavar="LIST", help="with --add-voice: as for tandemctl init")
    parser.add_argument("--host", help="with --replace: the machine's new name or address")
    parser.add_argument("--floating-address", metavar="ADDRESS", help="with --replicate: as for tandemctl init")
    arguments = parser.parse_intermixed_args()
    if arguments.host and not arguments.replace:
        parser.error("--host needs --replace")
    if arguments.floating_address and not arguments.replicate:
        parser.error("--floating-address needs --replicate. Otherwise set floating in each machine.conf")
    if (arguments.voice_machines, arguments.public_addresses) != (None, None) and not arguments.add_voice:
        parser.error("--voice-machines and --public-addresses need --add-voice")
    for option in ("switchover", "drain", "resume"):
        if getattr(arguments, option) and arguments.package:
            parser.error(f"--{option} installs no package")
    return arguments


def main() -> None:
    arguments = parse_arguments()
    if arguments.package and not arguments.package.is_file():
        raise Failure(f"There is no package {arguments.package}. Nothing was changed.")
    installation = Installation(arguments.folder)
    installation.drain_limit = DrainLimit(arguments.drain_minutes, arguments.end_calls)
    if arguments.drain is not None:
        remote.drain(installation.machine(arguments.drain), installation.drain_limit)
    elif arguments.resume is not None:
        remote.resume(installation.machine(arguments.resume))
    elif arguments.replace is not None:
        replacement.replace(installation, arguments.replace, arguments.host, arguments.package)
    elif not arguments.switchover:
        deploy(installation, arguments)
    elif members := [machine for machine in installation.machines if machine.is_database_member]:
        remote.switch_over(members[0])
    else:
        raise Failure("This installation has no replicated database.")


if __name__ == "__main__":
    run_program("tandem-deploy", main)
