"""The reports on evaluations, surveys and topics, and their exports."""

from support.exports import csv_rows, download, start
from support.notifications import mailbox_fixture
from support.quality import NO, YES, group, question, sheet
from support.report_api import figures, report, wait_for_roll_ups, wait_for_totals
from support.survey_links import SurveyLink, survey_action

mail = mailbox_fixture()


def exported(api, view, dimension, *columns):
    """Returns the name and the numbers of each row of a CSV export."""
    _, *rows = csv_rows(download(api, start(api, view=view, groupBy=[dimension], columns=columns)))
    return {row[0]: [float(cell) for cell in row[-len(columns) :]] for row in rows}


def test_the_evaluation_report_has_the_latest_scores_without_drafts_and_calibrations(stack, quality):
    form = quality.form(group("A", question("legal", fatal=True), question("solved", critical=True)))
    eve, finn, api = quality.evaluator(), quality.evaluator("Finn"), quality.admin.api
    first, second, third = quality.chats("A", "B", "C")
    disputed = quality.evaluate(first, form, eve, legal=YES, solved=NO)
    quality.evaluate(second, form, finn, legal=NO, solved=YES)
    quality.assign(third, form, eve)
    api.post("/calibrations", {"interaction": third["id"], "form": form, "evaluators": [eve.id, finn.id]})
    calibration = next(each for each in quality.evaluations(eve) if "calibration" in each)
    eve.api.post(f"/evaluations/{calibration['id']}/release", sheet(legal=NO, solved=NO))
    wait_for_roll_ups(stack)
    wait_for_totals(api, "evaluations", assigned=3, released=2, averageScore=25, averageCriticalScore=50, fatal=1)

    quality.agent.api.post(f"{disputed}/dispute", {"comment": "I solved it"})
    eve.api.post(f"{disputed}/release", sheet(legal=YES, solved=YES))

    wait_for_totals(api, "evaluations", released=2, averageScore=50, averageCriticalScore=100, disputed=1)
    assert exported(api, "evaluations", "evaluator", "released", "averageScore") == {
        "Eve Marsh": [1, 100],
        "Finn": [1, 0],
    }


def test_the_survey_report_has_the_response_rate_satisfaction_and_nps(stack, quality, mail):
    quality.policy(survey=survey_action(quality, mail))
    for id in [quality.play(customer={"email": mail.new_customer()}) for _ in range(5)] + [quality.play()]:
        quality.interaction(id)
    wait_for_roll_ups(stack)

    for invitation, (rating, recommend) in zip(mail.expect(5), [(5, 10), (4, 9), (4, 7), (1, 6)], strict=False):
        assert SurveyLink(quality, invitation.sent.text).answer(rating=rating, recommend=recommend).is_success

    api = quality.admin.api
    wait_for_totals(api, "surveys", surveysSent=5, surveysAnswered=4, surveyResponseRate=0.8, satisfaction=3.5, nps=25)
    assert figures(api, "agents", "nps", groupBy=["agent"]) == {quality.agent.id: 25}
    assert exported(api, "surveys", "form", "satisfaction", "nps") == {"Feedback": [3.5, 25]}
    assert [len(api.get("/survey-responses", answered=flag)["items"]) for flag in ("true", "false")] == [4, 2]


def test_the_topic_report_counts_an_interaction_under_each_topic_and_once_in_all(quality):
    refund, parcel = quality.topic("Refund", "refund"), quality.topic("Parcel", "parcel")
    quality.program(refund, parcel)
    api = quality.admin.api

    quality.chats("The parcel is terrible and I hate the refund", "I love the great parcel")

    wait_for_totals(api, "analytics", analysed=2, averageSentiment=0, negative=1, positive=1)
    assert figures(api, "analytics", "averageSentiment", groupBy=["topic"]) == {refund: -100, parcel: 0}
    assert figures(api, "analytics", "analysed", groupBy=["agent"]) == {quality.agent.id: 2}
    filtered = report(api, "analytics", groupBy=["queue"], columns=["analysed"], filters={"topic": [refund]})
    assert filtered["totals"] == {"analysed": 1}
    assert exported(api, "analytics", "topic", "analysed", "negative") == {"Refund": [1, 1], "Parcel": [2, 1]}
