"""The results of finished steps, stored so that an interrupted run can continue."""

import dataclasses
import hashlib
import json
import shutil
from pathlib import Path

from testing.results import Result
from testing.share import git


def fingerprint(root: Path, *choices: object) -> str:
    """Identifies a run by the project's files, committed or not, and by the choices that select its tests."""
    digest = hashlib.sha256(repr(choices).encode())
    for name in sorted(git(root, "ls-files", "-z", "--cached", "--others", "--exclude-standard").split("\0")):
        if (root / name).is_file():
            digest.update(name.encode() + hashlib.sha256((root / name).read_bytes()).digest())
    return digest.hexdigest()


class Progress:
    """Keeps the folder of an unfinished run that has the same key, and empties any other."""

    def __init__(self, folder: Path, key: str | None) -> None:
        self.path = folder / "progress.json"
        self.key = key
        stored = json.loads(self.path.read_text()) if self.path.exists() else {}
        self.is_resumed = key is not None and stored.get("key") == key
        self.steps = stored["steps"] if self.is_resumed else {}
        if not self.is_resumed:
            shutil.rmtree(folder, ignore_errors=True)
            folder.mkdir(parents=True)
            self._write()

    def earlier(self, name: str) -> tuple[Result, float] | None:
        """Returns the result and the seconds of a step that has finished."""
        if name not in self.steps:
            return None
        seconds, passed, *names = self.steps[name]
        return Result(passed, *map(tuple, names)), seconds

    def record(self, name: str, result: Result, seconds: float) -> None:
        if self.key is not None:
            self.steps[name] = [seconds, *dataclasses.astuple(result)]
            self._write()

    def finish(self) -> None:
        self.path.unlink(missing_ok=True)

    def _write(self) -> None:
        draft = self.path.with_suffix(".new")
        draft.write_text(json.dumps({"key": self.key, "steps": self.steps}))
        draft.replace(self.path)
