"""Waiting for the applications' background work, without its pauses. It needs a stack with a test clock."""

from typing import TYPE_CHECKING

import httpx

from support.api import Api

if TYPE_CHECKING:
    from support.stack import Stack

SETTLE_SECONDS = 50


def try_settling(api: Api, seconds: int) -> httpx.Response:
    return api.request("POST", "/cluster/test-clock/settle", {"timeoutSeconds": seconds})


def settle(stack: "Stack") -> None:
    """Returns once every feed consumer is current and no job is due or running. A failure names what is still busy."""
    others = [Api(url, stack.token("admin")) for url in stack.instance_urls]
    # Each instance knows only its own consumers, and can cause work for another.
    for api in [stack.admin, *others] * (2 if others else 1):
        response = try_settling(api, SETTLE_SECONDS)
        assert response.is_success, f"{response.text} (does the stack have test_clock=True?)"


def hurry(stack: "Stack") -> None:
    """Settles for at most a second if the stack has a test clock. It never fails, because a test may block the work."""
    if stack.has_test_clock:
        try_settling(stack.admin, 1)
