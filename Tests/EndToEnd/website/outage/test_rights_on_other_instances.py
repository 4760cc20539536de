"""A withdrawal is acknowledged only after PostgreSQL has passed it on to the other instances."""

from support.api import refused

# It hides the built-in function, and refuses the signals about users and sessions while `blocked` has a row.
NOTIFY = """
CREATE TABLE blocked ();
ALTER FUNCTION pg_catalog.pg_notify RENAME TO real_notify;
CREATE FUNCTION public.pg_notify(channel text, payload text) RETURNS void LANGUAGE plpgsql AS $$ BEGIN
    IF payload LIKE '%"sessions"%' AND EXISTS (SELECT FROM blocked) THEN RAISE 'blocked'; END IF;
    PERFORM real_notify(channel, payload);
END $$
"""


def test_a_withdrawal_that_cannot_be_passed_on_is_not_acknowledged(postgres, request):
    # Before the instance starts, and prepares its statements.
    postgres.execute(NOTIFY)
    centre = request.getfixturevalue("centre")
    sue, dan = (centre.user(name, ["supervisor"]).api for name in ("Sue", "Dan"))
    disabled = {"name": "Dan", "username": centre.id("Dan"), "roles": ["supervisor"], "disabled": True}

    postgres.execute("INSERT INTO blocked DEFAULT VALUES")
    responses = [sue.request("DELETE", "/session"), centre.admin.request("PUT", f"/users/{centre.id('Dan')}", disabled)]
    postgres.execute("DELETE FROM blocked")

    for response in responses:
        assert "other instances may ignore it" in refused(response, 503)["detail"]
    refused(dan.request("GET", "/session"), 401)
