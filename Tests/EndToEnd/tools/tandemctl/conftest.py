"""These tests export and prune the whole configuration, so they share a stack with no others."""

import json
from pathlib import Path

import pytest

from support.stack import Stack
from support.tandemctl import Tandemctl


@pytest.fixture(scope="module")
def configuration_stack():
    with Stack() as stack:
        yield stack


@pytest.fixture
def stack(configuration_stack):
    return configuration_stack


@pytest.fixture(scope="module")
def empty_export(configuration_stack):
    ctl = Tandemctl(configuration_stack.directory, configuration_stack.url, configuration_stack.token("admin"))
    return json.loads(ctl("export", "-o", "json"))


@pytest.fixture
def ctl(stack, empty_export, tmp_path):
    """An administrator's tandemctl. The installation has base.yaml and nothing else."""
    (tmp_path / "inputs").symlink_to(Path(__file__).parent / "inputs")
    ctl = Tandemctl(tmp_path, stack.url, stack.token("admin"))
    ctl.apply(json.dumps(empty_export), "-f", "inputs/base.yaml", "--prune", "--replace")
    return ctl
