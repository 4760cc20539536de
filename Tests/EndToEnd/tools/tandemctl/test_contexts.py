"""How tandemctl chooses its server and credentials, and how it retries."""

import json
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest

from support.tandemctl import Tandemctl

KINDS = ("kinds", "-o", "name")


def test_flags_override_variables_which_override_the_context(stack, tmp_path):
    ctl, node = Tandemctl(tmp_path), stack.node_urls["n1"]
    (tmp_path / "token").write_text(stack.token("admin") + "\r\n")
    ctl("context", "set", "apps", "--server", stack.url, "--token-file", "token")
    ctl("context", "set", "node", "--server", node, "--token-file", "token")

    assert ctl("context", "current") == "apps\n" and "roles" in ctl(*KINDS)
    assert "roles" not in ctl(*KINDS, TANDEM_CONTEXT="node")
    assert "roles" in ctl("--context", "apps", *KINDS, TANDEM_CONTEXT="node", TANDEM_SERVER=node, TANDEM_TOKEN="bad")
    assert "does not accept the token" in ctl(*KINDS, TANDEM_TOKEN="bad", status=1)
    assert "roles" in ctl(*KINDS, "--token-file", "token", TANDEM_TOKEN="bad")
    assert "no token file" in ctl(*KINDS, "--server", node, status=1), "the current context's token is not for it"

    ctl("config", "use-context", "node")
    ctl("context", "delete", "apps")
    assert "roles" not in ctl(*KINDS) and ctl("context", "list", "-o", "name") == "node\n"
    assert "has no context “apps”" in ctl("status", "--context", "apps", status=1)


def test_paths_in_the_context_file_are_relative_to_it(stack, tmp_path):
    ctl, file = Tandemctl(tmp_path), tmp_path / "site/contexts.yaml"
    file.parent.mkdir()
    (file.parent / "tokens.json").write_text(json.dumps({"admin": stack.token("admin")}))
    file.write_text(f"current: a\ncontexts:\n  a:\n    servers: [{stack.url}]\n    tokenFile: tokens.json\n")
    assert "queues" in ctl(*KINDS, TANDEM_CONFIG="site/contexts.yaml")

    file.write_text(file.read_text().replace("tokenFile", "tokens"))
    assert "contexts.yaml:5: /contexts/a/tokens: unknown field" in ctl(*KINDS, TANDEM_CONFIG=str(file), status=1)


def test_the_version_is_a_flag_and_a_command(tmp_path):
    ctl = Tandemctl(tmp_path)
    assert ctl("--version") == ctl("version") == f"tandemctl {json.loads(ctl('version', '-o', 'json'))['tandemctl']}\n"


@pytest.mark.parametrize(("lost", "status"), [(1, 0), (6, 4)])
def test_apply_repeats_a_batch_whose_response_was_lost_and_reports_that(ctl, stack, lost, status):
    failures = [504] * lost

    class Proxy(BaseHTTPRequestHandler):
        def do_GET(self):
            self.respond(200, stack.admin.get("/configuration/catalogue"))

        def do_POST(self):
            report = stack.admin.post(
                "/configuration/apply", json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            )
            self.respond(*((failures.pop(), {}) if failures else (200, report)))

        def respond(self, status, document):
            body = json.dumps(document).encode()
            self.send_response_only(status)
            for name, value in {"Content-Length": len(body), "Retry-After": 0, "Connection": "close"}.items():
                self.send_header(name, str(value))
            self.end_headers()
            self.wfile.write(body)

    with HTTPServer(("127.0.0.1", 0), Proxy) as proxy:
        threading.Thread(target=proxy.serve_forever, args=(0.05,), daemon=True).start()
        try:
            server = f"http://127.0.0.1:{proxy.server_port}"
            result = ctl.run("apply", "-f", "inputs/rename.yaml", "--server", server, status=status)
        finally:
            proxy.shutdown()

    assert "An interrupted attempt" in result.stderr and not failures
    assert ctl.get("agents", "anna")["name"] == "Anna Berg"
