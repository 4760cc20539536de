"""Builds the programs of an earlier commit once, in `.build-<commit>`, for upgrade tests and benchmarks.

Usage, to build ahead of a test: python3 chaos/releases.py programs | package [COMMIT]
"""

import os
import shutil
import subprocess
import sys
from pathlib import Path

from cluster import Failed

ROOT = Path(__file__).resolve().parent.parent
RELEASE = "f35ec9e"
# The version floor that an upgrade from RELEASE ends with.
NEW_FLOOR = 4
SERVERS = ["tandem-node", "tandem-apps", "tandemctl"]


def program_of(commit: str, name: str) -> Path:
    """Returns an optimized program. No quick build ever writes to its folder."""
    scratch = ROOT / f".build-{commit}/.build-optimized"
    program = scratch / "release" / name
    if not program.exists():
        options = ["-c", "release", "-debug-info-format", "none", "--scratch-path", scratch.name, "--product", name]
        subprocess.run(["swift", "build", *options], cwd=unpack(commit), check=True, stdout=sys.stderr)
    return program


def web_of(commit: str) -> Path:
    """Returns the folder with the commit's web app."""
    folder = ROOT / f".build-{commit}/web/dist"
    if not (folder / "index.html").exists():
        subprocess.run([unpack(commit) / "web/build"], check=True, stdout=sys.stderr)
    return folder


def previous_program(name: str) -> Path:
    """Returns a program of RELEASE for tests: a quick build, or that in TANDEM_OLD_PROGRAMS."""
    if folder := os.environ.get("TANDEM_OLD_PROGRAMS"):
        program = Path(folder, name).absolute()
        if not os.access(program, os.X_OK):
            raise Failed(f"TANDEM_OLD_PROGRAMS: {program} is not an executable file")
        return program
    programs = ROOT / f".build-{RELEASE}/.build-quick/release"
    if not all((programs / server).exists() for server in SERVERS):
        subprocess.run([unpack(RELEASE) / "Scripts/build", "--quick", "programs"], check=True)
    return programs / name


def package_of(commit: str = RELEASE) -> Path:
    """Returns the Debian package of a release's quick build. TANDEM_OLD_DIST can name a folder with that of RELEASE."""
    folder = ROOT / f".build-{commit}/dist"
    if commit == RELEASE:
        folder = Path(os.environ.get("TANDEM_OLD_DIST", folder))
    if not any(folder.glob("*.deb")):
        source = unpack(commit)

        def run(*command: str | Path, **variables: str) -> None:
            subprocess.run(command, env=os.environ | variables, check=True)

        if commit == RELEASE:
            run(source / "Scripts/build", "--quick", "programs", "web")
            run(source / "Scripts/fetch-database", source / ".build/database")
            programs = str(source / ".build-quick/release")
            run(source / "Scripts/package", folder, COMPRESSION="1", TARBALL="no", TANDEM_PROGRAMS=programs)
        else:
            # The scripts of 5f47f1c. Today's frontend optimizes fewer modules, and so builds faster.
            shutil.copy2(ROOT / "Scripts/quick-frontend", source / "Scripts")
            run(source / "Scripts/build", "programs", QUICK_BUILD="1")
            run(source / "web/build")
            run(source / "Scripts/package", folder, COMPRESSION="1")
    return next(folder.glob("*.deb"))


def unpack(commit: str) -> Path:
    """Returns a folder with the commit's files. They are written once, so that a second build there is incremental."""
    source = ROOT / f".build-{commit}"
    if (source / ".unpacked").exists():
        return source
    archive = subprocess.run(["git", "archive", commit], capture_output=True, cwd=ROOT)
    if archive.returncode != 0:
        raise Failed(f"commit {commit} is missing; a shallow clone needs `git fetch --unshallow`")
    print(f"== Building {commit} in {source.name}, which takes ten minutes or more", file=sys.stderr)
    source.mkdir(exist_ok=True)
    subprocess.run(["tar", "x"], input=archive.stdout, cwd=source, check=True)
    (source / ".unpacked").touch()
    return source


if __name__ == "__main__":
    print(package_of(*sys.argv[2:]) if sys.argv[1] == "package" else previous_program("tandem-apps"))
