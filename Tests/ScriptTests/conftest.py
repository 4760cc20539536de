import signal

import pytest

from small_project import SmallProject


@pytest.fixture(autouse=True)
def restored_signals():
    """A runner installs signal handlers."""
    handlers = {number: signal.getsignal(number) for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)}
    yield
    for number, handler in handlers.items():
        signal.signal(number, handler)


@pytest.fixture
def project(tmp_path):
    return SmallProject.create(tmp_path)
