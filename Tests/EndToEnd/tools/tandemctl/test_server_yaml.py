"""The servers read their settings with the same YAML rules as tandemctl."""

import subprocess
from pathlib import Path

import pytest

from support.processes import program
from support.waiting import TIMEOUT_SECONDS

INPUTS = Path(__file__).parent / "inputs"


@pytest.mark.parametrize(("name", "settings"), [("tandem-node", "n1.yaml"), ("tandem-apps", "apps.yaml")])
def test_settings_have_merge_keys_encodings_and_limits(stack, tmp_path, name, settings):
    def check(content):
        (tmp_path / settings).write_bytes(content)
        command = [program(name), "--config", tmp_path / settings, "--check"]
        return subprocess.run(command, cwd=stack.directory, capture_output=True, text=True, timeout=TIMEOUT_SECONDS)

    lines = (stack.directory / settings).read_text().splitlines()
    merged = check(("<<:\r\n" + "".join(f"  {line}\r\n" for line in lines) + "---\r\n").encode("utf-16"))
    assert merged.returncode == 0, merged.stderr
    assert "aliases expand too far" in check((INPUTS / "aliases.yaml").read_bytes()).stderr
    assert "not UTF-8" in check((INPUTS / "windows-1252.yaml").read_bytes()).stderr
    assert "nested more than" in check(b"[" * 200_000).stderr
