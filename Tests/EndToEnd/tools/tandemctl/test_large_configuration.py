"""The configuration of a centre with thousands of agents."""

import json
from concurrent.futures import ThreadPoolExecutor

from support.api import pointers
from support.case_system import CaseSystem

AGENTS = 5_001


def test_a_queue_and_a_case_system_take_more_than_five_thousand_agents(ctl, centre, receiver):
    agents, queue = [centre.id(f"agent {number:04}") for number in range(AGENTS)], centre.queue()
    documents = [{"id": id, "name": id, "division": centre.division} for id in agents]
    for first in range(0, AGENTS, 1_000):
        ctl.apply(json.dumps({"agents": documents[first : first + 1_000]}))

    ctl.apply(json.dumps({"members": [{"queue": queue, "agents": agents}]}))

    assert [member["agent"] for member in ctl.get("members", queue)["agents"]] == agents
    cases = CaseSystem(centre, receiver)
    rows = [{"external": f"{id}@cases.example", "agent": id} for id in agents]
    wrong = cases.document | {"agents": [*rows, {"external": "gone", "agent": "gone"}]}
    assert pointers(centre.admin.request("PUT", cases.path, wrong)) == [f"/agents/{AGENTS}/agent"]
    assert centre.admin.put(cases.path, cases.document | {"agents": rows})["agents"] == rows


def test_concurrent_writers_each_read_their_own_change(centre):
    def rename(writer):
        path = f"/skills/{centre.id(f'skill {writer}')}"
        for number in range(10):
            centre.admin.put(path, {"name": f"Name {number}"})
            assert centre.admin.get(path)["name"] == f"Name {number}"

    with ThreadPoolExecutor(8) as pool:
        list(pool.map(rename, range(8)))
