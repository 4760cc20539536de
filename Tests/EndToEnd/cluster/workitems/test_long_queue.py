"""A queue that is too long for one piece of a snapshot, with more timers than one slice."""

import json

from support.nodes import Nodes
from support.waiting import until_equal

ITEMS = 2_500


def test_a_long_queue_keeps_its_items_and_escalations_across_restarts() -> None:
    with Nodes(3, shards=2, snapshotKiB=64) as nodes:
        admin = nodes.apis["n1"]
        escalation = {"afterSeconds": 5, "action": "addPriority", "priority": 7}
        admin.put("/queues/backlog", {"name": "Backlog"})
        admin.put("/worktypes/claim", {"name": "Claim", "defaults": {"queue": "backlog"}, "escalations": [escalation]})
        lines = [json.dumps({"worktype": "claim", "name": "Claim", "externalTag": str(tag)}) for tag in range(ITEMS)]

        def create(content: str) -> set[int]:
            headers = {"Content-Type": "application/x-ndjson"}
            response = admin.request("POST", "/workitems/batch?view=ids", content=content, headers=headers)
            return {json.loads(line)["status"] // 100 for line in response.text.splitlines()}

        def state() -> list[int]:
            pages = [admin.get("/workitems", sort=sort, limit=1) for sort in ("priority", "-priority")]
            priorities = [page["items"][0]["priority"] for page in pages]
            return [pages[0]["total"], admin.get("/queues/backlog/waiting")["total"], *priorities]

        for start in range(0, ITEMS, 100):
            until_equal(lambda start=start: create("\n".join(lines[start : start + 100])), {2})
        nodes.kill("n2")
        until_equal(state, [ITEMS, ITEMS, 7, 7])
        nodes.kill("n1", "n3")
        nodes.start(*nodes.names)
        assert state() == [ITEMS, ITEMS, 7, 7]
