"""`make install` in a fresh clone, which takes the programs from the cache if they are there."""

import shutil

import pytest

from hosts.commands import run
from scratch.chat import chat_in_sample


@pytest.mark.compiles
@pytest.mark.timeout(85 * 60)
def test_make_install_in_a_clone_runs_a_chat_without_the_clone(git_url, tmp_path, request):
    clone, prefix = tmp_path / "clone", tmp_path / "prefix"
    run("git", "clone", git_url, clone)
    run("make", "install", f"PREFIX={prefix}", cwd=clone)
    assert run("git", "status", "--porcelain", cwd=clone) == ""
    shutil.rmtree(clone)

    assert f'ExecStart="{prefix}/bin/tandem-apps"' in (prefix / "lib/systemd/system/tandem-apps.service").read_text()
    chat_in_sample(request.getfixturevalue("new_page"), [prefix / "bin/tandemctl"], tmp_path)
