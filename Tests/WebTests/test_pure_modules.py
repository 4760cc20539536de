"""Runs the web app's unit tests, the files `*.test.js` in web/src, with Node.js."""

import subprocess
from pathlib import Path

import pytest

WEB = Path(__file__).resolve().parents[2] / "web"
UNIT_TESTS = sorted(str(path.relative_to(WEB)) for path in (WEB / "src").rglob("*.test.js"))


@pytest.fixture(scope="module", autouse=True)
def node_modules():
    subprocess.run([WEB / "tools/link-modules"], check=True)


@pytest.mark.parametrize("source", UNIT_TESTS)
def test_the_pure_modules(source, tmp_path):
    bundle = tmp_path / "test.js"
    options = ["--bundle", "--platform=node", "--preserve-symlinks", f"--outfile={bundle}"]
    subprocess.run(["esbuild", WEB / source, *options], check=True)
    result = subprocess.run(["node", bundle], capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stdout + result.stderr
