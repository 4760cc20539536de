"""Verifying, reloading and reporting certificates, and the TLS versions of HTTPS."""

import os
import signal
import ssl
import subprocess

import pytest

from support.api import Api
from support.certificates import Certificate, connect, served_serial
from support.instance import Instance
from support.operated_nodes import OperatedNodes, gauge
from support.token_provider import SigningKey, key_set
from support.waiting import until, until_equal

EXPIRED = (-9, -1)


def assert_reloads(api, port, pid, log, stem):
    """Replaces a server's HTTPS certificate with an expired one, then with a good one."""
    first = served_serial(port)
    with connect(port) as open_connection:
        Certificate(node="web", days=EXPIRED).write(stem)
        os.kill(pid, signal.SIGHUP)
        until(lambda: "has expired" in log() and "SIGHUP" in log(), "the reload to fail")
        until_equal(lambda: gauge(api, "tandem_credential_reload_failing"), 1)
        assert served_serial(port) == first

        renewed = Certificate(node="web", days=(-1, 45))
        renewed.write(stem)
        until_equal(lambda: served_serial(port), renewed.serial)
        assert gauge(api, "tandem_https_certificate_expiry_timestamp_seconds") == renewed.expiry.timestamp()
        assert gauge(api, "tandem_credential_reload_failing") == 0
        open_connection.sendall(b"GET /livez HTTP/1.1\r\nHost: test\r\n\r\n")
        assert open_connection.recv(1024).startswith(b"HTTP/1.1 200")


def assert_allows_tls12(port):
    with connect(port, tls12_ciphers="AESGCM") as connection:
        assert connection.version() == "TLSv1.2"
    with pytest.raises(ssl.SSLError):
        connect(port, tls12_ciphers="ECDHE-ECDSA-AES128-SHA256")


def test_a_node_reloads_its_https_certificate_and_can_allow_tls12(node):
    node.configure(http=Certificate(node="web").write(node.directory / "web") | {"minimumTLS": 1.2})
    node.start("n1")
    assert_reloads(node.api, node.port, node.pid("n1"), node.log, node.directory / "web")
    assert_allows_tls12(node.port)


def test_the_applications_reload_their_certificate_and_keys(stack):
    apps = Instance(stack)
    apps.settings["listen"] |= Certificate(node="web").write(apps.directory / "web") | {"minimumTLS": 1.2}
    apps.url = f"https://127.0.0.1:{apps.port}"
    keys = apps.directory / "jwks.json"
    keys.symlink_to(apps.settings["keys"]["jwks"])
    apps.settings["keys"]["jwks"] = str(keys)
    with apps:
        admin = Api(apps.url, stack.token("admin"))
        assert_reloads(admin, apps.port, apps.process.pid, apps.log.read_text, apps.directory / "web")
        assert_allows_tls12(apps.port)

        keys.unlink()
        keys.write_text(key_set(SigningKey()))
        until_equal(lambda: admin.request("GET", "/users").status_code, 401)

    Certificate(node="web", days=EXPIRED).write(apps.directory / "web")
    check = subprocess.run([*apps.command(), "--check"], capture_output=True, text=True)
    assert check.returncode == 1 and "has expired" in check.stderr


def test_a_running_cluster_moves_to_an_intermediate_authority():
    with OperatedNodes(2) as nodes:
        nodes.start("n1", "n2")
        issuing = Certificate(Certificate(), days=(-1, 20.5))
        issuing.write(nodes.directory / "authority")
        renewed = {name: Certificate(issuing, name) for name in nodes.names}
        for name, certificate in renewed.items():
            certificate.write(nodes.directory / name)
        until_equal(lambda: served_serial(nodes.settings["listen"]["port"]), renewed["n1"].serial)

        nodes.kill("n2")
        nodes.start("n2")
        assert nodes.apis["n2"].put("/skills/linked", {"name": "Linked"})["id"] == "linked"
        assert gauge(nodes.api, "tandem_authority_expiry_timestamp_seconds") == issuing.expiry.timestamp()
        until(lambda: "n2: its authority's certificate ends in 20 days" in nodes.doctor(), "the finding about n2")


def test_doctor_reports_the_https_certificate_and_trusts_intermediate_or_system_authorities(node, monkeypatch):
    root = Certificate()
    issuing = Certificate(root)
    issuing.write(node.directory / "issuing")
    node.configure(http=Certificate(issuing, "web", days=(-1, 5.5)).write(node.directory / "web", issuing))
    node.start("n1")

    finding = "critical  n1: its HTTPS certificate ends in 5 days"
    assert finding in node.doctor("--authority", "issuing.pem")
    assert "not trusted" in node.doctor()
    monkeypatch.setenv("SSL_CERT_FILE", root.write(node.directory / "root")["certificate"])
    assert finding in node.doctor()

    with pytest.raises(ssl.SSLError):
        connect(node.port, tls12_ciphers="AESGCM")
    until(lambda: "below http.minimumTLS (1.3)" in node.log(), "the log to explain the refusal")


def test_check_verifies_dates_chain_and_name(node):
    def assert_refused(message):
        code, output = node.check()
        assert code == 2 and message in output, output

    root = Certificate()
    authority, expired = Certificate(root), Certificate(days=EXPIRED)
    authority.write(node.directory / "authority", expired)
    for certificate, message in [
        (Certificate(authority, "n1", EXPIRED), "'n1.pem' has expired"),
        (Certificate(authority, "n1", (1, 2)), "not valid yet"),
        (Certificate(expired, "n1"), "an authority of the certificate 'n1.pem' has expired"),
        (Certificate(root, "n1"), "not signed by its configured authority"),
        (Certificate(authority, "n2"), "not for node 'n1'"),
    ]:
        certificate.write(node.directory / "n1")
        assert_refused(message)

    Certificate(authority, "n1").write(node.directory / "n1")
    node.configure(http=Certificate(authority, "web").write(node.directory / "web"))
    assert node.check()[0] == 0
    Certificate(authority, "web", EXPIRED).write(node.directory / "web")
    assert_refused("web.pem' has expired")
    Certificate(authority, "web").write(node.directory / "web", Certificate())
    assert_refused("not signed")


def test_plain_http_beyond_loopback_must_be_allowed(node):
    node.configure(http={"host": "0.0.0.0"})
    assert "http.allowPlain" in node.check()[1]
    node.configure(http={"allowPlain": True})
    assert node.check()[0] == 0


def test_certificates_take_the_longest_cluster_name_and_a_wildcard(node):
    cluster = "c" * 63
    node.tandemctl("certs", "init", "--dir", "long", "--cluster", cluster)
    issue = ["certs", "issue", "--dir", "long", "--node", "n1", "--output", "json", "--host"]
    for host in ["*", "*.com", "a.*.example.com", "a*.example.com"]:
        assert "no host name" in node.run("tandemctl", *issue, host)[1]
    assert "DNS:*.tandem.default.svc" in node.tandemctl(*issue, "*.tandem.default.svc")
    node.configure(cluster=cluster, tls={name: f"long/{file}" for name, file in node.settings["tls"].items()})
    assert node.check()[0] == 0
