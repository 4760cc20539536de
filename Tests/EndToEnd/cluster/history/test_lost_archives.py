"""Files of journeys and of the feed that no replica has whole."""

import pytest

from support.events import bulky_conversation, has_feed_file, read_feed
from support.lost_archives import EVENTS, FIRST_FILE, damage, has_gap, journey_length, long_journey
from support.nodes import Nodes
from support.waiting import until, until_equal

FIRST_FEED_FILE = "??-0001000000000000.arc"


def delete(nodes, name, pattern):
    for file in list(archive(nodes, name).glob(pattern)):
        file.unlink()


def archive(nodes, name):
    return nodes.directory / name / "archive/00000000"


def logs(nodes):
    return "".join((nodes.directory / f"{name}.log").read_text() for name in nodes.names)


def pages(api, path):
    found = [api.get(path)]
    while cursor := found[-1].get("nextCursor"):
        found.append(api.get(path, cursor=cursor))
    return found


def named_gaps(api, path):
    return {name for page in pages(api, path) for name in page.get("unreadable", [])}


def fill_feed(nodes):
    api = nodes.apis["n1"]
    body = bulky_conversation(api)
    for _ in range(260):
        if has_feed_file(nodes):
            break
        api.post(f"/conversations/{api.post('/conversations', body)['id']}/abandon")
    until(lambda: has_feed_file(nodes), "a feed file")


def test_a_damaged_journey_file_loses_one_block_which_an_older_backup_restores(tmp_path):
    older, newer = tmp_path / "older", tmp_path / "newer"
    older.mkdir()
    newer.mkdir()
    with Nodes(1, shards=1) as nodes:
        api = nodes.apis["n1"]
        journey = long_journey(api)
        file = archive(nodes, "n1") / FIRST_FILE
        until(file.exists, "the file")
        nodes.backup("create", older)
        damage(file)

        until(lambda: has_gap(api, journey), "the replacement")
        left = journey_length(api, journey)
        assert EVENTS - 60 < left < EVENTS
        with pytest.raises(AssertionError, match=r"lacks .* journeys/shard-0/part-0/"):
            nodes.backup("create", tmp_path)
        [gap] = (tmp_path / "backup.jsonl.unreadable").read_text().split()
        until(lambda: gap in logs(nodes), "the log entry")
        assert gap in named_gaps(api, journey)
        report = api.get(journey.replace("/journey", "/report"))
        assert (report["isWhole"], report["unreadable"]) == (False, [gap])
        later = long_journey(api)
        assert (journey_length(api, later), named_gaps(api, later)) == (EVENTS, set())

    with Nodes(1, shards=2) as nodes:
        api = nodes.apis["n1"]
        nodes.backup("restore", tmp_path, "--yes")
        assert (journey_length(api, journey), named_gaps(api, journey)) == (left, {gap})
        assert api.get(journey.replace("/journey", "/report"))["isWhole"] is False
        assert named_gaps(api, f"/customers/{api.post('/customers', {'name': 'Bo'})['id']}/journey") == set()
        nodes.kill("n1")
        nodes.start("n1")
        until_equal(lambda: named_gaps(api, journey), {gap})
        nodes.backup("create", newer)

    with Nodes(1, shards=1) as nodes:
        api = nodes.apis["n1"]
        nodes.backup("restore", newer, "--yes")
        assert named_gaps(api, journey) == {gap}
        nodes.backup("restore", older, "--yes")
        assert journey_length(api, journey) == EVENTS


def test_a_transcript_names_the_messages_that_it_lacks_also_after_a_restore(tmp_path):
    with Nodes(1, shards=1) as nodes:
        api = nodes.apis["n1"]
        id = api.post("/conversations", bulky_conversation(api))["id"]
        path = f"/conversations/{id}/messages"
        for _ in range(120):
            api.post(path, {"from": "customer", "text": "x" * 3000})
        file = archive(nodes, "n1") / FIRST_FILE
        until(file.exists, "the file")
        assert named_gaps(api, path) == set()
        damage(file)

        def read_all(api):
            return api.request("GET", path, params={"limit": 200})

        until(lambda: read_all(api).status_code == 200 and "unreadable" in read_all(api).json(), "the gap")
        page = read_all(api).json()
        missing = sorted(set(range(1, 121)) - {message["number"] for message in page["items"]})
        assert page["unreadable"] == [f"conversations/{id}/messages/{missing[0]}-{missing[-1]}"]
        with pytest.raises(AssertionError, match="lacks"):
            nodes.backup("create", tmp_path)

    with Nodes(1, shards=1) as nodes:
        nodes.backup("restore", tmp_path, "--yes")
        assert read_all(nodes.apis["n1"]).json()["unreadable"] == page["unreadable"]


def test_only_a_consumer_before_a_lost_feed_file_is_refused():
    with Nodes(1, shards=1) as nodes:
        api = nodes.apis["n1"]
        start = api.get("/feed", after="now")["next"]
        fill_feed(nodes)
        end = read_feed(api, after=start)[1]
        delete(nodes, "n1", FIRST_FEED_FILE)

        until_equal(lambda: api.request("GET", "/feed", params={"after": start}).status_code, 410)
        id = api.post("/conversations", {"mediaType": "chat", "queue": "bulk"})["id"]
        for query in ({}, {"after": end}):
            assert f"conversation/{id}" in {event["subject"] for event in read_feed(api, **query)[0]}


def test_a_follower_catches_up_although_a_journey_file_and_a_feed_file_are_lost():
    with Nodes(3, shards=1, snapshotKiB=4) as nodes:
        api = nodes.apis["n1"]
        nodes.kill("n3")
        until_equal(lambda: api.request("GET", "/customer-records").status_code, 200)
        first = long_journey(api)
        fill_feed(nodes)
        # These writes cause later snapshots, and restarted nodes cannot send the log before those.
        later = [long_journey(api) for _ in range(4)]
        nodes.kill("n1", "n2")
        for name in ("n1", "n2"):
            for file in (FIRST_FILE, FIRST_FEED_FILE):
                delete(nodes, name, file)

        nodes.start("n1", "n2", "n3")
        until(lambda: "gap journeys/shard-0/part-0/" in logs(nodes), "the report of the journey file")
        until(lambda: "a feed file of shard 0" in logs(nodes), "the report of the feed file")
        until_equal(lambda: api.request("GET", "/customer-records").status_code, 200)
        # Only a replica that has the snapshot can complete this part.
        later += [long_journey(api) for _ in range(3)]
        until((archive(nodes, "n3") / "00-0000000000000008.arc").exists, "the follower's next part")

        until(lambda: has_gap(api, first), "the rest of the journey")
        assert [journey_length(api, path) for path in later] == [EVENTS] * len(later)
