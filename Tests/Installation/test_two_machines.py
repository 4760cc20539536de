"""Upgrades two machines of the previous release, which have no backup key and take payments on a plain trunk."""

import contextlib
import json
import shutil

import pytest

from hosts.machine import Machine
from releases import NEW_FLOOR
from scratch.backups import RESTORE
from scratch.centre import Centre, setup_link
from scratch.reader import Reader

FIRST, SECOND = "one.example.com", "two.example.com"
# On the machines, this name leads to an unused address.
URL = "https://tandem.example.com"
UPGRADE = "tandem-deploy acme tandem_*.deb"
DOCUMENTS = {
    "trunks": [
        {
            "id": name,
            "name": name,
            "host": address,
            "transport": "udp",
            "authentication": "address",
            "addresses": [address],
        }
        for name, address in (("carrier", "192.0.2.201"), ("tunnel", "192.0.2.202"))
    ],
    "paymentApplications": [{"id": "shop", "name": "Shop", "secretKey": "sk_test_1", "currency": "EUR"}],
}


@pytest.fixture(scope="module")
def servers(workstation):
    with contextlib.ExitStack() as stack:
        yield [stack.enter_context(Machine(name)) for name in (FIRST, SECOND)]


@pytest.fixture(scope="module")
def reader(workstation):
    return Reader(workstation, "operator/upgrades.md")


@pytest.fixture(scope="module", autouse=True)
def centre(old_package, reader, workstation, servers):
    shutil.copy(old_package, workstation.path("old.deb"))
    workstation.path("payments.yaml").write_text(json.dumps(DOCUMENTS))
    output = reader.type(f"""sed -i 's/.* tandem.example.com/{servers[0].address} tandem.example.com/' /etc/hosts
        apt-get install --yes ./old.deb
        tandemctl init acme --url {URL} --shards 4 --machines {FIRST},{SECOND}
        rm acme/machines/n1/backup.key
        tandem-deploy acme old.deb
        export TANDEM_CONFIG=acme/contexts.yaml
        tandemctl apply -f acme/centre.yaml -f payments.yaml""")
    centre = Centre(workstation, URL)
    centre.create_administrator(setup_link(output))
    centre.send_receipt()
    return centre


def floor(reader):
    return json.loads(reader.type("tandemctl version-floor show -o json"))["floor"]


def test_the_earlier_deployment_cannot_start_the_new_release(centre, reader, servers):
    before = servers[0].services()
    assert "Install this release's package on your workstation" in reader.type(UPGRADE, status=1)
    assert servers[0].services() == before
    centre.continue_conversation("After the refusal")


def test_the_changes_are_named_and_nothing_changes_without_a_yes(reader, servers):
    def state():
        files = reader.type("find acme -type f -exec sha256sum {} + | sort")
        return files, [(server.services(), server.run("cksum /etc/tandem/*.* /usr/bin/tandem-*")) for server in servers]

    before = state()
    output = reader.follow("With tandem-deploy", status=1)
    assert "Card payments stop on trunks without TLS and SRTP.\n    - carrier\n    - tunnel\n" in output
    assert "14 days.\n    - n1\n    - n2\n" in output and "4 of 4 shards" in output
    assert f"The version floor rises to {NEW_FLOOR}" in output and "add --yes" in output
    assert "no trunk typo" in reader.type(f"{UPGRADE} --yes --private-trunks typo", status=1)
    assert state() == before


def test_both_machines_get_every_shard_and_a_backup_while_the_rollback_is_kept(centre, reader, servers):
    output = reader.type(f"{UPGRADE} --yes --keep-rollback --private-trunks tunnel")
    assert "without TLS and SRTP.\n    - carrier\n  Give them" in output
    assert "encrypted with acme/machines/n1/backup.key" in output
    assert [each.get("isPrivate") for each in json.loads(centre.request("/trunks"))["items"]] == [None, True]
    assert floor(reader) == NEW_FLOOR - 1
    shards = json.loads(reader.type("tandemctl shards list -o json"))["items"]
    assert [sorted(replica["node"] for replica in shard["replicas"]) for shard in shards] == [["n1", "n2"]] * 4
    for server in servers:
        server.run("systemctl is-active tandem-backup.timer; ls /var/lib/tandem/backups/tandem-*.age")
    centre.check_data()


def test_the_next_deployment_asks_on_a_terminal_and_raises_the_floor(centre, reader):
    on_terminal = "script --quiet --return --command 'tandem-deploy acme' /dev/null"
    assert "Nothing was changed" in reader.type(f"echo n | {on_terminal}", status=1)
    assert floor(reader) == NEW_FLOOR - 1
    assert "Card payments" not in reader.type(f"echo y | {on_terminal}")
    assert floor(reader) == NEW_FLOOR
    assert "What this upgrade changes" not in reader.type("tandem-deploy acme")
    assert "cannot run at version floor" in reader.type("tandem-deploy acme old.deb", status=1)
    centre.check_data()


def test_the_second_machine_has_a_backup_of_everything(centre, reader, workstation, servers):
    servers[0].replace_disk()
    shutil.copytree(servers[1].path("/var/lib/tandem/backups"), workstation.path("saved"))
    servers[1].replace_disk()
    reader.type(f"{UPGRADE}; {RESTORE}")
    centre.sign_in()
    centre.check_data()
