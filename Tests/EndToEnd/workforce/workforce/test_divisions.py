"""A division's workforce is hidden from the planners and agents of another."""

from support.api import pointers, refused
from support.report_api import report
from support.workforce import Workforce, notifications, offer_shift, request_time_off


def test_another_division_can_neither_see_nor_change_nor_use_the_workforce(workforce, other_centre):
    ann, start, other = workforce.agent("Ann"), str(workforce.start), Workforce(other_centre)
    workforce.management_unit(trading={"enabled": True})
    forecast = workforce.forecast()
    schedule = workforce.published(workforce.shift(ann.id, workforce.start), forecast=forecast)
    trade, request = offer_shift(ann, workforce.start), request_time_off(ann, workforce.start)["id"]
    unit, team = f"/business-units/{workforce.unit}", f"/management-units/{workforce.team}"
    planner, revision = other.planner.api, {"revision": schedule.read()["revision"]}

    reads = [unit, f"{unit}/overview", f"{unit}/intraday", team, f"{team}/adherence", f"{team}/adherence-history"]
    reads += [f"/forecasts/{forecast}{part}" for part in ("", "/export")]
    reads += [f"{schedule.path}{part}" for part in ("", "/shifts", "/coverage", "/export")]
    for path in reads:
        assert workforce.planner.api.request("GET", path).is_success, path
        refused(planner.request("GET", path), 404)
    for method, path, body in (
        *(
            ("POST", kind, {"businessUnit": workforce.unit, "start": start})
            for kind in ("/forecasts", "/work-schedules")
        ),
        ("POST", f"{unit}/history", None),
        ("POST", f"{unit}/forecast-imports", None),
        ("DELETE", f"/planning-groups/{workforce.group}/history", None),
        ("PUT", f"/forecasts/{forecast}/changes", {"revision": 1, "changes": []}),
        ("DELETE", f"/forecasts/{forecast}", None),
        ("POST", f"{schedule.path}/solve", {}),
        ("POST", f"{schedule.path}/shifts", revision),
        ("POST", f"{schedule.path}/publish", revision),
        ("POST", f"{schedule.path}/withdraw", None),
        ("POST", f"/time-off-requests/{request}/approve", {}),
        ("POST", f"{trade}/refuse", {}),
    ):
        refused(planner.request(method, path, body), 404)
    refused(planner.request("POST", "/time-off-requests", {"agent": ann.id, "dates": [start]}), 409)
    for kind in (
        "business-units",
        "management-units",
        "forecasts",
        "work-schedules",
        "time-off-requests",
        "shift-trades",
    ):
        assert planner.get(f"/{kind}")["items"] == [], kind
    assert notifications(other.planner) == report(planner, "timeOff")["rows"] == []

    def save(kind, **fields):
        document = {"name": "Own", "division": other_centre.division, "businessUnit": other.unit, **fields}
        return pointers(planner.request("PUT", f"/{kind}/{other_centre.id('Own')}", document))

    assert save("management-units", agents=[ann.id]) == ["/agents/0"]
    assert save("management-units", businessUnit=workforce.unit) == ["/businessUnit"]
    assert save("planning-groups", queue=workforce.queue, serviceGoal=workforce.goal) == ["/queue", "/serviceGoal"]
    borrowing = {"businessUnit": other.unit, "start": start, "forecast": forecast}
    assert pointers(planner.request("POST", "/work-schedules", borrowing)) == ["/forecast"]
    stranger = other.agent("Bob")
    other.management_unit(trading={"enabled": True})
    refused(stranger.api.request("POST", f"{trade}/match", {}), 404)
