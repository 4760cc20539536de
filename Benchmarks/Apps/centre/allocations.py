"""Counts the nodes' allocations and large copies with a preloaded library, which makes them slower."""

import contextlib
import os
import struct
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path
from unittest.mock import patch

VARIABLE = "ALLOCATION_COUNTS"
LAYOUT = struct.Struct("QQ")


@contextlib.contextmanager
def counting_allocations() -> Iterator[None]:
    """Applies to the nodes that start inside the block."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        # PostgreSQL inherits the library, and may run as another user.
        folder.chmod(0o755)
        library, counts = folder / "allocations.so", folder / "counts"
        source = Path(__file__).with_suffix(".c")
        subprocess.run(["clang", "-O2", "-fno-builtin", "-shared", "-fPIC", "-o", library, source], check=True)
        counts.write_bytes(bytes(LAYOUT.size))
        with patch.dict(os.environ, {"LD_PRELOAD": str(library), VARIABLE: str(counts)}):
            yield


def read_allocations() -> dict[str, int]:
    """Returns the sums over the nodes, or nothing outside `counting_allocations`."""
    if VARIABLE not in os.environ:
        return {}
    allocations, copies = LAYOUT.unpack(Path(os.environ[VARIABLE]).read_bytes())
    return {"allocations": allocations, "large_copies": copies}
