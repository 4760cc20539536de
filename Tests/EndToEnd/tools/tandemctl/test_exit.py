"""tandemctl runs no library's exit handler, which would free state that its other threads still use."""

import subprocess

from support.tandemctl import Tandemctl

CRASH_AT_EXIT = """
#include <stdlib.h>
static void crash(int status, void *argument) { abort(); }
__attribute__((constructor)) static void start(void) { on_exit(crash, NULL); }
"""


def test_a_command_ends_with_its_own_status_and_output(stack, tmp_path):
    library = str(tmp_path / "crash_at_exit.so")
    subprocess.run(["clang", "-shared", "-fPIC", "-o", library, "-xc", "-"], input=CRASH_AT_EXIT, text=True, check=True)
    ctl = Tandemctl(tmp_path, stack.url, stack.token("admin"))

    assert "queues" in ctl("kinds", LD_PRELOAD=library)
    assert "does not accept the token" in ctl("kinds", status=1, LD_PRELOAD=library, TANDEM_TOKEN="bad")
    assert "--unknown" in ctl("kinds", "--unknown", status=2, LD_PRELOAD=library)
