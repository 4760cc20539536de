"""Zone rules come from the system's files, and follow their updates."""

import json
import shutil
import subprocess
from datetime import UTC, datetime, timedelta
from itertools import pairwise
from pathlib import Path
from zoneinfo import ZoneInfo

import pytest
import tzdata

from support.api import pointers
from support.processes import program
from support.tokens import sign_token
from support.waiting import until_equal
from support.zones import ZONEINFO, ZoneNodes, clock_of

ALL = sorted(set((ZONEINFO.parent / "zones").read_text().split()) - {"Factory"})
UNUSUAL = ["Africa/Casablanca", "America/Havana", "America/Nuuk", "Asia/Gaza", "Australia/Lord_Howe", "Europe/Dublin"]
WITHOUT_SLASH = ["CET", "GMT", "Israel", "Japan", "Singapore"]
NOON = {"start": "2020-01-01T12:00", "end": "2020-01-01T12:30", "recurrence": "FREQ=DAILY"}


def add_line(admin, zone, opening=NOON):
    admin.put("/schedules/day", {"name": "Day", "timeZone": zone, "openings": [opening]})
    admin.put("/service-lines/day", {"name": "Day", "queue": "help", "schedule": "day"})


def noons_around_changes(file):
    with file.open("rb") as data:
        zone = ZoneInfo.from_file(data)
    for year in (2027, 2045):
        days = [datetime(year, 1, 1, 12, tzinfo=zone) + timedelta(days=number) for number in range(365)]
        yield days[0]
        for before, after in pairwise(days):
            if before.utcoffset() != after.utcoffset():
                yield from (before, after)


@pytest.mark.parametrize(
    ("directory", "names"),
    [
        pytest.param(ZONEINFO, UNUSUAL + WITHOUT_SLASH, id="some"),
        pytest.param(Path("/usr/share/zoneinfo"), UNUSUAL, id="system"),
        pytest.param(ZONEINFO, ALL, id="all"),
    ],
)
def test_hours_agree_with_zoneinfo(directory, names):
    with ZoneNodes(zones=directory) as nodes:
        admin = nodes.apis["n1"]
        admin.put("/queues/help", {"name": "Help"})
        for name in names:
            add_line(admin, name)
            for noon in noons_around_changes(directory / name):
                until = admin.post("/service-lines/day/evaluate", {"at": noon.isoformat()})["until"]
                assert datetime.fromisoformat(until) == noon.astimezone(UTC) + timedelta(minutes=30), name


@pytest.mark.parametrize("name", ["Europe", "Mars/Olympus", "../zoneinfo/UTC", "/UTC", "leapseconds", "localtime"])
def test_other_files_are_not_zones(admin, name):
    body = {"name": "Day", "timeZone": name, "openings": [NOON]}
    assert pointers(admin.request("PUT", "/schedules/day", body)) == ["/timeZone"]


def test_new_data_reaches_waiting_callbacks_and_mail_without_a_restart(tmp_path):
    with ZoneNodes(zones=tmp_path) as nodes:
        admin = nodes.apis["n1"]
        assert admin.get("/cluster")["timeZoneRelease"] == "built-in"
        start = clock_of(admin).replace(second=0, microsecond=0) + timedelta(hours=5)
        admin.put("/queues/help", {"name": "Help"})
        add_line(admin, "Etc/UTC", {"start": f"{start:%F %R}", "end": f"{start + timedelta(hours=1):%F %R}"})
        admin.put("/queues/calls", {"name": "Calls", "callback": {"enabled": True, "hours": "day"}})
        waiting = [
            admin.post("/callbacks", {"queue": "calls", "number": "+49301234567"}),
            admin.post("/conversations", {"serviceLine": "day", "mediaType": "email"}),
        ]

        def openings():
            paths = [f"/conversations/{one['id']}/explanation" for one in waiting]
            return {admin.request("GET", path).json().get("nextChangeAt") for path in paths}

        until_equal(openings, {f"{start:%FT%T}.000Z"})
        (tmp_path / "Etc").mkdir()
        shutil.copy(ZONEINFO / "Etc/GMT-2", tmp_path / "Etc/UTC")
        until_equal(openings, {f"{start - timedelta(hours=2):%FT%T}.000Z"})


def test_doctor_reports_different_and_old_releases(tmp_path):
    with ZoneNodes(count=2) as nodes:
        admin = nodes.apis["n1"]
        assert admin.get("/cluster")["timeZoneRelease"] == tzdata.IANA_VERSION
        (tmp_path / "tzdata.zi").write_text("# version 2019c\n")
        nodes.zones = tmp_path
        nodes.kill("n2")
        nodes.start("n2")
        (tmp_path / "tokens.json").write_text(json.dumps({"admin": sign_token(nodes.directory, "a", ["admin"], ["*"])}))
        doctor = [program("tandemctl"), "doctor", "--server", admin.url, "--token-file", tmp_path / "tokens.json"]
        expected = [f"opening hours: 2019c on n2; {tzdata.IANA_VERSION} on n1", "out of date: 2019c on n2"]

        def missing():
            output = subprocess.run(doctor, capture_output=True, text=True).stdout
            return [text for text in expected if text not in output]

        until_equal(missing, [])
