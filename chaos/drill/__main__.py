"""Takes each of three machines away under traffic, and checks that no acknowledged work is lost, doubled or stuck."""

import argparse
import dataclasses
import json
import logging
import os
import signal
import subprocess
import sys
import tempfile
from pathlib import Path

from cluster import Failed
from drill import report
from drill.audit import audit
from drill.call_audit import audit_calls
from drill.call_verdict import check_with_calls
from drill.client import Refused, Unavailable
from drill.faults import (
    EVERYWHERE,
    FULL_PLAN,
    FULL_VOICE_PLAN,
    ONLY_ON_HOSTS,
    ONLY_WITH_VOICE,
    SHORT_PLAN,
    SHORT_VOICE_PLAN,
    Faults,
    read_plan,
)
from drill.installation import Installation
from drill.on_hosts import OnHosts
from drill.on_processes import OnProcesses
from drill.rolling_upgrade import upgrade
from drill.traffic import Traffic
from drill.trials import Trials
from drill.verdict import Verdict, check
from drill.voice_traffic import VoiceTraffic
from releases import previous_program
from support.processes import PROGRAMS, ROOT

FAILURES = (AssertionError, Failed, OSError, Refused, Unavailable, subprocess.CalledProcessError)
# Work is stuck if the centre is whole and nothing has moved for this long.
STUCK_SECONDS = 90


def read_options() -> argparse.Namespace:
    ending = "Exit status: 0 passed, 1 failed, 2 could not run. See docs/contributor/centre-chaos.md."
    parser = argparse.ArgumentParser("chaos/centre", description=__doc__, epilog=ending)
    faults = ", ".join(EVERYWHERE + ONLY_ON_HOSTS + ONLY_WITH_VOICE)
    faults += "; a victim is n1, n2, n3, primary, standby or address"
    parser.add_argument("faults", nargs="*", metavar="FAULT[:VICTIM]", help=faults)
    parser.add_argument("--short", action="store_true", help="use plain processes instead of hosts; needs no root")
    parser.add_argument("--upgrade", action="store_true", help="on plain processes, upgrade from the previous release")
    parser.add_argument("--voice", action="store_true", help="add callers, agents with phones and a campaign")
    parser.add_argument("--asynchronous", action="store_true", help="replicate asynchronously; the check must fail")
    parser.add_argument("--json", action="store_true", help="end with the result as one line of JSON")
    options = parser.parse_intermixed_args()
    options.is_on_hosts = not (options.short or options.upgrade)
    if options.voice and options.upgrade:
        parser.error("--voice does not go with --upgrade")
    short, full = (SHORT_VOICE_PLAN, FULL_VOICE_PLAN) if options.voice else (SHORT_PLAN, FULL_PLAN)
    usual = ["lag"] if options.asynchronous or options.upgrade else short if options.short else full
    try:
        options.plan = read_plan(options.faults or usual, options.is_on_hosts, options.voice)
    except ValueError as error:
        parser.error(str(error))
    if options.is_on_hosts and os.geteuid() != 0:
        parser.error("the test hosts need root; --short does not")
    return options


def start_logging() -> Path:
    parent = ROOT / ".build/chaos-centre"
    parent.mkdir(parents=True, exist_ok=True)
    logs = Path(tempfile.mkdtemp(prefix="run-", dir=parent))
    console = logging.StreamHandler()
    console.setLevel(logging.INFO)
    handlers: list[logging.Handler] = [console, logging.FileHandler(logs / "clients.log")]
    for handler in handlers:
        handler.addFilter(logging.Filter("root"))
    logging.basicConfig(level=logging.DEBUG, format="%(asctime)s %(message)s", datefmt="%X", handlers=handlers)
    for library in ("mail.log", "websockets", "httpcore"):
        logging.getLogger(library).setLevel(logging.ERROR)
    logging.info("The logs and the ledger go to %s", logs.relative_to(ROOT))
    return logs


def prepare(options: argparse.Namespace, logs: Path) -> Installation:
    """Builds what the run needs, unless the environment names it."""
    if options.is_on_hosts:
        subprocess.run([ROOT / "Scripts/setup", "package", "hosts"], check=True)
    if not os.environ.get("TANDEM_PROGRAMS") and not (options.is_on_hosts and os.environ.get("TANDEM_DIST")):
        variables = {name: value for name, value in os.environ.items() if name != "PYTHONPATH"}
        subprocess.run([ROOT / "Scripts/build", "--quick", "programs", "web"], env=variables, check=True)
    if options.is_on_hosts:
        return OnHosts(logs, not options.asynchronous, options.voice)
    assert (PROGRAMS / "tandem-apps").exists(), f"TANDEM_PROGRAMS: {PROGRAMS} has no tandem-apps"
    old_programs = previous_program("tandem-apps").parent if options.upgrade else None
    return OnProcesses(logs, not options.asynchronous, options.voice, old_programs)


def run(options: argparse.Namespace, installation: Installation) -> bool:
    installation.start()
    installation.wait_until_whole()
    voice = VoiceTraffic(installation.admin, installation.voice_access) if options.voice else None
    traffic = voice or Traffic(installation.admin)
    trials = Trials(installation, voice) if voice else None
    faults = Faults(installation, traffic, trials)
    calls = None
    errors = []
    with traffic.running(installation.test_address):
        traffic.wait_for_round()
        try:
            if options.upgrade and isinstance(installation, OnProcesses):
                upgrade(installation, traffic, faults)
            for name, victim in options.plan:
                faults.cause(name, victim)
        except KeyboardInterrupt:
            errors.append("The run was interrupted")
        except FAILURES as error:
            logging.exception("The run stops early")
            errors.append(f"The run stopped early: {error}")
        logging.info("Waiting for the remaining work, and reading everything back")
        traffic.settle(STUCK_SECONDS)
        entries = traffic.entries
        rows = [*map(dataclasses.asdict, entries), *map(dataclasses.asdict, faults.caused)]
        (installation.logs / "ledger.jsonl").write_text("".join(f"{json.dumps(row, default=list)}\n" for row in rows))
        try:
            findings = audit(traffic)
            if voice and trials:
                calls = audit_calls(voice, trials.finished, findings)
                (installation.logs / "calls.json").write_text(json.dumps(dataclasses.asdict(calls), default=list))
                verdict = check_with_calls(entries, findings, faults.caused, calls)
            else:
                verdict = check(entries, findings, faults.caused)
        except FAILURES as error:
            verdict = Verdict(errors=[f"Nothing was counted, because the centre could not be read: {error}"])
    verdict.errors += errors + traffic.errors
    print(*report.lines(verdict, entries, faults.caused, calls), sep="\n")
    if options.json:
        print(json.dumps(report.summary(verdict, entries, faults.caused, calls)))
    return verdict.has_passed


def main() -> int:
    options = read_options()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(2))
    try:
        with prepare(options, start_logging()) as installation:
            return 0 if run(options, installation) else 1
    except (*FAILURES, KeyboardInterrupt) as error:
        logging.debug("The cause", exc_info=True)
        logging.error("chaos/centre could not run: %s", str(error) or type(error).__name__)
        return 2


if __name__ == "__main__":
    sys.exit(main())
