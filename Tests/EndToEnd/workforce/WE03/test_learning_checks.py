"""WE03: learning modules, bad input and permissions."""

from datetime import UTC, datetime, timedelta

import pytest
from playwright.sync_api import expect

from support.api import pointers, refused
from support.performance import inbox, today
from support.report_api import report
from support.waiting import until, until_equal
from support.zone import ZONE


def test_WE03_check_10_a_rule_includes_a_queue_and_excludes_a_skill(centre, performance):
    a, b, x, y = centre.queue("A"), centre.queue("B"), centre.skill("X"), centre.skill("Y")

    def agent(name, queues, skills):
        return centre.agent(name, *queues, skills=[{"skill": skill, "proficiency": 1} for skill in skills])

    ann, ben, excluded = agent("Ann", [a], []), agent("Ben", [a, b], [y]), agent("Cleo", [a], [x, y])
    agent("Dan", [b], [])

    module = performance.module(rule={"include": {"queues": [a]}, "exclude": {"skills": [x]}}, dueDays=7)

    assert until(lambda: performance.assignees(module), "the assignments") == {ann.id, ben.id}
    [assignment] = ann.api.get("/learning-assignments")["items"]
    assert assignment["due"] == str(
        datetime.fromisoformat(assignment["assignedAt"]).astimezone(ZONE).date() + timedelta(7)
    )
    assert inbox(ann) == [("A learning module is assigned to you", f"/activity/learning/{assignment['id']}")]
    assert excluded.api.get("/learning-assignments")["items"] == inbox(excluded) == []


@pytest.mark.main_path
def test_WE03_check_12_a_completed_module_raises_the_completion(centre, performance):
    ann, ben, supervisor = centre.agent("Ann"), centre.agent("Ben"), performance.supervisor.api
    module = performance.module(questions=[{"text": "Who decides?", "options": ["I do", "The shop"], "correct": 1}])
    of_ann, of_ben = performance.assign(module, ann, ben)

    def expect_completion(percent):
        assert [each["completionPercent"] for each in supervisor.get("/learning-progress")["items"]] == [percent]
        until_equal(lambda: report(supervisor, "learning")["totals"]["completion"], percent / 100)

    expect_completion(0)
    ann.api.post(f"{of_ann}/complete", {"answers": [1]})
    expect_completion(50)
    assert "completedAt" not in ben.api.post(f"{of_ben}/complete", {"answers": [0]})
    expect_completion(50)
    ben.api.post(f"{of_ben}/complete", {"answers": [1]})
    expect_completion(100)


def test_WE03_check_13_an_empty_module_a_past_appointment_and_an_unknown_metric_are_refused(centre, performance):
    ann, supervisor, named = centre.agent("Ann"), performance.supervisor.api, {"name": "A", "division": centre.division}
    module, profile = f"/learning-modules/{centre.id('a')}", f"/gamification-profiles/{centre.id('a')}"

    assert pointers(supervisor.request("PUT", module, named)) == ["/content"]
    assert pointers(supervisor.request("PUT", module, named | {"content": [{"text": " "}]})) == ["/content/0"]

    for field, past in {"date": today() - timedelta(2), "start": datetime.now(UTC) - timedelta(hours=1)}.items():
        plan = {"title": "Late", "agent": ann.id, field: past.isoformat()}
        [error] = refused(supervisor.request("POST", "/coaching-appointments", plan), 422)["errors"]
        assert (error["pointer"], error["detail"]) == (f"/{field}", "must not be in the past")

    unknown = {"members": {}, "objectives": [{"metric": "charm", "bands": [{"points": 1}]}]}
    assert pointers(centre.admin.request("PUT", profile, named | unknown)) == ["/objectives/0/metric"]

    for path in (module, profile):
        refused(centre.admin.request("GET", path), 404)
    assert supervisor.get("/coaching-appointments")["items"] == []


def test_WE03_check_14_activity_and_others_scorecards_need_a_permission(centre, other_centre, performance, people):
    ann, ben, rita = centre.agent("Ann"), centre.agent("Ben"), centre.user("Rita", ["reporting"])
    scorecard = f"/scorecards/{ann.id}"

    for user in (ann, performance.supervisor):
        assert user.api.get(scorecard)["agent"] == ann.id
    refused(ben.api.request("GET", scorecard), 403)
    refused(other_centre.user("Olga", ["supervisor"]).api.request("GET", scorecard), 404)
    for path in (
        scorecard,
        f"/scorecards/{rita.id}",
        "/my-schedule",
        "/coaching-appointments",
        "/learning-assignments",
    ):
        refused(rita.api.request("GET", path), 403)

    for user, path in [(rita, "/activity"), (ben, f"/activity/team/{ann.id}")]:
        page = people.signed_in(user, path)
        expect(page.get_by_role("heading", name="You do not have access to this page")).to_be_visible()
    page.goto("/activity/scorecard")
    expect(page.get_by_role("heading", name="Points", exact=True)).to_be_visible()
