"""BO04: the segment service level report."""

import pytest
from playwright.sync_api import expect

from support.browser import assert_accessible
from support.report_api import figures, wait_for_totals

pytestmark = pytest.mark.moves_clock


def test_BO04_check_9_segment_service_levels_equal_a_count(stack, centre, work, people):
    claim, supervisor = work.worktype(slaSeconds=600), centre.user("Sam", ["supervisor"])
    vip, standard = ([work.item(claim, segment=segment) for _ in range(5)] for segment in ("VIP", "STD"))
    for item in vip[:3] + standard[:2]:
        work.source.post(f"/workitems/{item}/complete", {})
    stack.advance(minutes=11)
    for item in vip[3:4] + standard[2:]:
        work.source.post(f"/workitems/{item}/complete", {})
    work.source.post(f"/workitems/{vip[4]}/cancel", {})

    wait_for_totals(supervisor.api, "segmentServiceLevel", completed=9, cancelled=1, serviceLevel=5 / 9)
    assert figures(supervisor.api, "segmentServiceLevel", "serviceLevel") == {"VIP": 3 / 4, "STD": 2 / 5}
    page = people.signed_in(supervisor, "/reports/segmentServiceLevel?period=last7Days")
    expect(page.get_by_role("row", name="STD")).to_contain_text("40%")
    assert_accessible(page)
    page.get_by_role("row", name="VIP").get_by_role("link", name="75%").click()
    expect(page.get_by_role("heading", name="3 tasks")).to_be_visible()
