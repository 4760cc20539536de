"""Many sessions at once: a shift signs in, and each sign-out concerns only its own session."""

import re
from concurrent.futures import ThreadPoolExecutor

import pytest

from support.api import Api, refused
from support.statements import Statements
from support.users import COOKIE


@pytest.mark.main_path
def test_a_sign_out_costs_no_statement_for_the_other_sessions(stack, centre):
    leaving, *staying = [centre.user(f"Clerk {number}", ["supervisor"]) for number in range(12)]
    tab, *other_tabs = [centre.connect(user) for user in (leaving, *staying)]
    clients = [leaving.sign_in(), *(user.api for user in staying)]
    copy = Api(centre.url)
    copy.http.cookies.set(COOKIE, leaving.cookie)

    with Statements(stack) as statements:
        leaving.api.delete("/session")
        assert tab.close_code() == 4401
        refused(copy.request("GET", "/session"), 401)
        for client in clients:
            client.get("/session")

    about_sessions = [text for text in statements.matching() if re.search(r"(FROM|UPDATE) sessions\b", text)]
    assert statements.count("DELETE FROM sessions") == 1
    # The signal is the fifth. The check of all sessions, every 25 s, may be among these.
    assert len(about_sessions) <= 4, about_sessions
    assert all(other.watch() == [] for other in other_tabs)


def test_a_shift_signs_in_at_once_from_one_address(centre):
    password = "hashed at the full cost"
    users = [centre.user(f"Clerk {number}", ["supervisor"], password=password) for number in range(15)] * 10
    users[0].password = password
    office = users[0].api

    def sign_in(user):
        return office.request("POST", "/session", {"username": user.username, "password": password}).status_code

    with ThreadPoolExecutor(len(users)) as pool:
        assert list(pool.map(sign_in, users)) == [200] * len(users)
