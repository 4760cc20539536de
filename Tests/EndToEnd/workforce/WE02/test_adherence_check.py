"""WE02's check of real-time adherence."""

from datetime import datetime, timedelta

import pytest
from playwright.sync_api import expect

pytestmark = pytest.mark.moves_clock


def test_WE02_check_9_an_agent_who_is_ten_minutes_late_is_out_of_adherence(workforce, centre, people):
    ann = workforce.agent("Ann Lee")
    workforce.management_unit(adherence={"thresholdMinutes": 5})
    start = workforce.now.replace(minute=0, second=0, microsecond=0) + timedelta(hours=1)
    workforce.published(workforce.shift(ann.id, start.date(), f"{start:%H:%M}"))

    def live():
        return workforce.supervisor.api.get(f"/management-units/{workforce.team}/adherence")["agents"][0]

    workforce.advance_to(start + timedelta(minutes=1))
    assert live()["state"] == "withinThreshold"
    row = people.signed_in(workforce.supervisor, "/workforce/adherence").get_by_role("row", name="Ann Lee")
    expect(row).to_contain_text("Offline")
    expect(row).not_to_contain_text("Out of adherence")

    workforce.advance_to(start + timedelta(minutes=10))
    late = live()
    assert (late["state"], late["actual"], late["scheduled"]["name"]) == ("outOfAdherence", "offline", "On queue")
    assert datetime.fromisoformat(late["since"]) == start
    expect(row).to_contain_text("Out of adherence")

    centre.connect(ann)
    ann.go_on_queue()
    expect(row).to_contain_text("In adherence")
