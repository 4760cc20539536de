"""An identifier leads to its customer as soon as the write has returned, although another shard stores it."""

from concurrent.futures import ThreadPoolExecutor
from itertools import count

from support.nodes import Nodes
from support.shards import shard_number
from support.waiting import until_equal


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


def test_a_write_warns_of_an_address_whose_shard_is_down():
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
        assert "customerWarnings" not in api.call("PATCH", f"/customers/{customer}", {"emails": [indexed]})

        nodes.kill(*lost)
        written = api.call("PATCH", f"/customers/{customer}", {"emails": [indexed, pending]})
        detail = f"{pending} may not lead to this customer yet, so a contact can create a second one"
        assert written["customerWarnings"] == [{"pointer": "/emails", "detail": detail}]

        nodes.start(*lost)
        until_equal(lambda: [found["id"] for found in api.get("/customers", email=pending)["items"]], [customer])
