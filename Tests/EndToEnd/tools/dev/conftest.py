"""The modules of tandem-deploy, with this computer in place of every machine."""

import importlib
import subprocess

import pytest

from support.processes import ROOT, program


@pytest.fixture
def load(monkeypatch):
    """Imports a module of packaging/deployment, which then uses the built tandemctl and no ssh."""
    monkeypatch.syspath_prepend(ROOT / "packaging")

    def run_here(machine, script, stdin=b"", output=None):
        return subprocess.run(["sh", "-ec", script], input=stdin, stdout=output, check=True).stdout

    def load(name):
        module = importlib.import_module(f"deployment.{name}")
        if hasattr(module, "TANDEMCTL"):
            monkeypatch.setattr(module, "TANDEMCTL", program("tandemctl"))
        return module

    load("system")
    monkeypatch.setattr(load("remote"), "_as_root", run_here)
    return load
