"""All parts of the ledger."""

import re
from collections.abc import Iterator, Sequence
from pathlib import Path

from testing import steps
from testing.part import (
    APPLICATIONS,
    BENCHMARKS,
    BUNDLE,
    CHAOS,
    PAGES,
    PROGRAMS,
    STACK,
    STACK_SUPPORT,
    SWIFT_TESTS,
    TOOLS,
    WEB,
    Part,
    Run,
    in_order,
)
from testing.pytest_parts import HOSTS, OLD_PROGRAMS, end_to_end_parts, installation_parts
from testing.runner import Step
from testing.snapshot import Snapshot
from testing.steps import LAB

EVERYTHING = ""
# Each Swift test is in the first part that matches its id, and the last part matches all.
SWIFT_PARTS = {
    "simulation": steps.SIMULATION,
    "scenarios": steps.RANDOM_SCENARIOS,
    "fuzz": r"^FuzzTests\.",
    "large": steps.LARGE,
    "acceptance-slow": steps.SLOW_ACCEPTANCE,
    "acceptance-nodes": steps.CLUSTER_ACCEPTANCE,
    "acceptance": steps.ACCEPTANCE,
    "links": steps.LINKS,
    "cluster": steps.CLUSTER_LOGIC,
    "logic": steps.COMPUTING,
    "servers": ".",
}
# These read nothing of the applications.
CLUSTER_ONLY = ("simulation", "scenarios", "cluster")
# The full plan of `chaos/centre`, in parts.
CENTRE_FAULTS = {
    "kill": "kill",
    "freeze": "freeze",
    "replace": "replace",
    "primary": "cut:primary stall:primary lag",
    "handover": "switchover etcd",
}
VOICE_FAULTS = CENTRE_FAULTS | {"asterisk": "asterisk"}
NEW_SEEDS_SECONDS = "420"
TEST_FILE = re.compile(r"(^|/)test_\w+\.py$|\.test\.[jt]sx?$")


def all_parts(root: Path) -> list[Part]:
    """Returns the parts in the order of a first run: those that need the fewest further builds come first."""
    parts = [
        *end_to_end_parts(root),
        *script_parts(root),
        *simulation_parts(),
        *chaos_parts(),
        *swift_parts(),
        *installation_parts(root),
        *compiling_parts(),
    ]
    return sorted(parts, key=lambda part: max(map(cost_of, part.needs)))


def cost_of(need: Step) -> int:
    if need in STACK or "Scripts/setup" in need.command:
        return 2 if need == HOSTS else 0
    return 1 if need == BUNDLE else 3


def files_in_no_part(snapshot: Snapshot, parts: Sequence[Part]) -> list[str]:
    return sorted(set(filter(TEST_FILE.search, snapshot.files)).difference(*(part.files for part in parts)))


def script_parts(root: Path) -> Iterator[Part]:
    def files(*patterns: str) -> list[str]:
        return [str(path.relative_to(root)) for pattern in patterns for path in root.glob(pattern)]

    scripts, web = files("Tests/ScriptTests/test_*.py"), files("Tests/WebTests/test_*.py", "web/src/**/*.test.js")
    yield Part("lint", in_order(steps.LINT), [TOOLS], [EVERYTHING])
    yield Part("scripts", in_order(steps.SCRIPT_TESTS), [TOOLS], [EVERYTHING], scripts)
    yield Part("web", in_order(steps.WEB_TESTS), [TOOLS], [APPLICATIONS, "Tests/WebTests/"], web)


def simulation_parts() -> Iterator[Part]:
    """The simulator uses one core, so most of these run two at a time."""

    def new_seeds(run: Run) -> list[list[Step]]:
        limit = ["--seconds", NEW_SEEDS_SECONDS]
        return [[steps.seeds(run.seed, 140, *limit), steps.seeds(run.seed, 35, "--use-cases", *limit)]]

    kept = [steps.kept_seeds(every=2, offset=offset) for offset in range(2)]
    planted = [Step("Planted bugs", [LAB, "planted"]), Step("Message boundaries", [LAB, "boundaries", "--below", "8"])]
    models = [
        Step("Protocol model", ["python3", "docs/models/offer-model.py"]),
        Step("Queueing theory, short", ["Scripts/queueing-theory", "--short"]),
    ]
    yield Part("simulation-kept-seeds", in_order(kept), [PROGRAMS], ["chaos/seeds/"])
    yield Part("simulation-new-seeds", new_seeds, [PROGRAMS], [])
    yield Part("simulation-planted-bugs", in_order(planted), [PROGRAMS], [])
    yield Part("simulation-models", in_order(models), [PROGRAMS], ["docs/models/"])


def chaos_parts() -> Iterator[Part]:
    def kills(run: Run) -> list[Step]:
        seed = ["--seed", str(run.seed)]
        return [
            steps.CHAOS_SELF_TEST,
            Step("Three nodes killed five times", ["chaos/kill-all", "--times", "5", *seed]),
            Step("Statistics recounted after a kill", ["chaos/recount", "--seconds", "10"]),
        ]

    def nemeses(run: Run) -> list[Step]:
        command = [LAB, "chaos", "kill,halves,storm,disk,coordinator", "--minutes", "3", "--seed", str(run.seed)]
        return [Step("Five nemeses on five nodes", command)]

    def upgrade(run: Run) -> list[Step]:
        return [Step("Rolling upgrade", ["chaos/upgrade", "--seed", str(run.seed)])]

    def centre(name: str, arguments: str, *needs: Step) -> Part:
        step = steps.centre_chaos(name, arguments)
        return Part(f"chaos-{name}", in_order(step), [*STACK, *needs], [*reads, *[PAGES] * (HOSTS in needs)])

    reads = [APPLICATIONS, STACK_SUPPORT, CHAOS]
    yield Part("chaos-kills", kills, [PROGRAMS], [CHAOS])
    yield Part("chaos-nemeses", nemeses, [steps.setup("chaos"), PROGRAMS], [CHAOS])
    yield Part("chaos-upgrade", upgrade, [PROGRAMS, OLD_PROGRAMS], [CHAOS])
    yield Part("fuzz-api", in_order(Step("Fuzz the API", ["Scripts/api-fuzz", "180"])), [TOOLS, PROGRAMS, WEB], reads)
    yield centre("centre-short", "--short")
    yield centre("centre-asynchronous", "--short --asynchronous | grep '^[1-9].* lost$'")
    yield centre("centre-upgrade", "--upgrade", OLD_PROGRAMS)
    yield centre("voice-short", "--short --voice")
    yield from (centre(f"centre-{name}", faults, HOSTS) for name, faults in CENTRE_FAULTS.items())
    yield from (centre(f"voice-{name}", f"--voice {faults}", HOSTS) for name, faults in VOICE_FAULTS.items())


def swift_parts() -> Iterator[Part]:
    patterns = list(SWIFT_PARTS.values())
    for number, (name, pattern) in enumerate(SWIFT_PARTS.items()):
        width, variables = (1, {"FUZZ_SECONDS": "60"}) if name == "fuzz" else (8, {})
        step = steps.swift_tests(f"Swift tests: {name}", pattern, patterns[:number], width, variables)
        # The house rules are among the logic tests.
        further = [] if name in CLUSTER_ONLY else [EVERYTHING] if name == "logic" else [APPLICATIONS, PAGES]
        yield Part(f"swift-{name}", in_order(step), [PROGRAMS, BUNDLE], [SWIFT_TESTS, *further])


def compiling_parts() -> Iterator[Part]:
    debug = steps.preparation("Build tandem-lab for debugging", "swift", "build", "--product", "tandem-lab")
    fuzzer = steps.preparation("Build with libFuzzer", "Scripts/fuzz", "0")
    benchmarks = Step("The benchmarks compile", ["Scripts/build", "all"])
    yield Part("benchmarks", in_order(benchmarks), [PROGRAMS], [APPLICATIONS, BENCHMARKS])
    yield Part("mutants", in_order(Step("Mutants", ["Scripts/mutants"])), [TOOLS], [SWIFT_TESTS])
    yield Part("same-trace", in_order(Step("Same trace", ["Scripts/same-trace"])), [PROGRAMS, debug], ["chaos/seeds/"])
    parsers = Step("Fuzz the parsers", ["Scripts/fuzz", "120"])
    yield Part("fuzz-parsers", in_order(parsers), [fuzzer], [APPLICATIONS, SWIFT_TESTS])
