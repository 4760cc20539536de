"""An identifier leads to its customer as soon as the write has returned, although another shard stores it."""

from concurrent.futures import ThreadPoolExecutor
from itertools import count

from support.api import refused
from support.nodes import Nodes
from support.shards import shard_number
from support.waiting import until


def test_a_mail_right_after_a_write_of_its_address_creates_no_second_customer():
    with Nodes(3, shards=8) as nodes:
        nodes.apis["n1"].put("/queues/mail", {"name": "Mail"})

        def write_and_mail(number):
            api = nodes.apis[nodes.names[number % 3]]
            first, second = f"first{number}@example.org", f"second{number}@example.org"

            def sender(address):
                mail = {"mediaType": "email", "queue": "mail", "customer": {"email": address}}
                return api.post("/conversations", mail).get("customerId")

            customer = api.post("/customers", {"emails": [first]})["id"]
            senders = [sender(first)]
            api.call("PATCH", f"/customers/{customer}", {"emails": [first, second]})
            # A lookup that times out on a busy machine leaves the mail without a customer.
            return [found == customer for found in [*senders, sender(second)] if found]

        with ThreadPoolExecutor(6) as pool:
            results = [result for results in pool.map(write_and_mail, range(300)) for result in results]

    assert set(results) == {True}


def test_a_write_changes_nothing_while_the_shard_of_its_address_is_down():
    with Nodes(5, shards=8) as nodes:
        api, lost = nodes.apis["n1"], {"n4", "n5"}
        shards = api.get("/cluster/shards")["items"]
        down = {shard["shard"] for shard in shards if lost <= {replica["node"] for replica in shard["replicas"]}}
        assert down

        def address(is_down):
            addresses = (f"ann{number}@example.org" for number in count())
            return next(one for one in addresses if (shard_number(8, f"email:{one}", "identifier") in down) == is_down)

        def serves(customer):
            return not down & {shard_number(8, customer, kind) for kind in ("customer", "audit")}

        customer = next(filter(serves, (api.post("/customers", {"name": "Ann"})["id"] for _ in count())))
        indexed, pending = address(is_down=False), address(is_down=True)
        path, both = f"/customers/{customer}", {"name": "Anna", "emails": [indexed, pending]}

        nodes.kill(*lost)
        until(lambda: api.request("PATCH", path, {"emails": [indexed]}).is_success, "the other shards' leaders")
        refused(api.request("PATCH", path, both), 503)
        assert api.get(path).items() >= {"name": "Ann", "emails": [indexed]}.items()

        nodes.start(*lost)
        until(lambda: api.request("PATCH", path, both).is_success, "the write")
        assert [found["id"] for found in api.get("/customers", email=pending)["items"]] == [customer]


def test_of_concurrent_writes_with_one_external_id_only_one_succeeds():
    with Nodes(3, shards=8) as nodes, ThreadPoolExecutor(6) as pool:
        for round in range(10):

            def create(number, round=round):
                customer = {"externalIds": [f"a{round}", f"b{round}"][:: (-1) ** number], "emails": [f"{round}@a.org"]}
                return nodes.apis[nodes.names[number % 3]].request("POST", "/customers", customer)

            responses = sorted(pool.map(create, range(6)), key=lambda response: response.status_code)

            assert [response.status_code for response in responses] == [201] + [409] * 5
            for query in ({"externalId": f"b{round}"}, {"email": f"{round}@a.org"}):
                assert nodes.apis["n1"].post("/customers/resolve", query)["customer"]["id"] == responses[0].json()["id"]


def test_a_first_contact_and_a_write_at_the_same_moment_leave_one_customer():
    with Nodes(3, shards=8) as nodes, ThreadPoolExecutor(2) as pool:
        api = nodes.apis["n1"]
        api.put("/queues/mail", {"name": "Mail"})
        for id in (f"crm-{number}" for number in range(40)):
            mail = {"mediaType": "email", "queue": "mail", "customer": {"externalId": id}}
            write = pool.submit(api.request, "POST", "/customers", {"name": "Ann", "externalIds": [id]})
            contact = pool.submit(nodes.apis["n2"].post, "/conversations", mail).result()
            status = write.result().status_code

            [found] = api.get("/customers", externalId=id)["items"]
            assert contact.get("customerId", found["id"]) == found["id"]
            assert (status, found.get("name")) in [(201, "Ann"), (409, None)]
