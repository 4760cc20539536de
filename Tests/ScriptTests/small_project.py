"""A git repository with the real runner and build scripts, a one-line product, and a compiler that only copies it."""

import os
import shutil
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

from testing.runner import ROOT

COMPILER = """#!/bin/bash
[ "$1" = --version ] && exec echo "Swift ${SWIFT_VERSION:-6.3}"
echo "$PWD ${*: -1}" >>"$OUTSIDE/compiled"
! grep -q 'syntax error' Sources/main.swift || exit 1
[ -z "${EDIT:-}" ] || echo "$EDIT" >Sources/edited.swift
mkdir -p $3/$(uname -m)-unknown-linux-gnu/release $3/checkouts/library
ln -sfn $(uname -m)-unknown-linux-gnu/release $3/release
touch $3/checkouts/library/LICENSE $3/build.db
[ "${*: -1}" = Programs ] && names='tandem-node tandem-apps tandemctl tandem-lab' || names=tandemPackageTests.xctest
for name in $names; do cp --remove-destination Sources/main.swift $3/release/$name; done
"""
# Each part runs a shell script of the project, which gets the path of its report.
PARTS = """
def all_parts(root):
    def part(path):
        file = str(path.relative_to(root))
        step = Step(path.stem, ["sh", file], report_option="--report")
        needs = [PROGRAMS, *[steps.preparation("Data", "true")] * ("outside" in path.stem)]
        return Part(path.stem, in_order(step), needs, [], [file], runs_on_any_build=True)

    return [part(path) for path in sorted(root.glob("Tests/ScriptTests/*.sh"))]
"""
CHECK = """{before}
basename $0 .sh >>"$OUTSIDE/ran"
grep -q right .build/release/tandem-node && [ ! -e "$OUTSIDE/unlucky" ] || verdict='<failure message="wrong"/>'
echo "<testsuite><testcase name='answer'>$verdict</testcase>{cases}</testsuite>" >$2
"""


@dataclass
class SmallProject:
    root: Path
    # Holds the cache, the compiler, and the lists of what has run.
    outside: Path

    @classmethod
    def create(cls, folder):
        project = cls(folder / "clone", folder)
        shutil.copytree(ROOT / "Scripts/testing", project.root / "Scripts/testing")
        for name in "test", "build", "build-cache", "build-progress", "quick-frontend", "../.gitignore":
            shutil.copy(ROOT / "Scripts" / name, project.root / "Scripts" / name)
        project.write("Scripts/testing/parts.py", (ROOT / "Scripts/testing/parts.py").read_text() + PARTS)
        project.write("../bin/swift", COMPILER)
        project.write("../bin/swiftc", '#!/bin/sh\necho \'"runtimeResourcePath": "/usr/lib/swift"\'')
        project.write("Sources/main.swift", "right")
        project.add_part("first")
        project.git("init", "--quiet", "--initial-branch=main")
        project.commit()
        return project

    def write(self, name, text):
        path = Path(os.path.normpath(self.root / name))
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        path.chmod(0o755)

    def add_part(self, name, before="", cases=""):
        self.write(f"Tests/ScriptTests/{name}.sh", CHECK.format(before=before, cases=cases))

    def git(self, *arguments):
        author = ["-c", "user.name=Test", "-c", "user.email=test@example.com", "-c", "commit.gpgSign=false"]
        subprocess.run(["git", *author, *arguments], cwd=self.root, check=True)

    def commit(self):
        self.git("add", "--all")
        self.git("commit", "--quiet", "--message=Change")

    def fresh_clone(self):
        self.git("clone", "--quiet", ".", "../fresh")
        return SmallProject(self.outside / "fresh", self.outside)

    def run(self, script, *arguments, status=0, **variables):
        """Returns the output's lines, with single spaces."""
        own = {"OUTSIDE": self.outside, "TANDEM_CACHE": self.outside / "cache", "OPTIMIZE": "0", "DEBUG_INFO": ""}
        own |= {"PATH": f"{self.outside}/bin:{Path(sys.executable).parent}:{os.environ['PATH']}", "PYTHONPATH": ""}
        result = subprocess.run(
            [self.root / script, *arguments],
            env=os.environ | own | variables,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )
        assert result.returncode == status, result.stdout
        return [" ".join(line.split()) for line in result.stdout.splitlines()]

    def take(self, name):
        """Returns the lines of `ran` or `compiled` since the last call."""
        path = self.outside / name
        lines = path.read_text().splitlines() if path.exists() else []
        path.unlink(missing_ok=True)
        return lines
