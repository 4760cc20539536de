"""Archive files of idle customers that no replica has whole."""

import re

from support.api import refused
from support.nodes import Nodes
from support.waiting import until, until_equal

# A state with these completes an archive part, and fills a block of its file.
LARGE = {f"a{number}": "x" * 450 for number in range(80)}
PURGE_SECONDS = 120


def test_a_damaged_block_leaves_the_other_customers_of_its_file_readable():
    with Nodes(1, shards=1, evictAfterSeconds=0) as nodes:
        api = nodes.apis["n1"]
        ids = [api.post("/customers", {"name": "Zoe", "attributes": LARGE})["id"] for _ in range(8)]
        until_equal(lambda: [file.name[:2] for file in nodes.directory.rglob("*-0003*.arc")], ["01"])
        [file] = nodes.directory.rglob("*-0003*.arc")
        content = bytearray(file.read_bytes())
        content[100] ^= 1
        file.write_bytes(content)

        def count_readable():
            return [api.request("GET", f"/customers/{id}").json().get("attributes") for id in ids].count(LARGE)

        count_readable()
        until(lambda: not file.exists(), "the quarantine")
        assert count_readable() == 7


def test_only_the_erasures_that_need_an_unreadable_identifier_wait():
    with Nodes(1, shards=1, evictAfterSeconds=0) as nodes:
        api = nodes.apis["n1"]
        ann, cat = (api.post("/customers", {"emails": [f"{name}@example.org"]})["id"] for name in ("ann", "cat"))
        nodes.wait_until_idle(4)
        api.post("/customers", {"name": "Zoe", "attributes": LARGE})
        [file] = until(lambda: list(nodes.directory.rglob("*-0003*.arc")), "the file")
        # The two customers move to the next part, and their identifiers stay.
        for customer in (ann, cat):
            api.call("PATCH", f"/customers/{customer}", {"name": "Moved"})
        bob = api.post("/customers", {"emails": ["bob@example.org"]})["id"]
        content = file.read_bytes()
        file.unlink()
        until_equal(lambda: api.request("GET", "/customers?email=ann@example.org").status_code, 503)
        # Now only a held message connects Ann with her address.
        api.call("PATCH", f"/customers/{ann}", {"emails": []})

        erasures = [api.delete(f"/customers/{customer}")["id"] for customer in (cat, ann, bob)]

        def states():
            return [api.get(f"/cluster/operations/{erasure}")["state"] for erasure in erasures]

        until_equal(states, ["erasing", "erasing", "done"], PURGE_SECONDS)
        log = (nodes.directory / "n1.log").read_text()
        stuck = re.findall(r"(erasure-\d+) waits .* an identifier in the archive of shard 0\. Start", log)
        assert set(stuck) == set(erasures[:2]) and "@example.org" not in log

        copy = nodes.directory / "copy"
        copy.write_bytes(content)
        copy.rename(file)
        until_equal(states, ["done"] * 3, PURGE_SECONDS)
        refused(api.request("GET", f"/customers/{cat}"), 404)
        nodes.wait_until_idle(1)


def test_the_key_file_keeps_the_key_of_an_unreadable_conversation(tmp_path):
    with Nodes(1, shards=1, evictAfterSeconds=0) as nodes:
        api = nodes.apis["n1"]
        api.put("/queues/mail", {"name": "Mail"})
        mail = {"mediaType": "email", "queue": "mail", "attributes": dict(list(LARGE.items())[:10])}
        ids = [api.post("/conversations", mail)["id"] for _ in range(8)]
        for id in ids:
            api.post(f"/conversations/{id}/end")
        nodes.wait_until_evicted(8)
        nodes.backup("create", tmp_path)
        until(lambda: next(nodes.directory.rglob("*-0002*.arc"), None), "the file").unlink()
        until(lambda: any(api.request("GET", f"/conversations/{id}").status_code == 503 for id in ids), "a failure")

        cursor = api.get("/cluster/backups/keys")["nextCursor"]
        assert len(api.get("/cluster/backups/keys", cursor=cursor)["items"]) == len(ids)
