"""The files of a clone at one moment, committed or not, and keys that identify some of them."""

import functools
import hashlib
import os
import shutil
import subprocess
import tempfile
from collections.abc import Callable
from pathlib import Path


def git(root: Path, *arguments: str, **variables: str) -> str:
    command, environment = ["git", *arguments], os.environ | variables
    return (
        subprocess.run(command, cwd=root, env=environment, check=True, stdout=subprocess.PIPE).stdout.decode().strip()
    )


@functools.cache
def toolchain() -> str:
    if not shutil.which("swift"):
        return "no Swift"
    return subprocess.run(["swift", "--version"], check=True, capture_output=True, text=True).stdout


class Snapshot:
    """Holds every file that git does not ignore. Taking it changes neither the index nor a branch."""

    def __init__(self, root: Path) -> None:
        self.root = root
        with tempfile.TemporaryDirectory() as folder:
            index = str(shutil.copy2(root / git(root, "rev-parse", "--git-path", "index"), folder))
            git(root, "add", "--all", GIT_INDEX_FILE=index)
            self.tree = git(root, "write-tree", GIT_INDEX_FILE=index)
        lines = git(root, "ls-tree", "-rz", self.tree).split("\0")[:-1]
        self.files = {line.partition("\t")[2]: line for line in lines}

    def key(self, is_input: Callable[[str], object], *flags: str) -> str:
        """Returns a hash of the toolchain, the flags, and the names and contents of the inputs."""
        inputs = [line for path, line in self.files.items() if is_input(path)]
        return hashlib.sha256("\0".join([toolchain(), *flags, *inputs]).encode()).hexdigest()[:16]

    def check_out(self, folder: Path) -> None:
        """Makes the folder a clone whose last commit is the snapshot, with this clone's last commit as its parent.

        Unchanged files keep their timestamps, and ignored files stay, so a build there is incremental.
        """
        author = ["-c", "user.name=Snapshot", "-c", "user.email=snapshot@example.com"]
        commit = git(self.root, *author, "commit-tree", "--no-gpg-sign", "-p", "HEAD", "-m", "Snapshot", self.tree)
        git(self.root, "-c", "init.defaultBranch=main", "init", "--quiet", str(folder))
        # An interrupted check-out leaves it behind.
        (folder / ".git/index.lock").unlink(missing_ok=True)
        git(folder, "fetch", "--quiet", "--no-tags", "--update-shallow", str(self.root), f"+{commit}:refs/snapshot")
        git(folder, "checkout", "--quiet", "--force", "--detach", commit)
        git(folder, "clean", "--quiet", "--force", "-d")
