"""Imports through nginx, with the site that `tandemctl init` writes."""

import pytest

from support.api import Api, refused
from support.nginx import nginx, site_on_loopback
from support.sheets import imported, outcomes


@pytest.fixture
def proxy(stack, tmp_path):
    site, url = site_on_loopback(tmp_path, stack.port)
    with nginx(tmp_path, site, url):
        yield url


def test_only_imports_take_large_files_and_the_applications_judge_them(stack, proxy, outbound):
    admin = Api(proxy, stack.token("admin"))
    path = f"/contact-lists/{outbound.contact_list(types={'phone': 'phone'}, country='DE')}/imports"
    file = "phone,note\n" + "".join(f"+49151{20_000_000 + n},{'x' * 2_000}\n" for n in range(26_000))
    assert len(file) > 48 << 20

    assert outcomes(imported(admin, path, file)) == {"created": 26_000}

    refused(Api(proxy).request("POST", "/contact-file-previews", content=file), 401)
    for smaller in ("/customer-imports", "/bot-example-previews", "/table-conversions"):
        refused(admin.request("POST", smaller, content=file), 413)
    other = admin.request("POST", "/customers", content=file)
    assert (other.status_code, other.headers["Content-Type"]) == (413, "text/html")
