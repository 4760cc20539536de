"""Calls on one machine: first from a manual set-up, and then from tandem-deploy --add-voice."""

import re
import shutil

import pytest

from hosts.guide import VOICE_PROGRAMS, provide_asterisk
from hosts.machine import Machine
from hosts.network import SERVERS
from scratch.cluster import daemons
from scratch.telephony import Deployment, Telephony, kill_and_await
from support.waiting import until, until_equal

HOST = "one.example.com"
ADDRESS = SERVERS[HOST]
CONTEXT = "TANDEM_CONFIG=acme/contexts.yaml"
SETTINGS = "acme/machines/n1/apps.yaml"
MANUAL_VOICE = (
    "voice: {directory: /var/lib/tandem/voice, modules: /opt/tandem-voice/modules, data: /opt/tandem-voice/data, "
    f"refusesWhenBusy: false, sip: {{host: {ADDRESS}}}}}"
)
MANUAL_UNIT = """[Service]
User=tandem
ExecStartPre=/usr/bin/tandem-apps --config /etc/tandem/apps.yaml --configure-voice
ExecStart=/opt/tandem-voice/bin/asterisk -f -C /var/lib/tandem/voice/etc/asterisk.conf
[Install]
WantedBy=multi-user.target
"""
UNITS = ["tandem-asterisk", "tandem-rtpengine", "tandem-coturn"]


@pytest.fixture(scope="module")
def servers(workstation):
    with Machine(HOST) as server:
        yield [server]


@pytest.fixture(scope="module")
def telephony(workstation):
    with Telephony(workstation, f"https://{HOST}", ADDRESS) as telephony:
        yield telephony


def test_a_deployment_leaves_a_manual_set_up_and_its_call_alone(workstation, servers, telephony):
    (server,) = servers
    workstation.run(f"""apt-get install --yes ./tandem_*.deb
        tandemctl init acme --url https://{HOST} --machines {HOST} --shards 4
        echo '{MANUAL_VOICE}' >>{SETTINGS}
        tandem-deploy acme tandem_*.deb""")
    shutil.copytree(VOICE_PROGRAMS, server.path("/opt/tandem-voice"), symlinks=True)
    server.path("/etc/systemd/system/tandem-asterisk.service").write_text(MANUAL_UNIT)
    server.run("systemctl daemon-reload; systemctl enable --now tandem-asterisk")
    telephony.start()
    call, before = telephony.call(), daemons(server)
    workstation.run("tandem-deploy acme tandem_*.deb")
    assert daemons(server) == before
    telephony.expect_talk(call)
    telephony.hang_up(call)


def test_voice_is_added_once_the_manual_set_up_is_gone(workstation, servers, telephony):
    (server,) = servers
    assert "manual set-up" in workstation.run("tandem-deploy acme --add-voice", status=1)
    workstation.run(f"sed -i /^voice:/d {SETTINGS}")
    assert "copy the folder asterisk" in workstation.run("tandem-deploy acme --add-voice", status=1)
    provide_asterisk(workstation)
    workstation.run(f"""sed -i 's/^voice: {{/&"refusesWhenBusy": false, /' {SETTINGS}""")
    assert "would hide" in workstation.run("tandem-deploy acme --add-voice", status=1)
    server.run("systemctl disable --now tandem-asterisk; rm /etc/systemd/system/tandem-asterisk.service")
    workstation.run("tandem-deploy acme --add-voice")

    assert set(UNITS) <= set(daemons(server))
    assert server.run("systemctl is-enabled coturn rtpengine-daemon", status=1).split() == ["masked"] * 2
    assert len(telephony.get("/relay-servers")["items"]) == 3
    telephony.hang_up(telephony.call())
    assert "Starting" not in workstation.run("tandem-deploy acme")


def test_each_program_returns_after_it_is_killed(servers, telephony):
    for unit in UNITS:
        kill_and_await(servers[0], unit)
    until_equal(lambda: [telephony.health()[name]["isUp"] for name in ("asterisk", "rtpengine")], [True, True])
    telephony.hang_up(telephony.call())


def test_asterisk_cannot_read_the_keys_or_data_of_the_applications(servers):
    (server,) = servers
    pids = daemons(server)
    inside = (
        f"nsenter --target {pids['tandem-asterisk']} --mount --user --setuid $(id -u tandem) --setgid $(id -g tandem)"
    )
    server.run(f"{inside} head -c0 /etc/tandem-voice/sip.key")
    assert server.run(f"{inside} ls /var/lib/tandem").split() == ["voice"]
    for file in ("/etc/tandem/secret.key", f"/proc/{pids['tandem-apps']}/root/etc/tandem/secret.key"):
        assert "Permission denied" in server.run(f"{inside} head -c0 {file}", status=1)


def test_coturn_relays_only_to_the_ports_of_rtpengine(workstation, servers):
    (server,) = servers
    secret = workstation.path("acme/machines/n1/voice/turn.secret").read_text().strip()

    def relay(options, port=25_000, peer=ADDRESS, secret=secret):
        """Returns the client's output, after it has sent two packets to an echo on the machine."""
        return server.run(
            f"""turnutils_peer -L {peer} -p {port} &>/dev/null & trap "kill $!" EXIT
            timeout 20 turnutils_uclient {options} -c -n 2 -W {secret} -e {peer} -r {port} {ADDRESS}""",
            status=None,
        )

    # With -S, the client picks a version of TLS at random, including those that coturn is set to refuse.
    tunnel = f"openssl s_client -quiet -no_ign_eof -nocommands -connect {ADDRESS}:5349"
    server.run(f"systemd-run systemd-socket-activate --listen {ADDRESS}:5350 --accept --inetd {tunnel}")
    for transport in ("", "-t", "-t -p 5350"):
        assert "tot_recv_msgs=2" in relay(transport)
    output = relay("", port=5_070)
    assert "tot_send_msgs=2, tot_recv_msgs=0" in output and "tot_recv_msgs=2" not in output
    server.run("ip address replace 192.0.2.9/32 dev eth0")
    assert "403" in relay("", peer="192.0.2.9")
    server.run("ip address delete 192.0.2.9/32 dev eth0")
    assert "Cannot complete Allocation" in relay("", secret="another")


def test_asterisk_restarts_only_when_it_has_changed_and_has_no_call(workstation, servers, telephony):
    call = telephony.call()
    output = workstation.run(f"sed -i 's/demo: true/demo: false/' {SETTINGS}; tandem-deploy acme")
    assert re.findall(r"Starting (\S+)", output) == ["tandem-apps"]

    workstation.run("echo 'Stands for a new version.' >acme/asterisk/README")
    assert "still has 1 call" in workstation.run("tandem-deploy acme --drain-minutes 0", status=1)
    deployment = Deployment(workstation)
    deployment.wait_for("which has 1 call")
    telephony.expect_talk(call)
    telephony.hang_up(call)
    assert re.findall(r"Starting (\S+)", deployment.finish()) == ["tandem-asterisk"]
    assert servers[0].path("/opt/tandem-asterisk/current/README").exists()


def test_doctor_reports_a_stopped_program(workstation, servers):
    servers[0].run("systemctl stop tandem-rtpengine")
    until(lambda: "browsers have no audio" in workstation.run(f"{CONTEXT} tandemctl doctor", status=None), "doctor")


def test_calls_return_after_a_power_cut(servers, telephony):
    servers[0].power_off()
    servers[0].power_on()
    until(lambda: set(UNITS) <= set(daemons(servers[0])), "the services")
    telephony.hang_up(telephony.call())


def test_a_purge_stops_the_programs(servers):
    servers[0].run("apt-get purge --yes tandem")
    assert servers[0].services() == {}
    assert servers[0].run("find /opt /etc/systemd -name 'tandem-*' ! -name tandem-voice -prune") == ""
