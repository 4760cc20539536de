"""The widget's size, and the unit tests of the pure modules in web/src."""

import gzip
import subprocess

import pytest

from support.processes import ROOT, WEB

UNIT_TESTS = sorted((ROOT / "web/src").rglob("*.test.js"))


def test_the_script_is_at_most_30_kb_gzipped():
    assert len(gzip.compress((WEB / "widget.js").read_bytes())) <= 30_000


@pytest.mark.parametrize("source", UNIT_TESTS, ids=lambda path: path.name)
def test_the_pure_modules(source, tmp_path):
    bundle = tmp_path / "test.js"
    subprocess.run(
        ["esbuild", source, "--bundle", "--platform=node", "--preserve-symlinks", f"--outfile={bundle}"], check=True
    )
    result = subprocess.run(["node", bundle], capture_output=True, text=True, check=False)
    assert result.returncode == 0, result.stdout + result.stderr
