"""The `api` section of both servers: origins, rate limits and traces."""

import json
import uuid

import pytest

from support.api import Api, count_until_limited, refused
from support.instance import Instance
from support.nodes import Nodes
from support.processes import ROOT
from support.tokens import sign_token
from support.waiting import until

BURST = 12


def policy(site):
    return {"allowedOrigins": [site.origin, "https://CRM.example.com:443/"], "requestsPerSecond": 1, "burst": BURST}


@pytest.fixture(scope="module")
def nodes(site):
    nodes = Nodes(1, shards=1)
    file = nodes.directory / "n1.yaml"
    file.write_text(json.dumps(json.loads(file.read_text()) | {"api": policy(site), "log": {"level": "debug"}}))
    with nodes:
        yield nodes


@pytest.fixture(scope="module")
def apps(stack, site):
    with Instance(stack, api=policy(site), log={"level": "debug"}) as apps:
        yield apps


def node_client(nodes, subject=None):
    return Api(nodes.apis["n1"].url, sign_token(nodes.directory, subject or uuid.uuid4().hex, ["admin"], ["*"]))


@pytest.fixture(params=["node", "apps"])
def new_client(request, nodes, apps, stack):
    if request.param == "node":
        return lambda: node_client(nodes)
    return lambda: Api(apps.url, stack.token("admin", subject=uuid.uuid4().hex))


def token_of(api):
    return api.http.headers["Authorization"].removeprefix("Bearer ")


def exhaust(api, path="/skills", status=200):
    return count_until_limited(lambda: api.request("GET", path), status, 200)


def test_only_listed_origins_pass_the_preflight(new_client):
    def preflight(origin):
        headers = {"Origin": origin, "Access-Control-Request-Method": "PUT"}
        return Api(new_client().url).request("OPTIONS", "/skills/x", headers=headers)

    allowed, other = preflight("https://crm.example.com"), preflight("https://crm.example.com.example.org")

    assert allowed.status_code == 204 and allowed.headers["Vary"] == "Origin"
    assert allowed.headers["Access-Control-Allow-Origin"] == "https://crm.example.com"
    assert "Access-Control-Allow-Credentials" not in allowed.headers
    refused(other, 403, "origin-not-allowed")
    assert "Access-Control-Allow-Origin" not in other.headers


def test_a_page_of_another_site_reads_headers_and_opens_an_event_source(new_client, browser, site, centre):
    api, queue = new_client(), centre.id("Sales")
    api.put(f"/queues/{queue}", {"name": "Sales", "mediaTypes": ["chat"], "division": centre.division})
    example = (ROOT / "docs/integrator/http.md").read_text().split("```js")[1].split("```")[0]
    script = """async ([api, token, queue]) => {
        EXAMPLE
        await new Promise((resolve, reject) => Object.assign(source, { onopen: resolve, onerror: reject }));
        const event = new Promise((resolve) => source.addEventListener("com.tandem.queue.waiting.v1", resolve));
        const { headers } = await fetch(`${api}/conversations`, {
            method: "POST",
            headers: { Authorization: `Bearer ${token}`, "Content-Type": "application/json" },
            body: JSON.stringify({ mediaType: "chat", queue }),
        });
        return [JSON.parse((await event).data).subject, headers.has("Tandem-Position")];
    }""".replace("EXAMPLE", example.replace("sales", queue))
    with browser.new_page() as page:
        page.goto(f"{site.origin}/without-a-policy")
        assert page.evaluate(script, [f"{api.url}/api/v1", token_of(api), queue]) == [f"queue/{queue}", True]


def test_each_client_has_its_own_rate_limit(new_client):
    busy = new_client()
    assert exhaust(busy) >= BURST
    stranger = Api(busy.url)
    assert exhaust(stranger, status=401) >= BURST
    assert [stranger.http.get("/livez").status_code for _ in range(3)] == [200] * 3
    stranger.use_token(token_of(new_client()))
    assert stranger.request("GET", "/skills").status_code == 200
    until(lambda: busy.request("GET", "/skills").is_success, "the limit to refill")


def test_the_applications_limit_their_own_routes(apps, stack):
    assert exhaust(Api(apps.url, stack.token("admin", subject="busy")), "/standard-responses") >= BURST


def test_a_node_does_not_limit_the_applications(nodes):
    service = node_client(nodes, "apps:web")
    assert {service.request("GET", "/skills").status_code for _ in range(3 * BURST)} == {200}


def test_a_limited_event_source_is_asked_to_retry_and_released_clients_get_the_status(new_client):
    api = new_client()

    def first_limited(**headers):
        # A request that passes the limit gets 404, so none of them opens a stream.
        options = {"params": {"topics": "queue:none"}, "headers": {"Accept": "text/event-stream", **headers}}
        responses = (api.request("GET", "/events", **options) for _ in range(200))
        return next(response for response in responses if response.status_code != 404)

    response = first_limited()
    assert (response.status_code, response.headers["Content-Type"]) == (200, "text/event-stream")
    assert response.text.startswith("retry: 1000\n")
    refused(first_limited(**{"User-Agent": "tandem-client/1"}), 429)


def test_tandemctl_waits_for_the_limit_and_its_trace_is_logged(nodes):
    api = node_client(nodes)
    (nodes.directory / "token").write_text(token_of(api))
    exhaust(api)
    nodes.tandemctl("audit", "--server", api.url, "--token-file", "token", "--trace")
    lines = (nodes.directory / "n1.log").read_text().splitlines()
    assert any("traced request" in line and "/audit" in line for line in lines)


def test_a_sampled_trace_keeps_its_flags_and_is_logged_only_on_request(api, stack):
    quiet, logged = uuid.uuid4().hex, uuid.uuid4().hex
    for trace, state in [(quiet, "other=1"), (logged, "other=1, tandem=log")]:
        headers = {"traceparent": f"00-{trace}-00f067aa0ba902b7-03", "tracestate": state}
        assert api.request("GET", "/skills", headers=headers).headers["traceparent"].endswith("-03")
    log = stack.directory / "n1.log"
    until(lambda: logged in log.read_text(), "the trace line")
    assert quiet not in log.read_text()


def test_phone_numbers_and_mail_addresses_never_reach_a_log(new_client, nodes, apps, stack):
    trace = uuid.uuid4().hex
    headers = {"traceparent": f"00-{trace}-00f067aa0ba902b7-01", "tracestate": "tandem=log"}
    paths = "/customers?phone= /customers?email= /customers? /conversations?externalId= /customers/ /agents/ /users/ /"
    for value in ("%2B493077712345", "03077712345", "zelda@example.com", "zelda%40example.com"):
        for path in paths.split():
            assert new_client().request("GET", path + value, headers=headers).status_code in (200, 400, 404, 422)
    logs = [nodes.directory / "n1.log", stack.directory / "n1.log", apps.log]
    until(lambda: any(trace in log.read_text() for log in logs), "the trace lines")
    for log in logs:
        assert [line for line in log.read_text().splitlines() if "3077712345" in line or "zelda" in line] == []


def test_the_debug_log_does_not_show_the_database_url(apps):
    log = apps.log.read_text()
    assert "Starting service" in log
    assert apps.settings["database"]["url"] not in log
