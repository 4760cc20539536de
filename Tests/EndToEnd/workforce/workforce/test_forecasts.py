"""Forecasts from recorded and imported history, and changes to them."""

from datetime import timedelta

import pytest

from support.api import pointers, refused
from support.report_api import figures
from support.report_data import Team, load_history
from support.workforce import clock_changes, office_hours


def daily(values):
    return [round(sum(values[first : first + 96]), 1) for first in range(0, len(values), 96)]


def test_recorded_contacts_count_for_the_group_of_their_medium_and_skills(workforce, centre, stack):
    german, end = centre.skill("German"), workforce.at(workforce.week_of(workforce.today), "00:00")
    team = Team(workforce.queue, centre.division, ["ann", "ben"], ["voice", "chat"], [german, "other"])
    load_history(stack, [team], 4000, days=21, end=end, with_statuses=False)
    calls, chats = workforce.group, workforce.planning_group("Chats", mediaType="chat")
    german_calls = workforce.planning_group("German calls", skills=[german])
    new = workforce.planning_group("New", mediaType="email")
    period = {"from": (end - timedelta(7)).isoformat(), "to": end.isoformat(), "filters": {"queue": [workforce.queue]}}
    reported = figures(centre.admin, "queues", "offered", groupBy=["mediaType"], **period)

    last_week = workforce.computed_forecast(sourceWeeks=[{"start": str(end.date() - timedelta(7))}])
    automatic = {series["group"]: series for series in workforce.computed_forecast()["groups"]}

    totals = {series["group"]: sum(series["offered"]) for series in last_week["groups"]}
    assert (totals[calls] + totals[german_calls], totals[chats]) == (reported["voice"], reported["chat"])
    assert totals[german_calls] > totals[calls] > 0
    for group in (calls, german_calls, chats):
        series = automatic[group]
        assert sum(series["offered"]) == pytest.approx(totals[group], rel=0.2)
        assert series["errors"][series["method"]] == min(series["errors"].values())
        assert all(32 <= slot % 96 < 80 for slot, offered in enumerate(series["offered"]) if offered)
        assert daily(series["offered"])[0] > 1.5 * daily(series["offered"])[6]
        assert 200 < series["handleSeconds"][42] < 330
    assert not any(automatic[new]["offered"]) and "not forecast" in automatic[new]["notes"][0]


def test_too_little_history_gives_a_message_and_no_forecast(workforce):
    workforce.import_history(weeks=1)

    response = workforce.admin.request(
        "POST", "/forecasts", {"businessUnit": workforce.unit, "start": str(workforce.start)}
    )

    assert "two weeks of history" in refused(response, 422, "too-little-history")["detail"]
    assert workforce.admin.get("/forecasts", businessUnit=workforce.unit)["items"] == []


def test_past_holidays_and_outliers_are_left_out_and_future_holidays_apply(workforce):
    start = workforce.start
    closed, storm = start - timedelta(7), start - timedelta(20)
    holidays = [{"date": str(closed)}, {"date": str(start + timedelta(2))}]
    workforce.business_unit(holidays=[*holidays, {"date": str(start + timedelta(3)), "volumePercent": 150}])
    workforce.import_history(lambda day, hour: {closed: 0, storm: 90}.get(day, 10) * office_hours(day, hour))

    [series] = workforce.computed_forecast()["groups"]

    assert daily(series["offered"]) == [280, 280, 0, 420, 280, 0, 0]
    assert str(storm) in series["notes"][0]


def test_a_forecast_follows_the_clock_when_it_changes(workforce):
    workforce.business_unit(timeZone="America/New_York", weekStart="sunday")
    workforce.import_history(lambda day, hour: 5 * (hour == 9), weeks=2)

    for sunday, extra in zip(clock_changes("America/New_York", workforce.today.year + 1), (-4, 4), strict=True):
        [series] = workforce.computed_forecast(start=str(sunday))["groups"]

        assert len(series["offered"]) == 7 * 96 + extra
        assert [slot for slot, offered in enumerate(series["offered"]) if offered] == [
            96 * n + 36 + extra for n in range(7)
        ]


def test_changes_apply_in_order_raise_the_need_and_can_be_taken_back(workforce):
    planner, path = workforce.planner.api, f"/forecasts/{workforce.forecast()}"
    before = planner.get(path)

    def change(first, last, **fields):
        times = [workforce.at(workforce.start, clock).isoformat() for clock in (first, last)]
        return {"group": workforce.group, "from": times[0], "to": times[1], **fields}

    def save(forecast, *changes):
        return planner.request(
            "PUT", f"{path}/changes", {"revision": forecast["forecast"]["revision"], "changes": changes}
        )

    assert pointers(save(before, change("10:00", "09:00", value=5))) == ["/changes/0/to"]
    assert pointers(save(before, change("09:00", "10:00", value=5, group="other"))) == ["/changes/0/group"]
    after = save(
        before,
        change("09:00", "09:30", operation="add", value=19),
        change("09:15", "09:45", value=50),
        change("09:45", "10:00", operation="add", value=-7),
        change("10:00", "10:15", metric="handleSeconds", operation="set", value=3000),
    ).json()

    assert after["groups"][0]["offered"][35:41] == [0, 20, 30, 1.5, 0, 1]
    assert after["unchanged"] == {workforce.group: before["groups"][0]["offered"]}
    for slot in (37, 40):
        assert after["required"][workforce.group][slot] > before["required"][workforce.group][slot]
    refused(save(before), 409)
    assert save(after).json()["groups"] == before["groups"]


def test_an_exported_forecast_can_be_imported(workforce):
    workforce.business_unit(timeZone="Europe/Berlin")
    admin, monday = workforce.admin, workforce.week_of(clock_changes("Europe/Berlin", workforce.today.year + 1)[1])
    path = f"/forecasts/{workforce.forecast(lambda day, hour: day.weekday() + hour, monday, handle_seconds=123)}"

    file = admin.request("GET", f"{path}/export").content
    copy = admin.call("POST", f"/business-units/{workforce.unit}/forecast-imports", content=file)

    assert admin.get(f"/forecasts/{copy['id']}")["groups"] == admin.get(path)["groups"]


@pytest.mark.parametrize(
    "file",
    [
        b"start,offered\n2031-01-06T09:00,1.5\n2031-01-06T09:15,1.5\n",
        "Start;Offered\r\n06.01.2031 09:00;1,5\r\n06.01.2031 09:15;1,5\r\n".encode("utf-16"),
        b"start,group,offered\n2031-01-06 9:00 AM,support CALLS,3\n2031-01-06 9:30 AM,support CALLS,0\n",
        b"start,offered\n2031-01-06T04:00:00-05:00,1.5\n2031-01-06T09:15Z,1.5\n",
    ],
    ids=["plain", "German spreadsheet", "half-hours by name", "offsets"],
)
def test_imports_accept_the_usual_spellings(workforce, file):
    path = f"/business-units/{workforce.unit}/forecast-imports"
    forecast = workforce.admin.call("POST", path, content=file, params={"group": workforce.group})

    [series] = workforce.admin.get(f"/forecasts/{forecast['id']}")["groups"]

    assert {slot: offered for slot, offered in enumerate(series["offered"]) if offered} == {36: 1.5, 37: 1.5}
