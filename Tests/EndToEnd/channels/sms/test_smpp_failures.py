"""SMPP with time limits, a failing database, several instances, TLS and the address policy."""

import contextlib
import selectors
import socket
import socketserver
import ssl
import threading

import pytest

from support.centre import Centre
from support.certificates import Certificate
from support.feed import postgres_client
from support.fixtures import own_stack
from support.instance import Instance
from support.ports import reserve_port
from support.postgres import Postgres
from support.providers.smpp import Smsc
from support.sms import expect_received, serve
from support.waiting import until, until_equal

stack = own_stack(test_clock=True)
LOOPBACK = {"allowedNetworks": ["127.0.0.1"]}


def sql(stack, statement):
    return postgres_client(stack, "psql", "-Atc", statement).strip()


@contextlib.contextmanager
def separate(stack, site, outbound):
    """Yields an instance with a database of its own, so that it holds the binds, and an SMS centre for it."""
    with (
        Postgres() as database,
        Instance(stack, database={"url": database.url}, outbound=outbound) as instance,
        Centre(stack, site.origin, instance.url) as centre,
        Smsc(centre) as smsc,
    ):
        yield instance, centre, smsc


@contextlib.contextmanager
def tls_before(port, files):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(files["certificate"], files["key"])

    def forward(client, *_):
        with (
            contextlib.suppress(OSError),
            context.wrap_socket(client, server_side=True) as outer,
            socket.create_connection(("127.0.0.1", port)) as inner,
            # `select.select` refuses the high descriptors of a long run.
            selectors.DefaultSelector() as selector,
        ):
            for side in (outer, inner):
                selector.register(side, selectors.EVENT_READ)
            while data := (source := selector.select()[0][0].fileobj).recv(65536):
                (inner if source is outer else outer).sendall(data)

    with socketserver.ThreadingTCPServer(("127.0.0.1", reserve_port()), forward) as server:
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield server.server_address[1]
        finally:
            server.shutdown()


def test_an_incomplete_message_arrives_after_five_minutes_and_leaves_nothing(stack, smsc):
    customer, agent = serve(smsc)
    agent.expect_delivery(agent.reply("Hi"), "delivered")
    for part in (b"\1Older ", b"\1Start ", b"\3 end"):
        smsc.deliver(customer, esm_class=0x40, short_message=bytes([5, 0, 3, 9, 3]) + part)
    smsc.settle()
    expect_received(agent, "Hello", "Older [missing part]")
    everything = " UNION ".join(
        f"SELECT t::text FROM smpp_{name} t" for name in ("fragments", "requests", "deliveries")
    )
    assert (rows := sql(stack, everything)) and customer[1:] not in rows

    stack.advance(minutes=5)

    expect_received(agent, "Hello", "Older [missing part]", "Start [missing part] end")
    stack.advance(minutes=6)
    until_equal(lambda: sql(stack, everything), "")


def test_a_redelivery_is_expected_through_an_outage_but_not_for_ever(stack, smsc):
    customer, agent = serve(smsc, carrier={"keepAliveSeconds": 1})
    smsc.set(deaf=True)
    smsc.write(customer, "yes")
    expect_received(agent, "Hello", "yes")
    # A second entry stands for a message whose acknowledgement arrived just before the link dropped.
    sql(stack, "INSERT INTO smpp_deliveries SELECT id || '2', account, fingerprint, has_id, time FROM smpp_deliveries")
    stack.advance(minutes=30)
    smsc.drop(deaf=False)
    smsc.settle()
    until_equal(lambda: sql(stack, "SELECT count(*) FROM smpp_deliveries"), "1")

    stack.advance(minutes=5)

    until_equal(lambda: sql(stack, "SELECT count(*) FROM smpp_deliveries"), "0")
    smsc.write(customer, "yes")
    smsc.write(customer, "Bye")
    expect_received(agent, "Hello", "yes", "yes", "Bye")


def test_a_message_that_cannot_be_committed_gets_a_temporary_error(stack, smsc):
    customer, agent = serve(smsc)
    sql(stack, "ALTER TABLE channel_incoming ADD CONSTRAINT broken CHECK (false) NOT VALID")
    smsc.write(customer, "Again")
    until_equal(lambda: smsc.statuses()[:2], [0, 0x64])
    sql(stack, "ALTER TABLE channel_incoming DROP CONSTRAINT broken")
    expect_received(agent, "Hello", "Again")


def test_instances_share_one_bind_and_one_takes_over_after_a_crash(stack, site):
    with separate(stack, site, LOOPBACK) as (first, centre, smsc):
        customer, agent = serve(smsc)
        with Instance(stack, database=first.settings["database"], outbound=LOOPBACK) as second:
            other = Centre(stack, site.origin, second.url)
            assert other.admin.post(f"{smsc.path}/test")["succeeded"]
            replies = [f"Reply {number}" for number in range(10)]
            for text in replies:
                agent.expect_delivery(agent.reply(text), "sent", "delivered")
            assert (smsc.texts(customer), smsc.call("log", "binds")) == (replies, [0])
            smsc.settle()
            smsc.set(deaf=True)
            smsc.write(customer, "Unacknowledged")
            expect_received(agent, "Hello", "Unacknowledged")

            first.kill()

            smsc.drop(deaf=False)
            smsc.write(customer, "Afterwards")
            smsc.settle()
            first.launch()
            first.wait_until_ready()
            expect_received(agent, "Hello", "Unacknowledged", "Afterwards")


def test_tls_needs_a_certificate_for_the_host_from_the_authority(stack, site, tmp_path):
    authority = Certificate()
    outbound = LOOPBACK | {"authority": authority.write(tmp_path / "authority")["certificate"]}
    with (
        separate(stack, site, outbound) as (_, centre, smsc),
        tls_before(smsc.port, Certificate(authority, "smsc").write(tmp_path / "trusted")) as trusted,
        tls_before(smsc.port, Certificate(Certificate(), "smsc").write(tmp_path / "foreign")) as foreign,
    ):
        for fields in ({"port": foreign}, {"port": trusted, "host": "localhost"}):
            smsc.connect(centre.queue(), tls=True, **fields)
            assert "certificate" in centre.admin.post(f"{smsc.path}/test")["detail"]
        assert smsc.call("log", "binds") == []

        _, agent = serve(smsc, tls=True, port=trusted)
        agent.expect_delivery(agent.reply("Encrypted"), "delivered")


def test_tls_on_a_plain_port_names_the_cause_and_sends_no_password(centre):
    with Smsc(centre) as smsc:
        smsc.connect(centre.queue(), tls=True)

        assert "TLS" in centre.admin.post(f"{smsc.path}/test")["detail"]
        assert smsc.call("log", "binds") == []


def test_a_private_address_is_refused_unless_the_operator_allows_it(stack, site):
    with separate(stack, site, {}) as (_, centre, smsc):
        with pytest.raises(AssertionError, match=r"422 .*allowedNetworks"):
            smsc.connect(centre.queue())
        smsc.connect(centre.queue(), host="localhost")
        [fault] = until(lambda: smsc.status()["faults"], "the fault")
        assert "outbound.allowedNetworks" in fault["reason"]
        assert smsc.call("log", "binds") == []
