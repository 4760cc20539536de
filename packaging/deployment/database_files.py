"""The configuration of etcd, Patroni and PostgreSQL on one machine.

All three accept other members by a certificate of the database's authority. They run as a user of their own, so the
applications cannot read its key.
"""

import ipaddress
import json
import ssl
import sys
import tempfile
from pathlib import Path

from deployment.documents import Document
from deployment.machine import Machine, in_url
from deployment.system import LIBRARY, Failure, create_user, run, write

USER = "tandem-database"
CONFIGURATION = Path("/etc/tandem-database")
DATA = Path("/var/lib/tandem-database")
AUTHORITY, CERTIFICATE, KEY = (CONFIGURATION / name for name in ("authority.pem", "member.pem", "member.key"))
ETCD_PORT, ETCD_PEER_PORT, ETCD_HEALTH_PORT, POSTGRES_PORT, PATRONI_PORT = 2379, 2380, 2381, 5433, 8008
POSTGRES_VERSION = "15"


def postgres_programs(data: Path = DATA / "postgres") -> Path:
    """Returns the programs for a data folder. A new member needs the same major version as the others."""
    stored = data / "PG_VERSION"
    version = stored.read_text().strip() if stored.exists() else POSTGRES_VERSION
    folder = Path(f"/usr/lib/postgresql/{version}/bin")
    if not (folder / "postgres").exists():
        raise Failure(f"Install the package postgresql-{version}.")
    return folder


def check(machine: Machine) -> None:
    folder = machine.folder / "database"
    try:
        ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER).load_cert_chain(folder / CERTIFICATE.name, folder / KEY.name)
    except OSError as error:
        raise Failure(f"database/member.pem and member.key are not a usable pair: {error}") from None
    option = "-verify_ip" if _listen_host(machine) == in_url(machine.host) else "-verify_hostname"
    run(
        "openssl",
        "verify",
        "-trusted",
        machine.folder / "database.crt",
        option,
        machine.host,
        folder / CERTIFICATE.name,
    )
    imports = "import deployment.guarded_patroni, patroni.ctl, patroni.psycopg"
    run("env", f"PYTHONPATH={LIBRARY}/python", sys.executable, "-BPs", "-c", imports)

    settings = Document(folder / "settings.yaml")
    parameters = settings.section("postgresql").get("parameters")
    if not isinstance(parameters, dict):
        raise Failure("patroni.yaml needs the mapping postgresql.parameters.")
    for name in ("ttl", "loop_wait", "retry_timeout"):
        if not isinstance(settings.values.get(name), int):
            raise Failure(f"patroni.yaml needs {name}, in whole seconds.")
    with tempfile.TemporaryDirectory() as empty:
        Path(empty, "postgresql.conf").touch()
        options = [f"--{name}={value}" for name, value in parameters.items()]
        run(postgres_programs() / "postgres", "-C", "port", "-D", empty, *options)
    if not (settings.values.get("synchronous_mode") and settings.values.get("synchronous_mode_strict")):
        print("Warning: patroni.yaml turns off strict synchronous mode, so a failover can lose acknowledged messages.")


def install(machine: Machine) -> bool:
    """Returns whether a file changed."""
    create_user(USER, DATA)
    run("install", "-d", "-m", "755", CONFIGURATION)
    files = {file.name: file.read_text() for file in (machine.folder / "database").iterdir()}
    files[AUTHORITY.name] = (machine.folder / "database.crt").read_text()
    files["etcd.env"] = "".join(f"ETCD_{name}={value}\n" for name, value in _etcd(machine).items())
    files["patroni.yaml"] = json.dumps(_patroni(machine), indent=2, default=str) + "\n"
    changed = False
    for name, text in files.items():
        changed |= write(CONFIGURATION / name, text, 0o644 if name.endswith(".pem") else 0o640, USER)
    return changed


def _listen_host(machine: Machine) -> str:
    try:
        ipaddress.ip_address(machine.host)
    except ValueError:
        # Debian resolves a machine's own name to a loopback address.
        return "0.0.0.0"
    return in_url(machine.host)


def _etcd(machine: Machine) -> dict[str, object]:
    listen, host = _listen_host(machine), in_url(machine.host)
    tls = {"CERT_FILE": CERTIFICATE, "KEY_FILE": KEY, "TRUSTED_CA_FILE": AUTHORITY, "CLIENT_CERT_AUTH": "true"}
    return {
        "NAME": machine.name,
        "DATA_DIR": DATA / "etcd",
        "LISTEN_CLIENT_URLS": f"https://{listen}:{ETCD_PORT}",
        "ADVERTISE_CLIENT_URLS": f"https://{host}:{ETCD_PORT}",
        "LISTEN_PEER_URLS": f"https://{listen}:{ETCD_PEER_PORT}",
        "INITIAL_ADVERTISE_PEER_URLS": f"https://{host}:{ETCD_PEER_PORT}",
        "LISTEN_METRICS_URLS": f"http://127.0.0.1:{ETCD_HEALTH_PORT}",
        "INITIAL_CLUSTER_TOKEN": machine["installation"],
        **tls,
        **{f"PEER_{name}": value for name, value in tls.items()},
        # A machine with several addresses may connect from one that its certificate does not name.
        "EXPERIMENTAL_PEER_SKIP_CLIENT_SAN_VERIFICATION": "true",
        # Without compaction, etcd reaches its quota and refuses writes.
        "AUTO_COMPACTION_RETENTION": "1h",
        "SNAPSHOT_COUNT": 10_000,
        "LOG_LEVEL": "warn",
    }


def _patroni(machine: Machine) -> dict[str, object]:
    listen, host = _listen_host(machine), in_url(machine.host)
    identity = {"certfile": CERTIFICATE, "keyfile": KEY}
    login = {"sslmode": "verify-full", "sslrootcert": AUTHORITY, "sslcert": CERTIFICATE, "sslkey": KEY}
    roles = {"superuser": "postgres", "replication": "replicator"}
    members = [f"{in_url(member)}:{ETCD_PORT}" for member in machine.databases.values()]
    return {
        "scope": "tandem",
        "name": machine.name,
        "log": {"format": "%(levelname)s: %(message)s", "deduplicate_heartbeat_logs": True},
        "restapi": {
            "listen": f"{listen}:{PATRONI_PORT}",
            "connect_address": f"{host}:{PATRONI_PORT}",
            "cafile": AUTHORITY,
            "verify_client": "required",
            **identity,
        },
        "ctl": {"cacert": AUTHORITY, **identity},
        "etcd3": {"hosts": members, "protocol": "https", "cacert": AUTHORITY, "cert": CERTIFICATE, "key": KEY},
        "bootstrap": {
            "dcs": Document(machine.folder / "database/settings.yaml").values,
            "initdb": [{"encoding": "UTF8"}, {"locale": "C.UTF-8"}, "data-checksums"],
        },
        "postgresql": {
            "listen": f"{listen}:{POSTGRES_PORT}",
            "connect_address": f"{host}:{POSTGRES_PORT}",
            "data_dir": DATA / "postgres",
            "bin_dir": postgres_programs(),
            "use_unix_socket": True,
            "use_unix_socket_repl": True,
            "authentication": {purpose: {"username": role, **login} for purpose, role in roles.items()},
            "basebackup": {"checkpoint": "fast"},
            "parameters": {
                "unix_socket_directories": "/run/tandem-database",
                "ssl": "on",
                "ssl_min_protocol_version": "TLSv1.3",
                "ssl_ca_file": AUTHORITY,
                "ssl_cert_file": CERTIFICATE,
                "ssl_key_file": KEY,
            },
            "pg_hba": [
                "local all postgres peer map=members",
                "local replication replicator peer map=members",
                "hostssl all postgres all cert map=members",
                "hostssl replication replicator all cert map=members",
                "hostssl tandem tandem all scram-sha-256",
            ],
            # USER is also the common name of the members' certificates.
            "pg_ident": [f"members {USER} {role}" for role in roles.values()],
        },
        # Patroni uses /dev/watchdog only if the operator has given USER access to it.
        "watchdog": {"mode": "automatic"},
    }
