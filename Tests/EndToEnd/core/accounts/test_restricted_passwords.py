"""Sessions that began with a password, once an identity provider restricts passwords."""

import pytest

from support.api import Api
from support.fixtures import own_stack
from support.users import PASSWORD

stack = own_stack(test_clock=True)


@pytest.mark.parametrize(("passwords", "status"), [("all", 200), ("none", 401)])
def test_an_open_session_lasts_no_longer_than_one_at_the_provider(stack, centre, sso, passwords, status):
    browser = Api(stack.url)
    browser.post("/session", {"username": centre.user("Ann", ["agent"]).username, "password": PASSWORD})
    sso.configure(passwords=passwords, sessionHours=1)

    stack.advance(minutes=50)
    assert browser.request("GET", "/session").status_code == 200
    stack.advance(minutes=15)
    assert browser.request("GET", "/session").status_code == status
