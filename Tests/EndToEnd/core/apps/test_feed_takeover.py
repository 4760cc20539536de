"""A second instance continues the feed when the consuming one is killed."""

import contextlib

import pytest

from support.api import Api
from support.centre import Centre
from support.feed import wait_for_consumers
from support.instance import Instance
from support.postgres import Postgres
from support.receiver import Receiver
from support.waiting import until_equal

pytestmark = pytest.mark.moves_clock


def test_every_event_is_queued_once_across_a_kill(stack, site):
    with Postgres() as postgres:
        settings = {"database": {"url": postgres.url}, "outbound": {"allowedNetworks": ["127.0.0.1"]}}
        with (
            Instance(stack, **settings) as first,
            contextlib.ExitStack() as later,
            Centre(stack, site.origin, first.url) as centre,
            Receiver(centre) as receiver,
        ):
            second = later.enter_context(Instance(stack, **settings))
            centre.admin = Api(second.url, stack.token("admin"))
            wait_for_consumers(centre.admin, "standby")
            # Paused, because a request that the kill interrupts may be repeated.
            path = receiver.subscribe(paused=True)
            conversations = [centre.abandoned() for _ in range(10)]
            first.kill()
            conversations += [centre.abandoned() for _ in range(10)]

            until_equal(lambda: centre.admin.get(f"{path}/status")["pending"], 40)
            # Ends the leases that the killed instance held.
            stack.advance(seconds=61)
            receiver.subscribe()
            until_equal(lambda: centre.admin.get(f"{path}/status")["pending"], 0)
            for conversation in conversations:
                assert receiver.names(conversation) == ["conversation.waiting", "conversation.ended"]
