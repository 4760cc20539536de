"""WE02's checks of forecasts and planning groups."""

from datetime import timedelta

import pytest

from support.api import refused
from support.workforce import days, demand_file, office_hours


def weekly_pattern(day, hour):
    return (12 - day.weekday()) * (9 - abs(hour - 11)) if day.weekday() < 6 and 8 <= hour < 18 else 0


def test_WE02_check_2_a_fixed_weekly_pattern_is_forecast_within_5_percent(workforce):
    workforce.import_history(weekly_pattern, weeks=8)

    [series] = workforce.computed_forecast()["groups"]

    pattern = [weekly_pattern(day, quarter / 4) for day in days(workforce.start, 7) for quarter in range(96)]
    assert series["offered"] == pytest.approx(pattern, rel=0.05)


def test_WE02_check_3_weights_1_and_3_give_the_weighted_mean(workforce):
    older, newer = workforce.start - timedelta(14), workforce.start - timedelta(7)
    volumes = {(older, 9): 10, (newer, 9): 30, (older + timedelta(2), 14.5): 7, (newer + timedelta(2), 14.5): 2}
    volumes |= {(older + timedelta(4), 10.25): 8, (older - timedelta(7), 9): 1000}
    workforce.import_history(lambda day, hour: volumes.get((day, hour), 0), weeks=3)

    weeks = [{"start": str(older), "weight": 1}, {"start": str(newer), "weight": 3}]
    [series] = workforce.computed_forecast(sourceWeeks=weeks)["groups"]

    assert {divmod(slot, 96): offered for slot, offered in enumerate(series["offered"]) if offered} == {
        (0, 36): (10 + 3 * 30) / 4,
        (2, 58): (7 + 3 * 2) / 4,
        (4, 41): (8 + 3 * 0) / 4,
    }


def test_WE02_check_4_a_bad_row_is_named_and_nothing_is_imported(workforce):
    admin, path = workforce.admin, f"/business-units/{workforce.unit}"
    lines = demand_file({workforce.group: office_hours}, days(workforce.start - timedelta(14), 14)).splitlines(True)
    bad = b"".join([*lines[:199], lines[199].replace(b",1,", b",many,"), *lines[200:]])

    def imported():
        forecasts = admin.get("/forecasts", businessUnit=workforce.unit)["items"]
        return admin.get(f"{path}/overview")["groups"][0]["importedDays"], len(forecasts)

    for route in ("history", "forecast-imports"):
        detail = refused(admin.request("POST", f"{path}/{route}", content=bad), 422, "invalid-file")["detail"]
        assert "line 200" in detail and "offered" in detail
    assert imported() == (0, 0)

    for route in ("history", "forecast-imports"):
        admin.call("POST", f"{path}/{route}", content=b"".join(lines))
    assert imported() == (14, 1)


def test_WE02_check_12_a_bullseye_queue_gets_a_warning(workforce, centre):
    rings = centre.queue("Rings", routing={"then": "bullseye", "rings": [{"waitSeconds": 30}]})
    workforce.staff(1, rings, workforce.queue)
    workforce.work_plan()
    standard, bullseye = workforce.group, workforce.planning_group("Ring calls", queue=rings)

    groups = workforce.admin.get(f"/business-units/{workforce.unit}/overview")["groups"]

    warnings = {group["id"]: group["warnings"] for group in groups}
    [warning] = warnings[bullseye]
    assert "bullseye" in warning and "planned by replay" in warning
    assert warnings[standard] == []
