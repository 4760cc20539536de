"""The events of the other channels, of agents' work, and of the website."""

import re

import pytest

from support.api import Api
from support.channels import ChannelAgent
from support.cobrowse import share
from support.engagement import event, view
from support.journeys import CALLBACKS, QUEUE, Journey, chain, node, recorded
from support.mail_replies import orders_mailbox, serve
from support.notifications import signing_mailbox
from support.outbound import account_of
from support.providers.bluesky import Bluesky
from support.providers.mail import Mail, text_of
from support.providers.telegram import Telegram
from support.providers.twilio import Twilio
from support.report_work import arrive, finish, working_agent, wrap_up
from support.waiting import until, until_equal

mailbox = orders_mailbox()


@pytest.mark.parametrize("kind", [Mail, Twilio, Telegram, Bluesky])
def test_a_message_is_followed_under_its_channel(centre, kind):
    with kind(centre) as provider:
        provider.connect(centre.queue())
        agent = ChannelAgent(centre, centre.queue())
        provider.write(provider.new_customer(), "Hello")
        agent.accept()
        agent.end()

    steps = [node(each, channel=provider.channel) for each in ("customerStartEvent", QUEUE, "customerEndEvent")]
    until_equal(Journey(centre, chain(*steps)).counts, [1, 1, 1])


def test_transfers_wrap_up_codes_abandons_and_callbacks_name_their_queues_and_agents(centre):
    code = centre.wrap_up_code("Passed on")
    first = centre.queue("First", wrapUpCodes=[code], afterContactWork="optional")
    second = centre.queue("Second", mediaTypes=["chat", "voice"], callback=CALLBACKS)
    ann = working_agent(centre, "Ann", first)
    conversation = arrive(centre, first)
    centre.accept(ann)
    ann.api.post(f"/conversations/{conversation}/transfer", {"queue": second})
    wrap_up(centre, ann, conversation, code)
    centre.integration.post(f"/conversations/{conversation}/abandon")
    centre.integration.post("/callbacks", {"queue": second, "number": "+4930123456"})

    assert recorded(centre, "callbackRequestEvent", 1, "queue mediaType") == [(second, "callback")]
    assert recorded(centre, "transferEvent", 1, "queue agent target toQueue") == [(first, ann.id, "queue", second)]
    assert recorded(centre, "wrapUpEvent", 1, "code queue agent") == [(code, first, ann.id)]
    assert recorded(centre, "acdEndEvent", 2, "queue outcome") == [(first, "answered"), (second, "abandoned")]


@pytest.mark.parametrize(("action", "outcome"), [("forward", "notReplied"), ("reply", "answered")])
def test_only_a_reply_answers_an_accepted_mail(centre, mailbox, action, outcome):
    agent = serve(mailbox)
    assert recorded(centre, "acdEndEvent", 1, "outcome") == [("notReplied",)]
    agent.reply(
        "It ships today.", mail={"action": action} | ({"to": ["depot@x.example"]} if action == "forward" else {})
    )
    agent.end()

    recorded(centre, "customerEndEvent")
    assert recorded(centre, "acdEndEvent", 1, "outcome") == [(outcome,)]
    steps = chain(QUEUE, node("acdEndEvent", outcome=outcome), "userStartEvent")
    until_equal(Journey(centre, steps).counts, [1, 1, 1])


def test_a_task_in_a_workbin_is_followed_to_its_end(centre, work):
    worktype = work.worktype()
    item = work.item(worktype, workbin=work.workbin())
    work.source.post(f"/workitems/{item}/cancel", {})

    until_equal(Journey(centre, chain(node("taskStartEvent", worktype=worktype), "taskEndEvent")).counts, [1, 1])
    assert recorded(centre, "taskEndEvent", 1, "outcome") == [("cancelled",)]


def test_a_campaigns_mail_is_one_attempt_with_its_result(centre, outbound):
    with signing_mailbox(centre, centre.queue()) as mail:
        contacts = outbound.contact_list([{"email": centre.email("kim"), "name": "Kim"}])
        campaign = outbound.messaging(contacts, mail, "Hello {{name}}", subject="News")
        campaign.start().wait_complete()

    assert recorded(centre, "outboundResultEvent", 1, "campaign result channel") == [(campaign.id, "sent", "email")]
    assert recorded(centre, "outboundInitEvent", 1, "campaign direction") == [(campaign.id, "outbound")]


def test_a_survey_and_a_changed_rating_each_count_once(centre, quality):
    queue = quality.queue
    with signing_mailbox(centre, queue) as mail:
        form = quality.survey_form()
        quality.policy(survey={"form": form, "account": account_of(mail)})
        agent = quality.agent
        visitor = centre.visitor(centre.deployment(queue, askRating=True), email=centre.email("kim"))
        visitor.say("Hello")
        finish(centre, agent, centre.accept(agent))
        until(lambda: visitor.status().get("rating"), "the question for a rating")
        for score in (2, 4):
            visitor.api.put("/widget/rating", {"score": score, "comment": "My own words"})
        [link] = re.findall(r"\S+/survey/\S+", text_of(mail.expect(1)[0]))
        Api(centre.url).http.post(link, data={"rating": "5", "remarks": "My own words"}).raise_for_status()

    expected = [("chatRating", "4", None, agent.id), ("invitation", "5", form, agent.id)]
    assert recorded(centre, "surveyEvent", 2, "source score survey agent") == expected
    assert "own words" not in str(recorded(centre, "surveyEvent"))


def test_co_browsing_is_recorded_when_the_customer_agrees(centre):
    chat = centre.chat(coBrowse={})
    share(chat)

    assert recorded(centre, "coBrowseEvent", 1, "agent") == [(chat.agent.id,)]


def test_a_visit_leads_to_its_anonymous_chat_and_is_forgotten_without_it(centre, engagement):
    outcome, offer = engagement.outcome(), engagement.action_map()
    visitor = engagement.visitor()
    visitor.send(event("search", query="my secret"))
    visitor.respond(visitor.send(view("/cart", "My secret"))["offer"], "offerAccepted")
    recorded(centre, "webOfferEvent", 2)
    centre.visitor(engagement.deployment, visit=visitor.receipt["visit"]).say("Hello")
    recorded(centre, "webReferralEvent")
    visitor.send(event("purchase", total="10"))

    steps = [
        node("webActionEvent", action="search"),
        node("webPageViewEvent", page="/cart"),
        node("webOfferEvent", actionMap=offer, result="accepted"),
        QUEUE,
        node("webOutcomeEvent", outcome=outcome),
    ]
    journey = Journey(centre, chain(*steps))
    until_equal(journey.counts, [1] * 5)
    assert "secret" not in str(recorded(centre, "webActionEvent") + recorded(centre, "webPageViewEvent"))

    visitor.forget()

    until_equal(journey.counts, [0] * 5)
    assert Journey(centre, chain(QUEUE)).counts() == [1]
