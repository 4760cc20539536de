"""CE46, rule-based decisions: the checks that need a running flow."""

import pytest

from support.api import refused
from support.flow_runs import Caller, level_table, publish_flow, step


@pytest.fixture
def call(centre):
    """Returns a function that sends a caller of some level through a table with the row Gold."""
    gold, general, fallback = map(centre.queue, ["Gold", "General", "Fallback"])
    table, exits = level_table(centre, Gold=(gold, 9)), {"noMatch": "general", "failure": "end"}
    flow = publish_flow(
        centre,
        step("decide", "decisionTable", table=table, inputs={"level": "{{level}}"}, saveAs="route", **exits),
        step("routed", "transfer", queue="{{route.queue}}", priority="{{route.priority}}"),
        step("general", "transfer", queue=general),
        step("end", "end"),
        inputs=["level"],
    )
    return lambda level: Caller(centre, flow, fallback, inputs={"level": level})


def test_CE46_check_7_without_a_match_the_no_match_path_runs(centre, call):
    caller = call("Bronze")

    assert caller.ended()["queue"] == centre.id("General")
    assert caller.exits() == {"decide": "noMatch", "general": None}


@pytest.mark.main_path
def test_CE46_check_11_the_api_gives_the_flows_result_to_callers_with_the_right(stack, centre, call):
    path, body = f"/decision-tables/{centre.id('Levels')}/evaluate", {"inputs": {"level": "Gold"}}
    routed, result = call("Gold").ended(), centre.integration.post(path, body)

    assert result["outputs"] == {"queue": centre.id("Gold"), "priority": 9}
    assert routed.items() >= result["outputs"].items()
    assert routed["decisions"] == [{field: result[field] for field in ("table", "version", "rows")}]
    for role in ("agent", "reporting"):
        refused(stack.api(role, divisions=[centre.division]).request("POST", path, body), 403)
