"""Three machines with the operator's own PostgreSQL: from the tarball, by IP address, and on another port."""

from hosts.guide import REQUEST
from hosts.network import FLOATING_ADDRESS, SERVERS, TEST_ADDRESS
from scratch.backups import save_scheduled_backup
from scratch.centre import Centre, setup_link
from scratch.cluster import address_holder, unpack_tarball
from support.postgres import Postgres

URL = "https://tandem.example.com:4443"
CERTIFICATE = f"{REQUEST} -subj /CN=Database -addext subjectAltName=IP:{TEST_ADDRESS} -out own.pem -keyout own.key"


def test_a_conversation_survives_the_machine_with_the_address(workstation, servers, dist):
    for machine in [workstation, *servers]:
        unpack_tarball(dist, machine)
    with Postgres(TEST_ADDRESS) as database:
        workstation.run(CERTIFICATE)
        database.offer_tls(workstation.path("own.pem"), workstation.path("own.key"))
        workstation.path("database").write_text(f"{database.url}?sslrootcert=/etc/tandem/own.pem")
        workstation.run(
            f"tandemctl init acme --url {URL} --shards 4 --machines {','.join(SERVERS.values())} "
            f"--floating-address {FLOATING_ADDRESS} --database-url-file database"
        )
        workstation.run("for machine in acme/machines/*; do cp own.pem $machine; done")
        assert "Mount the file system" in workstation.run("tandem-deploy acme", status=1)
        output = workstation.run("""sed -i 's/^files:.*/files: {database: true}/' acme/machines/*/apps.yaml
            tandem-deploy acme; TANDEM_CONFIG=acme/contexts.yaml tandemctl apply -f acme/centre.yaml""")
        centre = Centre(workstation, URL)
        centre.create_administrator(setup_link(output))
        centre.send_receipt()
        assert database.execute("SELECT DISTINCT ssl FROM pg_stat_ssl") == "t"

        lost = address_holder(servers)
        lost.power_off()
        centre.continue_conversation("Still there?")
        save_scheduled_backup(next(server for server in servers if server is not lost), workstation)
