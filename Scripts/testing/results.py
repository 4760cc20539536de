"""Counts of tests, read from the JUnit XML reports that Swift Testing and pytest write."""

import html
import re
from dataclasses import dataclass
from pathlib import Path
from xml.etree import ElementTree

# The only skips that a part of the ledger may have. Each test needs data from outside, which the variable names.
LISTED_SKIPS = re.compile(r"\b(DMN_CASES|MAIL_SAMPLES|TWEETEVAL)\b")
# The characters of a failure's message that the summary shows.
MESSAGE_LIMIT = 300


@dataclass(frozen=True)
class Result:
    passed: int = 0
    # The reason of each skipped test.
    skipped: tuple[str, ...] = ()
    failures: tuple[str, ...] = ()
    # The ids of all tests, and of those that failed.
    ids: tuple[str, ...] = ()
    failed_ids: tuple[str, ...] = ()

    def __add__(self, other: "Result") -> "Result":
        return Result(
            self.passed + other.passed,
            self.skipped + other.skipped,
            self.failures + other.failures,
            self.ids + other.ids,
            self.failed_ids + other.failed_ids,
        )

    def __str__(self) -> str:
        return f"{self.passed} passed, {len(self.failures)} failed, {len(self.skipped)} skipped"


def read_report(path: Path, status: int, allows_any_skip: bool) -> Result:
    """Counts the tests of a run. A crash, an unexplained exit status or a run without tests counts as one failure."""
    try:
        cases = list(ElementTree.fromstring(escape_swift_names(path.read_text())).iter("testcase"))
    except (OSError, UnicodeDecodeError, ElementTree.ParseError) as error:
        return Result(failures=(f"ended with status {status} and no readable report: {error}",))
    result = sum((read_case(case, allows_any_skip) for case in cases), Result())
    if status != 0 and not result.failures:
        return result + Result(failures=(f"ended with status {status}",))
    if not result.passed and not result.failures:
        return result + Result(failures=("ran no test",))
    return result


def escape_swift_names(report: str) -> str:
    """Swift Testing writes names in backticks without escaping them, so a quotation mark in one is invalid XML."""

    def escape_names(tag: re.Match[str]) -> str:
        return re.sub(r"`[^`]*`", lambda name: html.escape(name[0]), tag[0])

    return re.sub(r"^ +<testcase .*$", escape_names, report, flags=re.MULTILINE)


def read_case(case: ElementTree.Element, allows_any_skip: bool) -> Result:
    name = f"{case.get('classname', '')} {case.get('name', '')}".strip()

    def failed(*details: str) -> Result:
        return Result(failures=(": ".join(filter(None, [name, *details])),), ids=(name,), failed_ids=(name,))

    if faults := case.findall("failure") + case.findall("error"):
        # The summary must be enough to find the cause where only the end of the output is kept.
        place = re.findall(r"^\S+\.py:\d+", faults[0].text or "", re.MULTILINE)[:1]
        return failed(*place, " ".join(faults[0].get("message", "").split())[:MESSAGE_LIMIT])
    if (skip := case.find("skipped")) is not None:
        reason = skip.get("message") or (skip.text or "").strip() or "no reason given"
        if allows_any_skip or LISTED_SKIPS.search(reason):
            return Result(skipped=(reason,), ids=(name,))
        return failed("unlisted skip", reason)
    return Result(passed=1, ids=(name,))
