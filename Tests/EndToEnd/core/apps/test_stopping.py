"""Work that is still running when an instance exits."""

import os
import signal
import subprocess
from unittest.mock import patch

from support.health import Health
from support.instance import Instance
from support.postgres import Postgres
from support.processes import ROOT
from support.waiting import until


def test_an_instance_stops_cleanly_while_a_health_check_logs_in_to_the_database(stack, tmp_path):
    library = tmp_path / "slow_exit.so"
    subprocess.run(
        ["clang", "-shared", "-fPIC", "-o", library, ROOT / "Tests/EndToEnd/support/slow_exit.c"], check=True
    )
    with Postgres() as postgres:
        variables = {"LD_PRELOAD": str(library), "RESUMED_PID": str(postgres.pid)}
        try:
            # Leaving the block checks the exit status.
            with patch.dict(os.environ, variables), Instance(stack, database={"url": postgres.url}) as apps:
                health = Health(stack, apps.url)
                health.expect("database-login", "ok")
                # Open connections keep working without the main process.
                os.kill(postgres.pid, signal.SIGSTOP)
                until(lambda: "no response" in str(health.checks()["database-login"]), "a login that waits")
        finally:
            os.kill(postgres.pid, signal.SIGCONT)
