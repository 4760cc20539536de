"""CE43: the flows of a queue, on a call and in a chat."""

import pytest
from playwright.sync_api import expect

from support.browser import assert_accessible
from support.flow_runs import step
from support.ivr import PATIENT
from support.queue_flows import END, after_agent_flow, choose_flows, expect_runs, survey_flow, waiting_flow
from support.recordings import unstored_files
from support.telephony.tones import Tone
from support.waiting import until
from support.widget_page import WidgetPage

pytestmark = pytest.mark.voice


def test_CE43_check_20_a_flow_runs_while_the_caller_waits_and_another_after_the_agent(centre, calls, ivr, quality):
    queue = calls.queue(calls={"message": "All agents are busy.", "intervalSeconds": 1}, afterContactWork="none")
    calls.prompt("Our offers.", seconds=60)
    tell, pause = step("tell", "say", text="You are number {{wait.position}}."), step("pause", "wait", seconds=1)
    hold = waiting_flow(centre, tell, pause, step("offers", "say", text="Our offers.", next="tell"))
    choose_flows(centre, queue, waitingFlow=hold, afterAgentFlow=survey_flow(centre, **PATIENT))
    ann, number = calls.agent("Ann", queue, on_queue=False), ivr.number(queue=queue)
    caller = ivr.call(number, tone=Tone.CALLER).expect("You are number 1.")
    caller.call.wait_hears({Tone.PROMPT})
    second = ivr.call(number, tone=Tone.CALLER).expect("You are number 2.")

    ann.go_on_queue()
    assert ann.answer() == caller.id
    caller.call.wait_hears({Tone.AGENT})
    expect_runs(centre, caller.id, ("waiting", "connected"))
    ann.phone.hang_up()

    caller.expect("Rate Ann?")
    assert ann.answer() == second.id
    second.call.wait_hears({Tone.AGENT})
    caller.press("4").expect("Thanks").call.wait_ended()
    expect_runs(centre, caller.id, ("waiting", "connected"), ("afterAgent", "completed"))
    assert "All agents are busy." not in caller.heard()
    [segment] = caller.conversation()["segments"]
    asked = centre.admin.get(f"{caller.path}/messages")["items"][2]
    assert asked["text"] == "Rate Ann?" and segment["endedAt"] <= asked["time"]
    survey = quality.detail(quality.interaction(caller.id))["survey"]
    assert (survey["satisfaction"], survey["agent"], survey["queue"]) == (4, ann.id, queue)

    second.call.hang_up()
    assert "survey" not in quality.detail(quality.interaction(second.id))
    expect_runs(centre, second.id, ("waiting", "connected"))


def test_CE43_check_20_a_flow_runs_while_the_visitor_waits_and_another_after_the_agent(centre, people):
    queue = centre.queue()
    tell = step("tell", "say", text="You are number {{wait.position}}.")
    ask = step("ask", "menu", text="Topic?", options=[{"label": "Order"}], saveAs="topic", invalid="end")
    tip = step("tip", "say", text="Have your {{topic}} number ready.")
    again = step("again", "menu", text="More tips?", options=[{"label": "Yes", "next": "tip"}], invalid="end")
    goodbye = step("solved", "menu", text="Solved?", options=[{"label": "It is"}], invalid="end")
    flows = {"waitingFlow": waiting_flow(centre, tell, ask, tip, again, END)}
    choose_flows(centre, queue, afterAgentFlow=after_agent_flow(centre, goodbye, END), **flows)
    widget = WidgetPage(people.visitor(centre.deployment(queue, askRating=True))).start()
    widget.send("Hello")
    widget.log.get_by_role("button", name="Order").click()
    more = widget.log.get_by_role("button", name="Yes")
    expect(more).to_be_visible()
    expect(widget.status).to_have_text("We will reply here as soon as we can")
    assert_accessible(widget.page)

    ann = centre.agent("Ann Lee", queue)
    centre.connect(ann)
    ann.go_on_queue()
    conversation = centre.accept(ann)
    ann.api.post(f"/conversations/{conversation}/messages", {"text": "Ann here"})
    expect(more).to_have_count(0)
    widget.send("Yes")
    expect_runs(centre, conversation, ("waiting", "connected"))
    ann.api.post(f"/conversations/{conversation}/end")

    widget.log.get_by_role("button", name="It is").click()
    expect(widget.status).to_have_text("This chat has ended")
    waited = ["Hello", "You are number 1.", "Topic?", "Order", "Have your Order number ready.", "More tips?"]
    widget.expect_messages([*waited, "Ann here", "Yes", "Solved?", "It is"])
    expect_runs(centre, conversation, ("waiting", "connected"), ("afterAgent", "completed"))
    # This flow has asked for no score.
    widget.rate(5)


def test_a_caller_keeps_the_place_or_hears_the_announcements_after_a_failed_flow(centre, calls, ivr):
    queue = calls.queue(calls={"message": "All agents are busy."})
    options = [{"label": "Call me", "next": "book"}, {"label": "Fail", "next": "fault"}]
    ask = step("ask", "menu", text="Press a key.", options=options, invalid="fault", **PATIENT)
    book = step("book", "keepPlace", number="{{customer.phone}}", text="We will ring you.", failure="fault")
    fault = step("fault", "say", text="{{1 / (wait.position - wait.position)}}")
    choose_flows(centre, queue, waitingFlow=waiting_flow(centre, ask, book, fault, END))
    number = ivr.number(queue=queue)
    first = ivr.call(number).expect("Press a key.")
    second = ivr.call(number).expect("Press a key.").press("2").expect("All agents are busy.")

    first.press("1").expect("We will ring you.").call.wait_ended()

    expect_runs(centre, first.id, ("waiting", "completed"))
    expect_runs(centre, second.id, ("waiting", "failed"))
    assert (first.conversation()["mediaType"], second.conversation()["state"]) == ("callback", "waiting")
    assert calls.agent("Ann", queue).accept_callback() == first.id


def test_a_caller_who_hangs_up_during_the_survey_ends_its_run(centre, calls, ivr):
    choose_flows(centre, ivr.queue, afterAgentFlow=survey_flow(centre, **PATIENT))
    ann = calls.agent("Ann", ivr.queue)
    caller = ivr.connect(ivr.number(), ann)
    ann.api.post(f"{caller.path}/end")

    caller.expect("Rate Ann?")
    ann.phone.wait_ended()
    caller.call.hang_up()

    expect_runs(centre, caller.id, ("afterAgent", "abandoned"))


def test_a_supervisors_end_of_a_call_starts_no_survey(centre, calls, ivr):
    choose_flows(centre, ivr.queue, afterAgentFlow=survey_flow(centre, **PATIENT))
    caller = ivr.connect(ivr.number(), calls.agent("Ann", ivr.queue))

    centre.user("Sue", ["supervisor"]).api.post(f"{caller.path}/end")

    caller.call.wait_ended()
    expect_runs(centre, caller.id)


def test_a_voicemail_from_the_waiting_flow_keeps_the_callers_place(stack, centre, calls, ivr):
    queue = calls.queue()
    ask = step("ask", "menu", text="Press a key.", options=[{"label": "Message"}], invalid="end", **PATIENT)
    record = step("record", "voicemail", queue=queue, failure="end")
    choose_flows(centre, queue, waitingFlow=waiting_flow(centre, ask, record, END))
    number = ivr.number(queue=queue)
    callers = [ivr.call(number, tone=Tone.CALLER).expect("Press a key.") for _ in range(2)]
    before = [caller.conversation() for caller in callers]

    for caller, finish in zip(callers, (lambda call: call.press("#"), lambda call: call.hang_up()), strict=True):
        caller.press("1")
        until(lambda: any(file.stat().st_size > 8_000 for file in unstored_files(stack)), "a second of the message")
        finish(caller.call)
        caller.call.wait_ended()
        assert [each["kind"] for each in calls.recordings(caller.id)] == ["voicemail"]
        until(lambda: not unstored_files(stack), "the message to be stored")
        expect_runs(centre, caller.id, ("waiting", "completed"))

    for position, (caller, waiting) in enumerate(zip(callers, before, strict=True), 1):
        callback = caller.conversation()
        assert (callback["mediaType"], callback["attributes"]["voicemail"]) == ("callback", "yes")
        assert (callback["position"], callback["waitingSince"]) == (position, waiting["waitingSince"])


@pytest.mark.parametrize("way", ["callback", "keepPlace", "afterAgent", "followUp"])
def test_a_refusal_of_recording_holds_for_every_kind_of_callback(centre, calls, ivr, way):
    outside = calls.trunk("Outside", tone=Tone.OUTSIDE)
    calls.route(outside)
    queue = calls.queue(calls={"recordsOutbound": True}, afterContactWork="none")
    ann = calls.agent("Ann", queue, on_queue=False)
    book = step("book", "callback", number="{{customer.phone}}", queue=queue, failure="end")
    if way == "keepPlace":
        keep = step("keep", "keepPlace", number="{{customer.phone}}", failure="end")
        choose_flows(centre, queue, waitingFlow=waiting_flow(centre, keep, END))
    elif way == "afterAgent":
        choose_flows(centre, queue, afterAgentFlow=after_agent_flow(centre, book, END))
    fields = {"queue": queue, "recording": "ask"}
    number = ivr.line(book, END, **fields) if way == "callback" else ivr.number(**fields)

    caller = ivr.call(number, tone=Tone.CALLER).expect("May we record this call? To agree, press 1.").press("2")
    if way in ("afterAgent", "followUp"):
        ann.go_on_queue()
        conversation = ann.answer()
        caller.call.wait_hears({Tone.AGENT})
        ann.user.go_off_queue()
        if way == "followUp":
            ann.api.post(f"/conversations/{conversation}/follow-up", {"number": caller.call.caller})
        ann.phone.hang_up()
    caller.call.wait_ended()

    ann.go_on_queue()
    ann.accept_callback()
    ann.phone.answer()
    outside.wait_call().wait_hears({Tone.AGENT})
    assert ann.call()["recording"] == "refused"
