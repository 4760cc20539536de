"""`make test-status`: compares the ledger with the files of the clone."""

import subprocess
from collections import Counter
from pathlib import Path

from testing import costs, steps
from testing.ledger import Attempt, Ledger
from testing.parts import all_parts, files_in_no_part
from testing.snapshot import Snapshot, git

PRODUCT = ["Package.swift", "Sources", "web", "languages", "models", "packaging", "cluster-config", ":!*.md"]
PART_SECONDS = 15 * 60
SHOWN_FAILURES = 10


def product_commits_since(root: Path, attempt: Attempt) -> int:
    """Counts by date if the attempt's commit is not in this history, as after a rebase."""
    command = ["git", "merge-base", "--is-ancestor", attempt.commit, "HEAD"]
    is_known = subprocess.run(command, cwd=root, stderr=subprocess.DEVNULL, check=False).returncode == 0
    since = f"^{attempt.commit}" if is_known else f"--since={attempt.time}"
    return int(git(root, "rev-list", "--count", "--no-merges", "HEAD", since, "--", *PRODUCT))


def describe_failure(part: str, attempt: Attempt) -> str:
    names = attempt.failed or attempt.flaky
    lines = ["failed" if attempt.failed else "failed: flaky", *names[:SHOWN_FAILURES]]
    if len(names) > SHOWN_FAILURES:
        lines.append(f"and {len(names) - SHOWN_FAILURES} more")
    if attempt.flaky_key:
        lines.append(
            f"It failed and passed with the same inputs. Mend the cause, then: make test-full PARTS={part} MENDED=1"
        )
    return "\n    ".join(lines)


def show_budgets(root: Path, ledger: Ledger) -> None:
    times, modules = ledger.module_times(), steps.end_to_end_modules(root)
    print(f"{'End-to-end area':<16}{'Processor seconds':>18}{'Budget':>8}{'Modules measured':>18}")
    for area, count in Counter(module.partition("/")[0] for module in modules).items():
        measured = [times[module][1] for module in modules if module.startswith(f"{area}/") and module in times]
        used, budget = round(sum(measured)), costs.BUDGETS.get(area, 0)
        print(f"{area:<16}{used:>18}{budget:>8}{f'{len(measured)} of {count}':>18}{'  over budget' * (used > budget)}")
    print()


def show_status(root: Path) -> int:
    """Returns 1 if a part has failed or a test is in no part. Being behind is no failure."""
    ledger, snapshot, parts = Ledger(root), Snapshot(root), all_parts(root)
    show_budgets(root, ledger)
    counts = dict.fromkeys(["current", "behind", "failed", "never run"], 0)
    for part in parts:
        last = ledger.last(part.name)
        if last is None:
            state = text = "never run"
        elif not last.has_passed:
            state, text = "failed", describe_failure(part.name, last)
        elif last.key == part.key(snapshot):
            state = text = "current"
        else:
            commits = product_commits_since(root, last)
            state, text = "behind", f"behind by {commits} product commit{'s' * (commits != 1)}"
        if last and last.has_passed and last.seconds > PART_SECONDS:
            text += f"; split it, because it takes over {PART_SECONDS // 60} minutes"
        counts[state] += 1
        print(f"{part.name:<32}{f'{last.seconds / 60:.1f} min' if last else '':>9}  {text}")
    for file in files_in_no_part(snapshot, parts):
        counts["failed"] += 1
        print(f"{file} failed: it is in no part")
    print(", ".join(f"{count} {state}" for state, count in counts.items()))
    return 1 if counts["failed"] else 0
