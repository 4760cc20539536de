"""A POST of the applications acts once for its Idempotency-Key."""

import gzip
import uuid
from concurrent.futures import ThreadPoolExecutor

from support.accounts import ApiClient
from support.api import Api, refused
from support.feed import pausing, postgres_client, refusing, sql
from support.fixtures import own_stack
from support.instance import Instance
from support.retention import count, run_job
from support.waiting import until_equal

stack = own_stack(test_clock=True)
UNAVAILABLE = "53200"


class NewSecret:
    """One request for a further secret of an API client."""

    def __init__(self, centre):
        self.admin = centre.admin
        self.client = ApiClient(centre, roles=["integration"])
        self.admin.delete(self.client.secret_path)
        self.key = uuid.uuid4().hex

    def send(self, body=None, api=None):
        headers = {"Idempotency-Key": self.key}
        return (api or self.admin).request("POST", f"{self.client.path}/secrets", body or {}, headers=headers)

    def count(self):
        return len(self.admin.get(f"{self.client.path}/secrets")["items"])


def test_a_repetition_gets_the_first_secret_from_any_instance_and_the_database_cannot_read_it(stack, centre):
    request = NewSecret(centre)
    first = request.send()

    with Instance(stack) as other:
        repeated = request.send(api=Api(other.url, stack.token("admin")))

    assert (first.status_code, repeated.status_code, repeated.json()) == (201, 201, first.json())
    assert request.count() == 1
    dump = postgres_client(stack, "pg_dump")
    assert first.json()["secret"] not in dump and request.key not in dump


def test_a_key_belongs_to_one_caller_and_one_body(stack, centre):
    request = NewSecret(centre)
    first = request.send().json()

    refused(request.send({"expiresAt": "2099-01-01T00:00:00Z"}), 422, "idempotency-key-reused")
    assert request.send(api=stack.api("admin", subject="other")).json()["secret"] != first["secret"]
    assert request.count() == 2

    request.key = "two words"
    assert "visible ASCII" in refused(request.send(), 400)["detail"]


def test_a_refused_request_leaves_its_key_free(centre):
    request = NewSecret(centre)

    refused(request.send({"unknown": 1}), 422, "invalid-fields")

    assert request.send().status_code == 201


def test_a_repetition_waits_for_the_first_request(stack, centre):
    request = NewSecret(centre)
    with ThreadPoolExecutor() as pool:
        with pausing(stack, "INSERT ON client_secrets") as wait_for_pause:
            responses = [pool.submit(request.send, api=stack.api("admin")) for _ in range(3)]
            wait_for_pause()
        secrets = {response.result().json()["secret"] for response in responses}

    assert (len(secrets), request.count()) == (1, 1)


def test_a_request_that_failed_midway_is_not_run_again(stack, centre):
    request = NewSecret(centre)
    with refusing(stack, "INSERT ON client_secrets", "true"):
        refused(request.send(), 500)

    assert "may have taken effect" in refused(request.send(), 409)["detail"]
    assert request.count() == 0


def test_a_repetition_does_not_run_while_its_key_cannot_be_looked_up(stack, centre):
    request = NewSecret(centre)
    first = request.send()

    with refusing(stack, "INSERT ON request_keys", "true", UNAVAILABLE):
        refused(request.send(), 503)

    assert (request.send().json(), request.count()) == (first.json(), 1)


def test_a_repetition_gets_a_response_that_had_to_wait_for_the_database(stack, centre):
    request = NewSecret(centre)
    with ThreadPoolExecutor() as pool:
        with refusing(stack, "UPDATE ON request_keys", "true", UNAVAILABLE):
            first = pool.submit(request.send, api=stack.api("admin"))
            until_equal(request.count, 1)

        assert (request.send().json(), request.count()) == (first.result().json(), 1)


def test_a_late_repetition_of_an_opt_in_does_not_undo_an_opt_out(centre):
    entry = {"channel": "email", "address": centre.email("kim")}
    headers = {"Idempotency-Key": uuid.uuid4().hex}

    def opt_in():
        return centre.admin.request("POST", "/consents", entry | {"state": "optedIn"}, headers=headers)

    with refusing(centre.stack, "INSERT ON consents", "true"):
        refused(opt_in(), 500)
    first = opt_in()
    centre.admin.post("/consents", entry | {"state": "optedOut"})

    assert (first.status_code, opt_in().status_code) == (204, 204)
    assert [one["state"] for one in centre.admin.get("/consents", q=entry["address"])["items"]] == ["optedOut"]


def test_a_repetition_may_be_compressed(centre):
    request = NewSecret(centre)
    first = request.send()

    headers = {"Idempotency-Key": request.key, "Content-Type": "application/json", "Content-Encoding": "gzip"}
    path = f"{request.client.path}/secrets"
    repeated = centre.admin.request("POST", path, content=gzip.compress(b"{}"), headers=headers)

    assert repeated.json() == first.json()


def test_every_post_of_a_user_declares_the_key(centre):
    operations = {
        path: item["post"] for path, item in centre.admin.get("/openapi.json")["paths"].items() if "post" in item
    }
    of_users = [path for path, operation in operations.items() if {"session": []} in operation.get("security", [])]

    assert len(of_users) > 200
    assert [path for path in of_users if "Idempotency-Key" not in str(operations[path]["parameters"])] == []


def test_a_key_and_its_response_are_deleted_after_a_day(stack, centre):
    request = NewSecret(centre)
    request.send()
    stored = f"request_keys WHERE time <= '{sql(stack, 'SELECT max(time) FROM request_keys')[0]}'"

    stack.advance(hours=25)
    run_job(stack)

    until_equal(lambda: count(stack, stored), 0)
    assert request.send(api=stack.api("admin")).status_code == 201
    assert request.count() == 2
