"""`tandemctl init`. Tests/Installation runs its output on three machines."""

import json
import random
import subprocess
import time

import pytest
import yaml

from support.processes import WEB, program

USUAL = {"url": "https://tandem.example.com", "machines": "192.0.2.1,192.0.2.2,192.0.2.3"}


@pytest.fixture
def init(tmp_path):
    def run(name="acme", **options):
        flags = [f"--{key.replace('_', '-')}={value}" for key, value in {**USUAL, **options}.items()]
        command = [program("tandemctl"), "init", name, *flags]
        return subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)

    return run


def contents(folder):
    return {str(file.relative_to(folder)): file.read_text() for file in folder.rglob("*") if file.is_file()}


def checked(file):
    """Has the server check a machine's file, with its paths moved to the file's folder. Returns the settings."""
    text = file.read_text().replace("/etc/tandem/web,", f"{WEB},").replace("/etc/tandem-", "/etc/tandem/")
    moved = file.with_suffix(".moved")
    moved.write_text(text.replace("/etc/tandem", str(file.parent)).replace("/var/lib/tandem", str(file.parent)))
    server = program("tandem-apps" if file.stem == "apps" else "tandem-node")
    subprocess.run([server, "--check", "--config", moved], check=True)
    return yaml.safe_load(text)


def test_the_servers_accept_names_addresses_and_zones(init, tmp_path):
    machines = "One.Example.com/no, 007=[2001:DB8:0::2]/1.10,null=192.0.2.3"
    result = init("2027", url="https://Tandem.Example.com:443/", machines=machines, output="json")
    folders = [tmp_path / folder for folder in json.loads(result.stdout)["machines"]]
    nodes = [checked(folder / f"{folder.name}.yaml") for folder in folders]
    assert [(node["node"], node.get("zone"), node["listen"]["host"]) for node in nodes] == [
        ("n1", "no", "0.0.0.0"),
        ("007", "1.10", "2001:db8::2"),
        ("null", None, "192.0.2.3"),
    ]
    apps = checked(folders[0] / "apps.yaml")
    assert apps["publicUrl"] == "https://tandem.example.com"
    assert apps["cluster"]["nodes"][:2] == ["https://one.example.com:8081", "https://[2001:db8::2]:8081"]


def test_a_machine_gets_only_the_keys_that_it_needs(init, tmp_path):
    assert init().returncode == 0
    assert (tmp_path / "acme").stat().st_mode & 0o777 == 0o700
    machines = tmp_path / "acme/machines"
    keys = {name for name, text in contents(machines).items() if "PRIVATE KEY" in text}
    names = ("{}.key", "tokens.key", "web.key", "database/member.key")
    assert keys == {f"{node}/{name.format(node)}" for node in ("n1", "n2", "n3") for name in names}
    assert {file.stat().st_mode & 0o777 for file in machines.rglob("*") if file.is_file()} == {0o600}


def test_two_machines_are_refused_also_with_a_database(init, tmp_path):
    (tmp_path / "database").write_text("postgresql://db.example.com/tandem")
    for options in ({}, {"database_url_file": "database"}):
        result = init(machines="one,two", **options)
        assert result.returncode == 2 and "two machines would lose data with either disk" in result.stderr
    assert not (tmp_path / "acme").exists()


def test_one_machine_runs_its_own_database_and_has_a_backup_key(init, tmp_path):
    assert init(machines="one").returncode == 0
    assert (tmp_path / "acme/machines/n1/backup.key").exists()
    assert list(checked(tmp_path / "acme/machines/n1/apps.yaml")["database"]) == ["directory"]


def test_five_machines_replicate_the_database_synchronously_over_three_zones(init, tmp_path):
    assert init(machines="a/east,b/east,c/west,d/west,e/north").returncode == 0
    machines = sorted(tmp_path.glob("acme/machines/*"))
    assert [machine.name for machine in machines if (machine / "database").exists()] == ["n1", "n3", "n5"]
    for machine in machines:
        apps = checked(machine / "apps.yaml")
        assert "@a:5433,c:5433,e:5433/tandem?sslmode=verify-full&" in apps["database"]["url"]
        assert apps["files"] == {"database": True}
        assert all(f"server {host}:8080 " in (machine / "nginx.conf").read_text() for host in "abcde")
    assert len({(machine / "backup.key").read_text() for machine in machines}) == 1
    patroni = yaml.safe_load((machines[0] / "database/settings.yaml").read_text())
    assert patroni["synchronous_mode"] is patroni["synchronous_mode_strict"] is True
    assert patroni["postgresql"]["parameters"]["max_connections"] == 300


def test_renewal_replaces_only_issued_certificates_and_the_tokens(init, tmp_path):
    assert init(machines="one,192.0.2.2,[2001:db8::3]", days=1).returncode == 0
    folder = tmp_path / "acme"
    request = "openssl req -x509 -newkey ed25519 -nodes -subj /CN=public -keyout web.key -out web.pem"
    subprocess.run(request.split(), cwd=folder / "machines/n1", check=True)
    (folder / "tokens.json").unlink()
    before = contents(folder)
    subprocess.run([program("tandemctl"), "certs", "renew", folder], check=True)

    stems = {f"{node}/{stem}" for node in ("n1", "n2", "n3") for stem in (node, "web", "database/member")} - {"n1/web"}
    changed = {name for name, text in contents(folder).items() if text != before.get(name)}
    assert changed == {"tokens.json", *(f"machines/{stem}.{suffix}" for stem in stems for suffix in ("pem", "key"))}
    checked(folder / "machines/n3/n3.yaml")
    verify = f"openssl verify -attime {time.time() + 300 * 86_400:.0f} -verify_ip 2001:db8::3 -trusted"
    for files in ("database.crt database/member.pem", "authority.pem n3.pem"):
        subprocess.run(f"{verify} {files}".split(), cwd=folder / "machines/n3", check=True)


def test_with_a_database_every_machine_has_applications_with_the_same_secret(init, tmp_path):
    url = 'postgresql://tandem:a"b\\c,}@db.example.com/tandem'
    (tmp_path / "database").write_text(f"\ufeff{url}\r\n")
    assert init(database_url_file="database").returncode == 0
    assert [checked(file)["database"] for file in tmp_path.glob("acme/*/*/apps.yaml")] == [{"url": url}] * 3
    assert len({file.read_text() for file in tmp_path.glob("acme/*/*/secret.key")}) == 1


def test_nothing_is_overwritten(init, tmp_path):
    assert init().returncode == 0
    (tmp_path / "link").symlink_to("missing")
    before = contents(tmp_path)
    for folder in ("acme", "acme/", "acme/tokens.json", "link", "."):
        result = init(dir=folder)
        assert result.returncode == 1 and "exists already" in result.stderr
    assert contents(tmp_path) == before


def test_a_given_certificate_must_fit_the_address_and_the_key(init, tmp_path):
    request = "openssl req -x509 -newkey ed25519 -nodes -subj /CN=web -addext subjectAltName=DNS:*.example.com"
    for name in ("web", "other"):
        subprocess.run([*request.split(), "-keyout", f"{name}.key", "-out", f"{name}.pem"], cwd=tmp_path, check=True)
    pair = {"certificate": "web.pem", "key": "web.key"}
    assert "is not for a.b.example.com" in init(url="https://a.b.example.com", **pair).stderr
    assert "other.key" in init(certificate="web.pem", key="other.key").stderr
    assert init(**pair).returncode == 0
    assert (tmp_path / "acme/machines/n1/web.pem").read_text() == (tmp_path / "web.pem").read_text()
    assert "authority" not in yaml.safe_load((tmp_path / "acme/contexts.yaml").read_text())["contexts"]["web"]


@pytest.mark.parametrize(
    ("options", "cause"),
    [
        ({"name": "my centre"}, "cluster's name"),
        ({"url": "http://tandem.example.com"}, "https://HOST"),
        ({"url": "https://example.com/tandem"}, "without a path"),
        ({"url": "https://example.com:8080"}, "port 8080"),
        ({"machines": ","}, "1 to 100"),
        ({"machines": "192.0.2.256"}, "192.0.2.256"),
        ({"machines": "0.0.0.0"}, "0.0.0.0"),
        ({"machines": "me@one.example.com"}, "without a user"),
        ({"machines": "one,ONE"}, "listed twice"),
        ({"machines": "n2=one,two"}, "named n2"),
        ({"machines": "../up=one"}, "name of a node"),
        ({"machines": "apps=one"}, "reserved"),
        ({"machines": "backup=one"}, "reserved"),
        ({"machines": "a-b=one,A.b=two,three"}, "case or punctuation"),
        ({"url": "https://example.com:8008"}, "port 8008"),
        ({"floating_address": "192.0.2.10/24"}, "without a prefix length"),
        ({"floating_address": "192.0.2.2"}, "must be unused"),
        ({"floating_address": "2001:db8::1"}, "all use IPv4"),
        ({"floating_address": "192.0.2.10", "machines": "one"}, "three machines"),
        ({"shards": 48}, "power of two"),
        ({"days": 0}, "--days"),
        ({"key": "web.key"}, "--certificate"),
        ({"database_url_file": "missing"}, "missing is not a readable"),
        ({"dir": "missing/acme"}, "No such file"),
    ],
)
def test_a_mistake_is_named_and_nothing_is_written(init, tmp_path, options, cause):
    result = init(**options)
    assert result.returncode in (1, 2) and cause in result.stderr
    assert list(tmp_path.iterdir()) == []


def test_a_mistyped_machine_is_refused_or_gives_a_valid_node(init, tmp_path):
    generator = random.Random(1)
    statuses = set()
    for number in range(25):
        text = list(generator.choice(["a=one.example.com/east", "[2001:db8::1]/b", "192.0.2.1"]))
        text[generator.randrange(len(text))] = generator.choice('=/:[].-_ "#\né0aZ')
        statuses.add(init(machines="".join(text), dir=number).returncode)
        for folder in tmp_path.glob(f"{number}/machines/*"):
            checked(folder / f"{folder.name}.yaml")
    assert statuses == {0, 2}
