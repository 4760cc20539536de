import signal

import pytest


@pytest.fixture(autouse=True)
def restored_signals():
    """A runner installs signal handlers."""
    handlers = {number: signal.getsignal(number) for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)}
    yield
    for number, handler in handlers.items():
        signal.signal(number, handler)
