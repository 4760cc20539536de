"""The parts of the end-to-end and the installation tests. A new file joins a part by its path, and moves no other."""

import re
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path

from testing import part, steps
from testing.part import APPLICATIONS, CHAOS, HOST_SUPPORT, PAGES, STACK, STACK_SUPPORT, Part, in_order
from testing.runner import Step
from testing.steps import END_TO_END

USE_CASES = r"[A-Z]{2}\d\d/"
# The parts that are split off an area, by the start of the path in its folder. The first match counts. All other
# modules of an area are in the part that has its name.
SPLITS = {
    "automation": {"use-cases": USE_CASES, "bots": "bot", "knowledge": "knowledge/|models/"},
    "channels": {"use-cases": USE_CASES, "mail": "mail/", "adapters": "channels/"},
    "cluster": {"cases": "cases/|history/"},
    "colleagues": {"use-cases": USE_CASES},
    "core": {
        "apps-a-l": "apps/test_[a-l]",
        "apps-m-z": "apps/",
        "accounts": "accounts/|administration/|people/",
        "upkeep": "monitoring/|retention/",
        "screens": "finding/|import|languages/|push/|shell/",
    },
    "desktop": {
        "customers": "customers/|history/",
        "search": "search/|sensitive/",
        "assist": f"{USE_CASES}|assist/|guidance/|macros/",
    },
    "insights": {"reports": "exports/|reporting/"},
    "outbound": {"use-cases": USE_CASES, "dialer": "outbound/test_dial"},
    "phone": {
        "services": "OP04/",
        "payments": "CE08/",
        "use-cases": USE_CASES,
        "machines-a-p": "machines/test_[a-p]",
        "machines-q-z": "machines/",
        "voice": "voice/",
    },
    "website": {"use-cases": USE_CASES, "widget": "languages/|widget/"},
    "workforce": {"use-cases": USE_CASES, "quality": "quality/"},
}

MODELS = steps.setup("models")
HOSTS = steps.setup("package", "hosts")
OLD_PROGRAMS = steps.preparation("Build the previous release", "/usr/bin/python3", "chaos/releases.py", "programs")
# A module whose text matches is in this part instead, so that its area's part needs nothing further.
APART = {
    "models": (r"support\.real_models", [MODELS]),
    "peers": (
        r'support\.expression_cases|"scikit-learn"',
        [steps.setup("oracles", "scikit-learn"), part.BUNDLE],
    ),
    "previous-release": (r"support\.previous_release", [OLD_PROGRAMS]),
}
READS_PAGES = re.compile(r'"docs[/"]|"README\.md"|/manual/|support\.(changelog|crms)')
IMPORTED_TESTS = re.compile(r"^from ([\w.]+\.test_\w+) import", re.MULTILINE)


def name_of(module: str, text: str) -> str:
    area, _, path = module.partition("/")
    apart = (name for name, (pattern, _) in APART.items() if re.search(pattern, text))
    splits = (f"{area}-{name}" for name, pattern in SPLITS.get(area, {}).items() if re.match(pattern, path))
    return next(apart, None) or next(splits, area)


def end_to_end_parts(root: Path) -> Iterator[Part]:
    groups: dict[str, dict[str, str]] = defaultdict(dict)
    for module in steps.end_to_end_modules(root):
        text = (root / END_TO_END / module).read_text()
        groups[name_of(module, text)][module] = text
    for name in sorted(groups):
        yield end_to_end_part(name, list(groups[name]), "\n".join(groups[name].values()))


def end_to_end_part(name: str, modules: list[str], text: str) -> Part:
    needs = [*STACK, *(APART[name][1] if name in APART else [])]
    reads = [APPLICATIONS, STACK_SUPPORT, *(f"{END_TO_END}/{other}" for other in IMPORTED_TESTS.findall(text))]
    reads += [PAGES] * bool(READS_PAGES.search(text)) + [part.SWIFT_TESTS] * (part.BUNDLE in needs)
    return Part(
        f"e2e-{name}",
        lambda run: [steps.end_to_end_by_cost(modules, run.clone, run.times_file)],
        needs,
        reads,
        [f"{END_TO_END}/{module}" for module in modules],
        runs_on_any_build=True,
    )


def installation_parts(root: Path) -> Iterator[Part]:
    """The tests of a file share their machines."""
    for path in sorted((root / "Tests/Installation").glob("test_*.py")):
        text, file = path.read_text(), str(path.relative_to(root))
        needs = [
            *STACK,
            steps.setup("package") if "mark.compiles" in text else HOSTS,
            *[MODELS] * ("real_models" in text),
        ]
        if "old_package" in text:
            needs.append(old_package(*re.findall(r'^RELEASE = "(\w+)"', text, re.MULTILINE)))
        name = path.stem.removeprefix("test_").replace("_", "-")
        reads = [APPLICATIONS, PAGES, STACK_SUPPORT, HOST_SUPPORT, CHAOS]
        yield Part(f"install-{name}", in_order(steps.pytest("Installation", file)), needs, reads, [file])


def old_package(*commit: str) -> Step:
    name = " ".join(["Package the earlier release", *commit])
    return steps.preparation(name, "/usr/bin/python3", "chaos/releases.py", "package", *commit)
