"""OP04: the statistics of real calls on a dashboard."""

from datetime import datetime

from playwright.sync_api import expect

from support.author_page import AuthorPage
from support.fixtures import own_stack
from support.report_api import wait_for_totals

stack = own_stack(test_clock=True, voice=True)


def test_OP04_check_10_service_level_and_speed_of_answer_equal_a_hand_calculation(stack, calls, centre, people):
    queue = calls.queue(serviceLevel={"voice": {"percent": 80, "seconds": 120}})
    ann, number = calls.agent("Ann Lee", queue, on_queue=False), calls.number(queue=queue)
    waits = []
    for seconds, is_answered in [(30, False), (8, True), (14, True), (200, True)]:
        call = calls.call(number)
        conversation = calls.conversation_of(call)
        centre.wait_for_state(conversation, "waiting")
        since = datetime.fromisoformat(centre.conversation(conversation)["waitingSince"])
        stack.advance(seconds=seconds)
        if is_answered:
            ann.go_on_queue()
            ann.answer()
            centre.wait_for_state(conversation, "connected")
            [segment] = centre.conversation(conversation)["segments"]
            waits.append((datetime.fromisoformat(segment["connectedAt"]) - since).total_seconds())
            ann.api.put(f"/agents/{ann.id}/presence", {"presence": "available", "onQueue": False})
        call.hang_up()
        centre.wait_for_state(conversation, "ended")

    sue = centre.user("Sue Park", ["supervisor"])
    wait_for_totals(sue.api, "queues", answered=3, abandoned=1)
    query = {"view": "queues", "period": "last7Days", "filters": {"queue": [queue]}}
    widgets = [
        {"id": title, "title": title, "display": "figure", "query": query | {"columns": [metric]}}
        for title, metric in [("Level", "serviceLevel"), ("ASA", "averageSpeedOfAnswerSeconds")]
    ]
    sue.api.put("/dashboards/calls", {"name": "Calls", "widgets": widgets})
    screen = AuthorPage(people.signed_in(sue, "/reports/dashboards/calls"))
    # The clock also runs by itself, so each wait is a little longer than its step.
    assert [wait <= 120 for wait in waits] == [True, True, False]
    minutes, seconds = divmod(int(sum(waits) / 3 + 0.5), 60)
    # Two of four calls were answered in time: one was late, and one caller gave up.
    expect(screen.figure_value("Level")).to_have_text("50%")
    expect(screen.figure_value("ASA")).to_have_text(f"{minutes}:{seconds:02}")
