"""Replicates an installation of release 5f47f1c, whose first machine has the only database and files."""

import json
import shutil

import pytest

from hosts.network import FLOATING_ADDRESS, SERVERS
from releases import NEW_FLOOR, package_of
from scratch.centre import Centre, setup_link
from scratch.cluster import address_holder, primary, sql
from scratch.reader import Reader
from support.waiting import until

RELEASE = "5f47f1c"
URL = "https://tandem.example.com"
OLD_DATABASE = "psql -h /var/lib/tandem/apps/postgres -U tandem postgres -c"


@pytest.fixture(scope="module")
def old_package():
    """The release's Debian package, which is built once."""
    return package_of(RELEASE)


@pytest.fixture(scope="module")
def reader(workstation):
    return Reader(workstation, "operator/machines.md")


@pytest.fixture(scope="module", autouse=True)
def centre(old_package, reader, workstation, servers):
    """The release, with an operator's edits and a conversation."""
    shutil.copy(old_package, workstation.path("old.deb"))
    point_public_name(workstation, servers[0].address)
    output = reader.type(f"""apt-get install --yes ./old.deb
        tandemctl init acme --url {URL} --shards 4 --machines {",".join(SERVERS)}
        echo 'log: {{level: notice}} # edited' >>acme/machines/n1/apps.yaml
        sed -i 's/48m;/49m;/' acme/machines/n1/nginx.conf
        tandem-deploy acme old.deb
        export TANDEM_CONFIG=acme/contexts.yaml
        tandemctl apply -f acme/centre.yaml""")
    centre = Centre(workstation, URL)
    centre.create_administrator(setup_link(output))
    centre.send_receipt()
    return centre


def point_public_name(workstation, address):
    workstation.run(f"sed -i 's/.* tandem.example.com/{address} tandem.example.com/' /etc/hosts")


def test_the_upgrade_gives_three_machines_backups_and_raises_the_floor(centre, reader, servers):
    output = reader.type("apt-get install --yes --reinstall ./tandem_*.deb; tandem-deploy acme tandem_*.deb --yes")
    assert "Card numbers are masked" in output and "encrypted with acme/machines/n1/backup.key" in output
    assert json.loads(reader.type("tandemctl version-floor show -o json"))["floor"] == NEW_FLOOR
    for server in servers:
        server.run("systemctl is-active tandem-backup.timer; ls /var/lib/tandem/backups/tandem-*.age")
    centre.continue_conversation("After the upgrade")


def test_a_failed_copy_leaves_the_upgraded_centre_on_its_old_database(centre, reader, servers):
    # An ordinary role cannot create this extension, so the copy fails.
    servers[0].run(f"{OLD_DATABASE} 'CREATE EXTENSION IF NOT EXISTS pageinspect'")
    assert "was not copied" in reader.follow("Replicate an existing installation", status=1)
    centre.continue_conversation("After a failed copy")
    assert "--replicate did not finish" in reader.type("tandem-deploy acme", status=1)
    servers[0].run(f"{OLD_DATABASE} 'DROP EXTENSION pageinspect'")


def test_replication_keeps_the_data_the_sessions_and_the_edits(centre, reader, workstation, servers):
    reader.type("tandem-deploy acme --replicate")
    centre.continue_conversation("At the old address")
    point_public_name(workstation, FLOATING_ADDRESS)
    centre.continue_conversation("At the floating address")
    assert [sql(server, "SELECT count(*) FROM file_chunks") for server in servers] == ["3"] * 3
    servers[2].run("grep '# edited' /etc/tandem/apps.yaml; grep 49m /etc/tandem/nginx.conf")
    assert reader.follow("Show the database").count("streaming") == 2
    reader.wait_until_healthy()


def test_the_centre_no_longer_needs_its_first_machine(centre, servers):
    servers[0].replace_disk()
    until(lambda: primary(servers[1:]) and address_holder(servers[1:]), "the failover", 120)
    centre.continue_conversation("Without the first machine")
