"""WE02's limits, on a stack of their own because of its 5,001 agents."""

from support.api import refused
from support.fixtures import own_stack

stack = own_stack()


def test_WE02_check_1_the_agent_beyond_a_limit_is_refused_with_the_limit_named(workforce, centre):
    agents = [centre.id(f"Agent {number}") for number in range(5001)]
    entries = [{"kind": "agents", "id": id, "document": {"name": id, "division": centre.division}} for id in agents]
    for first in range(0, len(entries), 500):
        assert centre.admin.post("/configuration/apply", {"entries": entries[first : first + 500]})["applied"]
    planner, unit = workforce.planner.api, workforce.unit

    def save(number, members):
        document = {"name": f"Team {number}", "division": centre.division, "businessUnit": unit, "agents": members}
        return planner.request("PUT", f"/management-units/{centre.id(f'Team {number}')}", document)

    def objection(response):
        [error] = refused(response, 422)["errors"]
        assert error["pointer"] == "/agents"
        return error["detail"].replace(",", "")

    for number, first in enumerate(range(0, 5000, 1500)):
        assert save(number, agents[first : min(first + 1500, 5000)]).is_success

    assert "1500" in objection(save(0, [*agents[:1500], agents[-1]]))
    assert "limit is 5000" in objection(save(3, agents[4500:]))
    assert {agent["id"] for agent in planner.get(f"/business-units/{unit}/overview")["agents"]} == set(agents[:5000])
