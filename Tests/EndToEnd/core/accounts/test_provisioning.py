"""SCIM users and groups, and what happens when a user loses access."""

from support.accounts import USERS, ApiClient
from support.api import Api, refused
from support.waiting import until_equal

ENTERPRISE = "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User"


def op(verb, path=None, value=None):
    return {name: part for name, part in {"op": verb, "path": path, "value": value}.items() if part is not None}


def test_only_provisioning_clients_and_administrators_have_access(stack, centre, directory):
    other = ApiClient(centre, roles=["integration"])
    callers = [directory.client.api(), stack.admin, other.api(), Api(stack.url, other.secret), Api(stack.url)]
    assert [api.request("GET", "/scim/v2/Users").status_code for api in callers] == [200, 200, 403, 403, 401]
    for path in ("/users", "/queues"):
        refused(callers[0].request("GET", path), 403)
    admin = centre.user("Ada", ["admin"])
    directory.send("DELETE", f"{USERS}/{admin.id}", status=404)
    centre.admin.delete(directory.client.secret_path)
    directory.send("GET", USERS, status=401)


def test_a_directory_cannot_give_an_administrator_to_another_person(stack, centre, directory):
    invited, promoted = centre.email("invited"), centre.email("promoted")
    id = directory.user(promoted)
    for user, name in [(centre.id("invited"), invited), (id, promoted)]:
        stack.admin.put(f"/users/{user}", {"username": name, "name": "Ada", "roles": ["admin"]})

    for each in (directory.user(invited), id):
        assert "rename" in directory.send("PUT", f"{USERS}/{each}", {"userName": centre.email("other")}, 400)["detail"]


def test_a_local_administrator_is_adopted_and_keeps_role_and_password(stack, centre, directory):
    admin = centre.user("Ada", ["admin"])

    assert directory.user(admin.username.upper(), displayName="Ada Lovelace") == admin.id

    user = admin.api.get(f"/users/{admin.id}")
    assert (user["name"], user["roles"], user["hasPassword"]) == ("Ada Lovelace", ["admin"], True)


def test_requests_as_entra_id_sends_them(centre, directory):
    email = centre.email("ann")
    id = directory.user(
        email, externalId=centre.id("E"), active="True", name={"givenName": "Ann"}, roles=[], title=None
    )

    user = directory.patch(
        f"{USERS}/{id}",
        op("Add", 'emails[type eq "work"].value', email),
        op("Replace", value={"name.familyName": "Lee", f"{ENTERPRISE}:department": "Sales"}),
        op("Add", "manager", [{"value": "first"}]),
        op("Replace", f"{ENTERPRISE}:manager", "second"),
        op("Add", "urn:ietf:params:scim:schemas:extension:Custom:2.0:User:tag", "x"),
        op("Replace", "active", "False"),
    )

    assert user["emails"] == [{"type": "work", "value": email}] and user["active"] is False
    assert user[ENTERPRISE] == {"department": "Sales", "manager": {"value": "second"}} and ENTERPRISE in user["schemas"]
    assert centre.admin.get(f"/users/{id}").items() >= {"name": "Ann Lee", "disabled": True}.items()
    for filter in [
        f'userName eq "{email.upper()}"',
        f'externalId eq "{centre.id("E")}"',
        f'emails[type eq "work"].value eq "{email}"',
        f'id eq "{id}" and manager eq "second"',
    ]:
        assert directory.find(USERS, filter, aadOptscim062020="") == [id]
    stays = directory.user(centre.email("bob"))
    path = f"/Groups/{directory.group(centre.id('Agents'), id, stays)}"
    directory.patch(path, op("Remove", "members", [{"$ref": None, "value": id}]))
    assert [member["value"] for member in directory.send("GET", path)["members"]] == [stays]
    assert "members" not in directory.send("GET", path, excludedAttributes="members")


def test_requests_as_okta_sends_them(centre, directory):
    id = directory.user(centre.email("ann"), password="a generated password", groups=[], title="Lead")
    path, group = f"{USERS}/{id}", directory.group(centre.id("Old"))

    user = directory.send("PUT", path, directory.send("GET", path) | {"userName": centre.email("lee"), "title": None})
    directory.patch(f"/Groups/{group}", op("replace", value={"id": group, "displayName": centre.id("New")}))
    for _ in range(2):
        directory.patch(f"/Groups/{group}", op("add", "members", [{"value": id, "display": "Ann"}]))

    assert not {"title", "password"} & user.keys()
    assert centre.admin.get(f"/users/{id}").items() >= {"username": centre.email("lee"), "hasPassword": False}.items()
    assert [each["display"] for each in directory.send("GET", path)["groups"]] == [centre.id("New")]
    for _ in range(2):
        directory.patch(f"/Groups/{group}", op("remove", f'members[value eq "{id}"]'))
    user = directory.patch(path, op("replace", value={"active": False}))
    assert (user["groups"], user["active"]) == ([], False)
    audit = centre.admin.get("/configuration-changes", kind="scim-groups", id=group)["items"]
    assert [entry["user"] for entry in audit] == [f"client:{directory.client.id}"] * 4
    directory.send("DELETE", path, status=204)
    assert directory.user(centre.email("lee")) != id


def test_paging_and_projection(centre, directory):
    ids = [directory.user(centre.email(name), name={"givenName": name, "familyName": "Lee"}) for name in "edcba"]
    filter = f'userName co "{centre.division}"'

    assert directory.find(USERS, filter, startIndex=3, count=2) == ids[2:4]
    assert directory.find(USERS, filter, startIndex=-1, count=10**6) == ids
    assert directory.find(USERS, filter, startIndex=2**63 - 1) == []
    total = directory.send("GET", USERS, count=0)["totalResults"]
    assert [user["id"] for user in directory.send("GET", USERS, startIndex=total - 1)["Resources"]] == ids[3:]
    page = directory.send("POST", "/.search", {"filter": filter, "count": 1, "attributes": ["name.givenName"]})
    [user] = page["Resources"]
    assert (page["totalResults"], set(user), user["name"]) == (5, {"schemas", "id", "name"}, {"givenName": "e"})


def test_bad_requests_name_their_fault_and_change_nothing(centre, directory):
    path = f"{USERS}/{directory.user(centre.email('ann'))}"
    directory.user(centre.email("bob"))
    before = directory.send("GET", path)

    for operation, kind in [
        (op("move", "title", "x"), "invalidSyntax"),
        (op("remove"), "noTarget"),
        (op("replace", 'emails[value co "x"].type', "home"), "noTarget"),
        (op("add", "tittle", "x"), "invalidPath"),
        (op("replace", "id", "x"), "mutability"),
        (op("replace", "active", "maybe"), "invalidValue"),
        (op("replace", "title", "a\0"), "invalidValue"),
        (op("replace", "userName", "x" * 101), "invalidValue"),
        (op("remove", "userName"), "mutability"),
        (op("replace", "userName", centre.email("BOB")), "uniqueness"),
    ]:
        status = 409 if kind == "uniqueness" else 400
        error = directory.patch(path, op("add", "nickName", "Annie"), operation, status=status)
        assert (error["status"], error["scimType"]) == (str(status), kind), operation
    for filter in ["userName eq ann", "active gt true", "age pr", 'id eq "\\u0000"', "(" * 500 + "id pr" + ")" * 500]:
        assert directory.send("GET", USERS, status=400, filter=filter)["scimType"] == "invalidFilter"
    directory.send("POST", USERS, {"userName": centre.email("Ann")}, 409)
    directory.send("POST", "/Groups", {"displayName": centre.id("Team"), "members": [{"value": "unknown"}]}, 400)
    assert directory.send("GET", path) == before


def test_groups_give_roles_divisions_and_an_agent(centre, directory, sso):
    id = directory.user(centre.email("ann"), displayName="Ann Directory")
    agents = directory.group(centre.id("Agents").upper(), id)
    sso.configure(mappings=[], createUsers=False, linkBy="username")
    assert sso.failure(email_verified=None) == "noRole"

    centre.create("group-mappings", centre.id("Agents"), roles=["agent"], divisions=[centre.division])
    until_equal(lambda: centre.admin.request("GET", f"/agents/{id}").json().get("division"), centre.division)
    api = sso.sign_in()
    centre.create("group-mappings", "Leads", externalId=centre.id("42"), roles=["supervisor"], divisions=["north"])
    leads = directory.group(centre.id("Any"), id, externalId=centre.id("42"))

    session = api.get("/session")
    assert (set(session["roles"]), set(session["divisions"])) == ({"agent", "supervisor"}, {centre.division, "north"})
    assert session["user"]["name"] == "Ann Directory"
    directory.patch(f"/Groups/{agents}", op("replace", "displayName", centre.id("Former")))
    assert api.get("/session")["roles"] == ["supervisor"]
    directory.send("DELETE", f"/Groups/{leads}", status=204)
    assert api.get("/session")["roles"] == []
    directory.patch(f"{USERS}/{id}", op("replace", "active", False))
    assert sso.failure() == "disabled"


def test_deactivation_ends_session_and_stream_and_returns_the_work(centre, directory):
    queue = centre.queue()
    ann = centre.agent("Ann", queue)
    assert directory.user(ann.username) == ann.id
    socket = centre.connect(ann)
    ann.go_on_queue()
    centre.admin.post("/conversations", {"mediaType": "chat", "queue": queue})
    conversation = centre.accept(ann)

    directory.patch(f"{USERS}/{ann.id}", op("replace", "active", False))

    refused(ann.api.request("GET", "/session"), 401)
    assert socket.close_code() == 4401
    centre.wait_for_state(conversation, "waiting")
    directory.patch(f"{USERS}/{ann.id}", op("replace", "active", True))
    refused(ann.api.request("GET", "/session"), 401)
    api = ann.sign_in()
    until_equal(lambda: api.get(f"/agents/{ann.id}")["queues"], [queue])


def test_the_agent_of_a_user_who_loses_access_goes_offline(centre, directory):
    # An agent that an integration manages stays on queue without a connection.
    users = [centre.agent(name, centre.queue(), managedBy="phones") for name in ("Ann", "Bob", "Cy", "Di")]
    for user in users:
        centre.admin.put(f"/agents/{user.id}/presence", {"presence": "available", "onQueue": True})

    centre.admin.delete(f"/users/{users[0].id}")
    centre.user("Bob", ["agent"], disabled=True)
    centre.user("Cy", ["reporting"])
    directory.user(users[3].username, active=False)

    def states():
        agents = [centre.admin.get(f"/agents/{user.id}") for user in users]
        return [(agent["presence"], agent["onQueue"]) for agent in agents]

    until_equal(states, [("offline", False)] * 4)
