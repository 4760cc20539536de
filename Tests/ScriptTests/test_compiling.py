"""An interrupted Swift build continues where it has stopped."""

import signal
import subprocess
import sys
import time
from pathlib import Path

SCRIPTS = Path(__file__).parents[2] / "Scripts"
MANIFEST = """// swift-tools-version: 6.0
import PackageDescription
let package = Package(name: "two", targets: [.target(name: "Quick"), .target(name: "Slow", dependencies: ["Quick"])])
"""
SLOW = "".join(f"public struct Type{number}: Codable, Hashable {{ var names: [String] }}\n" for number in range(3000))
BUILD = (
    "from testing.compiling import run_build; run_build(['swift', 'build', '-c', 'release', '--package-path', '{}'])"
)


def test_an_interrupted_build_keeps_its_finished_modules(tmp_path):
    (tmp_path / "Package.swift").write_text(MANIFEST)
    for name, code in ("Quick", ""), ("Slow", SLOW):
        (tmp_path / "Sources" / name).mkdir(parents=True)
        (tmp_path / "Sources" / name / "Code.swift").write_text(code)
    command = [sys.executable, "-c", BUILD.format(tmp_path)]

    with subprocess.Popen(command, cwd=SCRIPTS, stdout=subprocess.PIPE, text=True) as first:
        assert any("Compiling Quick" in line for line in first.stdout)
        time.sleep(1)
        first.send_signal(signal.SIGTERM)
        first.communicate()
    (tmp_path / "Sources/Slow/Code.swift").write_text("")
    second = subprocess.run(command, cwd=SCRIPTS, check=True, stdout=subprocess.PIPE, text=True).stdout

    assert first.returncode != 0
    assert "Compiling Slow" in second and "Compiling Quick" not in second
