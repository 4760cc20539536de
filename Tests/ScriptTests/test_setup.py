"""`make run` installs what the web build reads. A machine that has the test tools would hide a missing package."""

import re
import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


def output(*command):
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout


def test_the_web_build_reads_only_files_of_the_packages_of_make_run():
    listed = re.search(r"^packages=\(.*?^\)", (ROOT / "Scripts/setup").read_text(), re.MULTILINE | re.DOTALL)[0]
    packages = set(output("bash", "-c", listed + '; echo "${packages[@]}"').split())
    scripts = [ROOT / "web/build", *(path for path in (ROOT / "web/tools").iterdir() if path.is_file())]
    paths = {path.rstrip("/") for script in scripts for path in re.findall(r"/usr/share/[\w./-]+", script.read_text())}

    def owners(path):
        lines = output("dpkg-query", "--search", path + "*").splitlines()
        return {name for line in lines for name in line.split(": ")[0].split(", ")}

    assert paths
    assert [path for path in paths if not owners(path) & packages] == []
