"""Steps that `make test`, `make acceptance` and the ledger's parts share."""

import dataclasses
import os
from collections.abc import Sequence
from pathlib import Path

from testing import costs
from testing.ledger import Ledger
from testing.runner import ROOT, Step

IS_OPTIMIZED = os.environ.get("OPTIMIZE", "") not in ("", "0")
PROGRAMS = ".build/release" if IS_OPTIMIZED else ".build-quick/release"
LAB = f"{PROGRAMS}/tandem-lab"
END_TO_END = "Tests/EndToEnd"

# Suites that only compute. Any other suite is assumed to use sockets or timers. In the applications' areas, those
# are the suites that need PostgreSQL or a node, which end in DatabaseTests or RouteTests.
CLUSTER_LOGIC = r"^(Primitives|Consensus|Membership|NodeLog|Routing|Cluster|Scenario|Lab|NodeConfiguration)Tests\."
COMPUTING = (
    rf"{CLUSTER_LOGIC}|^(Fuzz|Tidy|Decision|Core|Libraries|Desktop|Automation|Channels|Website|Phone|Colleagues"
    r"|Outbound|Tasks|Insights|Workforce)Tests\.(?!\w*(Database|Route)Tests)"
)
LINKS = r"^(SecureTransport|APIClient)Tests\."
SIMULATION = r"^SimulationTests\."
# Thousands of random scenarios, which take minutes.
RANDOM_SCENARIOS = r"^ScenarioTests\.(AgreementTests/.*on random scenarios|EffectTests/)"
# 10,000 new mutations for each parser.
MUTATED_INPUTS = r"^FuzzTests\.CorpusTests/.*what is a little different"
# Tests of great size, which need the optimized build.
LARGE = (
    "so many slots as its form|ten times fewer false deaths|waiting that is set later|stay alive for an hour"
    "|largest cluster is balanced|numbered weeks recur|log does not get on|crash at any step leaves"
    "|more messages from itself|however far behind|DecisionTests.ConformanceTests"
)
ACCEPTANCE = r"^AcceptanceTests\."
# These suites start several nodes each, and run apart from those that start one.
CLUSTER_ACCEPTANCE = r"^AcceptanceTests\.(GrowthTests|BackupTests|[A-Z0-9]*ClusterTests)/"
# The slowest tests in those suites. `make test` leaves them to `make test-full`.
SLOW_ACCEPTANCE = (
    r"^AcceptanceTests\.(GrowthTests/|BackupTests/|CE43ClusterTests/.*check 15"
    r"|CE05ClusterTests/.*(whose archive is damaged|one of two nodes is emptied|though a node was away))"
)
BUILD_LIMIT_SECONDS = 120 * 60
END_TO_END_LIMIT_SECONDS = 10 * 60 * 60
# One more than the cores, because tests often wait for audio or a timer.
WORKERS = min(costs.CORES + 1, 6)


def preparation(name: str, *command: str) -> Step:
    return Step(name, list(command), is_build=True, limit_seconds=BUILD_LIMIT_SECONDS)


def setup(*purposes: str) -> Step:
    return preparation(f"Set up {', '.join(purposes)}", "Scripts/setup", *purposes)


def build(*parts: str) -> Step:
    return preparation(f"Build {', '.join(parts)}", "Scripts/build", *([] if IS_OPTIMIZED else ["--quick"]), *parts)


def swift_tests(
    name: str, only: str = ".", skip: Sequence[str] = (), width: int = 8, environment: dict[str, str] | None = None
) -> Step:
    """Runs the tests whose ids match `only`, at most `width` at a time, so that they do not starve each other.

    The bundle is started directly because `swift test` uses other compiler flags and would rebuild everything.
    """
    command = [f"{PROGRAMS}/tandemPackageTests.xctest", "--testing-library", "swift-testing"]
    command += ["--filter", only, *(argument for pattern in skip for argument in ("--skip", pattern))]
    variables = {"SWT_EXPERIMENTAL_MAXIMUM_PARALLELIZATION_WIDTH": str(width), **(environment or {})}
    return Step(name, command, variables, report_option="--xunit-output")


def swift_acceptance(skip: Sequence[str] = ()) -> list[Step]:
    return [
        swift_tests("Acceptance in Swift, one node", ACCEPTANCE, skip=[CLUSTER_ACCEPTANCE]),
        swift_tests("Acceptance in Swift, several nodes", CLUSTER_ACCEPTANCE, skip),
    ]


def pytest(name: str, *arguments: str) -> Step:
    variables = {"PYTHONPATH": str(ROOT / "Scripts"), "TANDEM_PROGRAMS": str(ROOT / PROGRAMS)}
    return Step(name, [".build/venv/bin/pytest", *arguments], variables, report_option="--junitxml")


def end_to_end_modules(root: Path = ROOT) -> list[str]:
    """Returns the paths of the test files below END_TO_END."""
    return sorted(str(path.relative_to(root / END_TO_END)) for path in (root / END_TO_END).rglob("test_*.py"))


def end_to_end(name: str, modules: Sequence[str], *options: str, workers: int = WORKERS) -> Step:
    """Runs modules in workers with stacks of their own. The modules start in this order, each in one worker."""
    files = [f"{END_TO_END}/{module}" for module in modules]
    step = pytest(name, *files, *options, "-n", str(workers), "--dist", "loadfile", "--no-loadscope-reorder")
    return dataclasses.replace(step, limit_seconds=END_TO_END_LIMIT_SECONDS)


def end_to_end_by_cost(modules: Sequence[str], clone: Path, times_file: Path) -> Step:
    """Schedules the modules by the times in the clone's ledger, and writes their new times to a file."""
    times = Ledger(clone).module_times()
    options = ["-p", "testing.module_times", f"--module-times={times_file}", f"--admit-by={clone}"]
    ordered = costs.longest_first(modules, times)
    return end_to_end("End-to-end tests", ordered, *options, workers=costs.workers(modules, times))


def seeds(first: int, count: int, *flags: str) -> Step:
    name = " ".join(["Seeds from", str(first), *flags])
    command = [LAB, "simulate", "--from", str(first), "--seeds", str(count), *flags]
    return Step(name, command, limit_seconds=1800 + 60 * count)


def kept_seeds(every: int, offset: int = 0) -> Step:
    """Runs every n-th of the seeds that once failed."""
    chosen = f".build/kept-seeds-{offset}.txt"
    choose = f"grep '^[0-9]' chaos/seeds/found.txt | sed -n '{offset + 1}~{every}p' >{chosen}"
    return Step(f"Kept seeds, {offset + 1} of {every}", ["sh", "-c", f"{choose} && {LAB} simulate --kept {chosen}"])


def centre_chaos(name: str, arguments: str) -> Step:
    command = ["sh", "-c", f"chaos/centre {arguments}"]
    return Step(f"Chaos: {name}", command, {"TANDEM_PROGRAMS": str(ROOT / PROGRAMS)})


LINT = Step("Lint", ["Scripts/lint"])
SCRIPT_TESTS = pytest("Unit tests: scripts", "Tests/ScriptTests")
WEB_TESTS = pytest("Unit tests: web app", "Tests/WebTests")
CHAOS_SELF_TEST = Step("Chaos: the checkers can fail", ["chaos/selftest"])
