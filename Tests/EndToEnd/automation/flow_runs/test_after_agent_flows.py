"""When the flow after the agent starts, and which messages it takes."""

import pytest

from support.channels import ChannelAgent
from support.feed import stalled
from support.flow_runs import step
from support.providers.twilio import Twilio
from support.queue_flows import END, PATIENT, after_agent_flow, choose_flows, expect_runs, survey_flow, waiting_flow
from support.waiting import until_equal

pytestmark = pytest.mark.moves_clock


def test_the_survey_follows_only_the_end_by_the_customers_own_agent(centre):
    queue = centre.queue(afterContactWork="none")
    choose_flows(centre, queue, afterAgentFlow=survey_flow(centre))
    deployment, sue = centre.deployment(queue), centre.user("Sue", ["supervisor"])
    lead = centre.agent("Ann Lee", queue, roles=["agent", "supervisor"])
    centre.connect(lead)
    lead.go_on_queue()

    def chat_ended_by(api):
        visitor = centre.visitor(deployment)
        visitor.say("Hi")
        api.post(f"/conversations/{(conversation := centre.accept(lead))}/end")
        return visitor, conversation

    interrupted = [chat_ended_by(api) for api in (sue.api, centre.admin)]
    served, _ = chat_ended_by(lead.api)

    until_equal(served.texts, ["Hi", "Rate Ann Lee?"])
    for visitor, conversation in interrupted:
        assert (visitor.status()["state"], visitor.texts()) == ("ended", ["Hi"])
        expect_runs(centre, conversation)


def test_the_survey_gets_its_answer_while_the_waiting_flow_has_not_learned_of_the_agent(stack, centre):
    queue = centre.queue(afterContactWork="none")
    hold = waiting_flow(centre, step("ask", "ask", text="Topic?", saveAs="topic", invalid="end", **PATIENT), END)
    choose_flows(centre, queue, waitingFlow=hold, afterAgentFlow=survey_flow(centre))
    visitor = centre.visitor(centre.deployment(queue))
    conversation = visitor.say("Hi")
    until_equal(visitor.texts, ["Hi", "Topic?"])

    with stalled(stack, "flowRuns"):
        ann = centre.agent("Ann Lee", queue)
        centre.connect(ann)
        ann.go_on_queue()
        ann.api.post(f"/conversations/{centre.accept(ann)}/end")
        until_equal(lambda: visitor.status()["state"], "selfService")
        until_equal(visitor.texts, ["Hi", "Topic?", "Rate Ann Lee?"])
        expect_runs(centre, conversation, ("waiting", "running"), ("afterAgent", "running"))

        visitor.say("5")

        until_equal(visitor.texts, ["Hi", "Topic?", "Rate Ann Lee?", "5", "Thanks"])
    expect_runs(centre, conversation, ("waiting", "connected"), ("afterAgent", "completed"))


def test_a_question_for_a_comment_lets_new_requests_reach_an_agent(stack, centre):
    queue, question = centre.queue("Texts", afterContactWork="none"), "Anything to add?"
    ask = step("ask", "ask", text=question, saveAs="comment", invalid="end", timeoutSeconds=43_200)
    flow = after_agent_flow(centre, ask, step("thanks", "say", text="Thanks"), END)
    choose_flows(centre, queue, afterAgentFlow=flow, afterAgentMessagingMinutes=600)
    ann = ChannelAgent(centre, queue)
    with Twilio(centre) as sms:
        sms.connect(queue)
        phone = sms.new_customer()

        def serve(text, reply):
            sms.write(phone, text)
            ann.accept()
            ann.reply(reply)
            ann.end()
            until_equal(lambda: sms.texts(phone)[-2:], [reply, question])

        serve("Where is it?", "Tomorrow")
        serve("I also need the invoice", "Attached")
        stack.advance(minutes=20)
        centre.connect(ann.user)
        ann.user.go_on_queue()
        serve("The tent leaks", "We will replace it")
        sms.write(phone, "Ann was quick and friendly")

        until_equal(lambda: sms.texts(phone)[-1], "Thanks")
        expect_runs(centre, ann.conversation, *[("afterAgent", "abandoned")] * 2, ("afterAgent", "completed"))
        assert centre.conversation(ann.conversation)["state"] == "ended"
