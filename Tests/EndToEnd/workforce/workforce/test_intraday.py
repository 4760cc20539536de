"""A day against its plan: volumes, the reforecast, and historical adherence with its report."""

from datetime import datetime, timedelta

import pytest

from support.follow_ups import later
from support.report_api import report
from support.report_work import arrive, finish, working_agent
from support.waiting import until, until_equal

pytestmark = pytest.mark.moves_clock


def test_a_reforecast_scales_the_rest_of_today_once(workforce, centre):
    day, admin = workforce.today + timedelta(1), workforce.admin
    group = workforce.planning_group("Chats", mediaType="chat")
    forecast = workforce.forecast({group: lambda _, hour: 5 * (hour >= 9)}, workforce.week_of(day), weeks=2)
    workforce.advance_to(workforce.at(day, "09:45"))
    for _ in range(60):
        admin.post("/conversations", {"mediaType": "chat", "queue": workforce.queue})

    def intraday():
        return admin.get(f"/business-units/{workforce.unit}/intraday")["groups"][0]

    until_equal(lambda: intraday()["offered"][38:41], [0, 60, 0])
    workforce.advance_to(workforce.at(day, "10:00"))
    before = intraday()

    for _ in range(2):
        result = admin.post(f"/forecasts/{forecast}/reforecast")

    # 60 came where 20 were expected, and caution adds 20 to both.
    assert intraday()["forecast"][36:] == 4 * [5] + 56 * [10]
    assert intraday()["required"][40] > before["required"][40]
    assert len(result["forecast"]["changes"]) == 1
    assert set(result["groups"][0]["offered"][96 * (day.weekday() + 1) :]) == {0, 5}


def test_a_follow_up_is_demand_at_its_return_but_not_in_the_service_level(workforce, centre):
    day, stack = workforce.today + timedelta(1), centre.stack
    workforce.planning_group("Chats", mediaType="chat")
    workforce.advance_to(workforce.at(day, "09:00"))
    ann = working_agent(centre, "Ann", workforce.queue)
    arrive(centre, workforce.queue)
    conversation = centre.accept(ann)
    ann.api.post(f"/conversations/{conversation}/snooze", {"until": later(ann, minutes=30)})
    centre.wait_for_state(conversation, "snoozed")
    stack.advance(minutes=30)
    centre.accept(ann)
    stack.advance(minutes=10)
    finish(centre, ann, conversation)

    def quarters(name):
        return workforce.admin.get(f"/business-units/{workforce.unit}/intraday")["groups"][0][name][36:39]

    until_equal(lambda: quarters("handled"), [1, 0, 1])
    assert (quarters("offered"), quarters("rated"), quarters("inTarget")[2]) == ([1, 0, 1], [1, 0, 0], 0)
    assert quarters("handleSeconds")[2] >= 600


def test_adherence_counts_the_long_deviations_of_a_day_and_the_report_agrees(workforce, centre):
    workforce.business_unit(timeZone="Asia/Kolkata")
    ann, absent = workforce.agent("Ann"), workforce.agent("Bob")
    day = workforce.today + timedelta(1)
    workforce.advance_to(workforce.at(day, "08:55"))
    activities = ("on-queue", 45), ("break", 15), ("on-queue", 40)
    workforce.published(*(workforce.shift(agent.id, day, "09:00", *activities) for agent in (ann, absent)))
    path = f"/management-units/{workforce.team}"
    centre.connect(ann)

    # Ann is 20 minutes late, returns 2 minutes late from her break, and leaves 10 minutes early.
    for clock, status in (("09:20", "onQueue"), ("09:45", "break"), ("10:02", "onQueue"), ("10:30", "away")):
        workforce.advance_to(workforce.at(day, clock))
        presence = {"presence": "available" if status == "onQueue" else status, "onQueue": status == "onQueue"}
        ann.api.put(f"/agents/{ann.id}/presence", presence)
        until_equal(lambda: workforce.admin.get(f"{path}/adherence")["agents"][0]["actual"], status)
    workforce.advance_to(workforce.at(day, "11:00"))

    own, other = workforce.supervisor.api.get(f"{path}/adherence-history")["days"]
    minutes = [own[name] / 60 for name in ("scheduled", "adherent", "scheduledOnQueue", "onQueue")]
    assert minutes == pytest.approx([100, 70, 85, 53], abs=1)
    starts = [datetime.fromisoformat(one["start"]).astimezone(workforce.zone) for one in own["exceptions"]]
    assert [f"{start:%H:%M}" for start in starts] == ["09:00", "10:30"]
    assert own["exceptions"][1]["actual"] == "away"
    assert (other["agent"], other["onQueue"]) == (absent.id, 0)
    assert other["adherent"] <= 15 * 60
    group = workforce.group
    [intraday] = workforce.admin.get(f"/business-units/{workforce.unit}/intraday")["groups"]
    assert (intraday["group"], intraday["scheduled"][36:44]) == (group, [2, 2, 2, 0, 2, 2, 2, 0])
    assert intraday["onQueue"][36:44] == [0, 1, 1, 0, 1, 1, 0, 0]

    def totals():
        figures = report(ann.api, "adherence")["totals"]
        return figures.get("scheduledSeconds") == 6000 and figures

    expected = {"adherence": 0.7, "conformance": 53 / 85, "scheduledSeconds": 6000, "exceptions": 2}
    assert until(totals, "Ann's own report") == pytest.approx(expected, abs=0.02)
