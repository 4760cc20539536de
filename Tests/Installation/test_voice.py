"""Calls on three machines with a floating address, and then on a fourth that only carries calls."""

import re

import pytest

from hosts.guide import provide_asterisk
from hosts.machine import Machine
from hosts.network import FLOATING_ADDRESS, FOURTH_SERVER, SERVERS
from scratch.cluster import address_holder, daemons
from scratch.reader import Reader
from scratch.telephony import TAKE_CALLS_WHEN_BUSY, Deployment, Telephony, kill_and_await
from support.waiting import until, until_equal

URL = "https://tandem.example.com"
NAMES = ["n1", "n2", "n3"]
ALL_UP = dict.fromkeys(NAMES, "up")
UNITS = ["tandem-asterisk", "tandem-rtpengine", "tandem-kamailio", "tandem-coturn"]


@pytest.fixture(scope="module")
def telephony(workstation):
    with Telephony(workstation, URL, FLOATING_ADDRESS) as telephony:
        yield telephony


@pytest.fixture(scope="module")
def reader(workstation):
    return Reader(workstation, "operator/install-voice.md")


@pytest.fixture(scope="module")
def fourth(workstation):
    with Machine(FOURTH_SERVER) as server:
        yield server


def machine_with_call(telephony):
    return until(lambda: [name for name, count in telephony.machines("calls").items() if count], "the call")[0]


def test_a_new_installation_carries_a_call(workstation, servers, telephony, reader):
    workstation.run(f"""apt-get install --yes ./tandem_*.deb
        tandemctl init acme --url {URL} --machines {",".join(SERVERS)} --shards 4 --voice \
            --floating-address {FLOATING_ADDRESS}
        {TAKE_CALLS_WHEN_BUSY}""")
    provide_asterisk(workstation)
    reader.type("""export TANDEM_CONFIG=$PWD/acme/contexts.yaml
        tandem-deploy acme tandem_*.deb; tandemctl apply -f acme/centre.yaml""")
    assert "Version floor: 4 " in reader.type("tandemctl version-floor show")
    until_equal(telephony.machines, ALL_UP)
    for server in servers:
        assert set(UNITS) <= set(daemons(server))
        assert set(server.run("systemctl is-enabled coturn rtpengine-daemon", status=1).split()) == {"masked"}
    telephony.start()
    telephony.hang_up(telephony.call())
    reader.wait_until_healthy()
    assert "Starting" not in workstation.run("tandem-deploy acme")


def test_each_program_returns_after_it_is_killed(servers, telephony):
    holder = address_holder(servers)
    for unit in UNITS:
        kill_and_await(holder, unit)
    until_equal(telephony.machines, ALL_UP)
    telephony.hang_up(telephony.call())


def test_the_address_needs_a_kamailio_unless_no_machine_has_one(servers, telephony):
    first = address_holder(servers)
    first.run("systemctl stop tandem-kamailio")
    until(lambda: address_holder(servers) not in (None, first), "the address to move")
    telephony.hang_up(telephony.call())
    for server in servers:
        server.run("systemctl stop tandem-kamailio")
    check = f"/usr/lib/tandem/check-sip-proxy 5070 {' '.join(SERVERS.values())}"
    servers[0].run(check)
    until(lambda: address_holder(servers), "a holder")
    for server in servers:
        server.run("systemctl start tandem-kamailio")


def test_a_deployment_waits_for_a_call_and_always_resumes_the_machine(workstation, servers, telephony):
    call = telephony.call()
    name = machine_with_call(telephony)
    before = [daemons(server) for server in servers]
    workstation.run(f"echo '  lastMediaPort: 18999' >>acme/machines/{name}/apps.yaml")

    assert f"{name} still has 1 call" in workstation.run("tandem-deploy acme --drain-minutes 0", status=1)
    until_equal(telephony.machines, ALL_UP)

    deployment = Deployment(workstation)
    deployment.wait_for(f"for {name}, which has 1 call")
    until_equal(telephony.machines, ALL_UP | {name: "draining"})
    deployment.interrupt()
    deployment.finish(status=1)
    until_equal(telephony.machines, ALL_UP)
    assert [daemons(server) for server in servers] == before

    deployment = Deployment(workstation)
    deployment.wait_for(f"for {name}, which has 1 call")
    telephony.expect_talk(call)
    telephony.hang_up(call)
    assert re.findall(r"Starting (\S+)", deployment.finish()) == ["tandem-apps", "tandem-asterisk"]
    until_equal(telephony.machines, ALL_UP)


def test_a_call_outlasts_the_restart_of_its_kamailio_and_an_operator_s_drain_stays(workstation, servers, telephony):
    holder = address_holder(servers)
    name = NAMES[servers.index(holder)]
    workstation.run(f"tandem-deploy acme --drain {name}")
    call = telephony.call()
    assert machine_with_call(telephony) != name
    holder.run("echo '# Stands for a new version.' >>/opt/tandem-asterisk/current/bin/kamailio")
    output = workstation.run("tandem-deploy acme")
    assert re.findall(r"(Moving|Starting) (\S+)", output) == [
        ("Moving", FLOATING_ADDRESS),
        ("Starting", "tandem-kamailio"),
    ]
    assert address_holder(servers) not in (None, holder)
    telephony.expect_talk(call)
    telephony.hang_up(call)
    assert telephony.machines() == ALL_UP | {name: "drained"}
    workstation.run(f"tandem-deploy acme --resume {name}")
    until_equal(telephony.machines, ALL_UP)


def test_an_added_machine_carries_calls_while_the_others_are_drained(workstation, servers, fourth, telephony, reader):
    reader.follow("Add a voice machine")
    assert set(daemons(fourth)) == {"tandem-apps", "tandem-asterisk", "tandem-rtpengine", "tandem-watch"}
    until_equal(telephony.machines, ALL_UP | {"v1": "up"})
    assert all(f"={fourth.address}\n" in each.path("/etc/tandem-voice/coturn.conf").read_text() for each in servers)
    for name in NAMES:
        workstation.run(f"tandem-deploy acme --drain {name}")
    assert "All others are down or drained" in workstation.run("tandem-deploy acme --drain v1", status=1)
    call = telephony.call()
    assert machine_with_call(telephony) == "v1"
    telephony.hang_up(call)


def test_replaced_machines_take_calls_again(workstation, servers, fourth, telephony):
    for name, server in (("v1", fourth), ("n2", servers[1])):
        server.replace_disk()
        workstation.run(f"tandem-deploy acme tandem_*.deb --replace {name}")
    until_equal(telephony.machines, {"n1": "drained", "n2": "up", "n3": "drained", "v1": "up"})
    assert set(UNITS) <= set(daemons(servers[1]))
    workstation.run("tandem-deploy acme --drain v1")
    call = telephony.call()
    assert machine_with_call(telephony) == "n2"
    telephony.hang_up(call)
