"""Tandem against other projects' implementations: oidc-provider-mock and scim2-tester."""

import httpx2
from oidc_provider_mock import User, run_server_in_thread
from playwright.sync_api import expect
from scim2_client.engines.httpx2 import SyncSCIMClient
from scim2_tester import check_server

from support.browser import assert_accessible
from support.ports import reserve_port


def test_an_agent_signs_in_at_an_independent_provider(centre, people, sso, monkeypatch):
    monkeypatch.setenv("AUTHLIB_INSECURE_TRANSPORT", "1")
    port, person = reserve_port(), User(sub=sso.person["sub"], claims=sso.person)
    with run_server_in_thread(port, require_nonce=True, user_claims=[person]):
        # Another host name makes the provider another site, as it is in production.
        sso.configure(issuer=f"http://localhost:{port}", passwords="administrators")
        page = people.anonymous()
        # The provider's page links to a style sheet on the internet.
        page.context.route(lambda url: url.startswith("https:"), lambda route: route.abort())
        page.goto("/desktop")
        page.get_by_role("link", name="Sign in with Company").click()
        page.get_by_role("button", name="Deny").click()
        expect(page.get_by_role("alert").filter(has_text="cancelled")).to_be_visible()
        expect(page.get_by_label("Password")).to_have_count(0)
        assert_accessible(page)

        page.get_by_role("link", name="Sign in with Company").click()
        page.get_by_role("button", name=person.sub).click()

        expect(page.get_by_role("button", name="Account: Ann Lee")).to_be_visible()
        expect(page).to_have_url(f"{centre.url}/desktop")


def test_an_independent_scim_tester_finds_no_unintended_deviation(centre, directory):
    headers = {"Authorization": f"Bearer {directory.client.secret}"}
    with httpx2.Client(base_url=f"{centre.url}/api/v1/scim/v2", headers=headers, trust_env=False, timeout=60) as http:
        results = check_server(SyncSCIMClient(http), seed=1)

    faults = [
        f"{each.title}: {each.reason}" for each in results if each.status.name in ("ERROR", "CRITICAL", "DEVIATION")
    ]
    # Deliberate: removing `active` neither enables a disabled user nor hides that it is disabled.
    assert set(faults) <= {"check_remove_attribute: PATCH modify() did not remove attribute 'active'"}
    assert len(results) > 100
