"""tandem-apps does not start with a bad configuration, and says what is wrong."""

import subprocess

import pytest

from support.instance import Instance
from support.processes import program
from support.waiting import TIMEOUT_SECONDS

VOICE = {"directory": "/var/lib/tandem/voice"}


def failure_of(command):
    result = subprocess.run(command, capture_output=True, text=True, timeout=TIMEOUT_SECONDS, check=False)
    assert result.returncode == 1, result
    return result.stderr


@pytest.mark.parametrize(
    ("settings", "reason"),
    [
        ({"lisen": {}}, "lisen"),
        ({"listen": {"port": 70_000}}, "listen.port"),
        ({"listen": {"port": "http"}}, "listen.port"),
        ({"listen": {"certificate": "server.pem"}}, "both certificate and key"),
        ({"publicUrl": "https://tandem.example/path"}, "publicUrl"),
        ({"cluster": {"nodes": []}}, "cluster.nodes"),
        ({"cluster": {"nodes": ["127.0.0.1"]}}, "cluster.nodes.0"),
        ({"database": {}}, "either directory or url"),
        ({"files": {}}, "either directory or s3"),
        ({"web": {"directory": "no-such-folder"}}, "web.directory"),
        ({"trustedProxies": ["proxy"]}, "trustedProxies.0"),
        ({"parts": ["chat"]}, "'chat' is unknown"),
        ({"log": {"level": "loud"}}, "log.level"),
        ({"voice": {}}, "voice.directory"),
        ({"voice": {"directory": "voice"}}, "voice.directory"),
        ({"voice": VOICE | {"modules": "/a;b"}}, "voice.modules"),
        ({"voice": VOICE | {"ariPort": 0}}, "voice.ariPort"),
        ({"voice": VOICE | {"sip": {"host": "localhost"}}}, "voice.sip.host"),
        ({"voice": VOICE | {"sip": {"certificate": "/sip.pem"}}}, "voice.sip"),
        ({"voice": VOICE | {"firstMediaPort": 30_000}}, "voice.lastMediaPort"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_a_bad_field_is_named(stack, settings, reason):
    assert reason in failure_of([*Instance(stack, **settings).command(), "--check"])


@pytest.mark.parametrize(
    ("content", "reason"),
    [
        (None, "cannot be read"),
        (b"", "empty"),
        (b"listen: {port: 1\n", "not valid YAML"),
        (b"listen:\n\tport: 1\n", "not valid YAML"),
        (b"- a list\n", "not valid"),
        (b"listen: \xff\n", "UTF-8"),
        (b"#" * 300_000, "larger than 256 KB"),
    ],
    ids=["missing", "empty", "unclosed", "tab", "list", "bytes", "large"],
)
def test_an_unreadable_file_is_named(tmp_path, content, reason):
    file = tmp_path / "apps.yaml"
    if content is not None:
        file.write_bytes(content)

    error = failure_of([program("tandem-apps"), "--config", file, "--check"])

    assert str(file) in error and reason in error


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_a_file_that_was_saved_on_windows_is_valid(stack, encoding):
    command = Instance(stack).command()
    file = command[2]
    file.write_text(f"# Tandem\r\n{file.read_text()}\r\n", encoding)

    assert "is valid" in subprocess.check_output([*command, "--check"], text=True)


@pytest.mark.parametrize("key", ["signing", "jwks", "secret"])
def test_an_unusable_key_file_is_named(stack, tmp_path, key):
    apps, file = Instance(stack), tmp_path / "key"
    file.write_text("no key")
    apps.settings["keys"][key] = str(file)

    assert str(file) in failure_of(apps.command())


def test_a_voice_folder_that_cannot_be_written_is_named(stack, tmp_path):
    (tmp_path / "file").touch()
    command = Instance(stack, voice={"directory": str(tmp_path / "file/voice")}).command()

    assert f"voice.directory ({tmp_path}/file/voice) cannot be written" in failure_of([*command, "--configure-voice"])


def test_a_port_that_is_in_use_is_named(stack):
    assert str(stack.port) in failure_of(Instance(stack, listen={"port": stack.port}).command())


def test_a_database_folder_that_is_in_use_is_refused_and_left_alone(stack):
    folder = str(stack.directory / "apps/postgres")

    assert folder in failure_of(Instance(stack, database={"directory": folder}).command())
    assert stack.admin.request("GET", "/users").status_code == 200
