"""The acceptance check of surveys, with real mail and a real browser."""

from playwright.sync_api import expect

from support.browser import assert_accessible
from support.notifications import mailbox_fixture
from support.report_api import all_rows
from support.survey_links import SurveyLink, survey_action
from support.waiting import until_equal

mail = mailbox_fixture()


def test_WE01_check_10_one_mail_has_a_link_whose_answer_is_on_the_interaction_and_in_the_queue_report(
    centre, quality, mail, people
):
    for name in ("Survey", "Same survey"):
        quality.policy(name, survey=survey_action(quality, mail))
    address = mail.new_customer()
    centre.visitor(centre.deployment(quality.queue, askEmail=True), email=address).say("Hello")
    conversation = centre.accept(quality.agent)
    quality.agent.api.post(f"/conversations/{conversation}/end")
    [invitation] = mail.expect(1)

    page = people.anonymous()
    page.goto(SurveyLink(quality, invitation.sent.text).url)
    assert_accessible(page)
    page.get_by_role("group", name="Rating?").get_by_role("radio", name="4").check()
    page.get_by_role("group", name="Recommend?").get_by_role("radio", name="9").check()
    page.get_by_role("textbox", name="Remarks?").fill("Quick & friendly")
    page.get_by_role("button", name="Send").click()
    expect(page.get_by_role("heading")).to_have_text("Thank you for your feedback.")

    survey = quality.detail(quality.interaction(conversation))["survey"]
    assert (survey["satisfaction"], survey["nps"]) == (4, 9)
    assert [each["answer"] for each in survey["answers"]] == ["4", "9", "Quick & friendly"]
    expected = {"surveysSent": 1, "surveysAnswered": 1, "satisfaction": 4, "nps": 100}
    supervisor = centre.user("Sue", ["supervisor"])

    def of_queue():
        rows = all_rows(supervisor.api, "queues", columns=list(expected), groupBy=["queue"])
        return [row["numbers"] for row in rows if row["key"]["queue"] == quality.queue]

    until_equal(of_queue, [expected])
    assert [each.to for each in mail.sent()] == [address]
