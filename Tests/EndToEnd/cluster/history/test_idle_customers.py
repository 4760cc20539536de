"""Customers, identifiers and threads on the disks of real nodes."""

from support.api import refused
from support.nodes import Nodes
from support.waiting import until, until_equal

SECRET = "zq7idle41"
ADDRESS = f"{SECRET}@example.org"


def holders(api, address, **headers):
    found = api.call("GET", "/customers", params={"email": address}, headers=headers)
    return [customer["id"] for customer in found["items"]]


def files_with_secret(nodes):
    files = [path for name in nodes.names for path in (nodes.directory / name).rglob("*") if path.is_file()]
    return [path for path in files if SECRET.encode() in path.read_bytes()]


def test_customers_on_disk_survive_damage_and_are_merged_restored_and_erased(tmp_path):
    # Enough to complete an archive part.
    attributes = {f"a{number}": SECRET * 50 for number in range(80)}
    with Nodes(3, shards=2, evictAfterSeconds=0, snapshotKiB=4) as nodes:
        api = nodes.apis["n1"]
        zoe = api.post("/customers", {"name": SECRET, "emails": [ADDRESS], "attributes": attributes})["id"]
        twin, bob = (api.post("/customers", {"emails": [f"{name}@example.org"]})["id"] for name in ("twin", "bob"))
        path = f"/customers/{zoe}"
        nodes.wait_until_idle(6)
        until_equal(lambda: len(list(nodes.directory.rglob("*-0003*.arc"))), 3)
        nodes.kill(*nodes.names)
        assert files_with_secret(nodes)
        for file in list(nodes.directory.rglob("*-0003*.arc"))[1:]:
            file.write_bytes(b"damaged")
        nodes.start(*nodes.names)
        until_equal(lambda: api.request("GET", path).json().get("attributes"), attributes)

        api.post(f"{path}/merge", {"customer": twin})
        until_equal(lambda: sorted(api.get(path)["emails"]), ["twin@example.org", ADDRESS])
        nodes.wait_until_idle(6)
        assert {item["kind"]: item.get("count") for item in api.get("/storage")["items"]}["customers"] == 3
        nodes.backup("create", tmp_path)

        operation = f"/cluster/operations/{api.delete(path)['id']}"
        until(lambda: api.get(operation)["state"] == "awaitingBackup", "the purge", 90)
        refused(api.request("GET", f"/customers/{twin}"), 404)
        assert holders(api, "bob@example.org") == [bob]
        nodes.wait_until_idle(2)
        nodes.kill(*nodes.names)
        assert files_with_secret(nodes) == []

    with Nodes(1, shards=2, evictAfterSeconds=0) as nodes:
        nodes.backup("restore", tmp_path, "--yes")
        nodes.wait_until_idle(6)
        assert holders(nodes.apis["n1"], ADDRESS) == [zoe]
        assert nodes.apis["n1"].get(path)["attributes"] == attributes


def test_a_returning_customer_is_recognized_and_continues_the_thread():
    with Nodes(1, shards=2, test_clock=True) as nodes:
        api = nodes.apis["n1"]
        api.put("/queues/mail", {"name": "Mail"})
        mail = {"mediaType": "email", "queue": "mail", "threadKey": "order", "customer": {"email": ADDRESS}}
        zoe = api.post("/customers", {"emails": [ADDRESS], "externalIds": ["k1"]})["id"]
        first = api.post("/conversations", mail)["id"]
        api.post(f"/conversations/{first}/end")

        def is_evicted():
            nodes.advance(60)
            return "\ntandem_history_idle_entities 4\n" in api.http.get("/metrics").text

        until(is_evicted, "the eviction")
        assert api.post("/conversations", mail)["id"] == first

        # The external id has precedence, although only the address is in memory.
        bob = api.post("/customers", {"emails": ["bob@example.org"]})["id"]
        until_equal(lambda: holders(api, "bob@example.org"), [bob])
        contact = {"externalId": "k1", "email": "bob@example.org"}
        api.put("/worktypes/claim", {"name": "Claim", "defaults": {"queue": "mail"}})
        assert api.post("/workitems", {"name": "Refund", "worktype": "claim", "customer": contact})["customerId"] == zoe

        changed = api.request("PATCH", f"/customers/{bob}", {"emails": [ADDRESS]})
        assert set(holders(api, ADDRESS, **{"Tandem-Position": changed.headers["Tandem-Position"]})) == {zoe, bob}


def test_keys_at_rest_survive_snapshots_and_are_erased():
    with Nodes(1, shards=1, evictAfterSeconds=0) as nodes:
        api = nodes.apis["n1"]
        paths = [f"/customers/{api.post('/customers', {'name': name})['id']}" for name in ("Ann", "Bob", "Cat")]
        for path in paths:
            api.post(f"{path}/journey", {"type": "visit", "attributes": {"page": path}})
        # A purge leaves only a snapshot, from which the keys are restored at rest.
        for path in paths[:2]:
            operation = f"/cluster/operations/{api.delete(path)['id']}"
            until_equal(lambda operation=operation: api.get(operation)["state"], "done", 90)
            nodes.kill("n1")
            nodes.start("n1")
        assert [event["attributes"] for event in api.get(f"{paths[2]}/journey")["items"]] == [{"page": paths[2]}]
