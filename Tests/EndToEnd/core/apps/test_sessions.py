"""Signing in, and everything that ends a session."""

import re

import pytest

from support.api import Api, pointers, refused
from support.instance import Instance
from support.postgres import Postgres
from support.sockets import EventSocket
from support.users import COOKIE, PASSWORD


@pytest.fixture
def ann(centre):
    return centre.agent("Ann Lee")


def try_sign_in(api, username, password, **options):
    return api.request("POST", "/session", {"username": username, "password": password}, **options)


def with_cookie(url, cookie, origin=None):
    api = Api(url, origin=origin)
    api.http.cookies.set(COOKIE, cookie)
    return api


def test_another_site_cannot_act_with_the_cookie(centre, ann):
    presence = (f"/agents/{ann.id}/presence", {"presence": "away", "onQueue": False})
    before = ann.api.get(f"/agents/{ann.id}")["presence"]
    without_origin = with_cookie(centre.url, ann.cookie)
    del without_origin.http.headers["Origin"]
    other_site = with_cookie(centre.url, ann.cookie, centre.origin)

    for api in (other_site, with_cookie(centre.url, ann.cookie, "null"), without_origin):
        refused(api.request("PUT", *presence), 403, "origin-not-allowed")
    refused(other_site.request("DELETE", "/session"), 403, "origin-not-allowed")
    refused(try_sign_in(other_site, ann.username, PASSWORD), 403, "origin-not-allowed")
    assert "Access-Control-Allow-Origin" not in other_site.request("GET", "/session").headers
    with EventSocket(other_site, "/session/events") as socket:
        assert (socket.close_code(), socket.frames) == (4403, [])
    assert ann.api.get(f"/agents/{ann.id}")["presence"] == before


def test_a_forged_cookie_is_refused(centre, ann):
    administrator = centre.user("Ada King", ["admin"]).cookie.split(".")[0]
    widget_token = centre.visitor(centre.deployment(centre.queue())).token

    for cookie in (f"{administrator}.{ann.cookie.split('.')[1]}", administrator, widget_token):
        refused(with_cookie(centre.url, cookie).request("GET", "/session"), 401)
        with EventSocket(with_cookie(centre.url, cookie), "/session/events") as socket:
            assert socket.close_code() == 4401


@pytest.mark.parametrize("change", ["disabled", "deleted"])
def test_a_user_who_is_disabled_or_deleted_loses_session_and_socket(centre, ann, change):
    socket = centre.connect(ann)

    if change == "disabled":
        centre.user("Ann Lee", ["agent"], disabled=True, password=None)
    else:
        centre.admin.delete(f"/users/{ann.id}")

    refused(ann.api.request("GET", f"/agents/{ann.id}"), 401)
    refused(try_sign_in(Api(centre.url), ann.username, PASSWORD), 401)
    assert socket.close_code() == 4401


def test_the_set_up_link_works_once_and_the_last_administrator_stays(stack):
    with Postgres() as postgres, Instance(stack, database={"url": postgres.url}) as apps:
        [token] = re.findall(rf"Create the administrator at {apps.url}/setup#(\S+)", apps.log.read_text())
        ada = Api(apps.url)
        account = {"token": token, "username": "ada", "name": "Ada King", "password": PASSWORD}
        assert ada.get("/setup") == {"required": True}
        refused(ada.request("POST", "/setup", account | {"token": token[:-4]}), 403)
        assert pointers(ada.request("POST", "/setup", account | {"password": "short"})) == ["/password"]

        assert ada.post("/setup", account)["roles"] == ["admin"]

        assert ada.get("/setup") == {"required": False}
        refused(Api(apps.url).request("POST", "/setup", account | {"username": "eve"}), 409)
        assert [user["username"] for user in ada.get("/users")["items"]] == ["ada"]
        user = {"username": "ada", "name": "Ada King", "roles": ["admin"]}
        refused(ada.request("DELETE", "/users/ada"), 409)
        refused(ada.request("PUT", "/users/ada", user | {"disabled": True}), 409)
        refused(ada.request("PUT", "/users/ada", user | {"roles": ["agent"]}), 409)
