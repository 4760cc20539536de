"""WE03: the checks that move the clock or use gamification's switch, which applies to the whole organization."""

from datetime import datetime, time, timedelta

import pytest

from support.api import refused
from support.fixtures import own_stack
from support.performance import inbox
from support.report_api import wait_for_totals
from support.report_work import arrive, finish
from support.waiting import until, until_equal
from support.zone import ZONE

stack = own_stack(test_clock=True)

ANY_WORK = {"handled": [{"points": 100}]}


def now(stack):
    return datetime.fromisoformat(stack.admin.post("/cluster/test-clock", {"advanceSeconds": 0})["now"]).astimezone(
        ZONE
    )


def advance_to(stack, moment):
    stack.advance(int(moment.timestamp() - now(stack).timestamp()))


def next_morning(stack):
    """Moves the clock to 09:00 of the next day, and returns that day."""
    day = now(stack).date() + timedelta(1)
    advance_to(stack, datetime.combine(day, time(9), ZONE))
    return day


@pytest.fixture(autouse=True)
def day(stack):
    day = next_morning(stack)
    stack.admin.put("/gamification", {"active": True})
    return day


class Team:
    """Agents with a queue each, so that a test chooses who gets a chat."""

    def __init__(self, performance):
        self.centre, self.supervisor, self.handled = performance.centre, performance.supervisor, 0

    def agent(self, name):
        return self.centre.agent(name, self.centre.queue(name))

    def start_chat(self, agent):
        self.centre.connect(agent)
        agent.go_on_queue()
        arrive(self.centre, self.centre.id(agent.name))
        return self.centre.accept(agent)

    def end_chat(self, agent, conversation):
        finish(self.centre, agent, conversation)
        self.handled += 1
        wait_for_totals(self.supervisor.api, "agents", handled=self.handled)

    def handle(self, *agents):
        """Each agent handles a chat, and the time until the next computation of points passes."""
        for agent in agents:
            self.end_chat(agent, self.start_chat(agent))
        self.centre.stack.advance(minutes=5)

    def standings(self, profile, **query):
        board = self.supervisor.api.get(f"/gamification-profiles/{profile}/leaderboard", **query)
        return [(each["rank"], each["name"], each["points"]) for each in board["standings"]]


@pytest.fixture
def team(performance):
    return Team(performance)


def scorecard(agent):
    return agent.api.get(f"/scorecards/{agent.id}")


def points_by_day(agent):
    return {entry["date"]: entry["points"] for entry in scorecard(agent)["entries"]}


def test_WE03_check_1_the_band_of_the_handle_time_gives_the_points(stack, performance, team):
    agents = [team.agent(name) for name in ("Ann", "Ben", "Cleo")]
    bands = [{"atMost": 300, "points": 100}, {"atMost": 400, "points": 50}, {"points": -10}]
    performance.profile(*agents, objectives={"averageHandleSeconds": bands})

    for agent, seconds in zip(agents, (200, 350, 500), strict=True):
        chat = team.start_chat(agent)
        stack.advance(seconds)
        team.end_chat(agent, chat)
    stack.advance(minutes=5)

    until_equal(lambda: [scorecard(agent)["total"] for agent in agents], [100, 50, -10])
    values = [entry["value"] for agent in agents for entry in scorecard(agent)["entries"]]
    assert values == pytest.approx([200, 350, 500], abs=30)


def test_WE03_check_2_points_give_the_rank_and_equal_points_share_it(performance, team):
    ann, ben, cleo, dan = (team.agent(name) for name in ("Ann", "Ben", "Cleo", "Dan"))
    bands = [{"atLeast": 2, "points": 150}, {"points": 100}]
    profile = performance.profile(ann, ben, cleo, dan, objectives={"handled": bands})

    team.handle(ann, ben, cleo, cleo)

    expected = [(1, "Cleo", 150), (2, "Ann", 100), (2, "Ben", 100), (4, "Dan", 0)]
    until_equal(lambda: team.standings(profile), expected)
    assert team.standings(profile, metric="handled") == expected
    seen_by_ben = ben.api.get(f"/gamification-profiles/{profile}/leaderboard")["standings"]
    assert [each["rank"] for each in seen_by_ben] == [1, 2, 2, 4]


def test_reopening_a_conversation_neither_counts_again_nor_lowers_the_handle_time(stack, centre, performance, team):
    ann = team.agent("Ann")
    objectives = {
        "handled": [{"atLeast": 2, "points": 20}, {"points": 10}],
        "averageHandleSeconds": [{"atMost": 900, "points": 2}, {"points": 1}],
    }
    chat = team.start_chat(ann)
    stack.advance(600)
    team.end_chat(ann, chat)
    ann.api.post(f"/conversations/{chat}/reopen")
    centre.wait_for_state(chat, "connected")
    stack.advance(600)
    team.end_chat(ann, chat)

    performance.profile(ann, objectives=objectives)

    points = until(lambda: {entry["metric"]: entry["points"] for entry in scorecard(ann)["entries"]}, "the points")
    assert points == {"handled": 10, "averageHandleSeconds": 1}


def test_WE03_check_3_a_reset_clears_the_totals_and_is_audited(stack, performance, team):
    ann, ben = team.agent("Ann"), team.agent("Ben")
    profile = performance.profile(ann, ben, objectives=ANY_WORK)
    reset = f"/gamification-profiles/{profile}/reset"
    team.handle(ann, ben)
    until_equal(lambda: team.standings(profile), [(1, "Ann", 100), (1, "Ben", 100)])
    refused(ann.api.request("POST", reset), 403)

    before = now(stack)
    performance.supervisor.api.post(reset)

    assert [scorecard(agent)["total"] for agent in (ann, ben)] == [0, 0]
    assert team.standings(profile) == [(1, "Ann", 0), (1, "Ben", 0)]
    [entry] = stack.admin.get("/configuration-changes", kind="gamification-resets", id=profile)["items"]
    assert (entry["user"], entry["before"], entry["after"]) == (
        performance.supervisor.id,
        {"points": 200},
        {"points": 0},
    )
    assert abs(datetime.fromisoformat(entry["time"]) - before) < timedelta(minutes=1)

    # The next computation also covers the day of the reset, and must not bring its points back.
    tomorrow = next_morning(stack)
    team.handle(ben)
    until_equal(lambda: points_by_day(ben), {str(tomorrow): 100})
    assert scorecard(ann)["total"] == 0


@pytest.mark.parametrize("scope", ["organization", "profile"])
def test_WE03_check_4_a_start_date_of_tomorrow_gives_no_points_today(stack, performance, team, day, scope):
    ann, start = team.agent("Ann"), {"startDate": str(day + timedelta(1))}
    if scope == "organization":
        stack.admin.put("/gamification", {"active": True, **start})
    performance.profile(ann, objectives=ANY_WORK, **start if scope == "profile" else {})

    team.handle(ann)
    assert scorecard(ann)["total"] == 0

    next_morning(stack)
    team.handle(ann)
    until_equal(lambda: points_by_day(ann), {start["startDate"]: 100})


def test_WE03_check_5_nobody_gets_points_while_gamification_is_off(stack, performance, team):
    ann, ben = team.agent("Ann"), team.agent("Ben")
    stack.admin.put("/gamification", {"active": False})
    for agent in (ann, ben):
        performance.profile(agent, objectives=ANY_WORK, name=agent.name)

    team.handle(ann, ben)
    assert [(card["active"], card["total"]) for card in map(scorecard, (ann, ben))] == [(False, 0)] * 2

    tomorrow = next_morning(stack)
    stack.admin.put("/gamification", {"active": True})
    team.handle(ann, ben)
    until_equal(lambda: [points_by_day(agent) for agent in (ann, ben)], [{str(tomorrow): 100}] * 2)


def test_WE03_check_11_a_new_member_of_the_queue_is_assigned_overnight(stack, centre, performance, day):
    queue = centre.queue("A")
    ann, ben, rule = centre.agent("Ann", queue), centre.agent("Ben"), {"include": {"queues": [queue]}}
    module = performance.module(rule=rule)
    until_equal(lambda: performance.assignees(module), {ann.id})
    night = datetime.combine(day + timedelta(1), time(2), ZONE)

    centre.admin.put(f"/queues/{queue}/members/{ben.id}", {})
    advance_to(stack, night - timedelta(minutes=10))

    # Rules run one after another, so an earlier run of the first would have ended by now.
    later = performance.module("Later", rule=rule)
    until_equal(lambda: performance.assignees(later), {ann.id, ben.id})
    assert performance.assignees(module) == {ann.id}

    stack.advance(minutes=11)

    until_equal(lambda: performance.assignees(module), {ann.id, ben.id})
    [assignment] = ben.api.get("/learning-assignments", module=module)["items"]
    assert datetime.fromisoformat(assignment["assignedAt"]) >= night
    assert ("A learning module is assigned to you", f"/activity/learning/{assignment['id']}") in inbox(ben)
