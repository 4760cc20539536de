"""Upgrades an installation of the previous release, and runs the commands of docs/operator/machines.md on it."""

import json
import shutil

import pytest

from hosts.network import FLOATING_ADDRESS, SERVERS
from releases import NEW_FLOOR
from scratch.backups import RESTORE, save_scheduled_backup
from scratch.centre import Centre, setup_link
from scratch.cluster import address_holder, primary, sql
from scratch.reader import Reader
from scratch.writer import writing
from support.waiting import until

URL = "https://tandem.example.com"


@pytest.fixture(scope="module")
def reader(workstation):
    return Reader(workstation, "operator/machines.md")


@pytest.fixture(scope="module", autouse=True)
def centre(old_package, reader, workstation, servers):
    """The previous release, with an operator's edits and a conversation."""
    shutil.copy(old_package, workstation.path("old.deb"))
    output = reader.type(f"""apt-get install --yes ./old.deb
        tandemctl init acme --url {URL} --shards 4 --machines {",".join(SERVERS)} --floating-address {FLOATING_ADDRESS}
        echo 'log: {{level: notice}} # edited' >>acme/machines/n1/apps.yaml
        sed -i 's/48m;/49m;/' acme/machines/n1/nginx.conf
        tandem-deploy acme old.deb
        export TANDEM_CONFIG=acme/contexts.yaml
        tandemctl apply -f acme/centre.yaml""")
    centre = Centre(workstation, URL)
    centre.create_administrator(setup_link(output))
    centre.send_receipt()
    return centre


def running_patroni(server):
    status = server.run(f"""cd /etc/tandem-database
        curl -sS --cacert authority.pem --cert member.pem --key member.key https://{server.name}:8008/patroni""")
    return json.loads(status)["patroni"]["version"]


def test_the_upgrade_replaces_patroni_and_keeps_every_write_the_sessions_and_the_edits(centre, reader, servers):
    with writing(servers) as acknowledged:
        reader.type("apt-get install --yes --reinstall ./tandem_*.deb; tandem-deploy acme tandem_*.deb --yes")

    stored = sql(primary(servers), "TABLE probe.written").split()
    assert acknowledged and set(acknowledged) - set(stored) == set()
    assert [running_patroni(server) for server in servers] == ["5.0.0"] * 3
    centre.continue_conversation("After the upgrade")
    assert json.loads(reader.type("tandemctl version-floor show -o json"))["floor"] == NEW_FLOOR
    for server in servers:
        server.run("systemctl is-active tandem-backup.timer; ls /var/lib/tandem/backups/tandem-*.age")
    assert "What this upgrade changes" not in reader.type("tandem-deploy acme")
    servers[0].run("grep '# edited' /etc/tandem/apps.yaml; grep 49m /etc/tandem/nginx.conf")
    assert reader.follow("Show the database").count("streaming") == 2
    reader.wait_until_healthy()


def test_the_primary_moves(reader, servers):
    before = primary(servers)
    reader.follow("Move the primary")
    assert primary(servers) not in (None, before)


def test_a_lost_disk_is_replaced(reader, servers):
    servers[1].replace_disk()
    assert "add --replace n2" in reader.type("tandem-deploy acme", status=1)
    reader.follow("Replace a machine")
    members = json.loads(reader.type("tandemctl cluster members --context nodes -o json"))
    assert {node["id"]: node["replicas"] for node in members} == {"n1": 4, "n2-2": 4, "n3": 4}


def test_no_command_of_the_page_was_left_out(reader):
    # test_unreplicated_release.py follows this section.
    assert reader.unread == {"Replicate an existing installation"}


def test_the_centre_no_longer_needs_its_first_machine(centre, servers):
    servers[0].replace_disk()
    until(lambda: primary(servers[1:]) and address_holder(servers[1:]), "the failover", 120)
    centre.continue_conversation("Without the first machine")


def test_a_scheduled_backup_restores_the_centre_on_empty_machines(centre, reader, workstation, servers):
    save_scheduled_backup(servers[1], workstation)
    for server in servers[1:]:
        server.replace_disk()
    reader.type(f"tandem-deploy acme tandem_*.deb; {RESTORE}")
    centre.sign_in()
    centre.check_data()
