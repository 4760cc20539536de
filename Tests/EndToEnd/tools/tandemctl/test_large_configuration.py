"""The configuration of a centre with thousands of agents."""

import json

from support.api import pointers
from support.case_system import CaseSystem

AGENTS, QUEUES, MEMBERSHIPS = 5_001, 200, 10


def test_five_thousand_agents_in_ten_queues_each_are_applied_exported_and_mapped(ctl, centre, receiver):
    agents = [centre.id(f"agent {number:04}") for number in range(AGENTS)]
    members = {
        f"queue-{queue}": [id for number, id in enumerate(agents) if (queue - number) % QUEUES < MEMBERSHIPS]
        for queue in range(QUEUES)
    } | {"everybody": agents}
    file = {
        "agents": [{"id": id, "name": id, "division": centre.division} for id in agents],
        "queues": [{"id": id, "name": id, "division": centre.division} for id in members],
        "members": [{"queue": id, "agents": ids} for id, ids in members.items()],
    }

    ctl.apply(json.dumps(file))

    exported = ctl("export", "-o", "json")
    lists = {each["queue"]: [item["agent"] for item in each["agents"]] for each in json.loads(exported)["members"]}
    assert {id: lists[id] for id in members} == members
    ctl.apply(exported, "--replace")

    cases = CaseSystem(centre, receiver)
    rows = [{"external": f"{id}@cases.example", "agent": id} for id in agents]
    wrong = cases.document | {"agents": [*rows, {"external": "gone", "agent": "gone"}]}
    assert pointers(centre.admin.request("PUT", cases.path, wrong)) == [f"/agents/{AGENTS}/agent"]
    assert centre.admin.put(cases.path, cases.document | {"agents": rows})["agents"] == rows
