"""A first start from nothing, and the shortcuts that other tests take in its place."""

import pytest

from support.api import Api, refused
from support.feed import postgres_client, sql
from support.fixtures import own_stack
from support.stack import Stack

stack = own_stack()


@pytest.mark.main_path
def test_a_start_from_nothing_equals_one_after_migrate_but_shares_no_key(stack):
    def schema(one):
        lines = postgres_client(one, "pg_dump", "--schema-only").splitlines()
        # Newer releases of pg_dump enclose the dump in commands with a random key.
        return [line for line in lines if not line.startswith("\\")]

    new = Stack()
    new.is_prepared = False
    with new:
        assert f"Create the administrator at {new.url}/setup#" in (new.directory / "dev.log").read_text()
        assert schema(new) == schema(stack)
        assert sql(stack, "SELECT id FROM database_rollbacks") == []
        for key in ("apps/secret.key", "certs/tokens.key"):
            assert (new.directory / key).read_bytes() != (stack.directory / key).read_bytes()


def test_only_the_test_password_is_hashed_cheaply(stack, centre):
    def cost(user):
        return sql(stack, f"SELECT split_part(password_hash, '$', 4) FROM users WHERE id = '{user.id}'")

    ann, bob = centre.user("Ann", ["supervisor"]), centre.user("Bob", ["supervisor"], password="any other password")

    assert (cost(ann), cost(bob)) == (["m=8,t=1,p=1"], ["m=19456,t=2,p=1"])
    assert ann.api.get("/session")["user"]["id"] == ann.id
    refused(Api(stack.url).request("POST", "/session", {"username": bob.username, "password": ann.password}), 401)
