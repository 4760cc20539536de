"""The peak resident size of a process."""

from pathlib import Path


class PeakGrowth:
    """Measures how far the peak rises above the size that the process has when this is created."""

    def __init__(self, pid: int) -> None:
        self._process = Path(f"/proc/{pid}")
        # Resets the peak to the present size.
        (self._process / "clear_refs").write_text("5")
        self._before = self._peak()

    def _peak(self) -> int:
        return int((self._process / "status").read_text().split("VmHWM:")[1].split()[0]) * 1_024

    def megabytes(self) -> float:
        return (self._peak() - self._before) / 1e6
