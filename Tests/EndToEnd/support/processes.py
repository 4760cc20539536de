"""Child processes that never outlive the test run."""

import contextlib
import os
import shutil
import signal
import subprocess
import tempfile
from collections.abc import Sequence
from pathlib import Path

import psutil

from support.waiting import TIMEOUT_SECONDS, until

ROOT = Path(__file__).resolve().parents[3]
PROGRAMS = Path(os.environ.get("TANDEM_PROGRAMS", ROOT / ".build-quick/release")).absolute()
WEB = Path(os.environ.get("TANDEM_WEB", ROOT / "web/dist")).absolute()
MEMORY = Path("/dev/shm")


def program(name: str) -> Path:
    """Returns the path of one of Tandem's programs."""
    path = PROGRAMS / name
    if not path.exists():
        raise FileNotFoundError(f"{path} does not exist; run `Scripts/build --quick programs tests`")
    return path


def postgres_program(name: str) -> Path:
    """Returns the program itself. The one in PATH is a Perl script, which costs more than most statements."""
    return max(Path("/usr/lib/postgresql").glob("*/bin"), key=lambda path: float(path.parent.name)) / name


def temporary_folder(on_disk: bool = False) -> Path:
    """Creates a folder, in memory if there is room: a busy disk slows every commit and the clean-up."""
    has_room = MEMORY.is_dir() and shutil.disk_usage(MEMORY).free > 4 * 2**30
    parent = MEMORY if has_room and not on_disk else Path(tempfile.gettempdir())
    # A run that was killed could not delete its folders.
    for folder in parent.glob("tandem-test-run-*-*"):
        owner = folder.name.split("-")[3]
        if owner.isdecimal() and not psutil.pid_exists(int(owner)):
            shutil.rmtree(folder, ignore_errors=True)
    return Path(tempfile.mkdtemp(prefix=f"tandem-test-run-{os.getpid()}-", dir=parent))


def is_running(process: psutil.Process) -> bool:
    try:
        return process.is_running() and process.status() != psutil.STATUS_ZOMBIE
    except psutil.NoSuchProcess:
        return False


def log_tail(log: Path, lines: int = 40) -> str:
    return "\n".join(log.read_text(errors="replace").splitlines()[-lines:])


class Child:
    """A process whose output goes to a log file. The kernel sends it SIGTERM if the test run dies."""

    def __init__(self, command: Sequence[str | Path], log: Path, folder: Path = ROOT, user: str | None = None) -> None:
        self.log = log
        self._name = Path(command[0]).name
        self._descendants: set[psutil.Process] = set()
        identity = ["--reuid", user, "--regid", user, "--clear-groups"] if user else []
        with log.open("ab") as output:
            self._process = subprocess.Popen(
                ["setpriv", *identity, "--pdeathsig", "TERM", *command],
                cwd=folder,
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=subprocess.STDOUT,
                start_new_session=True,
            )

    @property
    def pid(self) -> int:
        return self._process.pid

    def check_running(self) -> None:
        if (status := self._process.poll()) is not None:
            raise AssertionError(f"{self._name} ended with status {status}:\n{log_tail(self.log)}")

    def send(self, number: int) -> None:
        """Sends a signal, unless the process has ended."""
        self._process.send_signal(number)

    def track_descendants(self) -> None:
        """Records the current descendants, so that `stop` finds them even after their parent was killed."""
        if self._process.poll() is None:
            with contextlib.suppress(psutil.NoSuchProcess):
                self._descendants.update(psutil.Process(self.pid).children(recursive=True))

    def stop(self, *signals: int) -> int:
        """Sends the signals, or SIGTERM, and returns the exit status. Kills, and fails on, any process left behind."""
        self.track_descendants()
        for number in signals or [signal.SIGTERM]:
            self._process.send_signal(number)
        try:
            until(lambda: self._process.poll() is not None, f"{self._name} to stop", TIMEOUT_SECONDS)
            until(lambda: not any(map(is_running, self._descendants)), f"the children of {self._name} to stop", 20)
        finally:
            self._process.kill()
            for process in self._descendants:
                with contextlib.suppress(psutil.NoSuchProcess):
                    process.kill()
        return self._process.wait()
