"""Archive files of idle customers that no replica has whole."""

import re

import pytest

from support.api import refused
from support.nodes import Nodes
from support.waiting import until, until_equal

# A state with these completes an archive part, and fills a block of its file.
LARGE = {f"a{number}": "x" * 450 for number in range(80)}
PURGE_SECONDS = 120


def damage(file, at):
    content = bytearray(file.read_bytes())
    content[at] ^= 1
    file.write_bytes(content)


def fill_file(nodes, *names):
    """Returns eight customers in the order of their blocks, and their file on each of these nodes."""
    api = nodes.apis["n1"]
    ids = []
    for _ in range(8):
        ids.append(api.post("/customers", {"name": "Zoe", "attributes": LARGE})["id"])
        until(lambda: f"\ntandem_history_idle_entities {len(ids)}\n" in api.http.get("/metrics").text, "the eviction")

    def files():
        return [file for name in names for file in (nodes.directory / name).rglob("*-0003*.arc")]

    until_equal(lambda: [file.name[:2] for file in files()], ["01"] * len(names))
    return ids, files()


def readable(api, ids):
    return [id for id in ids if api.request("GET", f"/customers/{id}").json().get("attributes") == LARGE]


def test_a_damaged_block_leaves_the_other_customers_of_its_file_readable():
    with Nodes(1, shards=1, evictAfterSeconds=0) as nodes:
        api = nodes.apis["n1"]
        ids, [file] = fill_file(nodes, "n1")
        damage(file, 100)

        assert readable(api, ids) == ids[1:]
        until(lambda: not file.exists(), "the quarantine")
        assert readable(api, ids) == ids[1:]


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


def test_an_unreadable_conversation_keeps_its_key_and_is_named_in_the_list(tmp_path):
    with Nodes(1, shards=1, evictAfterSeconds=0) as nodes:
        api = nodes.apis["n1"]
        api.put("/queues/mail", {"name": "Mail"})
        mail = {"mediaType": "email", "queue": "mail", "attributes": dict(list(LARGE.items())[:10])}
        ids = [api.post("/conversations", mail)["id"] for _ in range(10)]
        for id in ids:
            api.post(f"/conversations/{id}/end")
        nodes.wait_until_evicted(10)
        nodes.backup("create", tmp_path)
        until(lambda: next(nodes.directory.rglob("*-0002*.arc"), None), "the file").unlink()
        until(lambda: any(api.request("GET", f"/conversations/{id}").status_code == 503 for id in ids), "a failure")

        cursor = api.get("/cluster/backups/keys")["nextCursor"]
        assert len(api.get("/cluster/backups/keys", cursor=cursor)["items"]) == len(ids)

        lost = sorted(id for id in ids if api.request("GET", f"/conversations/{id}").status_code == 503)
        pages = [api.get("/conversations", limit=1)]
        while "nextCursor" in pages[-1]:
            pages.append(api.get("/conversations", limit=1, cursor=pages[-1]["nextCursor"]))
        assert [id for page in pages for id in page.get("unreadable", [])] == lost
        assert [item["id"] for page in pages for item in page["items"]] == sorted(set(ids) - set(lost))
        assert 0 < len(lost) < len(ids)


def test_lists_and_backups_name_an_unreadable_customer_and_have_the_others(tmp_path):
    older = tmp_path / "older"
    older.mkdir()
    with Nodes(1, shards=1, evictAfterSeconds=0) as nodes:
        api = nodes.apis["n1"]
        ids, [file] = fill_file(nodes, "n1")
        nodes.backup("create", older)
        damage(file, 100)

        for page in (api.get("/customer-records"), api.get("/customer-matches", ids=",".join(ids))):
            assert {item["id"] for item in page["items"]} == set(ids[1:])
            assert page["unreadable"] == ids[:1]
        refused(api.request("GET", f"/customer-records?ids={ids[0]}"), 503)
        until(lambda: f"can read customer/{ids[0]}" in (nodes.directory / "n1.log").read_text(), "the log entry")

        response = api.request("GET", "/cluster/backups")
        while response.status_code == 200:
            response = api.request("GET", f"/cluster/backups?cursor={response.json()['nextCursor']}")
        refused(response, 503)
        with pytest.raises(AssertionError, match=f"lacks .* {ids[0]}"):
            nodes.backup("create", tmp_path)
        assert (tmp_path / "backup.jsonl.unreadable").read_text().split() == ids[:1]

    with Nodes(1, shards=1) as nodes:
        nodes.backup("restore", tmp_path, "--yes")
        assert readable(nodes.apis["n1"], ids) == ids[1:]
        (tmp_path / "keys.jsonl").replace(older / "keys.jsonl")
        nodes.backup("restore", older, "--yes")
        assert readable(nodes.apis["n1"], ids) == ids


def test_a_follower_catches_up_with_the_intact_blocks_of_all_replicas():
    with Nodes(3, shards=1, evictAfterSeconds=0, snapshotKiB=4) as nodes:
        api = nodes.apis["n1"]
        nodes.kill("n3")
        until_equal(lambda: api.request("GET", "/customer-records").status_code, 200)
        ids, files = fill_file(nodes, "n1", "n2")
        # Restarted nodes cannot send the log before their snapshots.
        nodes.kill("n1", "n2")
        whole = files[0].read_bytes()
        for file, own in zip(files, (5, 11), strict=True):
            damage(file, 100)
            damage(file, len(whole) * own // 16)

        nodes.start("n1", "n2", "n3")
        nodes.wait_until_idle(8)
        for file in list(nodes.directory.rglob("*.damaged")):
            file.unlink()
        until_equal(lambda: readable(api, ids), ids[1:])
        refused(api.request("GET", f"/customers/{ids[0]}"), 503)

        (nodes.directory / "n3/archive/00000000" / f"{files[0].name}.damaged").write_bytes(whole)
        until_equal(lambda: readable(api, ids), ids)
