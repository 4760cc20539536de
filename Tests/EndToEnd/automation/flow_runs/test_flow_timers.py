"""The timers of runs, on the test clock."""

import pytest

from support.feed import postgres_client, refusing
from support.flow_runs import CONCEALED, PLEASE_REPEAT, Caller, Chatter, Customer, publish_flow, step
from support.providers.open_messaging import OpenMessaging
from support.providers.smpp import Smsc
from support.retention import run_job
from support.visitor import message
from support.waiting import until, until_equal

pytestmark = pytest.mark.moves_clock


@pytest.fixture
def flow(centre):
    return publish_flow(
        centre,
        step("ask", "ask", text="Name?", saveAs="name", timeoutSeconds=900, invalid="end", timeout="late"),
        step("end", "end"),
        step("late", "say", text="Too late", next="end"),
    )


def test_the_lease_is_renewed_until_the_question_times_out(stack, centre, flow):
    call = Caller(centre, flow, centre.queue())
    call.question()
    lease = centre.conversation(call.conversation)["lease"]

    stack.advance(seconds=600)
    until(lambda: centre.conversation(call.conversation)["lease"] != lease, "the renewal")
    assert call.heard() == ["Name?"]
    stack.advance(seconds=300)

    call.ended("completed")
    assert call.heard() == ["Name?", "Too late"]


def test_a_visitor_who_leaves_abandons_the_run(stack, centre, flow):
    chat = Chatter(centre, flow, centre.queue(), disconnectSeconds=120)
    chat.question()
    stack.advance(seconds=180)

    assert chat.ended("abandoned")["endReason"] == "abandoned"
    assert chat.run()["step"] == "ask"


def test_runs_are_deleted_after_400_days(stack, centre):
    flow, queue = publish_flow(centre, step("end", "end")), centre.queue()
    calls = {days: Caller(centre, flow, queue) for days in (399, 401)}
    for days, call in calls.items():
        call.ended("completed")
        update = f"UPDATE flow_runs SET started_at = started_at - interval '{days} days' WHERE id = '{call.run_id}'"
        postgres_client(stack, "psql", "-c", update)

    run_job(stack)
    until_equal(lambda: [run["id"] for run in centre.integration.get("/flow-runs")["items"]], [calls[399].run_id])


def miss_a_secret(stack, centre, *steps, **queue):
    """Returns a chat whose sensitive question has just run out of time, in a flow that continues with `steps`."""
    pin = step("pin", "ask", text="PIN?", sensitive=True, saveAs="pin", timeoutSeconds=60, invalid=steps[0]["id"])
    flow = publish_flow(centre, step("echo", "say", text="You said {{message}}"), pin, *steps, inputs=["message"])
    chat = Chatter(centre, flow, centre.queue(**queue), mode="messaging")
    chat.question()
    stack.advance(seconds=61)
    return chat


def around_notice(texts):
    """Leaves out the one request to repeat, which can come before or after the flow's next message."""
    return [text for text in texts if text != PLEASE_REPEAT] if texts.count(PLEASE_REPEAT) == 1 else []


def test_a_late_secret_is_concealed_and_does_not_answer_the_next_question(stack, centre):
    name = step("name", "ask", text="Name?", saveAs="name", timeoutSeconds=900, retries=0, invalid="end")
    chat = miss_a_secret(stack, centre, name, step("bye", "say", text="Bye, {{name}}"), step("end", "end"))
    until_equal(chat.question, 4)
    stack.advance(seconds=400)

    chat.send("hunter two")
    until(lambda: chat.question() > 5, "the repeated question")
    stack.advance(seconds=6)
    chat.send("Zoe")

    chat.ended("completed")
    assert around_notice(chat.visitor.texts())[2:] == ["PIN?", "Name?", CONCEALED, "Name?", "Zoe", "Bye, Zoe"]


@pytest.mark.parametrize("threading_hours", [72, 0])
def test_a_secret_that_comes_two_days_late_is_concealed_from_the_new_run(stack, centre, threading_hours):
    chat = miss_a_secret(stack, centre, step("end", "end"), threadingHours={"message": threading_hours})
    chat.ended("completed")
    stack.advance(hours=48)

    assert (chat.visitor.say("hunter two") == chat.conversation) == bool(threading_hours)

    until_equal(lambda: around_notice(chat.visitor.texts())[3:], [CONCEALED, f"You said {CONCEALED}", "PIN?"])


@pytest.mark.parametrize("threading_hours", [72, 0])
def test_a_late_secret_stays_concealed_if_its_conversation_opens_at_a_later_attempt(stack, centre, threading_hours):
    chat = miss_a_secret(stack, centre, step("end", "end"), threadingHours={"message": threading_hours})
    chat.ended("completed")
    secret = message("hunter two")
    with refusing(stack, "UPDATE ON inbound_messages", "NEW.conversation IS NULL"):
        assert chat.visitor.api.request("POST", "/widget/messages", secret).is_error
    stack.advance(seconds=6)

    chat.visitor.api.post("/widget/messages", secret)

    until_equal(lambda: around_notice(chat.visitor.texts())[3:], [CONCEALED, f"You said {CONCEALED}", "PIN?"])


@pytest.mark.parametrize(("hours", "shown"), [(71, CONCEALED), (73, "73914")], ids=["within", "after"])
def test_a_missed_secret_affects_a_new_sms_conversation_for_three_days(stack, centre, hours, shown):
    pin = step("pin", "ask", text="PIN?", sensitive=True, saveAs="pin", timeoutSeconds=60, invalid="end")
    queue = centre.queue(threadingHours={"message": 0})
    with Smsc(centre) as smsc:
        smsc.connect(queue, {"flow": publish_flow(centre, pin, step("end", "end"))})
        zoe = smsc.new_customer()
        smsc.write(zoe, "Hi")
        until(smsc.sent, "the question")
        first = Customer(centre, centre.conversations(queue, 1)[0])
        first.question()
        stack.advance(seconds=61)
        first.ended("completed")
        stack.advance(hours=hours)

        smsc.write(zoe, "73914")

        def opened():
            return [one["id"] for one in centre.admin.get("/conversations", queue=queue, state="selfService")["items"]]

        [second] = until(opened, "a new conversation")
        until_equal(lambda: centre.transcript(second)[:1], [("customer", shown)])


def test_an_automatic_message_after_a_missed_secret_gets_no_request_to_repeat_it(stack, centre):
    pin = step("pin", "ask", text="PIN?", sensitive=True, saveAs="pin", timeoutSeconds=60, invalid="end")
    queue = centre.queue(threadingHours={"message": 72})
    with OpenMessaging(centre) as provider:
        provider.connect(queue, {"flow": publish_flow(centre, pin, step("end", "end"))})
        zoe = provider.new_customer()
        provider.write(zoe, "Hi")
        until(provider.sent, "the question")
        [conversation] = centre.conversations(queue, 1)
        first = Customer(centre, conversation)
        first.question()
        stack.advance(seconds=61)
        first.ended("completed")

        for text in ("I am away", "Back on Monday"):
            provider.write(zoe, text, automatic=True)

        until(lambda: len(centre.transcript(conversation)) >= 4, "both messages")
        away, following = centre.transcript(conversation)[2:4]
        assert away == ("customer", CONCEALED)
        assert following[0] == "customer"
