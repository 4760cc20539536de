"""Builds the programs of an earlier commit, for upgrade tests and for benchmarks that compare with it."""

import subprocess
import sys
from pathlib import Path

from cluster import Failed

ROOT = Path(__file__).resolve().parent.parent


def program_of(commit: str, name: str) -> Path:
    """Returns the optimized program, which is built in `.build-<commit>` unless it is there already."""
    source = ROOT / f".build-{commit}"
    program = source / ".build/release" / name
    if not program.exists():
        archive = subprocess.run(["git", "archive", commit], capture_output=True, cwd=ROOT)
        if archive.returncode != 0:
            raise Failed(f"commit {commit} is missing; a shallow clone needs `git fetch --unshallow`")
        print(f"== Building {name} of {commit} in {source.name}, which takes ten minutes or more", file=sys.stderr)
        source.mkdir(exist_ok=True)
        subprocess.run(["tar", "x"], input=archive.stdout, cwd=source, check=True)
        options = ["-c", "release", "-debug-info-format", "none", "--product", name]
        subprocess.run(["swift", "build", *options], cwd=source, check=True, stdout=sys.stderr)
    return program
