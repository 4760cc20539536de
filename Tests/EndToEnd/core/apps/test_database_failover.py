"""The applications leave a server that becomes read-only, and find the new primary."""

import contextlib

import pytest

from support.api import is_ready, refused
from support.centre import Centre
from support.feed import wait_for_consumers
from support.inbox import Inbox, raw_mail, smtp
from support.instance import Instance
from support.ports import reserve_port
from support.postgres import Postgres
from support.waiting import until_equal

pytestmark = pytest.mark.moves_clock

SESSIONS = "SELECT count(*) FROM pg_stat_activity WHERE application_name = 'tandem-apps'"


def test_writes_are_deferred_without_a_primary_and_continue_on_the_new_one(stack, site):
    with contextlib.ExitStack() as running:
        old = running.enter_context(Postgres())
        new = running.enter_context(Postgres(standby_of=old))
        old.execute("ALTER SYSTEM SET synchronous_standby_names = '*'", "SELECT pg_reload_conf()")
        url = old.url.replace(old.address, f"{old.address},{new.address}")
        port = reserve_port()
        apps = running.enter_context(Instance(stack, database={"url": url}, mail={"smtp": {"port": port}}))
        centre = running.enter_context(Centre(stack, site.origin, apps.url))
        inbox = Inbox(centre)
        inbox.deliver(raw_mail("Before"), port=port)
        write = ("PUT", "/do-not-contact-lists/blocked", {"name": "Blocked"})

        with smtp(port) as client:
            client.ehlo()
            client.mail("")
            client.rcpt(inbox.address)
            old.set_read_only("on")
            response = centre.admin.request(*write)
            assert "database" in refused(response, 503)["detail"] and "Retry-After" in response.headers
            assert client.data(raw_mail("Deferred"))[0] == 451
        assert not is_ready(apps.url)
        assert "tandem_apps_database_up 0" in centre.admin.http.get("/metrics").text

        new.execute("SELECT pg_promote()")
        # This includes the listener and the holders of locks, which write nothing.
        until_equal(lambda: old.execute(SESSIONS), "0")
        apps.wait_until_ready()
        assert all(centre.admin.request(*write).is_success for _ in range(12))
        wait_for_consumers(centre.admin)
        # Ends the leases of the jobs that the failover interrupted.
        stack.advance(seconds=11)
        inbox.deliver(raw_mail("After"), port=port)
        inbox.expect("Before", "After")
