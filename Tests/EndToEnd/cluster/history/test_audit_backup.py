"""A backup has the cluster's audit."""

import json

from support.nodes import Nodes


def audit(api, **query):
    entries, cursor = [], {}
    while True:
        page = api.get("/audit", limit=500, **query, **cursor)
        entries += page["items"]
        if "nextCursor" not in page:
            return entries
        cursor = {"cursor": page["nextCursor"]}


def fill_audit(nodes):
    """Returns the query of each trail. Their older entries are in files, and the newer ones in memory."""
    api = nodes.apis["n1"]
    kept, erased = (api.post("/customers", {"name": name})["id"] for name in ("Kept", "Erased"))
    for name in ("Sales", "Orders"):
        api.put("/queues/sales", {"name": name})
        api.post(f"/conversations/{api.post('/conversations', {'mediaType': 'chat', 'queue': 'sales'})['id']}/end")
        # One record of a backup has at most 500 entries.
        for number in range(300):
            api.call("PATCH", f"/customers/{kept}", {"name": f"{name} {number}"})
        nodes.advance(2 * 86_400 if name == "Sales" else 1)
    api.delete(f"/customers/{erased}")
    return [{}, {"customer": kept}, {"customer": erased}, {"changes": "configuration"}, {"changes": "cluster"}]


def test_a_restore_brings_back_each_entry_once_and_the_next_backup_has_it_too(tmp_path):
    with Nodes(1, shards=2, test_clock=True) as nodes:
        api, queries = nodes.apis["n1"], fill_audit(nodes)
        before = [audit(api, **query) for query in queries]
        assert all(before) and len(before[1]) == 600 and before[2][0]["what"] == "customer.erased"

        def earlier_entries():
            """A backup, a restore and a new cluster add changes of their own."""
            now = [audit(api, **query) for query in queries]
            return now[:3] + [[entry for entry in now[index] if entry in before[index]] for index in (3, 4)]

        nodes.backup("create", tmp_path)
        nodes.backup("restore", tmp_path, "--yes")
        assert earlier_entries() == before

    folder = tmp_path
    for generation in ("second", "third"):
        with Nodes(1, shards=4) as nodes:
            api = nodes.apis["n1"]
            for _ in range(2):
                nodes.backup("restore", folder, "--yes")
            assert earlier_entries() == before
            folder = tmp_path / generation
            folder.mkdir()
            nodes.backup("create", folder)


def test_a_restored_entry_expires_with_its_original_unless_a_hold_covers_it(tmp_path):
    day = 86_400
    with Nodes(1, shards=1, test_clock=True, journeyDays=10) as nodes:
        api = nodes.apis["n1"]
        free, held = (api.post("/customers", {"name": name})["id"] for name in ("Free", "Held"))
        api.call("PATCH", f"/customers/{free}", {"name": "Renamed"})
        api.put(f"/customers/{held}/legal-hold", {"reason": "Case 17"})
        api.put("/queues/sales", {"name": "Sales"})
        api.post(f"/conversations/{api.post('/conversations', {'mediaType': 'chat', 'queue': 'sales'})['id']}/end")
        queries = [{"customer": held}, {"customer": free}, {}, {"changes": "configuration"}]
        before = [audit(api, **query) for query in queries]
        assert all(before)
        nodes.backup("create", tmp_path)

    def remaining():
        return [
            [entry for entry in audit(api, **query) if entry in old] for query, old in zip(queries, before, strict=True)
        ]

    with Nodes(1, shards=1, test_clock=True, journeyDays=10) as nodes:
        api = nodes.apis["n1"]
        nodes.advance(8 * day)
        nodes.backup("restore", tmp_path, "--yes")
        assert remaining() == before

        nodes.advance(3 * day)
        assert remaining() == [before[0], [], [], []]
        later = tmp_path / "later"
        later.mkdir()
        nodes.backup("create", later)
        records = map(json.loads, (later / "backup.jsonl").read_text().splitlines())
        trails = {each["id"] for each in records if each.get("kind") == "audit"}
        assert trails & {held, free, "supervision"} == {held}


def test_a_record_that_is_no_part_of_its_trail_is_refused(tmp_path):
    with Nodes(1, shards=1) as nodes:
        api = nodes.apis["n1"]
        api.put("/queues/sales", {"name": "Sales"})
        nodes.backup("create", tmp_path)
        records = map(json.loads, (tmp_path / "backup.jsonl").read_text().splitlines())
        [record] = (each for each in records if (each.get("kind"), each.get("id")) == ("audit", "configuration"))

        for trail, reason in [("revocations", "no such audit trail"), ("supervision", "not what this version writes")]:
            line, headers = json.dumps(record | {"id": trail}), {"Content-Type": "application/x-ndjson"}
            result = api.http.post("/api/v1/cluster/backups", content=line, headers=headers).json()
            assert result["status"] == 422 and reason in result["errors"][0]["detail"]
        assert api.get("/audit")["items"] == []
