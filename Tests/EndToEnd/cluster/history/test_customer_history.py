"""A page of a customer's history reads only its own conversations, in memory or on disk."""

import re

import pytest

from support.nodes import Nodes
from support.waiting import until_equal


def decisions(api):
    return sum(
        int(count) for count in re.findall(r"^tandem_decisions_total\S* (\d+)", api.http.get("/metrics").text, re.M)
    )


@pytest.mark.parametrize("is_evicted", [False, True])
def test_a_page_has_the_open_and_then_the_newest_conversations_and_reads_no_others(is_evicted):
    with Nodes(1, shards=4, test_clock=True, evictAfterSeconds=0 if is_evicted else 3600) as nodes:
        api = nodes.apis["n1"]
        api.put("/queues/mail", {"name": "Mail"})
        api.post("/customers", {"name": "Maya", "emails": ["maya@example.com"]})
        ids = []
        for _ in range(61):
            body = {"mediaType": "email", "queue": "mail", "customer": {"email": "maya@example.com"}}
            ids.insert(0, api.post("/conversations", body)["id"])
            nodes.advance(1)
        current, waiting, ended = ids[0], ids[31:], ids[1:31]
        for id in ended:
            api.post(f"/conversations/{id}/end")
        nodes.wait_until_evicted(len(ended) if is_evicted else 0)
        path = f"/conversations/{current}/history"
        until_equal(lambda: api.get(path)["total"], 60)

        first = api.get(path, limit=40)
        second = api.get(path, limit=40, cursor=first["nextCursor"])
        assert [each["conversation"]["id"] for each in first["items"] + second["items"]] == waiting + ended
        assert not second.get("nextCursor") and second["isComplete"]

        def cost():
            before = decisions(api)
            assert len(api.get(path, limit=2)["items"]) == 2
            return decisions(api) - before

        # Timers add to some of the counts.
        assert min(cost() for _ in range(5)) < 20
