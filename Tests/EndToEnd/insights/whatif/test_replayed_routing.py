"""Each routing feature is recorded, is replayed as it happened, and changes the result."""

from datetime import timedelta

import pytest

from support.flow_runs import new_phone
from support.waiting import until
from support.what_if import (
    advance,
    assert_replayed_as_recorded,
    phone_agent,
    replay,
    set_on_queue,
    start_morning,
    wait_until_reported,
)
from support.what_if_day import call, finish, supervisor

pytestmark = pytest.mark.moves_clock

WAIT = "averageSpeedOfAnswerSeconds"


class Morning:
    """The queue Sales from 09:00, whose agents answer at once."""

    def __init__(self, centre):
        self.centre, self.day, self.queue = centre, start_morning(centre.stack), centre.id("Sales")

    def open(self, *names, **fields):
        self.centre.queue("Sales", autoAnswer=True, **fields)
        agents = [phone_agent(self.centre, name, {}, self.queue) for name in names]
        for agent in agents:
            set_on_queue(self.centre, agent)
        return agents

    def call(self, state, **fields):
        return call(self.centre, self.queue, state, **fields)

    def act(self, conversation, action, state, after=0, **body):
        advance(self.centre.stack, after)
        self.centre.admin.post(f"/conversations/{conversation}/{action}", body)
        self.centre.wait_for_state(conversation, state)

    def review(self, metric, kind, name, **fields):
        """Returns a metric before and after a proposed change of a document."""
        id, api = self.centre.id(name), supervisor(self.centre)
        (stored,) = self.centre.admin.get("/configuration/documents", kind=kind, id=id)["items"]
        documents = [{"kind": kind, "id": id, "document": stored | fields}]
        return self._compare(replay(api, {"documents": documents}, route="/proposal-replays"), metric)

    def what_if(self, metric, **change):
        return self._compare(replay(supervisor(self.centre), self.day | {"seeds": 1, "changes": [change]}), metric)

    def _compare(self, result, metric):
        assert result["state"] == "done", result["error"]
        assert not [each for each in result["warnings"] if "leaves out" in each or "lacks" in each]
        assert_replayed_as_recorded(result)
        means = [result["total"][version][metric]["mean"] for version in ("unchanged", "changed")]
        return pytest.approx(means, abs=15 if metric == WAIT else 0)


@pytest.fixture
def morning(centre):
    return Morning(centre)


def stages(seconds):
    preferred = {"rules": [{"minimumScore": 50, "waitSeconds": seconds}]}
    return {
        "stages": {"lastAgent": {"waitSeconds": seconds}, "direct": {"waitSeconds": seconds}, "preferred": preferred}
    }


@pytest.mark.parametrize("target", ["lastAgent", "direct", "preferred"])
def test_a_call_waits_for_its_agent_while_a_colleague_is_free(centre, morning, target):
    ann, bob = morning.open("Ann", "Bob", routing=stages(900))
    scores = [{"agent": ann, "score": 80}, {"agent": bob, "score": 20}]
    aim = {"preferredAgents": scores} if target == "preferred" else {"routing": {target: ann}}
    for conversation in [morning.call("connected", **aim), morning.call("waiting", **aim)]:
        finish(centre, conversation, 600)
    wait_until_reported(centre, morning.day, handled=2)

    assert morning.review(WAIT, "queues", "Sales", routing=stages(120)) == [300, 60]


def test_a_transfer_occupies_the_colleague_and_is_no_wait_in_the_queue(centre, morning):
    ann, cy = morning.open("Ann", "Cy", routing=stages(900))
    passed = morning.call("connected", routing={"direct": ann})
    advance(centre.stack, 100)
    centre.admin.post(f"/conversations/{passed}/transfer", {"agent": cy})
    until(lambda: (cy, "connected") in centre.offers_made(passed), "Cy to take the call")
    waiting = morning.call("waiting", routing={"direct": cy})
    finish(centre, passed, 600)
    finish(centre, waiting, 100)
    wait_until_reported(centre, morning.day, handled=3)

    assert morning.review(WAIT, "queues", "Sales", routing=stages(90)) == [300, 45]


@pytest.mark.parametrize("action", ["transfer", "snooze"])
def test_work_that_returns_to_an_absent_agent_occupies_a_colleague(centre, morning, action):
    ann, cy = morning.open("Ann", "Cy", routing=stages(900))
    passed = morning.call("connected", mediaType="email", routing={"direct": ann if action == "transfer" else cy})
    now = advance(centre.stack, 100)
    if action == "transfer":
        centre.admin.post(f"/conversations/{passed}/transfer", {"agent": cy})
        until(lambda: (cy, "connected") in centre.offers_made(passed), "Cy to take the mail")
    else:
        morning.act(passed, "snooze", "snoozed", until=(now + timedelta(hours=1)).isoformat())
        morning.act(passed, "wake", "connected")
    advance(centre.stack, 10)
    finish(centre, morning.call("connected", mediaType="email"), 50)
    finish(centre, passed, 550)
    wait_until_reported(centre, morning.day, handled=3)

    assert morning.what_if(WAIT, kind="removeAgent", agent=cy) == [0, 300]


def test_a_label_limits_an_agent_who_has_room_for_more_chats(centre, morning):
    morning.open("Ann")
    limit = {"utilization": {"labels": {"hard": {"maximum": 1}}}}
    centre.create("agents", "Ann", division=centre.division, managedBy=centre.division, **limit)
    for conversation in [morning.call(state, mediaType="chat", label="hard") for state in ("connected", "waiting")]:
        finish(centre, conversation, 600)
    wait_until_reported(centre, morning.day, handled=2)

    assert morning.review(WAIT, "agents", "Ann", utilization={"labels": {"hard": {"maximum": 2}}}) == [300, 0]


def test_a_level_applies_until_a_supervisor_lowers_it(centre, morning):
    morning.open()
    tax = centre.skill("Tax")
    set_on_queue(centre, phone_agent(centre, "Ann", {tax: 2}, morning.queue))
    conversation = morning.call("waiting", skills=[{"skill": tax, "minimumProficiency": 4}])
    advance(centre.stack, 400)
    centre.admin.call("PATCH", f"/conversations/{conversation}", {"skills": [{"skill": tax}]})
    finish(centre, conversation, 100)
    wait_until_reported(centre, morning.day, handled=1)

    assert morning.review(WAIT, "agents", "Ann", skills=[{"skill": tax, "proficiency": 4}]) == [400, 0]


def test_mail_waits_for_the_opening_and_a_call_overflows_at_closing(centre, morning):
    morning.open("Ann", whenClosing="flowOut", overflow={"action": "end"})
    now = advance(centre.stack, 0)
    opens, closes = (f"{now + timedelta(seconds=seconds):%FT%T}" for seconds in (600, 1200))
    hours = centre.create("schedules", "Hours", timeZone="UTC", openings=[{"start": opens, "end": closes}])
    line = centre.create("service-lines", "Help", division=centre.division, queue=morning.queue, schedule=hours)
    mail = call(centre, None, "waiting", mediaType="email", serviceLine=line)
    advance(centre.stack, 601)
    finish(centre, mail, 100)
    long, late = (call(centre, None, state, serviceLine=line) for state in ("connected", "waiting"))
    finish(centre, long, 900)
    centre.wait_for_state(late, "ended")
    wait_until_reported(centre, morning.day, handled=2, flowOuts=1)

    assert morning.what_if(WAIT, kind="addAgents", queue=morning.queue, count=1) == [300, 200]
    assert morning.review("flowOuts", "queues", "Sales", whenClosing="keep") == [1, 0]


def test_a_parked_mail_frees_its_agent(centre, morning):
    morning.open("Ann")
    first, second = (morning.call(state, mediaType="email") for state in ("connected", "waiting"))
    morning.act(first, "park", "parked", after=200)
    finish(centre, second, 100)
    morning.act(first, "unpark", "connected", after=500)
    finish(centre, first, 200)
    wait_until_reported(centre, morning.day, handled=2)

    assert morning.what_if(WAIT, kind="handleTime", percent=100) == [100, 200]


def test_a_cancelled_call_is_answered_only_by_an_agent_who_is_free_before(centre, morning):
    morning.open("Ann")
    first, second = morning.call("connected"), morning.call("waiting")
    morning.act(second, "end", "ended", after=100)
    finish(centre, first, 500)
    advance(centre.stack, 60)
    wait_until_reported(centre, morning.day, handled=1, offered=2)

    assert morning.what_if("answered", kind="addAgents", queue=morning.queue, count=1) == [1, 2]


def test_a_caller_who_chose_a_callback_is_called_again_after_a_failed_attempt(centre, morning):
    rules = {"gapSeconds": 400, "attempts": 3, "dialMode": "agentFirst"}
    morning.open("Ann", callback=rules | {"enabled": True})
    first, chooser, impatient = (morning.call(state) for state in ("connected", "waiting", "waiting"))
    morning.act(chooser, "callback", "waiting", after=60, number=new_phone())
    morning.act(impatient, "abandon", "ended", after=60)
    finish(centre, first, 480)
    for outcome, pause in (("noAnswer", 400), ("connected", 0)):
        until(lambda: centre.conversation(chooser)["state"] == "dialing", "the call to the customer")
        advance(centre.stack, 30)
        centre.admin.post(f"/callbacks/{chooser}/attempts", {"outcome": outcome})
        if pause:
            centre.wait_for_state(chooser, "scheduled")
            advance(centre.stack, pause)
    finish(centre, chooser, 100)
    wait_until_reported(centre, morning.day, answered=2, abandoned=1)

    assert morning.review("abandoned", "queues", "Sales", callback=rules | {"enabled": False}) == [1, 2]


def test_scores_keep_the_only_tax_agent_free_unless_a_trial_is_running(centre, morning):
    morning.open()
    tax = centre.skill("Tax")
    ann, bob = phone_agent(centre, "Ann", {tax: 3}, morning.queue), phone_agent(centre, "Bob", {}, morning.queue)
    for agent in (ann, bob):
        set_on_queue(centre, agent)
        now = advance(centre.stack, 10)
    path = f"/queues/{morning.queue}/scores"
    table = {"expiresAt": f"{now + timedelta(days=1):%FT%TZ}", "randomPercent": 0, "classes": [{"name": "*"}]}
    table["agents"] = {ann: [0], bob: [9]}
    centre.admin.put(path, table | {"version": 1})
    for conversation in [morning.call("connected"), morning.call("connected", skills=[{"skill": tax}])]:
        finish(centre, conversation, 600)
    wait_until_reported(centre, morning.day, handled=2)

    def wait_and_warning():
        result = replay(supervisor(centre), morning.day | {"seeds": 1, "changes": []})
        return pytest.approx(result["total"]["unchanged"][WAIT]["mean"], abs=15), result["warnings"][0].split(". ")[0]

    assert wait_and_warning() == (0, "Sales is replayed with today's predictive scores")
    centre.admin.put(path, table | {"version": 2, "predictiveHours": [f"{now:%FT%H}:00:00Z"]})
    assert wait_and_warning() == (300, "Sales is in a trial of predictive routing")
