"""The sample's workforce management and performance, on `tandemctl dev --sample`."""

from datetime import date, timedelta

from support.fixtures import own_stack
from support.waiting import until

stack = own_stack(sample=True)


def test_the_shop_has_a_forecast_and_published_shifts_for_two_weeks(stack):
    supervisor = stack.sample_user("supervisor").api
    overview = supervisor.get("/business-units/shop/overview")
    assert [group["warnings"] for group in overview["groups"]] == [[], []]
    today = date.fromisoformat(overview["today"])
    monday = today - timedelta(today.weekday())
    [schedule] = supervisor.get("/work-schedules")["items"]
    assert (schedule["start"], schedule["weeks"], schedule["result"]["notes"]) == (str(monday), 2, [])
    assert all(sum(group["offered"]) > 0 for group in supervisor.get(f"/forecasts/{schedule['forecast']}")["groups"])
    for name in "alex", "sam", "noor":
        for start in monday, monday + timedelta(7):
            assert stack.sample_user(name).api.get("/my-schedule", **{"from": str(start)})["paidMinutes"] >= 20 * 60


def test_an_agent_has_a_scorecard_and_a_module(stack):
    alex = stack.sample_user("alex").api
    until(lambda: alex.get("/scorecards/alex").get("profile"), "the profile's members")
    assert alex.get("/scorecards/alex")["active"]
    [assignment] = until(lambda: alex.get("/learning-assignments")["items"], "the module's rule")
    assert assignment["module"] == "shop-returns"
