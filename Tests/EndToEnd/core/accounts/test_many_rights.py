"""Users whose groups give them more roles and divisions than a cookie holds."""

from playwright.sync_api import expect

from support.accounts import grant_by_groups, long_divisions
from support.api import Api
from support.feed import sql
from support.instance import Instance
from support.waiting import until_equal


def test_all_roles_and_divisions_from_claims_apply(centre, sso):
    roles = [centre.create("roles", f"Role {number}", permissions=["phone.record"]) for number in range(11)] + ["agent"]
    divisions = [*long_divisions(99), centre.division]
    mappings = [{"value": "agents", "roles": [role]} for role in [*roles, "supervisor"]]
    sso.configure(mappings=mappings + [{"value": "agents", "divisions": [division]} for division in divisions])
    queue = centre.queue()

    api = sso.sign_in()

    response = api.request("GET", "/session")
    session = response.json()
    assert (session["roles"], session["divisions"]) == ([*roles, "supervisor"], divisions)
    assert session.get("rightsWarning") is None
    assert "Set-Cookie" not in response.headers
    assert max(len(cookie.name) + len(cookie.value) for cookie in api.http.cookies.jar) < 4096
    assert api.get(f"/queues/{queue}")["division"] == centre.division
    desktop = centre.create("embedded-desktops", "CRM", allowedParents=["https://crm.example"])
    token = api.post("/session/embed-token", {"desktop": desktop})["token"]
    assert Api(centre.url, token).get("/session")["divisions"] == divisions


def test_the_user_and_administrators_see_which_divisions_exceed_the_limit(centre, people):
    user, divisions = centre.user("Sue", ["supervisor"]), long_divisions(100)

    grant_by_groups(centre, user, divisions)

    assert user.api.get("/session")["divisions"] == [centre.division, *divisions[:99]]
    warning = f"granted 101 divisions, but the limit is 100, so it has no access to {divisions[99]}."
    for viewer, path in [(user, "/"), (centre.user("Ada", ["admin"]), f"/admin/users/{user.id}")]:
        expect(people.signed_in(viewer, path).get_by_text(warning)).to_be_visible()


def test_a_start_completes_the_grants_that_an_earlier_release_cut_short(stack, centre):
    user, divisions = centre.user("Sue", ["supervisor"]), long_divisions(30)
    grant_by_groups(centre, user, divisions)
    sql(stack, f"UPDATE user_grants SET divisions = divisions[1:25] WHERE user_id = '{user.id}'")

    with Instance(stack):
        until_equal(lambda: centre.admin.get(f"/users/{user.id}")["grants"][0]["divisions"], divisions)
