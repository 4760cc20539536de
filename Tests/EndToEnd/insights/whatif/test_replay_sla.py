"""SLAs and escalations in `tandem-lab replay`, against worked examples and a small model."""

import json
import random
import subprocess

import pytest

from support.processes import program

CENTRE = {
    "queues": [
        {"id": "claims", "members": ["ann"], "ordering": "priority", "alertSeconds": {"workitem": 30}},
        {"id": "seniors", "members": ["bob"]},
    ],
    "agents": [{"id": "ann"}, {"id": "bob"}],
    "utilization": {"media": {"workitem": {"maximum": 1}}},
}
TO_SENIORS = {"action": "moveToQueue", "queue": "seniors"}


def item(name, at, sla=None, *escalations, **fields):
    """Returns an item that takes 100 s. Escalations are at half of the SLA unless they say otherwise."""
    if sla is not None:
        fields |= {"slaSeconds": sla, "escalations": [{"atPercentOfSla": 50} | each for each in escalations]}
    return {"id": name, "at": at, "queue": "claims", "mediaType": "workitem", "handleSeconds": 100} | fields


@pytest.fixture
def replay(tmp_path):
    def run(items, nodes=1, status=0, **fields):
        file = tmp_path / "scenario.json"
        file.write_text(json.dumps(CENTRE | {"interactions": items} | fields))
        command = [program("tandem-lab"), "replay", file, "--nodes", str(nodes)]
        done = subprocess.run(command, capture_output=True, text=True)
        assert done.returncode == status, done.stderr
        return done.stderr if status else json.loads(done.stdout)

    return run


EXAMPLES = {
    "a start at the deadline is in time, and a breached item is still served": (
        [item("a", 0, 10), item("b", 10, 90), item("c", 20, 179)],
        {},
        [[0, "a", "ann"], [100, "b", "ann"], [200, "c", "ann"]],
        [[199, "c"]],
    ),
    "an item that is raised at 20 + 60 s overtakes": (
        [item("a", 0), item("b", 10, priority=5), item("c", 20, 120, {"action": "setPriority", "priority": 6})],
        {},
        [[0, "a", "ann"], [100, "c", "ann"], [200, "b", "ann"]],
        [],
    ),
    "only a waiting item moves": (
        [item("a", 0, 20, TO_SENIORS), item("b", 10, 60, TO_SENIORS)],
        {},
        [[0, "a", "ann"], [40, "b", "bob"]],
        [],
    ),
    "an item in a workbin is not offered": (
        [item("a", 0), item("b", 10, 150, {"action": "moveToWorkbin", "workbin": "late"})],
        {},
        [[0, "a", "ann"]],
        [[160, "b"]],
    ),
    "a move waits for the end of the alert, but the breach does not": (
        [item("a", 0, 20, TO_SENIORS)],
        {"unanswered": [["ann", "a"]]},
        [[30, "a", "bob"]],
        [[20, "a"]],
    ),
    "an accepted alert cancels the move": (
        [item("a", 0, 20, TO_SENIORS)],
        {"answerDelay": [["ann", "a", 15]]},
        [[15, "a", "ann"]],
        [],
    ),
    "an abandoned item does not breach": (
        [item("a", 0), item("b", 0, 50, patienceSeconds=40)],
        {},
        [[0, "a", "ann"]],
        [],
    ),
    "any id and medium can be controlled": (
        [item("w-" + "0" * 26, 0), item("b", 0, 50, mediaType="email")],
        {"controls": [{"at": 5, "interaction": "b", "queue": "seniors"}]},
        [[0, "w-" + "0" * 26, "ann"], [5, "b", "bob"]],
        [],
    ),
}


@pytest.mark.parametrize(("items", "fields", "starts", "breaches"), EXAMPLES.values(), ids=EXAMPLES)
def test_worked_example(replay, items, fields, starts, breaches):
    for nodes in (1, 3):
        result = replay(items, nodes, **fields)

        assert (result["starts"], result["breaches"]) == (starts, breaches)
        assert result["completed"] == {name: time + 100 for time, name, _ in starts}


def priority_before(time, waiting):
    priority = waiting["priority"]
    for step in sorted(waiting["escalations"], key=lambda step: step["atPercentOfSla"]):
        if waiting["at"] + waiting["slaSeconds"] * step["atPercentOfSla"] / 100 < time:
            priority = step["priority"] + (priority if step["action"] == "addPriority" else 0)
    return priority


def serve(items):
    """Returns the starts and breaches of one agent, who always takes the oldest item of the highest priority."""
    left, now, starts, breaches = list(items), 0, [], []
    while left:
        waiting = [each for each in left if each["at"] < now] or left[:1]
        taken = max(waiting, key=lambda each: priority_before(now, each))
        now, deadline = max(now, taken["at"]), taken["at"] + taken["slaSeconds"]
        starts.append([now, taken["id"], "ann"])
        if now > deadline:
            breaches.append([deadline, taken["id"]])
        left.remove(taken)
        now += 100
    return starts, sorted(breaches)


@pytest.mark.parametrize("seed", range(5))
def test_random_backlogs_agree_with_the_model(replay, seed):
    pick = random.Random(seed).choice

    def step():
        action = pick(["setPriority", "addPriority"])
        return {"atPercentOfSla": pick([25, 50, 100, 150]), "action": action, "priority": pick(range(-3, 9))}

    arrivals = enumerate(sorted(pick(range(0, 6000, 50)) for _ in range(70)))
    items = [item(f"i{n:02}", at, pick([100, 200, 800]), step(), step(), priority=pick(range(4))) for n, at in arrivals]

    result = replay(items)

    assert (result["starts"], result["breaches"]) == serve(items)
    assert 0 < len(result["breaches"]) < len(items)


def test_mistakes_name_their_fields(replay):
    items = [
        item("a", 0, 10, TO_SENIORS | {"queue": "nowhere"}, {"action": "setPriority"}),
        item("b", 0, escalations=[{"action": "alert"}]),
    ]

    errors = replay(items, status=2)

    for pointer in ["0/escalations/0/queue", "0/escalations/1/priority", "1/escalations/0"]:
        assert f"/interactions/{pointer}" in errors
