"""The rules and the edge cases of shift trades."""

from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta

import pytest

from support.api import pointers, refused
from support.report_api import report
from support.workforce import days, notifications, offer_shift, request_time_off


@pytest.fixture
def pair(workforce):
    workforce.management_unit(trading={"enabled": True})
    return workforce.agent("Ann"), workforce.agent("Bob")


def test_of_simultaneous_takers_one_gets_the_shift_and_keeps_it_after_publishing(workforce, pair):
    ann, takers = pair[0], [pair[1], workforce.agent("Cy"), workforce.agent("Di")]
    schedule = workforce.published(workforce.shift(ann.id, workforce.start))
    trade = offer_shift(ann, workforce.start)

    with ThreadPoolExecutor(3) as pool:
        responses = list(pool.map(lambda api: api.request("POST", f"{trade}/match", {}), [one.api for one in takers]))
    schedule.publish()

    assert sum(response.is_success for response in responses) == 1
    assert all(response.status_code in (200, 404, 409) for response in responses)
    assert list(map(workforce.own_starts, takers)) == [["Mon 09:00"] * response.is_success for response in responses]
    assert workforce.own_starts(ann) == []
    assert report(workforce.supervisor.api, "shiftTrades")["totals"]["approved"] == 1


def test_each_broken_rule_is_named_and_a_supervisor_can_approve_across_schedules(workforce, centre):
    ann, bob = workforce.agent("Ann"), workforce.agent("Bob", centre.queue("Other"))
    workforce.planning_group("Calls")
    workforce.management_unit(trading={"enabled": True, "samePaidTime": True, "hoursAhead": 720})
    monday, later = workforce.start, workforce.start + timedelta(7)
    workforce.published(workforce.shift(ann.id, monday, "09:00", ("training", 60)))
    workforce.published(workforce.shift(bob.id, later, "12:00"))
    trade = offer_shift(ann, monday)

    assert bob.api.post(f"{trade}/match", {"date": str(later)})["reasons"] == [
        "The agents serve different planning groups.",
        "The shifts differ in paid time.",
        "The notice is shorter than 720 hours.",
        "A shift includes Training.",
    ]
    assert notifications(workforce.supervisor) == ["A shift trade needs a decision"]
    refused(ann.api.request("POST", f"{trade}/approve"), 403)

    workforce.supervisor.api.post(f"{trade}/approve")

    assert [workforce.own_starts(ann, week) for week in (monday, later)] == [[], ["Mon 12:00"]]
    assert [workforce.own_starts(bob, week) for week in (monday, later)] == [["Mon 09:00"], []]
    assert "Your shift trade was approved" in set(notifications(ann)) & set(notifications(bob))
    assert notifications(workforce.supervisor) == []


def test_a_unit_that_refuses_breaches_leaves_the_offer_open(workforce, pair):
    (ann, bob), (monday, tuesday) = pair, days(workforce.start, 2)
    workforce.management_unit(trading={"enabled": True, "refusesOthers": True})
    workforce.work_plan(maximumWorkdays=1)
    workforce.published(workforce.shift(ann.id, monday), workforce.shift(bob.id, tuesday))
    trade = offer_shift(ann, monday)

    assert "Bob: More than 1 workday in" in refused(bob.api.request("POST", f"{trade}/match", {}), 409)["detail"]
    assert bob.api.post(f"{trade}/match", {"date": str(tuesday)})["state"] == "approved"


def test_a_trade_that_deepens_a_breach_is_not_approved_automatically(workforce, pair):
    (ann, bob), (monday, *later) = pair, days(workforce.start, 3)
    workforce.work_plan(maximumWeeklyPaidHours=12)
    workforce.published(workforce.shift(ann.id, monday), *(workforce.shift(bob.id, day) for day in later))

    assert bob.api.post(f"{offer_shift(ann, monday)}/match", {})["state"] == "matched"


def test_a_matched_trade_can_be_left_refused_or_outdated(workforce, pair):
    (ann, bob), monday, supervisor = pair, workforce.start, workforce.supervisor.api
    workforce.management_unit(trading={"enabled": True, "automatic": False})
    schedule = workforce.published(workforce.shift(ann.id, monday))
    trade = offer_shift(ann, monday)
    refused(bob.api.request("POST", f"{trade}/cancel"), 403)
    assert bob.api.post(f"{trade}/match", {})["state"] == "matched"
    assert bob.api.post(f"{trade}/cancel")["state"] == "offered"
    bob.api.post(f"{trade}/match", {})

    schedule.change([workforce.shift(ann.id, monday, "13:00")])
    schedule.publish()

    assert "has changed" in refused(supervisor.request("POST", f"{trade}/approve"), 409)["detail"]
    assert supervisor.post(f"{trade}/refuse", {"reason": "Moved"})["reasons"] == ["Moved"]
    assert (workforce.own_starts(ann), workforce.own_starts(bob)) == (["Mon 13:00"], [])


def test_impossible_trades_are_refused(workforce, pair):
    (ann, bob), week, past = pair, days(workforce.start, 7), workforce.today - timedelta(1)
    workforce.time_off_plan(24)
    own = [workforce.shift(ann.id, day) for day in (past, week[0], week[2], week[4], week[5])]
    workforce.published(
        *own, workforce.shift(bob.id, week[0]), workforce.shift(bob.id, week[1], "23:00", ("on-queue", 660))
    )
    request_time_off(bob, week[4])
    request_time_off(bob, week[5], **{"from": "10:00", "to": "14:00"})

    def offer(day):
        return ann.api.request("POST", "/shift-trades", {"date": str(day)})

    assert pointers(offer(past)) == pointers(offer(week[1])) == ["/date"]
    for day in (week[0], week[2], week[4], week[5]):
        trade = offer_shift(ann, day)
        refused(offer(day), 409)
        refused(ann.api.request("POST", f"{trade}/match", {}), 409)
        assert str(day) in refused(bob.api.request("POST", f"{trade}/match", {}), 409)["detail"]
    workforce.management_unit(trading={"enabled": False})
    assert "does not allow" in refused(offer(week[1]), 409)["detail"]
