"""The event feed and the event stream of a real node, across a kill and the passing of days."""

from concurrent.futures import ThreadPoolExecutor

from support.api import refused
from support.events import bulky_conversation, has_feed_file, read_feed, resume_stream, routing_events, stream_id
from support.nodes import Nodes
from support.waiting import until

CONVERSATIONS = 260


def test_events_survive_a_kill_until_their_retention_ends():
    # Frequent snapshots leave the restarted node without the events in its memory.
    with Nodes(1, shards=4, test_clock=True, snapshotKiB=4, feedDays=2) as nodes:
        api = nodes.apis["n1"]
        body = bulky_conversation(api)
        start, last_id = api.get("/feed", after="now")["next"], stream_id(api)

        def visit(_):
            api.post(f"/conversations/{api.post('/conversations', body)['id']}/abandon")

        def all_events():
            events = routing_events(read_feed(api, after=start)[0])
            last = sum(event["type"].endswith(("conversation.ended.v1", "queue.closed.v1")) for event in events)
            return events if last == 2 * CONVERSATIONS else None

        def advance(hours):
            api.post("/cluster/test-clock", {"advanceSeconds": hours * 3600})

        with ThreadPoolExecutor(8) as pool:
            list(pool.map(visit, range(CONVERSATIONS)))
        events = until(all_events, "all conversations to end")
        until(lambda: has_feed_file(nodes), "a feed file")

        nodes.kill("n1")
        assert "feed" in nodes.tandemctl("log", "inspect", "n1", "--archives")
        nodes.tandemctl("log", "verify", "n1")
        nodes.start("n1")

        advance(23)
        assert routing_events(resume_stream(api, last_id, len(events))) == events
        subject = events[0]["subject"]
        own = [event for event in events if event["subject"] == subject]
        url = f"/api/v1/events?topics={subject.replace('/', ':')}"
        assert resume_stream(api, last_id, len(own), url) == own

        advance(2)
        assert resume_stream(api, last_id, len(own), url) is None
        assert resume_stream(api, last_id, len(events)) is None
        retained, end = read_feed(api, after=start)
        assert routing_events(retained) == events

        advance(25)
        until(lambda: not has_feed_file(nodes), "the feed's files to be deleted")
        response = api.request("GET", "/feed", params={"after": start, "limit": 1000})
        assert "too old" in refused(response, 410)["detail"]
        assert routing_events(read_feed(api, after=end)[0]) == []
        assert routing_events(read_feed(api)[0]) == []
