"""An outage of PostgreSQL brings back nothing that was withdrawn before it, however shortly."""

import contextlib

import pytest

from support.accounts import ApiClient, grant_by_groups, long_divisions
from support.api import Api, refused
from support.centre import Centre
from support.visitor import message
from support.waiting import until

pytestmark = pytest.mark.moves_clock


def embedded(centre, user, name):
    desktop = centre.create("embedded-desktops", name, allowedParents=["https://crm.example"])
    return user.api.post("/session/embed-token", {"desktop": desktop})["token"]


@contextlib.contextmanager
def unreadable(postgres, table):
    postgres.execute(f"ALTER TABLE {table} RENAME TO hidden_{table}")
    try:
        yield
    finally:
        postgres.execute(f"ALTER TABLE hidden_{table} RENAME TO {table}")


def test_the_last_of_many_changes_applies(centre, postgres):
    chat = centre.chat()
    for number in range(60):
        centre.deployment(chat.queue, "Shop of Ann Lee", title=f"Shop {number}")
    assert centre.deployment(chat.queue, "Shop of Ann Lee", allowedOrigins=["https://new.example"]) == chat.deployment

    with postgres.stopped():
        refused(chat.visitor.api.request("POST", "/widget/messages", message("No")), 403, "origin-not-allowed")


def test_a_change_that_could_not_be_read_back_suspends_only_its_subject(centre, postgres):
    sue, bob = centre.user("Sue", ["supervisor"]), centre.user("Bob", ["supervisor"])
    crm, shop = (ApiClient(centre, name, roles=["integration"]).api() for name in ("CRM", "Shop"))
    for api in (sue.api, bob.api, crm, shop):
        api.get("/queues")

    with unreadable(postgres, "sessions"), unreadable(postgres, "client_secrets"):
        centre.user("Sue", ["agent"], password=None)
        centre.create("oauth-clients", "CRM", roles=["integration"], disabled=True)
        with postgres.stopped():
            statuses = [api.request("GET", "/queues").status_code for api in (sue.api, bob.api, crm, shop)]

    assert statuses == [503, 200, 503, 200]
    assert sue.api.get("/session")["roles"] == ["agent"]


def test_an_outage_revives_no_role_secret_or_desktop(centre, postgres):
    lead = centre.user("Lea", [centre.create("roles", "Lead", clusterRoles=["supervisor"])]).api
    client, ann = ApiClient(centre, roles=["integration"]), centre.agent("Ann")
    program = client.api()
    removed, kept = (Api(centre.url, embedded(centre, ann, name)) for name in ("Old", "New"))
    for api in (lead, program, removed):
        api.get("/session")
    centre.create("roles", "Lead", clusterRoles=["reporting"])
    centre.admin.delete(client.secret_path)
    centre.admin.delete(f"/embedded-desktops/{centre.id('Old')}")

    with postgres.stopped():
        assert lead.get("/session")["clusterRoles"] == ["reporting"]
        assert [api.request("GET", "/session").status_code for api in (program, removed, kept)] == [401, 401, 200]


def test_an_outage_revives_no_session_and_no_right(stack, centre, postgres):
    disabled, demoted = centre.user("Dan", ["supervisor"]).api, centre.user("Sue", ["supervisor"]).api
    centre.user("Dan", ["supervisor"], disabled=True)
    sue = {"username": centre.id("Sue"), "divisions": [centre.division]}
    centre.create("users", "Sue", roles=["agent"], **sue)
    client = ApiClient(centre, roles=["integration"])
    valid, revoked = client.api(), client.token()
    client.post("revoke", token=revoked).raise_for_status()

    with postgres.stopped():
        stack.advance(seconds=60)
        valid.get("/queues")
        refused(Api(centre.url, revoked).request("GET", "/queues"), 401)
        refused(disabled.request("GET", "/session"), 401)
        assert demoted.get("/session")["roles"] == ["agent"]


def test_an_instance_that_starts_in_the_outage_admits_only_agents_at_work(centre, postgres, start_instance):
    disabled, supervisor = centre.chat(name="Dan"), centre.user("Sue", ["supervisor"])
    working = centre.agent("Ann", centre.queue(), roles=["agent", "supervisor"])
    working.go_on_queue()
    supervisor.api.get("/session")
    centre.user("Dan", ["agent"], disabled=True)
    centre.wait_for_state(disabled.id, "waiting")
    token = ApiClient(centre, roles=["integration"]).token()

    with postgres.stopped():
        late = start_instance()

        def session(user):
            api = Api(late.url)
            api.http.cookies = user.api.http.cookies
            return api.request("GET", "/session")

        refused(session(disabled.agent), 503)
        refused(session(supervisor), 503)
        refused(Api(late.url, token).request("GET", "/queues"), 503)
        assert session(working).json()["roles"] == ["agent"]

    late.wait_until_ready()
    refused(session(disabled.agent), 401)
    assert set(session(working).json()["roles"]) == {"agent", "supervisor"}


def test_a_restart_in_the_outage_revives_no_session_of_an_agent_at_work(
    stack, site, postgres, start_instance, tmp_path
):
    restarted = start_instance()
    restarted.wait_until_ready()
    with Centre(stack, site.origin, restarted.url) as centre:
        ann = centre.agent("Ann", centre.queue())
        elsewhere = ann.sign_in()
        signed_out = dict(elsewhere.http.cookies)
        elsewhere.delete("/session")
        ann.go_on_queue()
    # The next process gets no signal of the sign-out, and knows it only from the database.
    restarted.kill()
    restarted.settings["health"] = {"stateDirectory": str(tmp_path)}
    restarted.launch()
    until((tmp_path / "sessions").exists, "the list of sessions")
    restarted.kill()

    with postgres.stopped():
        restarted.launch()
        restarted.wait_until_listening()
        api = Api(restarted.url)
        api.http.cookies = signed_out
        refused(api.request("GET", "/session"), 401)
        api.http.cookies = ann.api.http.cookies
        assert api.get("/session")["roles"] == ["agent"]


def test_a_restart_in_the_outage_forgets_no_recent_withdrawal(stack, site, postgres, start_instance, tmp_path):
    apps = start_instance(health={"stateDirectory": str(tmp_path)})
    apps.wait_until_ready()
    with Centre(stack, site.origin, apps.url) as centre:
        moved, chat = centre.chat(name="Bob"), centre.chat()
        desktop, signed_out = Api(apps.url, embedded(centre, chat.agent, "CRM")), chat.agent.sign_in()
        cookies = dict(signed_out.http.cookies)
        signed_out.delete("/session")
        signed_out.http.cookies = cookies
        centre.user("Bob", ["agent"], divisions=[], password=None)
        centre.deployment(moved.queue, "Shop of Bob", allowedOrigins=["https://new.example"])
        centre.admin.delete(f"/embedded-desktops/{centre.id('CRM')}")
        apps.kill()

        with postgres.stopped():
            apps.launch()
            apps.wait_until_listening()
            refused(signed_out.request("GET", "/session"), 401)
            refused(moved.agent.api.request("GET", "/session"), 503)
            refused(desktop.request("GET", "/session"), 503)
            refused(moved.visitor.api.request("POST", "/widget/messages", message("No")), 503)
            assert chat.agent.api.get("/session")["roles"] == ["agent"]
            chat.visitor.api.post("/widget/messages", message("Yes"))


def test_an_instance_that_starts_in_the_outage_admits_an_agent_with_many_divisions(centre, postgres, start_instance):
    agent, divisions = centre.agent("Ann", centre.queue()), long_divisions(99)
    grant_by_groups(centre, agent, divisions)
    agent.go_on_queue()

    with postgres.stopped():
        api = Api(start_instance().url)
        api.http.cookies = agent.api.http.cookies
        session = api.get("/session")

    assert (session["roles"], session["divisions"][:25]) == (["agent"], [centre.division, *divisions[:24]])
