"""The logs of nginx, with the site that `tandemctl init` writes."""

import re

from support.api import Api
from support.nginx import nginx, site_on_loopback
from support.relay import Relay


def test_a_failed_request_is_logged_without_its_query(stack, tmp_path):
    with Relay(stack.port) as upstream:
        site, url = site_on_loopback(tmp_path, upstream.port)
        with nginx(tmp_path, site, url):
            upstream.cut()
            assert Api(url).request("GET", "/customers?email=private@example.com").status_code == 502

    logs = "".join(file.read_text() for file in tmp_path.glob("*.log"))
    assert "private@" not in logs
    assert re.search(rf'"GET /api/v1/customers" 502 .* "127.0.0.1:{upstream.port}" "502"', logs)
