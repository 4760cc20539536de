"""Restarts, metrics, static files and the selection of parts."""

import re
import stat

from support.api import Api, refused
from support.centre import Centre
from support.instance import Instance
from support.processes import WEB
from support.stack import Stack
from support.users import PASSWORD
from support.waiting import until_equal


def metrics(api):
    response = api.http.get("/metrics")
    assert response.headers["Content-Type"].startswith("text/plain; version=0.0.4"), response.text
    samples = [line.rpartition(" ") for line in response.text.splitlines() if not line.startswith("#")]
    return {name: float(value) for name, _, value in samples}


def test_a_restart_keeps_sessions_chats_notes_and_files(site):
    with Stack() as stack, Centre(stack, site.origin) as centre:
        chat = centre.chat("My card ends in 4242")
        file = chat.send_file("receipt.txt", b"paid")
        note = chat.add_note("Paid twice")
        chat.agent.api.put(f"{chat.path}/read-marks", {"number": 2})
        deployment = centre.admin.get(f"/web-deployments/{chat.deployment}")
        logs = "\n".join(log.read_text() for log in stack.directory.rglob("*.log"))

        stack.stop()
        stack.start()

        chat.reply("Back again")
        assert chat.visitor.texts() == ["My card ends in 4242", "", "Back again"]
        assert chat.visitor.status()["agentRead"] == 2
        assert chat.agent.api.get(f"{chat.path}/notes")["items"] == [note]
        assert chat.agent.api.request("GET", f"{chat.path}/files/{file}").content == b"paid"
        assert centre.admin.get(f"/web-deployments/{chat.deployment}") == deployment
        assert chat.agent.sign_in().get("/session")["user"]["id"] == chat.agent.id
        for secret in ("ends in 4242", "Paid twice", PASSWORD, chat.visitor.token, chat.agent.cookie):
            assert secret not in logs
        assert stat.S_IMODE((stack.directory / "apps/secret.key").stat().st_mode) == 0o600


def test_metrics_count_requests_and_sockets_and_hold_no_ids(stack, site):
    with Instance(stack) as apps, Centre(stack, site.origin, apps.url) as centre:
        visitor = centre.visitor(centre.deployment(centre.queue()))
        conversation = [visitor.say(text) for text in ("One", "Two")][-1]
        visitor.api.request("POST", "/widget/messages", {})
        visitor.connect()
        monitor = Api(apps.url, stack.token("reporting"))

        samples = metrics(monitor)

        route = 'route="POST /widget/messages"'
        assert samples[f'tandem_apps_http_requests_total{{{route},status="201"}}'] == 2
        assert samples[f'tandem_apps_http_requests_total{{{route},status="422"}}'] == 1
        assert samples[f'tandem_apps_http_request_seconds_bucket{{{route},le="+Inf"}}'] == 3
        assert samples["tandem_apps_database_up"] == samples["tandem_apps_cluster_up"] == 1
        assert samples["process_resident_memory_bytes"] > 0
        assert conversation not in str(samples) and centre.division not in str(samples)
        sockets = 'tandem_apps_websockets{path="/widget/events"}'
        assert samples[sockets] == 1
        visitor.disconnect()
        until_equal(lambda: metrics(monitor)[sockets], 0)
        refused(Api(apps.url).http.get("/metrics"), 401)
        refused(centre.agent("Ann Lee").api.http.get("/metrics"), 403)


def test_the_web_app_is_served_under_a_strict_policy(stack):
    browser = Api(stack.url).http

    page = browser.get("/desktop/any-view")

    assert page.text == (WEB / "index.html").read_text()
    policy = page.headers["Content-Security-Policy"]
    assert "default-src 'self'" in policy and "frame-ancestors 'none'" in policy and "unsafe" not in policy
    for asset in re.findall(r'"(/assets/[^"]+)"', page.text) + ["/widget.js"]:
        assert browser.get(asset).content == (WEB / asset[1:]).read_bytes()
    widget = browser.get("/widget.js")
    assert widget.headers["Content-Encoding"] == "gzip"
    assert browser.get("/widget.js", headers={"If-None-Match": widget.headers["ETag"]}).status_code == 304
    for path in ("/assets/missing.js", "/assets/%2e%2e/index.html", "/assets/..%2findex.html", "/demo", "/api/v2/x"):
        refused(browser.get(path), 404)


def test_an_instance_serves_only_its_parts(stack, centre):
    deployment = centre.deployment(centre.queue())
    with Instance(stack, parts=["desktop"]) as apps:
        administrator = Api(apps.url, stack.token("admin"), centre.origin)

        assert administrator.request("GET", "/standard-responses").status_code == 200
        refused(administrator.request("GET", f"/widget/deployments/{deployment}"), 404)


def test_behind_a_trusted_proxy_each_client_has_its_own_limit(stack, centre):
    proxy = Api(stack.url)
    with Instance(stack, trustedProxies=[proxy.address]) as apps:
        url = f"{apps.url}/api/v1/widget/deployments/{centre.deployment(centre.queue())}/sessions"

        def start_session(client):
            return proxy.http.post(url, json={}, headers={"Origin": centre.origin, "X-Forwarded-For": client})

        # The proxy appends the client's address; anything before it is the client's own claim.
        statuses = [start_session(f"198.51.100.{number}, 192.0.2.1").status_code for number in range(45)]

        assert statuses[:30] == [201] * 30 and 429 in statuses
        assert start_session("192.0.2.2").status_code == 201


def test_the_session_cookie_is_secure_if_a_trusted_proxy_has_provided_tls(stack, centre):
    proxy, login = Api(stack.url), {"username": centre.user("Sue", ["supervisor"]).username, "password": PASSWORD}
    with Instance(stack, trustedProxies=[proxy.address]) as apps:

        def is_secure(client, scheme):
            headers = {"Origin": f"{scheme}://127.0.0.1:{apps.port}", "X-Forwarded-Proto": scheme}
            response = client.http.post(f"{apps.url}/api/v1/session", json=login, headers=headers)
            return "Secure" in response.raise_for_status().headers.get_list("Set-Cookie")[0]

        stranger = Api(stack.url)
        assert [is_secure(proxy, "https"), is_secure(proxy, "http"), is_secure(stranger, "https")] == [
            True,
            False,
            False,
        ]
