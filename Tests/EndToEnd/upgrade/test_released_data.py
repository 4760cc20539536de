"""The data directories and the backup of release d226b56 in today's nodes, and those of a release to come."""

import json
import zlib

import pytest

from support.api import refused
from support.released import ANSWERS, ReleaseNodes, differences
from support.waiting import until, until_equal

FORMAT, FLOOR = 26, 4
CHANGING = {"asOf"}
BACKLOG = sorted(answer["id"] for answer in ANSWERS.values() if answer.get("queue") == "backlog")
RESTORE = ["backup", "restore", "--keys", "backup-keys.jsonl", "--yes"]


@pytest.fixture(scope="module")
def new_node():
    with ReleaseNodes(stored=False) as nodes:
        yield nodes


def changed_answers(nodes):
    admin = nodes.api(division="main")
    return [line for path, old in ANSWERS.items() for line in differences(old, admin.get(path), CHANGING, path)]


def changed_by_restore(nodes):
    """A backup has no audit. A restore queues waiting work again, at the age of its conversation."""

    def is_requeue(event):
        return event["time"] > ANSWERS["/audit"]["asOf"] and event["type"] in ("acdEndEvent", "acdStartEvent")

    admin = nodes.api(division="main")
    lines = []
    for path in sorted(ANSWERS.keys() - {"/audit"}):
        answer = admin.get(path)
        if path.endswith("/journey"):
            answer["items"] = [event for event in answer["items"] if not is_requeue(event)]
        if answer.get("state") == "waiting":
            lines += differences(answer["createdAt"], answer.get("waitingSince"), set(), f"{path}/waitingSince")
        lines += differences(ANSWERS[path], answer, CHANGING | {"waitingSince"}, path)
    return lines


def assert_backlog_is_offered(nodes):
    admin = nodes.api()
    agents = {f"new-{number}": nodes.api("agent", f"new-{number}") for number in range(len(BACKLOG))}
    offered = {}

    def accept_offers():
        for name, agent in agents.items():
            for offer in agent.get(f"/agents/{name}/offers")["items"]:
                if agent.request("POST", f"/offers/{offer['offerId']}/accept").is_success:
                    offered[offer["offerId"]] = offer["conversation"]
        return sorted(offered.values())

    for name, agent in agents.items():
        admin.put(f"/agents/{name}", {"name": name, "division": "main"})
        admin.put(f"/queues/backlog/members/{name}", {})
        agent.put(f"/agents/{name}/presence", {"presence": "available", "onQueue": True})
    assert len(BACKLOG) == 6
    until_equal(accept_offers, BACKLOG)


def backup_header(nodes):
    nodes.control("backup", "create", "new.jsonl", "--keys", "new-keys.jsonl", "--unencrypted")
    return json.loads((nodes.directory / "new.jsonl").read_text().splitlines()[0])


def relabel_backup(nodes, number):
    """Copies the release's backup with another format in its header, and returns the name of the copy."""
    header, rest = (nodes.directory / "backup.jsonl").read_text().split("\n", 1)
    header = json.dumps(json.loads(header) | {"version": 2, "format": number})
    (nodes.directory / "relabelled.jsonl").write_text(f"{header}\n{rest}")
    return "relabelled.jsonl"


def restore_record(nodes, number):
    record = json.loads((nodes.directory / "backup.jsonl").read_text().splitlines()[1]) | {"format": number}
    headers = {"Content-Type": "application/x-ndjson"}
    return nodes.api().call("POST", "/cluster/backups", content=json.dumps(record), headers=headers)


def assert_customers_stay_in_their_division(nodes):
    own, other = nodes.api("supervisor", division="main"), nodes.api("supervisor", division="other")
    journeys = [path for path in ANSWERS if path.endswith("/journey")]
    for path in journeys:
        assert differences(ANSWERS[path], own.get(path), CHANGING, path) == []
    # The last customer has never had a conversation, and so belongs to all divisions.
    for paths in (journeys, [path.removesuffix("/journey") for path in journeys]):
        until_equal(lambda paths=paths: [other.request("GET", path).status_code for path in paths], [404] * 4 + [200])


def assert_new_content_needs_the_floor(admin):
    messages = f"/conversations/{BACKLOG[0]}/messages"
    for path, body in [
        ("/conversations", {"mediaType": "email", "queue": "backlog", "lease": {"seconds": 60}}),
        ("/conversations", {"mediaType": "voice", "queue": "backlog", "direction": "outbound", "automated": True}),
        (messages, {"from": "system", "text": "Tents", "cards": [{"title": "Ridgeway"}]}),
        (f"{messages}/1/delivery", {"state": "read"}),
        ("/customers", {"divisions": ["main"]}),
    ]:
        refused(admin.request("POST", path, body), 422, "version-floor-too-low")
    for path, body in [
        ("/rules-schemas/new", {"name": "New", "attributes": [{"name": "tier", "type": "string"}]}),
        ("/service-lines/new", {"name": "New", "queue": "backlog", "table": "new"}),
        ("/worktypes/new", {"name": "New"}),
        ("/workbins/new", {"name": "New"}),
    ]:
        refused(admin.request("PUT", path, body), 422, "version-floor-too-low")
    for path in "/workitems?sort=priority", "/workitems/summary":
        refused(admin.request("GET", path), 422, "version-floor-too-low")


def assert_work_items_are_listed(nodes):
    admin = nodes.api(division="main")
    items = {answer["id"]: answer for path, answer in ANSWERS.items() if path.startswith("/workitems/")}
    query = {"includeTerminated": "true"}
    first = admin.get("/workitems", limit=1, **query)
    rest = admin.get("/workitems", cursor=first["nextCursor"], **query)
    assert [item["id"] for item in first["items"] + rest["items"]] == sorted(items)
    queued = sorted(name for name, item in items.items() if item["routingState"] == "queued")
    assert [item["id"] for item in admin.get("/workitems", routingState="queued")["items"]] == queued
    assert nodes.api("supervisor", division="other").get("/workitems", **query)["items"] == []


def crc32c(data):
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ (0x82F63B78 if crc & 1 else 0)
    return crc ^ 0xFFFFFFFF


def test_the_directories_keep_their_answers_through_the_raise_of_the_floor_and_a_kill():
    with ReleaseNodes(stored=True) as nodes:
        admin = nodes.api()
        until_equal(lambda: changed_answers(nodes), [])
        until(lambda: admin.get("/cluster/version-floor")["highestPossible"] == FLOOR, "all nodes to announce")
        assert f"tandemctl version-floor raise {FLOOR}" in nodes.control("doctor", status=None)
        assert f"needs format {FORMAT}" in nodes.control(*RESTORE, relabel_backup(nodes, FORMAT), status=1)
        assert f"version-floor raise {FLOOR}" in restore_record(nodes, FORMAT)["detail"]
        assert "every node must support" in nodes.control("version-floor", "raise", str(FLOOR + 1), "--yes", status=1)
        assert backup_header(nodes).items() >= {"version": 1, "format": 23}.items()
        assert nodes.formats() == {23}
        assert_customers_stay_in_their_division(nodes)
        assert_new_content_needs_the_floor(admin)
        assert_work_items_are_listed(nodes)

        nodes.control("version-floor", "raise", str(FLOOR), "--yes")
        assert f"Version floor: {FLOOR} (format {FORMAT})" in nodes.control("version-floor")
        until_equal(nodes.formats, {FORMAT})
        assert changed_answers(nodes) == []
        assert_work_items_are_listed(nodes)

        nodes.kill(*nodes.names)
        nodes.start(*nodes.names)
        until_equal(lambda: changed_answers(nodes), [])
        assert "cannot be lowered" in nodes.control("version-floor", "raise", "1", "--yes", status=1)
        assert backup_header(nodes)["format"] == FORMAT
        assert_backlog_is_offered(nodes)


def test_a_new_cluster_has_the_newest_format_when_it_is_ready(new_node):
    assert new_node.formats() == {FORMAT}
    assert new_node.api().get("/cluster/version-floor")["floor"] == FLOOR


def test_a_newer_backup_is_refused_by_name(new_node):
    before = new_node.api().get("/skills")["items"]
    assert "has format 99" in new_node.control(*RESTORE, relabel_backup(new_node, 99), status=1)
    assert restore_record(new_node, 99)["errors"][0]["pointer"] == "/format"
    assert new_node.api().get("/skills")["items"] == before


def test_a_newer_directory_is_refused_by_name_and_stays_untouched(new_node):
    def files():
        paths = [path for path in new_node.directory.glob("n1/**/*") if path.is_file()]
        return {path: (path.stat().st_mtime_ns, zlib.crc32(path.read_bytes())) for path in paths}

    new_node.kill("n1")
    identity = new_node.directory / "n1/identity"
    original = identity.read_bytes()
    newer = original[:8] + (99).to_bytes(4, "little") + original[12:-4]
    identity.write_bytes(newer + crc32c(newer).to_bytes(4, "little"))
    before = files()
    result = new_node.run(*new_node.launcher("tandem-node"), "--config", "n1.yaml")
    assert result.returncode == 1
    assert f"version 99 of the storage format, and this build reads nothing newer than {FORMAT}" in result.stderr
    assert files() == before
    identity.write_bytes(original)
    new_node.start("n1")


def test_the_backup_gives_its_answers_before_and_after_a_kill(new_node):
    new_node.control(*RESTORE, "backup.jsonl")
    until_equal(lambda: changed_by_restore(new_node), [])
    new_node.kill("n1")
    new_node.start("n1")
    until_equal(lambda: changed_by_restore(new_node), [])
    assert_backlog_is_offered(new_node)
