"""`tandem-lab replay`: results by queue and interval, warnings and limits."""

import json
import signal
import subprocess

import pytest

from support.processes import program

CENTRE = {
    "queues": [{"id": "sales", "members": ["ann"]}, {"id": "help", "members": ["bob", "cy"]}],
    "agents": [{"id": "ann", "skills": [{"skill": "french", "proficiency": 2}]}, {"id": "bob"}, {"id": "cy"}],
}


@pytest.fixture
def lab(tmp_path):
    def run(calls, *options, status=0, **fields):
        interactions = [{"id": f"c{n}", "queue": "sales", "handleSeconds": 100} | call for n, call in enumerate(calls)]
        file = tmp_path / "scenario.json"
        file.write_text(json.dumps(CENTRE | {"interactions": interactions} | fields))
        done = subprocess.run([program("tandem-lab"), "replay", file, *options], capture_output=True, text=True)
        assert done.returncode == status, done.stderr
        return json.loads(done.stdout or "{}") | {"stderr": done.stderr}

    return run


def columns(rows, *names):
    return [tuple(row[name] for name in names) for row in rows]


def test_each_event_counts_in_its_queue_and_interval(lab):
    calls = [{"at": 1750}, {"at": 1760}, {"at": 1790, "patienceSeconds": 30}, {"at": 4000, "queue": "help"}]

    result = lab(calls)

    assert columns(result["intervals"], "queue", "start", "offered", "answered", "abandoned", "waitSeconds") == [
        ("help", 3600, 1, 1, 0, 0),
        ("sales", 0, 3, 1, 0, 0),
        ("sales", 1800, 0, 1, 1, 90),
    ]
    assert columns(result["queues"], "queue", "serviceLevel") == [("help", 1), ("sales", pytest.approx(1 / 3))]
    hourly = lab(calls, "--interval", "60", "--summary")
    assert columns(hourly["intervals"], "start", "leftQueue") == [(3600, 1), (0, 3)]
    assert "offers" not in hourly and hourly["statistics"] == result["statistics"]
    assert "multiple of 30" in lab(calls, "--interval", "45", status=64)["stderr"]


def test_a_run_of_several_days_loses_no_interval(lab):
    result = lab([{"at": 1800 * number} for number in range(150)], until=1800 * 140)

    assert len(result["intervals"]) == result["statistics"]["answered"] == 140


def test_a_withdrawn_offer_counts_towards_the_ring_time(lab):
    result = lab(
        [{"at": 0, "queue": "help", "ringSeconds": 10}], controls=[{"at": 4, "agent": "bob", "onQueue": False}]
    )

    assert result["starts"] == [[10, "c0", "cy"]]


def test_a_skill_that_no_agent_has_is_a_warning(lab):
    asked = [{"skill": name} for name in ("greek", "greek", "french", "dutch")]
    asked.append({"skill": "french", "minimumProficiency": 3})
    training = {"at": 9, "agent": "bob", "skills": [{"skill": "dutch"}]}

    result = lab([{"at": 0, "skills": [skill]} for skill in asked], controls=[training])

    assert result["warnings"] == [
        "No agent has the skill french at the proficiency that 1 interaction needs.",
        "No agent has the skill greek, which 2 interactions need.",
    ]
    assert all(warning in result["stderr"] for warning in result["warnings"])


@pytest.mark.parametrize(("limit", "end"), [("--max-seconds=1", signal.SIGALRM), ("--max-memory=64", signal.SIGABRT)])
def test_a_limit_ends_the_process(lab, limit, end):
    flood = {"id": "call", "queue": "sales", "perHour": 20_000, "until": 86_400, "handleSeconds": 1}

    assert "statistics" not in lab([], limit, arrivals=[flood], status=-end)
