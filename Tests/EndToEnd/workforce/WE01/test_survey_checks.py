"""The acceptance checks of surveys, with real mail and a real browser."""

from playwright.sync_api import expect

from support.browser import assert_accessible
from support.channels import ChannelAgent
from support.flow_runs import publish_flow, step
from support.notifications import mailbox_fixture
from support.providers.twilio import Twilio
from support.queue_flows import END, PATIENT, after_agent_flow, choose_flows, expect_runs, survey_flow
from support.report_api import all_rows
from support.report_work import finish
from support.survey_links import SurveyLink, survey_action
from support.waiting import until_equal
from support.widget_page import WidgetPage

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


def test_WE01_check_18_a_flow_decides_who_is_invited_and_at_which_address(centre, quality, mail):
    quality.policy(survey=survey_action(quality, mail, quietDays=7))
    cases = [{"when": "message == 'No'", "next": "skip"}, {"when": "message == 'Hello'", "next": "agent"}]
    flow = publish_flow(
        centre,
        step("wish", "branch", cases=cases),
        step("invite", "surveyInvitation", address="{{message}}", next="agent"),
        step("skip", "surveyInvitation", invite=False),
        step("agent", "transfer", queue=quality.queue),
        inputs=["message"],
    )
    deployment = centre.deployment(quality.queue, flow=flow, askEmail=True)

    def chat(text, email):
        centre.visitor(deployment, email=email).say(text)
        conversation = centre.accept(quality.agent)
        finish(centre, quality.agent, conversation)
        return quality.interaction(conversation)

    def omission(text, email):
        return quality.detail(chat(text, email)).get("survey", {"omission": "no survey"}).get("omission")

    known, named, regular, another, opted_out, last = (mail.new_customer() for _ in range(6))
    centre.admin.post("/consents", {"channel": "email", "address": opted_out, "state": "optedOut"})

    assert omission("No", known) == "A flow has decided against an invitation."
    assert omission(named, known) is None
    assert omission("Hello", regular) is None
    recent = "The customer was invited less than 7 days ago."
    assert omission(named, known) == omission(another, regular) == recent
    assert omission("nonsense", known).startswith("The address from the flow is neither")
    refusing = chat(opted_out, known)
    until_equal(lambda: quality.detail(refusing)["survey"].get("delivery"), "optedOut")
    quality.policy(survey=survey_action(quality, mail, onlyIfRequested=True))
    assert (omission("Hello", known), omission(last, known)) == ("no survey", None)
    assert sorted(each.sent.to for each in mail.expect(3)) == sorted([named, regular, last])


def test_WE01_check_19_a_rating_in_the_chat_counts_for_the_agent_and_is_asked_only_once(centre, quality, mail, people):
    quality.policy(survey=survey_action(quality, mail))
    rate = step("rate", "survey", name="Satisfaction", text="Rate {{agent.name}}?", **PATIENT)
    recommend = step("nps", "survey", name="Recommendation", text="Recommend?", minimum=0, maximum=10, **PATIENT)
    choose_flows(centre, quality.queue, afterAgentFlow=after_agent_flow(centre, rate, recommend, END))
    deployment, ann = centre.deployment(quality.queue, askEmail=True, askRating=True), quality.agent
    widget = WidgetPage(people.visitor(deployment)).start(email=mail.new_customer())
    widget.send("Hello")
    conversation = centre.accept(ann)

    finish(centre, ann, conversation)
    widget.log.get_by_role("button", name="4", exact=True).click()
    expect(widget.texts().last).to_have_text("Recommend?")
    widget.send("9")

    expect(widget.status).to_have_text("This chat has ended")
    expect(widget.rating).to_be_hidden()
    survey = quality.detail(quality.interaction(conversation))["survey"]
    assert (survey["satisfaction"], survey["nps"], survey["inConversation"]) == (4, 9, True)
    expected = {"surveysSent": 1, "surveysAnswered": 1, "satisfaction": 4, "nps": 100}
    supervisor = centre.user("Sue", ["supervisor"])
    for view, key, id in (("queues", "queue", quality.queue), ("agents", "agent", ann.id)):

        def numbers(view=view, key=key, id=id):
            rows = all_rows(supervisor.api, view, columns=list(expected), groupBy=[key])
            return [row["numbers"] for row in rows if row["key"][key] == id]

        until_equal(numbers, [expected])
    page = people.signed_in(supervisor, f"/reports/interactions/{conversation}")
    expect(page.get_by_text("The customer rated Ann Lee 4 of 5 and 9 of 10 in a survey")).to_be_visible()

    # A visitor who ends the chat is not asked there, and so gets the link and the widget's stars.
    visitor = centre.visitor(deployment, email=(address := mail.new_customer()))
    visitor.say("Hello")
    left = centre.accept(ann)
    visitor.api.post("/widget/end")
    until_equal(lambda: visitor.status().get("rating"), "wanted")
    assert [each.sent.to for each in mail.expect(1)] == [address]
    expect_runs(centre, left)


def test_an_answer_by_sms_is_a_rating_and_any_other_text_reopens_the_thread(centre, quality):
    queue = centre.queue("Texts", afterContactWork="none")
    choose_flows(centre, queue, afterAgentFlow=survey_flow(centre))
    ann = ChannelAgent(centre, queue)
    with Twilio(centre) as sms:
        sms.connect(queue)
        phone = sms.new_customer()
        question = "Rate Ann Lee? (1-5)"

        def serve(text, reply=None):
            sms.write(phone, text)
            ann.accept()
            if reply:
                ann.reply(reply)
            ann.end()

        serve("Where is it?", "Tomorrow")
        until_equal(lambda: sms.texts(phone)[-1:], [question])
        serve("And the invoice?", "Attached")
        until_equal(lambda: sms.texts(phone)[2:], ["Attached", question])
        sms.write(phone, "7")
        until_equal(lambda: sms.texts(phone)[4:], [question])
        sms.write(phone, "5")
        until_equal(lambda: sms.texts(phone)[5:], ["Thanks"])
        expect_runs(centre, ann.conversation, ("afterAgent", "abandoned"), ("afterAgent", "completed"))
        assert centre.conversation(ann.conversation)["state"] == "ended"
        serve("Thank you")

        path = f"{ann.path}/quality-interactions"
        until_equal(lambda: len(centre.admin.get(path)["items"]), 3)
        surveys = [quality.detail(each).get("survey") for each in centre.admin.get(path)["items"][::-1]]
        assert [each and each.get("satisfaction", "unanswered") for each in surveys] == ["unanswered", 5, None]
        assert len(sms.texts(phone)) == 6
