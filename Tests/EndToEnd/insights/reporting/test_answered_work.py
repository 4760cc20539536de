"""What counts as offered and answered, in the live statistics and in reports alike."""

from datetime import datetime

import pytest

from support.api import pointers
from support.follow_ups import later
from support.journeys import recorded
from support.mail_replies import ZOE, decide, held, orders_mailbox, serve
from support.notifications import Notification, signing_mailbox
from support.report_api import figures, report, wait_for_totals
from support.report_work import arrive, finish, working_agent
from support.waiting import until_equal

mailbox = orders_mailbox()


@pytest.fixture
def sue(centre):
    return centre.user("Sue Park", ["supervisor"]).api


def expect_figures(sue, **expected):
    def live():
        [row] = sue.get("/statistics")["items"]
        return {name: row.get(name) for name in expected}

    until_equal(live, expected)
    wait_for_totals(sue, "queues", **expected)


def test_a_mail_that_ends_without_a_reply_is_not_answered(centre, mailbox, sue):
    agent = serve(mailbox)
    agent.reply("Where is it?", mail={"action": "forward", "to": ["depot@carrier.example"]})
    agent.end()

    expect_figures(sue, offered=1, answered=0, leftQueue=1, abandoned=0, serviceLevel=0)
    wait_for_totals(sue, "queues", notReplied=1)
    wait_for_totals(sue, "agents", accepted=1, responses=0)
    wait_for_totals(sue, "sources", accepted=1)
    timeline = sue.get(f"/reports/interactions/{agent.conversation}")["timeline"]
    assert "notReplied" in [event["type"] for event in timeline]


def test_a_mail_is_answered_by_its_first_reply_also_after_a_snooze(centre, mailbox, sue):
    agent = serve(mailbox)
    agent.user.api.post(f"{agent.path}/snooze", {"until": later(agent.user, minutes=30)})
    centre.wait_for_state(agent.conversation, "snoozed")
    wait_for_totals(sue, "agents", accepted=1, handled=1)
    expect_figures(sue, offered=1, answered=0, leftQueue=0)

    agent.user.api.post(f"{agent.path}/wake")
    centre.wait_for_state(agent.conversation, "connected")
    for text in ("It ships today.", "It has shipped."):
        agent.reply(text)
    agent.end()

    expect_figures(sue, offered=1, answered=1, leftQueue=1, handled=2, serviceLevel=1)
    wait_for_totals(sue, "queues", notReplied=0)


def test_a_rejected_mail_answers_nothing_and_its_correction_does(centre, mailbox, sue):
    agent = serve(mailbox, review=[{}])
    reviewer = centre.user("Rita Moss", ["supervisor"])
    agent.reply("No idea.")
    agent.end()
    expect_figures(sue, offered=1, answered=1, leftQueue=1)

    assert decide(reviewer, held(reviewer), False, comment="Look it up first.").is_success

    assert agent.accept() == agent.conversation
    expect_figures(sue, offered=1, answered=0, leftQueue=0)
    wait_for_totals(sue, "agents", messagesSent=1, responses=0)
    agent.reply("It arrives on Friday.")
    assert decide(reviewer, held(reviewer), True).is_success
    agent.end()
    expect_figures(sue, offered=1, answered=1, leftQueue=1, serviceLevel=1)
    wait_for_totals(sue, "queues", notReplied=0)
    wait_for_totals(sue, "agents", messagesSent=2, responses=1)


def test_a_failed_reply_gives_way_to_the_next_and_a_late_receipt_restores_it(centre, sue):
    queue = centre.queue()
    ann = working_agent(centre, "Ann", queue)
    messages = f"/conversations/{arrive(centre, queue)}/messages"
    centre.integration.post(messages, {"text": "Hello"})
    centre.accept(ann)
    for body in ({"text": "Hi"}, {"text": "Can you check?", "forward": True}, {"text": "Are you there?"}):
        ann.api.post(messages, body)
    times = sorted(datetime.fromisoformat(each["time"]) for each in ann.api.get(messages)["items"])

    def report_delivery(number, state, response):
        reason = {"reason": "Refused"} if state == "failed" else {}
        centre.integration.post(f"{messages}/{number}/delivery", {"state": state} | reason)
        if response:
            seconds = pytest.approx((times[response - 1] - times[0]).total_seconds(), abs=0.01)
            wait_for_totals(sue, "agents", responses=1, responseSeconds=seconds)

    report_delivery(2, "failed", response=4)
    expect_figures(sue, answered=1, leftQueue=1)
    report_delivery(4, "failed", response=None)
    expect_figures(sue, answered=0, leftQueue=0)
    wait_for_totals(sue, "agents", messagesSent=3, responses=0)
    until_equal(lambda: recorded(centre, "acdEndEvent", 1, "outcome"), [("notReplied",)])

    report_delivery(2, "delivered", response=2)
    expect_figures(sue, answered=1, leftQueue=1)
    wait_for_totals(sue, "queues", notReplied=0)
    until_equal(lambda: recorded(centre, "acdEndEvent", 1, "outcome"), [("answered",)])


def test_a_chat_that_is_passed_to_a_colleague_enters_its_queue_once(centre, sue):
    chat = centre.chat()
    ben = working_agent(centre, "Ben", chat.queue)
    chat.agent.api.post(f"{chat.path}/transfer", {"agent": ben.id})
    centre.accept(ben)
    wait_for_totals(sue, "agents", alerted=2, accepted=2)
    expect_figures(sue, offered=1, answered=0, leftQueue=0)

    ben.api.post(f"{chat.path}/messages", {"text": "How can I help?"})
    finish(centre, ben, chat.id)

    expect_figures(sue, offered=1, answered=1, leftQueue=1, transfers=1, handled=2)
    assert sue.get("/statistics", groupBy="agent", agent=ben.id)["items"][0]["answered"] == 1


def test_a_task_whose_agent_is_lost_enters_its_queue_once(centre, work, sue):
    ann = work.agent()
    work.connected(work.worktype(), ann)
    centre.admin.delete(f"/agents/{ann.id}")
    centre.accept(work.agent("Ben"))

    wait_for_totals(sue, "agents", accepted=2)
    expect_figures(sue, offered=1, answered=1, leftQueue=1)


def test_a_consulted_colleague_takes_over_without_a_new_entry(centre, sue):
    queue = centre.queue()
    ann = working_agent(centre, "Ann", queue)
    path = f"/conversations/{(call := arrive(centre, queue))}"
    centre.accept(ann)
    ben = working_agent(centre, "Ben", queue)
    ann.api.post(f"{path}/consult", {"agent": ben.id})
    until_equal(lambda: len(centre.offers(ben)), 1)
    ben.api.post(f"/offers/{centre.offers(ben)[0]['offerId']}/accept")
    until_equal(lambda: ann.api.request("POST", f"{path}/consult/complete").is_success, True)
    until_equal(lambda: centre.conversation(call).get("owner"), ben.id)
    finish(centre, ben, call)

    wait_for_totals(sue, "agents", accepted=2, handled=2)
    expect_figures(sue, offered=1, answered=1, leftQueue=1, transfers=1)


def test_only_an_agent_can_mark_a_message_as_a_forward(centre):
    path = f"/conversations/{arrive(centre, centre.queue())}/messages"
    assert pointers(centre.integration.request("POST", path, {"text": "Hello", "forward": True})) == ["/forward"]


def test_a_message_that_the_centre_starts_is_no_conversation_until_the_customer_replies(centre, sue):
    with signing_mailbox(centre, centre.queue()) as mail:
        Notification(mail, ZOE).expect_accepted()
        wait_for_totals(sue, "channels", automaticMessages=1, conversations=0)
        assert figures(sue, "outcomes", "ended") == {}
        assert "automaticMessages" in report(sue, "channels")["totals"]

        mail.send(ZOE, "Tell me more", answering=mail.expect(1)[0])
        wait_for_totals(sue, "channels", messagesReceived=1, conversations=1)


@pytest.mark.parametrize(("lost", "has_replied"), [("agents", False), ("users", False), ("users", True)])
def test_a_chat_whose_agent_is_lost_enters_its_queue_once(centre, sue, lost, has_replied):
    chat = centre.chat()
    if has_replied:
        chat.agent.api.post(f"{chat.path}/messages", {"text": "One moment"})
    centre.admin.delete(f"/{lost}/{chat.agent.id}")
    ben = working_agent(centre, "Ben", chat.queue)
    centre.accept(ben)
    ben.api.post(f"{chat.path}/messages", {"text": "How can I help?"})
    finish(centre, ben, chat.id)

    wait_for_totals(sue, "agents", accepted=2)
    expect_figures(sue, offered=1, answered=1, leftQueue=1, transfers=1)
    wait_for_totals(sue, "queues", notReplied=0)
