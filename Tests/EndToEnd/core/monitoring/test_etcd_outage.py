"""Each instance watches only its own etcd member, so the status must combine their readings."""

from support.health import Health
from support.instance import Instance
from support.ports import reserve_port
from support.postgres import Postgres


def test_one_silent_member_is_a_warning_and_no_member_at_all_is_critical(stack):
    def instance():
        etcd = {"endpoints": [f"http://127.0.0.1:{reserve_port()}"]}
        return Instance(stack, database={"url": postgres.url}, health={"etcd": etcd})

    with Postgres() as postgres, instance() as first:
        health = Health(stack, first.url)
        health.expect("etcd", "warning")
        with instance():
            health.expect("etcd", "critical", "No member responds, so PostgreSQL cannot fail over.")
