"""Acceptance checks of forms, scores, reviews and calibration."""

import pytest

from support.api import pointers, refused
from support.quality import NO, YES, group, question, sheet


def notices(user):
    return [(alert["title"], alert["link"]) for alert in user.api.get("/alerts", state="open")["items"]]


def test_WE01_check_5_the_weights_of_three_groups_total_100_when_one_is_60(quality):
    form = quality.form(group("A", question("a")), group("B", question("b"), weight=60), group("C", question("c")))

    [version] = quality.admin.api.get(f"/evaluation-forms/{form}/versions")["items"]

    assert [each["weight"] for each in version["form"]["groups"]] == [20, 60, 20]


def test_WE01_check_6_a_failed_fatal_question_gives_0_and_not_applicable_leaves_the_sum(quality):
    form = quality.form(
        group("Rules", question("verified", fatal=True), weight=20),
        group("Service", question("solved"), question("tone", type="range", maximum=4, allowsNotApplicable=True)),
    )
    interaction = quality.chat()

    def score(name, **options):
        path = quality.evaluate(interaction, form, quality.evaluator(name), **options)
        summary = quality.agent.api.get(path)["summary"]
        return summary["score"], summary["isFatal"]

    assert score("Fatal", verified=NO, solved=YES, tone=4) == (0, True)
    assert score("Lowest", verified=YES, solved=YES, tone=0) == (20 + 80 * 1 / 5, False)
    assert score("Not applicable", verified=YES, solved=YES, tone=None) == (100, False)


@pytest.mark.main_path
def test_WE01_check_7_the_agent_is_notified_at_the_release_and_after_the_rescore(quality):
    agent, eve = quality.agent, quality.evaluator()
    path = quality.assign(quality.chat(), quality.form(), eve)
    link = f"/quality{path}"
    assert (notices(eve), notices(agent)) == ([("An evaluation is assigned to you", link)], [])

    eve.api.post(f"{path}/release", sheet(greeted=YES, solved=NO))
    assert (notices(eve), notices(agent)) == ([], [("You have a new evaluation", link)])

    assert agent.api.post(f"{path}/acknowledge", {"comment": "Seen"})["summary"]["state"] == "acknowledged"
    assert agent.api.post(f"{path}/dispute", {"comment": "I solved it"})["summary"]["state"] == "disputed"
    assert (notices(eve), notices(agent)) == ([("An agent has asked for a review", link)], [])

    eve.api.post(f"{path}/release", sheet(greeted=YES, solved=YES))
    assert (notices(eve), notices(agent)) == ([], [("Your evaluation was rescored", link)])
    evaluation = agent.api.get(path)
    assert (evaluation["summary"]["state"], evaluation["summary"]["score"]) == ("rescored", 100)
    assert [(event["action"], event.get("score") or event["comment"]) for event in evaluation["history"]] == [
        ("release", 50),
        ("acknowledge", "Seen"),
        ("dispute", "I solved it"),
        ("rescore", 100),
    ]


def test_WE01_check_9_the_variation_of_three_evaluators_equals_a_hand_calculation(quality):
    form = quality.form(group("All", question("greeted"), question("tone", type="range", maximum=9)))
    evaluators = [quality.evaluator(name) for name in ("Eve", "Finn", "Gus")]
    quality.policy(calibration={"form": form, "evaluators": [each.id for each in evaluators]})
    quality.chat()
    [calibration] = quality.admin.api.get("/calibrations")["items"]
    path = f"/calibrations/{calibration['id']}"

    for evaluator, (greeted, tone) in zip(evaluators, [(YES, 9), (YES, 6), (NO, 4)], strict=True):
        refused(evaluator.api.request("GET", path), 409)
        [own] = quality.evaluations(evaluator)
        evaluator.api.post(f"/evaluations/{own['id']}/release", sheet(greeted=greeted, tone=tone))

    result = quality.admin.api.get(path)
    scores = [(entry["evaluation"]["score"], entry["deviation"]) for entry in result["entries"]]
    assert scores == [(100, 30), (70, 0), (40, -30)]
    assert (result["mean"], result["range"]) == (70, 60)
    assert result["standardDeviation"] == pytest.approx(((30**2 + 0 + 30**2) / 3) ** 0.5, abs=0.005)
    assert result["agreement"] == {"greeted": 66.67, "tone": 33.33}
    assert quality.evaluations(quality.agent) == notices(quality.agent) == []


def test_WE01_check_15_a_form_without_a_question_a_text_value_and_five_monitors_are_refused(centre, quality):
    def problems(kind, **fields):
        path = f"/{kind}/{centre.id('Bad')}"
        found = pointers(quality.admin.api.request("PUT", path, quality.document(**fields)))
        refused(quality.admin.api.request("GET", path), 404)
        return found

    options = [{"text": "Good", "value": "high"}, {"text": "Bad", "value": 0}]
    with_text = group("A", question("tone", type="choice", options=options))

    assert problems("evaluation-forms", groups=[]) == ["/groups"]
    assert problems("evaluation-forms", groups=[group("A")]) == ["/groups/0/questions"]
    assert problems("evaluation-forms", groups=[with_text]) == ["/groups/0/questions/0/options/0/value"]
    assert problems("quality-policies", screens={"monitors": 5}) == ["/screens/monitors"]
    quality.policy(screens={"monitors": 4})
