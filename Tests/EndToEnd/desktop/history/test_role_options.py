"""An administrator switches agents' optional permissions. The upgrade's side is in the folder `upgrade`."""

from playwright.sync_api import expect

from support.api import pointers, refused
from support.browser import assert_accessible
from support.fixtures import own_stack
from support.history import OPTIONAL

stack = own_stack()


def optional_of(user):
    return [each for each in user.api.get("/session")["permissions"] if each in OPTIONAL]


def test_a_new_installation_grants_them_and_a_change_applies_to_open_sessions(centre):
    chat, sam = centre.chat(), centre.agent("Sam Rivera")
    assert optional_of(sam) == OPTIONAL
    sam.api.get(f"{chat.path}/messages")

    centre.admin.put("/role-options/agent", {"permissions": ["customers.edit"]})

    assert optional_of(sam) == ["customers.edit"]
    refused(sam.api.request("GET", f"{chat.path}/messages"), 404)
    assert optional_of(centre.user("Sue", ["supervisor"])) == OPTIONAL
    [change] = centre.admin.get("/configuration-changes", kind="role-options")["items"]
    assert change["after"]["permissions"] == ["customers.edit"]
    centre.admin.delete("/role-options/agent")
    assert optional_of(sam) == OPTIONAL


def test_only_optional_permissions_can_be_switched(centre):
    wide = {"permissions": ["customers.edit", "users.manage"]}

    assert pointers(centre.admin.request("PUT", "/role-options/agent", wide)) == ["/permissions/1"]
    assert pointers(centre.admin.request("PUT", "/role-options/reporting", {"permissions": []})) == ["/id"]


def test_the_administration_has_a_switch_for_each(centre, people):
    sam = centre.agent("Sam Rivera")
    page = people.signed_in(centre.user("Root", ["admin"]), "/admin/agent-permissions")
    switch = page.get_by_role("switch", name="Read history")
    expect(switch).to_be_checked()
    assert_accessible(page)

    switch.click()

    expect(switch).not_to_be_checked()
    assert optional_of(sam) == OPTIONAL[1:]
    centre.admin.delete("/role-options/agent")
