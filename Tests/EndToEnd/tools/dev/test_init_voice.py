"""`tandemctl init --voice`, and how tandem-deploy adds voice to a folder. Tests/Installation runs both on machines."""

import subprocess

import pytest
import yaml

from support.processes import WEB, program

THREE = "--machines 192.0.2.1,192.0.2.2,three.example.com"
FLOATING = f"{THREE} --floating-address 192.0.2.10"
PUBLIC = "n1=203.0.113.1,192.0.2.2=203.0.113.2,three.example.com=203.0.113.3,192.0.2.10=203.0.113.10"


@pytest.fixture
def init(tmp_path):
    def run(options, status=0, folder="acme"):
        command = [program("tandemctl"), "init", "acme", "--url=https://tandem.example.com", f"--dir={folder}"]
        result = subprocess.run([*command, *options.split()], cwd=tmp_path, capture_output=True, text=True, check=False)
        assert result.returncode == status, result.stderr
        return result.stderr or tmp_path / folder

    return run


@pytest.fixture
def voice_of(load, tmp_path):
    def read(folder):
        """Returns a machine's `voice`, once tandem-activate and tandem-apps have accepted it."""
        machine = load("machine").Machine(folder)
        load("voice_files").check_settings(machine)
        settings = machine.applications()
        load("voice_files").add_address(settings, "192.0.2.1")
        text = settings.text.replace("/etc/tandem/web", "/WEB").replace("/etc/tandem-", "/etc/tandem/")
        text = text.replace("/etc/tandem", str(folder)).replace("/WEB.", f"{folder}/web.").replace("/WEB", str(WEB))
        (tmp_path / "apps.yaml").write_text(text.replace("/var/lib/tandem", str(tmp_path)))
        subprocess.run([program("tandem-apps"), "--check", "--config", tmp_path / "apps.yaml"], check=True)
        return machine.applications().section("voice")

    return read


@pytest.fixture
def add_voice(load):
    def add(folder, machines=None, addresses=None):
        draft = folder.with_name(f"draft-{len(list(folder.parent.iterdir()))}")
        # The folder stays locked while its Installation's process runs.
        subprocess.run(["cp", "--archive", folder, draft], check=True)
        load("voice_addition").extend(load("installation").Installation(draft), machines, addresses)
        return draft

    return add


def relays(folder):
    return yaml.safe_load((folder / "centre.yaml").read_text())["relayServers"]


def texts(folder):
    return {file.relative_to(folder): file.read_text() for file in folder.rglob("*") if file.is_file()}


def test_with_one_instance_asterisk_has_the_standard_ports(init, voice_of):
    folder = init("--machines one --voice")
    voice = voice_of(folder / "machines/n1")
    assert not {"machine", "proxy"} & set(voice) and "port" not in voice["sip"]
    assert [relay["url"] for relay in relays(folder)] == [
        "turn:one:3478?transport=udp",
        "turn:one:3478?transport=tcp",
        "turns:tandem.example.com:5349?transport=tcp",
    ]


def test_machines_behind_nat_get_their_public_addresses_and_one_secret(init, voice_of, load):
    folder = init(f"{FLOATING} --voice --voice-machines 192.0.2.4 --public-addresses {PUBLIC},v1=203.0.113.4")
    voices = [voice_of(machine) for machine in sorted(folder.glob("machines/*"))]
    assert [voice["sip"]["publicAddress"] for voice in voices] == [f"203.0.113.{number}" for number in range(1, 5)]
    proxy = {"address": "192.0.2.10", "publicAddress": "203.0.113.10"}
    proxy["modules"] = "/opt/tandem-asterisk/current/proxy-modules"
    assert [voice["proxy"] for voice in voices] == [proxy | {"runsHere": runs} for runs in (True, True, True, False)]
    assert voices[2]["machine"] == {"url": "https://three.example.com:8080"}
    secrets = {file.read_text().strip() for file in folder.glob("machines/*/voice/turn.secret")}
    assert secrets == {relay["sharedSecret"] for relay in relays(folder)} and len(secrets) == 1
    assert relays(folder)[0]["url"] == "turn:203.0.113.1:3478?transport=udp"
    relay = load("voice_files").rtpengine_configuration(load("machine").Machine(folder / "machines/n1"), "192.0.2.1")
    assert "interface = 192.0.2.1;192.0.2.1!203.0.113.1\n" in relay


def test_a_voice_machine_gets_only_the_files_of_the_applications_and_renews_with_the_others(init, add_voice):
    needed = "apps.yaml authority.pem database.crt jwks.json machine.conf secret.key tokens.key v1.key v1.pem"
    new = init(f"{THREE} --voice --voice-machines 192.0.2.4")
    for folder in (new, add_voice(init(THREE, folder="old"), "192.0.2.4")):
        before = texts(folder / "machines")
        assert sorted(file.name for file in folder.glob("machines/v1/*")) == needed.split()
        assert "max_connections: 250" in (folder / "patroni.yaml").read_text()
        subprocess.run([program("tandemctl"), "certs", "renew", folder], check=True, capture_output=True)
        changed = {str(name) for name, text in texts(folder / "machines").items() if text != before[name]}
        assert {"v1/v1.pem", "n1/voice/sip.pem"} <= changed
        verify = ["openssl", "verify", "-verify_ip", "192.0.2.4", "-trusted", "authority.pem", "v1.pem"]
        subprocess.run(verify, cwd=folder / "machines/v1", check=True)


@pytest.mark.parametrize("database", ["", "--database-url-file database"])
def test_voice_that_is_added_later_is_that_of_a_new_installation(init, add_voice, voice_of, tmp_path, database):
    (tmp_path / "database").write_text("postgresql://db.example.com/tandem")
    new = init(f"{FLOATING} {database} --voice --voice-machines four --public-addresses {PUBLIC},v1=203.0.113.4")
    old = init(f"{FLOATING} {database}", folder="old")
    with (old / "machines/n1/apps.yaml").open("a") as settings:
        settings.write("# Ours\nlog: {level: debug}\n")

    added = add_voice(add_voice(old, addresses=PUBLIC), "four", "v1=203.0.113.4")

    for name in ("n1", "n2", "n3", "v1"):
        one, other = (folder / "machines" / name for folder in (added, new))
        assert voice_of(one) == voice_of(other)
        lines = [
            {line for line in (each / "machine.conf").read_text().split("\n") if line[-1:] != "="}
            for each in (one, other)
        ]
        assert {line.partition("=")[0] for line in lines[0] ^ lines[1]} == {"installation"}
        listeners = [yaml.safe_load((each / "apps.yaml").read_text())["listen"] for each in (one, other)]
        assert listeners[0] == listeners[1]
    assert "proxy_pass https://tandem_apps" in (added / "machines/n2/nginx.conf").read_text()
    assert "# Ours\nlog: {level: debug}\n" in (added / "machines/v1/apps.yaml").read_text()
    assert [relay["url"] for relay in relays(added)] == [relay["url"] for relay in relays(new)]
    assert {relay["sharedSecret"] + "\n" for relay in relays(added)} == {
        file.read_text() for file in added.glob("machines/*/voice/turn.secret")
    }
    assert texts(add_voice(added, "four")) == texts(added)


@pytest.mark.parametrize(
    ("options", "cause"),
    [
        (f"{THREE} --voice-machines four", "need --voice"),
        ("--machines one --voice --voice-machines four", "needs three machines"),
        (f"{THREE} --voice --voice-machines ,", "must list 1 to 97"),
        (f"{THREE} --voice --voice-machines 192.0.2.2", "listed twice"),
        (f"{THREE} --voice --voice-machines n1=four", "named n1"),
        (f"{THREE} --voice --voice-machines four/east", "no zones"),
        (f"{FLOATING} --voice --voice-machines 192.0.2.10", "must be unused"),
        (f"{THREE} --voice --voice-machines 2001:db8::4", "all use IPv4"),
        (f"{THREE} --voice --url https://example.com:5061", "port 5061"),
        (f"{THREE} --voice --public-addresses 203.0.113.1", "MACHINE=IP-ADDRESS"),
        (f"{THREE} --voice --public-addresses n1=example.com", "MACHINE=IP-ADDRESS"),
        (f"{THREE} --voice --public-addresses n1=2001:db8::1", "both addresses"),
        (f"{THREE} --voice --public-addresses n1=203.0.113.1,192.0.2.1=203.0.113.2", "listed twice"),
        (f"{THREE} --voice --public-addresses n1=203.0.113.1,n2=203.0.113.1", "of its own"),
        (f"{THREE} --voice --public-addresses {PUBLIC}", "names no machine"),
        (f"{FLOATING} --voice --public-addresses n1=203.0.113.1,n2=203.0.113.2", "three.example.com, 192.0.2.10"),
    ],
)
def test_a_mistake_is_named_and_nothing_is_written(init, tmp_path, options, cause):
    assert cause in init(options, status=2)
    assert list(tmp_path.iterdir()) == []


@pytest.mark.parametrize(
    ("file", "old", "new", "cause"),
    [
        ("apps.yaml", "/var/lib/tandem/voice", "/srv/voice", "with the directory"),
        ("apps.yaml", "sip: {", "sip: {authority: /etc/tandem/carrier.pem, ", "/etc/tandem-voice/carrier.pem"),
        ("apps.yaml", "sip: {", "sip: {authority: /etc/tandem-voice/missing.pem, ", "machines/n1/voice"),
        ("apps.yaml", "  sip: {", "  lastMediaPort: 20000\n  sip: {", "overlap"),
        ("machine.conf", "\nname=", "\nrtpengine_ports=20000-60000\nname=", "FIRST-LAST"),
        ("voice/turn.secret", "\n", "\nallow-loopback-peers\n", "letters and digits"),
        ("voice/sip.key", "PRIVATE", "PUBLIC", "usable pair"),
    ],
)
def test_a_setting_with_which_the_units_cannot_work_is_refused(init, load, file, old, new, cause):
    folder = init("--machines one --voice") / "machines/n1"
    (folder / file).write_text((folder / file).read_text().replace(old, new))
    with pytest.raises(load("system").Failure, match=cause):
        load("voice_files").check_settings(load("machine").Machine(folder))


def test_a_machine_s_new_address_reaches_the_other_machines_and_the_relay_servers(init, load):
    folder = init(f"{THREE} --voice --voice-machines 192.0.2.4")
    draft = load("installation").Installation(folder)
    for name, host in (("n2", "192.0.2.22"), ("v1", "192.0.2.44")):
        load("replacement")._move(draft, draft.machine(name), host)
    hosts = ("192.0.2.1", "192.0.2.22", "three.example.com", "192.0.2.44")
    urls = [f"https://{host}:8080" for host in hosts]
    assert [machine["voice"].split() for machine in draft.machines] == [urls] * 4
    assert [machine.applications().section("voice")["machine"]["url"] for machine in draft.machines] == urls
    assert draft.machine("v1").applications().section("listen")["host"] == "192.0.2.44"
    assert relays(folder)[2]["url"] == "turn:192.0.2.22:3478?transport=udp"
