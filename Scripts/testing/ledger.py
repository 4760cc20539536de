"""The ledger: a file for each part of the tests, with a line of JSON for each attempt."""

import dataclasses
import json
from dataclasses import dataclass, field
from pathlib import Path

FOLDER = "Tests/Ledger"
KEPT_ATTEMPTS = 20

# The elapsed and the processor seconds of each test module.
ModuleTimes = dict[str, list[float]]


@dataclass(frozen=True)
class Attempt:
    time: str
    # The last commit of the clone. The key also covers uncommitted changes.
    commit: str
    key: str
    seconds: int
    # A hash of the ids of the tests.
    tests: str
    passed: int
    skipped: int
    failed: list[str]
    # The key with which the part has both failed and passed, and the tests that failed then.
    flaky_key: str | None = None
    flaky: list[str] = field(default_factory=list)
    modules: ModuleTimes = field(default_factory=dict)

    @property
    def has_passed(self) -> bool:
        return not self.failed and self.flaky_key is None


class Ledger:
    def __init__(self, clone: Path) -> None:
        self.folder = clone / FOLDER

    def attempts(self, part: str) -> list[Attempt]:
        path = self.folder / f"{part}.jsonl"
        try:
            return [Attempt(**json.loads(line)) for line in path.read_text().splitlines()] if path.exists() else []
        except (TypeError, ValueError) as error:
            raise SystemExit(f"{path} is damaged: {error}. Restore it from git, or delete it.") from error

    def last(self, part: str) -> Attempt | None:
        return next(reversed(self.attempts(part)), None)

    def parts(self) -> list[str]:
        return sorted(path.stem for path in self.folder.glob("*.jsonl"))

    def module_times(self) -> ModuleTimes:
        attempts = sorted(filter(None, map(self.last, self.parts())), key=lambda attempt: attempt.time)
        return {module: times for attempt in attempts for module, times in attempt.modules.items()}

    def record(self, part: str, attempt: Attempt, is_mended: bool = False) -> Attempt:
        """Adds an attempt. A part stays flaky until it passes with other inputs and `is_mended`."""
        earlier = self.attempts(part)
        failures = [name for other in earlier if other.key == attempt.key for name in other.failed]
        if failures and not attempt.failed:
            attempt = dataclasses.replace(attempt, flaky_key=attempt.key, flaky=sorted(set(failures)))
        elif earlier and (attempt.failed or not is_mended):
            attempt = dataclasses.replace(attempt, flaky_key=earlier[-1].flaky_key, flaky=earlier[-1].flaky)
        kept = [*(dataclasses.replace(other, modules={}) for other in earlier), attempt][-KEPT_ATTEMPTS:]
        self.folder.mkdir(parents=True, exist_ok=True)
        draft = self.folder / f"{part}.swp"
        draft.write_text("".join(json.dumps(dataclasses.asdict(one)) + "\n" for one in kept))
        draft.replace(self.folder / f"{part}.jsonl")
        return attempt

    def keep_only(self, parts: list[str]) -> None:
        for part in set(self.parts()).difference(parts):
            (self.folder / f"{part}.jsonl").unlink()
