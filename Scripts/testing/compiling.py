"""Runs a Swift build so that an interruption keeps its finished modules."""

import contextlib
import os
import signal
import subprocess
import time
from collections.abc import Sequence
from pathlib import Path

COMPILERS = ("swiftc", "swift-driver", "swift-frontend")
STOP_SECONDS = 15


def run_build(command: Sequence[str | Path]) -> None:
    """SwiftPM saves its progress when a compiler fails, but not when it gets a signal itself."""
    for number in (signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, signal.default_int_handler)
    with subprocess.Popen(command, start_new_session=True) as build:
        try:
            if build.wait():
                raise subprocess.CalledProcessError(build.returncode, command)
        except KeyboardInterrupt:
            stop(build)
            raise


def stop(build: subprocess.Popen[bytes]) -> None:
    end = time.monotonic() + STOP_SECONDS
    try:
        while build.poll() is None and time.monotonic() < end:
            interrupt_compilers(session=build.pid)
            time.sleep(0.2)
    finally:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(build.pid, signal.SIGTERM)


def interrupt_compilers(session: int) -> None:
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            if os.getsid(int(process.name)) == session and (process / "comm").read_text().strip() in COMPILERS:
                os.kill(int(process.name), signal.SIGTERM)
