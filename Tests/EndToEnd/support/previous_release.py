"""The programs of the previous release, which `chaos/centre --upgrade` builds."""

import os
import shutil
from pathlib import Path

import pytest

from support.instance import Instance
from support.processes import PROGRAMS, ROOT
from support.stack import Stack

OLD_PROGRAMS = Path(os.environ.get("TANDEM_OLD_PROGRAMS", ROOT / ".build-f35ec9e/.build-quick/release")).absolute()
OLD_FLOOR = 3
needs_old_programs = pytest.mark.skipif(
    not (OLD_PROGRAMS / "tandem-apps").exists(), reason="Needs release f35ec9e, which chaos/centre --upgrade builds"
)


class OldInstance(Instance):
    def command(self) -> list[str | Path]:
        return [OLD_PROGRAMS / "tandem-apps", *super().command()[1:]]


class OldStack(Stack):
    """One node that the previous release has founded. Its processes, `n1` and `apps`, change their release singly."""

    def __init__(self, folder: Path) -> None:
        super().__init__()
        self._programs = {"n1": folder / "tandem-node", "apps": folder / "tandem-apps"}
        self._tandemctl = Path(shutil.copy(OLD_PROGRAMS / "tandemctl", folder))
        for link in self._programs.values():
            link.symlink_to(OLD_PROGRAMS / link.name)

    def tandemctl(self) -> Path:
        return self._tandemctl

    def upgrade(self, name: str) -> None:
        self._restart(name, PROGRAMS)

    def roll_back(self, name: str) -> None:
        self._restart(name, OLD_PROGRAMS)

    def _restart(self, name: str, programs: Path) -> None:
        link = self._programs[name]
        with self.without(name):
            link.unlink()
            link.symlink_to(programs / link.name)
        assert link.samefile(self.process(name).exe())
        assert self.admin.get("/cluster/version-floor")["floor"] == OLD_FLOOR
