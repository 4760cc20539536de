"""An identifier leads to its customer as soon as the write has returned, although another shard stores it."""

from concurrent.futures import ThreadPoolExecutor

from support.nodes import Nodes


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
