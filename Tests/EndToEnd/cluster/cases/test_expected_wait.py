"""The mean estimate of each class of calls is within 15 % of its mean wait. Run with -s to see the errors."""

import json
import subprocess
from collections import defaultdict
from pathlib import Path
from random import Random
from statistics import fmean

import pytest

from support.api import Json
from support.processes import PROGRAMS

HANDLE_SECONDS = 180
HOURS = 24
# Ordering, agents by their skills, and classes of calls: skill, priority and load in erlangs.
CENTRES = {
    "one-class": ("priorityAndAge", {"en": 10}, [("en", 0, 8.5)]),
    "separate-teams": ("priorityAndAge", {"en": 8, "fr": 4}, [("en", 0, 7), ("fr", 0, 3)]),
    "bilingual-agents": ("priorityAndAge", {"en": 7, "en fr": 4}, [("en", 0, 7), ("fr", 0, 2.3)]),
    "strict-priority": ("priority", {"en": 10}, [("en", 0, 4.5), ("en", 5, 4)]),
    "priority-and-age": ("priorityAndAge", {"en": 10}, [("en", 0, 4.5), ("en", 2, 4)]),
    "skills-and-priority": ("priority", {"en": 6, "fr": 3, "en fr": 3}, [("en", 0, 4), ("en", 5, 2.5), ("fr", 0, 3.7)]),
}


def scenario(centre: str) -> Json:
    ordering, teams, classes = CENTRES[centre]
    skill_sets = [skills.split() for skills, size in teams.items() for _ in range(size)]
    agents = [
        {"id": f"a{number}", "skills": [{"skill": skill} for skill in skills]}
        for number, skills in enumerate(skill_sets)
    ]
    queue = {
        "id": "q",
        "members": [agent["id"] for agent in agents],
        "ordering": ordering,
        "assumedHandleSeconds": {"voice": HANDLE_SECONDS},
    }
    random = Random(1)
    calls = [
        {
            "id": f"{skill}{priority}-{number}",
            "at": round(random.uniform(0, HOURS * 3600), 3),
            "queue": "q",
            "skills": [{"skill": skill}],
            "priority": priority,
            "handleSeconds": round(random.expovariate(1 / HANDLE_SECONDS) + 0.001, 3),
        }
        for skill, priority, load in classes
        for number in range(int(load * HOURS * 3600 / HANDLE_SECONDS))
    ]
    return {"queues": [queue], "agents": agents, "interactions": sorted(calls, key=lambda call: call["at"])}


@pytest.mark.parametrize("centre", CENTRES)
def test_mean_estimate_of_each_class(centre: str, tmp_path: Path) -> None:
    document = scenario(centre)
    file = tmp_path / "scenario.json"
    file.write_text(json.dumps(document))
    result = json.loads(subprocess.check_output([PROGRAMS / "tandem-lab", "replay", file]))
    arrivals = {call["id"]: call["at"] for call in document["interactions"]}
    classes = defaultdict(list)
    for start, call, _ in result["starts"]:
        classes[call.partition("-")[0]].append((result["estimates"][call], start - arrivals[call]))
    biases = {}
    for name, pairs in sorted(classes.items()):
        estimates, waits = zip(*pairs, strict=True)
        biases[name] = fmean(estimates) / fmean(waits) - 1
        error = fmean(abs(estimate - wait) for estimate, wait in pairs)
        print(f"{centre} {name}: wait {fmean(waits):.0f} s, bias {biases[name]:+.0%}, absolute error {error:.0f} s")
    assert max(map(abs, biases.values())) <= 0.15, biases
