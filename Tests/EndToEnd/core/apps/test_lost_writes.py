"""A failover to a standby that lacks committed writes is detected and repaired. A restart is not mistaken for one."""

import pytest

from support.api import refused
from support.centre import Centre
from support.channels import ChannelAgent
from support.held_jobs import held_jobs
from support.instance import Instance
from support.postgres import Postgres
from support.providers.open_messaging import OpenMessaging
from support.stack import Stack
from support.waiting import until, until_equal

BEATS = "SELECT coalesce(max(beat), 0) FROM database_heartbeats"


def wait_for_heartbeats(postgres: Postgres) -> None:
    first = int(postgres.execute(BEATS))
    until(lambda: int(postgres.execute(BEATS)) > first + 1, "two heartbeats")


@pytest.mark.parametrize("instance_survives", [True, False])
def test_lost_writes_raise_an_alert_and_conversations_continue(instance_survives: bool) -> None:
    with Stack() as stack, Postgres() as primary, Postgres(standby_of=primary) as standby:
        url = primary.url.replace(primary.address, f"{primary.address},{standby.address}")
        with (
            Instance(stack, database={"url": url}, outbound={"allowedNetworks": ["127.0.0.1"]}) as apps,
            Centre(stack, "https://shop.example", apps.url) as centre,
            OpenMessaging(centre) as bridge,
        ):
            agent = ChannelAgent(centre, centre.queue())
            bridge.connect(centre.queue())
            primary.stop_replicating_to(standby)
            bridge.write(zoe := bridge.new_customer(), "Hello")
            agent.accept()
            agent.expect_delivery(agent.reply("Sent"), "sent")
            with primary.stopped():
                pass
            wait_for_heartbeats(primary)
            until_equal(lambda: primary.execute("SELECT count(*) FROM database_rollbacks"), "0")
            bridge.fault = "unavailable"
            pending = agent.reply("Pending")
            until(lambda: bridge.status()["faults"], "the first attempt")

            if not instance_survives:
                apps.kill()
            primary.set_read_only("on")
            with primary.stopped():
                standby.execute("SELECT pg_promote()")
                bridge.fault = None
                if not instance_survives:
                    # Leaves only the comparison with the cluster.
                    standby.execute("UPDATE database_heartbeats SET asynchronous_timeline = NULL")
                    apps.launch()
                repaired = "SELECT cause FROM database_rollbacks WHERE repaired_at IS NOT NULL"
                until_equal(lambda: standby.execute(repaired), "lostWrites")
                apps.wait_until_ready()

                alerts = {alert["title"]: alert["severity"] for alert in centre.admin.get("/alerts")["items"]}
                assert alerts["The database lost writes"] == "critical"
                agent.expect_delivery(pending, "sent")
                agent.expect_delivery(agent.reply("Later"), "sent")
                assert bridge.texts(zoe) == ["Sent", "Pending", "Later"]


def test_a_reply_waits_for_the_repair_also_of_what_a_former_primary_took_after_the_failover() -> None:
    with Stack() as stack, Postgres() as primary, Postgres(standby_of=primary) as standby:
        url = primary.url.replace(primary.address, f"{primary.address},{standby.address}")
        outbound = {"allowedNetworks": ["127.0.0.1"]}
        with (
            Instance(stack, database={"url": url}, outbound=outbound) as apps,
            Centre(stack, "https://shop.example", apps.url) as centre,
            OpenMessaging(centre) as bridge,
        ):
            agent = ChannelAgent(centre, centre.queue())
            bridge.connect(centre.queue())
            wait_for_heartbeats(primary)
            primary.stop_replicating_to(standby)
            standby.execute("SELECT pg_promote()")
            counts = "SELECT count(*), count(repaired_at) FROM database_rollbacks WHERE cause = 'lostWrites'"
            with Instance(stack, database={"url": standby.url}, outbound=outbound):
                until_equal(lambda: standby.execute(counts), "1|1")
            bridge.write(zoe := bridge.new_customer(), "Hello")
            agent.accept()
            wait_for_heartbeats(primary)

            with held_jobs(standby.execute, "recovery.repair"):
                primary.set_read_only("on")
                until_equal(lambda: standby.execute(counts), "2|1")
                apps.wait_until_ready()
                until(lambda: "being restored" in refused(agent.try_reply("Early"), 503)["detail"], "the reason")

            until_equal(lambda: standby.execute(counts), "2|2")
            agent.expect_delivery(agent.reply("Later"), "sent")
            assert bridge.texts(zoe) == ["Later"]


def test_promoting_an_asynchronous_standby_counts_as_a_loss_that_nothing_else_shows() -> None:
    with Stack() as stack, Postgres() as primary, Postgres(standby_of=primary) as standby:
        url = primary.url.replace(primary.address, f"{primary.address},{standby.address}")
        with Instance(stack, database={"url": url}, parts=[]) as apps:
            wait_for_heartbeats(primary)
            apps.kill()
            primary.stop_replicating_to(standby)
            with primary.stopped():
                standby.execute("SELECT pg_promote()")
                apps.launch()
                until_equal(lambda: standby.execute("SELECT cause FROM database_rollbacks"), "lostWrites")
